// @slow
// A saved figure's arrows, lanes and ticks say what is so in its run.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { savedFigure } from '../../../../testing/runs/saved-figure.ts'
import { centreOf, cornersOf, distanceToLine } from '../../../drawing/picture/sketch.ts'

async function chartOf(text) {
  const { sketches } = await savedFigure(text)
  const sketch = sketches.find(({ lanes, rows }) => lanes.length + rows.length > 0)
  const texts = sketch.shapes.filter(({ type }) => type === 'text')
  const words = texts.map(({ text }) => text.replace(/\s/g, ' ')).join(' ')
  const { slots } = sketch.drawn.find(({ type }) => type === 'diagram') ?? {}
  return { sketch, texts, words, slots }
}

test.each([
  ['primary-backup\nset replication=asynchronous\nC1 write 1\nhold FORWARD\nC2 read', '(held)'],
  ['lost-reply\nA add 5\nhold REPLY\nwait 5 ms', 'REPLY 105 (held)'],
  ['lost-reply\nA add 5\ndelay REPLY by 50 ms\nwait 5 ms', 'REPLY 105 (delayed)'],
  ['causal-multicast\nP1 multicast q\nhold q to P3\nP2 multicast a', 'held: q'],
])(
  'in %j, the message that has not arrived ends between lanes, and says why',
  async (text, why) => {
    const { sketch, words, slots } = await chartOf(`system ${text}`)
    const tips = slots.flatMap(({ rays }) =>
      rays.filter((ray) => ray.isInFlight).map(({ tip }) => tip),
    )
    expect(tips).toHaveLength(1)
    for (const { y } of sketch.lanes) expect(Math.abs(y - tips[0][1])).toBeGreaterThan(8)
    expect(words).toContain(why)
  },
)

test.each([
  ['whole-system\nW1 echo 1 > a\nhold COMMIT\nwait 20 ms', 'COMMIT (held)'],
  ['whole-system\nW1 group join g P1 P2\nW1 group send g hi\nhold SEND to P2', '(held for P2)'],
  ['lamport-clocks\nP1 send P3\nhold Tm\nP2 send P1', 'held for P3'],
])('the chart of %j says that a message is held', async (text, why) => {
  expect((await chartOf(`system ${text}`)).words).toContain(why)
})

test('an arrow of a space-time diagram passes no event', async () => {
  const { sketch } = await chartOf(`system lamport-clocks
P1 send P3
hold Tm from P1 to P3
P1 send P2
P2 send P3
P2 send P1
release Tm`)
  const shafts = sketch.shapes
    .filter(({ id, d }) => /^(edge|message) /.test(id ?? '') && d && !d.endsWith('Z'))
    .flatMap(({ d }) => cornersOf(d))
  expect(shafts).toHaveLength(4)
  const lines = shafts.flatMap((points) => points.slice(1).map((to, i) => [points[i], to]))
  for (const { id, box } of sketch.laneEvents) {
    const touching = lines.filter((line) => distanceToLine(line, centreOf(box)) < box.height / 2)
    expect(touching, id).toEqual([])
  }
})

test('an arrow that passes the label of a bar is drawn in front of it', async () => {
  const text = readFileSync('src/scenario/examples/answer-before-question.txt', 'utf8')
  const { sketch, slots } = await chartOf(text)
  const [, passed, receiver] = sketch.lanes
  const question = slots.find(({ item }) => item.type === 'message')
  const { line } = question.rays.find(({ tip }) => tip[1] === receiver.y)
  const cover = sketch.shapes.findLastIndex(
    ({ type, box }) => type === 'rect' && Math.abs(centreOf(box)[1] - passed.y) < 1,
  )
  const isOnArrow = (point) => distanceToLine(line, point) < 0.5
  const isAcross = ([from, to]) => (from[1] - passed.y) * (to[1] - passed.y) < 0
  const later = sketch.shapes.slice(cover).flatMap(({ d }) => cornersOf(d))
  expect(later.filter((points) => points.every(isOnArrow) && isAcross(points))).toHaveLength(1)
})

test('a lane admits the deliveries that it does not name', async () => {
  const lines = ['a', 'b', 'c'].map((text) => `P1 multicast ${text}`).join('\n')
  const { words } = await chartOf(`system causal-multicast\n${lines}`)
  expect(words.match(/delivered …, b, c/g)).toHaveLength(3)
  expect(words).toContain('delivered a, b')
})

test('a lane has the role with which the figure begins, and admits a change', async () => {
  const rolesIn = async (lines) =>
    (await chartOf(`system ordered-multicast\nset replicas=3 ordering=pb\n${lines}`)).sketch.drawn
      .filter(({ type }) => type === 'lane')
      .map(({ role }) => role)
  expect(await rolesIn('R2 send')).toEqual(['sequencer', 'member', 'member'])
  expect((await rolesIn('isolate R3\nR2 send\nheal\nR2 send'))[0]).toBe('sequencer at first')
})

