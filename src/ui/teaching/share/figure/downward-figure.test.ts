// @slow
// Which figures run downwards, and what such a figure says. random-figures.test.ts checks their geometry.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { EXAMPLES } from '../../../../scenario/examples/examples.ts'
import { columnsIn } from '../../../../testing/pictures/downward-problems.ts'
import { command } from '../../../../testing/runs/command.ts'
import { savedFigure } from '../../../../testing/runs/saved-figure.ts'

const folder = mkdtempSync(join(tmpdir(), 'downward-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function drawn(text, ...options) {
  writeFileSync(join(folder, 'text.txt'), text)
  const { out, err, status } = await command('draw', '--file', join(folder, 'text.txt'), ...options)
  const [width, height] = (/viewBox="0 0 (\S+) (\S+)"/.exec(out) ?? []).slice(1).map(Number)
  return { out, err, status, width, height, isDown: out.includes('Time runs downwards.') }
}

async function layoutOf(text) {
  const { layout } = (await (await savedFigure(text)).downward()).map(columnsIn).find(Boolean)
  const labels = layout.labels.map((each) => ({ ...each, text: each.lines.join(' ') }))
  const wordsOf = (...kinds) =>
    labels.flatMap(({ kind, text }) => (kinds.includes(kind) ? text : []))
  const yOf = (words) => labels.find(({ text }) => text === words).box.y
  return { ...layout, wordsOf, yOf }
}

const additions = (count) => `system lost-reply\n${'A add 5\n'.repeat(count)}`

test('a short story goes to the right, and a long one downwards, unless the text says otherwise', async () => {
  const [short, long] = [additions(1), additions(12)]
  const texts = [short, long, `${short}time down`, `${long}time right`]
  const figures = []
  for (const text of texts) figures.push(await drawn(text))
  expect(figures.map(({ isDown }) => isDown)).toEqual([false, true, true, false])
  expect(figures[1].width).toBe(figures[2].width)
  expect(figures[3].out).not.toContain('Continued below')
})

test('both runs of a comparison have one direction, and stand side by side if they have room', async () => {
  const lost = await drawn(`${EXAMPLES['lost-reply']}\ntime down`)
  expect(lost.out.match(/Time runs downwards/g)).toHaveLength(2)
  expect(lost.width).toBeGreaterThan(lost.height)
  const wide = await drawn(`${EXAMPLES['stale-read']}\ntime down`, '--machines')
  expect(wide.width).toBeLessThan(wide.height / 2)
})

test.each([
  ['system snapshots\nB1 transfer B2 10', /Line 3: This system has a figure of its own/],
  ['system whole-system\nW1 make', /Line 3: A figure with a build or with other users/],
])('“time down” has no effect in %j, and says so', async (text, sentence) => {
  const { isDown, err, status } = await drawn(`${text}\ntime down`)
  expect([status, isDown, err]).toEqual([0, false, expect.stringMatching(sentence)])
})

test('“time” needs a direction', async () => {
  expect((await drawn(`${additions(1)}time up`)).err).toMatch(
    /Line 3: .*“time down” or “time right”/,
  )
})

test('rules say who is cut off and who is reconnected, and a heal divides a wait', async () => {
  const lines = 'isolate A1\nisolate A2\nP1 propose X\nwait 300 ms\nheal A1\nwait 500 ms\nheal'
  const { wordsOf, cuts, columns } = await layoutOf(`system paxos\nset retry=off\n${lines}`)
  const across = wordsOf('rule', 'wait').map((words) => words.replace(/^[\d.]+\sms$/, 'a wait'))
  expect(across.slice(-5)).toEqual([
    expect.stringContaining('A2 cut off'),
    'a wait',
    'A1 reconnected',
    'a wait',
    'A2 reconnected',
  ])
  const namesFrom = (top) =>
    columns.all.flatMap(([node]) =>
      cuts.some((cut) => cut.top === top && cut.x === columns.xOf(node)) ? node.name : [],
    )
  expect(namesFrom(cuts.at(-1).top)).toEqual(['A2'])
})

test('a phase has its end, and repeats are folded with their count', async () => {
  const text = EXAMPLES.migration.replace(/^compare.*/m, '')
  const silent = await layoutOf(text)
  expect(silent.wordsOf('rule')).toEqual(['Frozen', 'End of “Frozen”'])
  expect(silent.wordsOf('arrow')).toContain('ADD × 5')
  const answered = await layoutOf(text.replace('replyPending=off', 'replyPending=on'))
  expect(answered.wordsOf('rule')).toContain('8 times')
})

test('a held message arrives below all that happens meanwhile', async () => {
  const { rays, yOf } = await layoutOf(
    EXAMPLES['answer-before-question'].replace(/^compare.*/m, ''),
  )
  const held = rays.find(({ arrival }) => arrival.label)
  expect(held.path.at(-1)[1]).toBeGreaterThan(yOf('delivered answer'))
})

test('the whole system has its values, its groups and its transactions', async () => {
  const { wordsOf, columns } = await layoutOf(EXAMPLES['missed-multicast'])
  expect(columns.all.slice(-2).map(([{ name }]) => name)).toEqual(['workers', 'Transactions'])
  expect(wordsOf('mark', 'bar')).toEqual(
    expect.arrayContaining(['savings = 90', 'hello', 'P1, P2, P3', 'T0 · committed']),
  )
})

test('healing one machine of a side names that one alone, and each copy stops at the partition that it meets', async () => {
  const lines = 'isolate S4 S5\nS4 elect\nwait 1 ms\nheal S4\nwait 20 ms'
  const { wordsOf, rays, rules, columns } = await layoutOf(`system raft-election\n${lines}`)
  expect(wordsOf('rule')).toEqual(['S4 and S5 cut off', 'S4 reconnected'])
  const stopped = rays.filter(({ fate }) => fate === 'cut off')
  const places = stopped.map(({ arrival, item, path }) => {
    const [x, y] = path.at(-1)
    expect(Math.abs(x - columns.xOf(item.node))).toBeLessThan(columns.pitch / 2)
    return `${arrival.to.name} ${y < rules[1].y ? 'before' : 'after'} the heal`
  })
  expect(places).toContain('S5 after the heal')
  expect(places.filter((each) => each.includes('after'))).toHaveLength(1)
})

test('a pause has a bar in both directions, and what it delays stands lower', async () => {
  const text = 'system ordered-multicast\npause R5 for 30 ms\nmeanwhile R3 send\nwait 50 ms'
  const { sketches } = await savedFigure(text)
  expect(sketches.flatMap(({ shapes }) => shapes.map((shape) => shape.text))).toContain('paused')
  const { labels, bars } = await layoutOf(text)
  expect(bars.map(({ item }) => `${item.node.name} ${item.label}`)).toEqual(['R5 paused'])
  const [early, late] = ['R2', 'R5'].map(
    (name) => labels.findLast(({ kind, item }) => kind === 'mark' && item.node.name === name).box.y,
  )
  expect(late).toBeGreaterThan(early)
})

test('a message that waits shares its way with no other', async () => {
  const lines =
    'W1 begin\nW1 echo 90 > savings\nW1 commit\nhold COMMIT to F2\ncrash F1\nW2 cat savings\nrelease COMMIT'
  const { rays } = await layoutOf(`system whole-system\n${lines}`)
  const waiting = rays.find(({ taking }) => taking)
  const [x, y] = waiting.path.at(-1)
  const passing = rays.filter(
    (ray) =>
      ray !== waiting &&
      ray.path.some((point) => point[0] === x) &&
      ray.path.at(-1)[1] > y &&
      ray.path[0][1] < y,
  )
  expect(passing).toEqual([])
})

test('a job whose signal may not reach its program is said to stop only on its workstation', async () => {
  const lines = 'W1 primes 200000 @ P2 &\nwait 300 ms\nisolate P2\nW1 kill %1'
  expect((await drawn(`system whole-system\n${lines}`)).out).toContain('&amp;” is stopped on W1.')
})