test('a partition begins and ends on its own ticks', async () => {
  const { sketch, texts } = await chartOf(`system whole-system
50 ms W1 sleep 20
300 ms isolate F1
400 ms W2 echo 5 > n; cat n
2 s W1 ^C
3 s heal
90 s W2 cat n`)
  const { box } = sketch.shapes.find(({ fill, radius }) => fill === 'loss-tint' && radius === 0)
  const ticksAt = (x) =>
    texts.filter(({ at, text }) => /^[\d.]+\sm?s$/.test(text) && Math.abs(at[0] - x) < 5)
  const ticks = [box.x, box.x + box.width].flatMap(ticksAt).map(({ text }) => text)
  expect(ticks).toEqual(['300 ms', '3.00 s'])
})

test('an author can hide a message that a line waits for, even if its reply is drawn', async () => {
  const lines = 'set servers=3\nS2 write 4\nwait until S1 receives heartbeat'
  expect((await chartOf(`system raft-log\n${lines}`)).words).toContain('heartbeat')
  const { words } = await chartOf(`system raft-log\nhide heartbeat\n${lines}`)
  expect(words).not.toContain('heartbeat')
})

test('in a space-time diagram, a held message ends in the gap before its receiver', async () => {
  const { sketch } = await chartOf(
    'system lamport-clocks\nP1 send P3\nhold Tm\nP2 send P1\nP2 send P3',
  )
  const [, passed, receiver] = sketch.lanes
  const [shaft] = cornersOf(sketch.shapes.find(({ d, dashed }) => d && dashed).d)
  expect(shaft.at(-1)[1]).toBeGreaterThan(passed.y + 10)
  expect(shaft.at(-1)[1]).toBeLessThan(receiver.y - 10)
})

test('a message names a file as it was typed, although its packet cannot', async () => {
  const { words } = await chartOf(`system whole-system
W1 echo 1 > café
W1 echo 2 > notes-of-the-first-week
W2 cat café notes-of-the-first-week
W2 rm café`)
  for (const label of ['READ café', 'READ notes-of-the-first-week', 'DELETE café'])
    expect(words).toContain(label)
  expect(words).not.toContain('caf?')
})

const ISOLATED_CLIENT = 'system raft-log\nsetup C1 write 1\nisolate S1 C1\nwait 800 ms\nC1 read'

test('a message that is on its way to a partition names its receiver, and ends before the partition', async () => {
  const { sketch, slots } = await chartOf(ISOLATED_CLIENT)
  const { item, rays } = slots.findLast(({ item }) => item.type === 'message')
  expect(item.label).toBe('read x (to S2)')
  const [passed, receiver] = ['S1', 'S2'].map(
    (name) => sketch.lanes.find((lane) => lane.name === name).y,
  )
  expect(rays[0].tip[1]).toBeGreaterThan(passed)
  expect(rays[0].tip[1]).toBeLessThan((passed + receiver) / 2)
})

test('a message that is cut off names its receiver if several machines lie beyond', async () => {
  const { words } = await chartOf(
    'system mutual-exclusion\nset algorithm=central\nP1 request\nisolate P3\nP3 request\nwait 20 ms',
  )
  expect(words).toContain('REQUEST (to S)')
})

test('a heal that no event follows is marked after the end of its partition', async () => {
  const { sketch, slots } = await chartOf(
    'system leader-election\nset processes=4\nisolate P4\nP2 elect\nheal',
  )
  const { item, x } = slots.at(-1)
  expect([item.node.name, item.label]).toEqual(['P4', 'reconnected'])
  const line = sketch.shapes.find(({ stroke, dashed }) => stroke === 'loss' && dashed)
  expect(cornersOf(line.d)[0].at(-1)[0]).toBeLessThanOrEqual(x)
})

test('the footnote quotes the faults for which a figure has no sign', async () => {
  const { sketches } = await savedFigure(
    'system lamport-clocks\nP1 send P2\ncrash P2\nrestart P2\nP2 send P1',
  )
  expect(sketches.at(-1).shapes.at(-1).text).toBe('Faults and repairs: “crash P2”, “restart P2”.')
})

test('the first replies of two members on one machine are no retransmissions', async () => {
  const { slots } = await chartOf('system nobody-holds-the-list\nB add\nA multicast')
  const replies = slots.filter(({ item }) => item.label === 'REPLY' && item.node.name === 'B')
  expect(replies.map(({ item }) => item.dashed)).toEqual([false, false])
})

test('a crash on a cable has a visible dot, and its label is nearest to that', async () => {
  const { sketch, texts } = await chartOf(
    'system ethernet-collision\nS1 send S2 1000\ncrash S2\nS1 send S2 64',
  )
  const [loss, crash, receipt] = sketch.shapes
    .filter(({ type, stroke }) => type === 'rect' && stroke === 'surface')
    .map(({ box }) => box)
  expect(crash.width).toBeGreaterThan(receipt.width + 4)
  const [x] = centreOf(texts.find(({ text }) => text === 'crash').box)
  expect(Math.abs(x - centreOf(crash)[0])).toBeLessThan(Math.abs(x - centreOf(loss)[0]))
})

test('no two ticks have the same text', async () => {
  const { texts } = await chartOf(`system whole-system
setup W1 echo 100 > savings
isolate F3
W1 echo 90 > savings
heal
crash F1
W2 cat savings`)
  const ticks = texts.map(({ text }) => text).filter((text) => /^[\d.]+\sm?s$/.test(text))
  expect(ticks.length).toBeGreaterThan(5)
  expect(ticks).toEqual([...new Set(ticks)])
})

test('the footnote omits only some of a kind that is drawn', async () => {
  const { sketches } = await savedFigure(
    'system whole-system\nW1 hostname @ P1\ncrash P2\nW2 hostname @ P2',
  )
  expect(
    sketches
      .at(-1)
      .shapes.map(({ text }) => text)
      .join(' '),
  ).toContain('some WHO RUNS')
})

test('in a space-time diagram, a message that is cut off ends in the gap before its receiver', async () => {
  const { sketch } = await chartOf('system lamport-clocks\nisolate P3\nP1 send P3')
  const [, passed, receiver] = sketch.lanes
  const [shaft] = cornersOf(sketch.shapes.find(({ d, dashed }) => d && dashed).d)
  expect(shaft.at(-1)[1]).toBeGreaterThan(passed.y + 10)
  expect(shaft.at(-1)[1]).toBeLessThan(receiver.y - 10)
})

test('a restart on a cable is marked', async () => {
  const { words } = await chartOf('system ethernet-collision\ncrash S2\nrestart S2\nS1 send S2 64')
  expect(words).toContain('restart')
})

test('the exchange that ends a doubt is drawn', async () => {
  const { words } = await chartOf(
    'system whole-system\nW1 echo 1 > a\ndrop COMMIT to F2\nwait 1 ms\ncrash W1\nwait 5 s',
  )
  for (const label of ['PEER DECISION REQUEST', 'COMMITTED']) expect(words).toContain(label)
})

test.each(['', 'heal\nP1 multicast b\nrelease q'])(
  'a held message does not erase the line of a later partition: %j',
  async (more) => {
    const lines = `P1 multicast q\nhold q to P3\nisolate P3\nP2 multicast a\n${more}`
    const { sketch, slots } = await chartOf(`system causal-multicast\n${lines}`)
    const line = sketch.shapes.find(({ stroke, dashed }) => stroke === 'loss' && dashed)
    const { tip } = slots.flatMap(({ rays }) => rays).find(({ fate }) => fate === 'cut off')
    expect(cornersOf(line.d)[0][0][0]).toBeLessThan(tip[0])
  },
)

const wordsOf = async (text: string): Promise<string> =>
  (await savedFigure(`system ${text}`)).sketches
    .flatMap(({ shapes }) => shapes.flatMap((shape) => shape.text ?? []))
    .join(' ')
    .replace(/\s/g, ' ')

const SPLIT_LEADERS = 'system raft-election\nset servers=3\nS1 elect\nisolate S1\ntimeout S3\nheal'

test('a forced timeout stands before the bar that it causes', async () => {
  const { slots } = await chartOf(SPLIT_LEADERS)
  const [mark, bar] = ['forced timeout', 'candidate, term 3'].map((label) =>
    slots.find(({ item }) => item.label === label),
  )
  expect(mark.box.x + mark.box.width).toBeLessThanOrEqual(bar.x)
})

test('a leader’s bar does not hide the silence before an election', async () => {
  expect((await chartOf(SPLIT_LEADERS)).words).toContain('247 ms')
})

test.each([
  'clock-synchronization\nC1 synchronize 50 10 10\nC2 synchronize -20 5 5',
  'consistent-hashing\nN8 lookup 54\nN8 lookup 40',
])('the own figure of %j says that it omits the first operation’s messages', async (text) => {
  expect(await wordsOf(text)).toContain('omits earlier messages')
  expect(await wordsOf(text.slice(0, text.lastIndexOf('\n')))).not.toContain('omits')
})

test('a hop that is cut off is not called lost', async () => {
  const words = await wordsOf('consistent-hashing\nisolate N42\nN8 lookup 54\nwait 30 ms\nheal')
  expect(words).toContain('undelivered')
  expect(words).not.toContain('lost')
})

test('the footnote omits only some of a kind that is drawn under another name', async () => {
  expect(await wordsOf('processor-pool\ncrash P1\nW1 submit 10')).toContain('some POLL LOAD')
})

test.each([
  ['lamport-clocks\nP1 send P3\ncrash P3', 'P3 (now crashed)'],
  ['ethernet-collision\nS1 send S2 64\ncrash S2', 'S2 (now crashed)'],
])('in %j, a lane is not called crashed for its whole length', async (text, name) => {
  expect(await wordsOf(text)).toContain(name)
})
