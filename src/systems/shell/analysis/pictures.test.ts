// @slow
import { expect, test } from 'vitest'
import { Highlights } from '../../../analysis/lesson/highlights.ts'
import { labelledRounds } from '../../../analysis/sandbox/labelled-rounds.ts'
import { repairAdvice } from '../../../analysis/sandbox/session-state.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../../ui/drawing/picture/scene.ts'
import { wholeSystem } from '../scenarios/whole-system/document.ts'
import { captionAt } from './captions.ts'
import { transactionsOf } from './transactions.ts'

/** A session's picture in a window of 1366×768, before it is scaled by 0.9. */
const WIDE = { width: 1517, height: 475 }
const PHONE = { width: 433, height: 440 }

function session(...lines) {
  const interventions = lines.map(([ms, first, second]) =>
    /^W\d$/.test(first)
      ? { time: ms * 1e6, action: 'type', target: first, text: second }
      : { time: Math.round(ms * 1e6), action: first, target: second },
  )
  return loadLessonModel(trial(wholeSystem, { interventions, parameters: { fanOut: 'parallel' } }))
}

function pictureOf(model, ms, { size = WIDE, show, figure = 'sequence' } = {}) {
  const cursor = { time: ms * 1e6, ordinal: -1 }
  const step = { to: cursor, figures: [figure], show }
  const [machines, diagram] = sceneOf([{ model, cursor, step }], undefined, size)
  return { machines: machines.sketch, diagram: diagram.sketch }
}
const textShapes = ({ shapes }) => shapes.filter(({ type }) => type === 'text')
const textsOf = (sketch) => textShapes(sketch).map(({ text }) => text)
const arrowsOf = ({ targets }) => targets.filter(({ path }) => path).map(({ label }) => label)
const cardOf = ({ targets }, name) => targets.find(({ entity }) => entity === name).description

const prefixAt = ({ trace }, ms) => trace.prefix({ time: ms * 1e6, ordinal: -1 })
const captionOf = (run, ms) => captionAt(run, prefixAt(run, ms))

const conflict = await session(
  [100, 'W1', 'begin; echo one >> note'],
  [400, 'W2', 'begin; echo two >> note'],
  [700, 'W1', 'commit'],
  [1000, 'W2', 'commit'],
)
const stale = await session(
  [100, 'W1', 'echo old > note'],
  [400, 'isolate', 'F1'],
  [500, 'W1', 'echo new > note'],
  [4000, 'heal', 'cable'],
  [4100, 'W2', 'cat note'],
)
const build = await session([100, 'W1', 'make'], [1300, 'crash', 'F1'])

test('a write is three requests in turn, two fans and the votes, in large type, and a round unfolds', () => {
  const { diagram } = pictureOf(stale, 390)
  const writes = Array(3).fill('WRITE note')
  expect(arrowsOf(diagram)).toEqual([...writes, 'PREPARE', 'YES', 'YES', 'YES', 'COMMIT'])
  const starts = diagram.targets.filter(({ label }) => label === 'WRITE note')
  expect(new Set(starts.map(({ start }) => start[0])).size).toBe(3)
  expect(textsOf(diagram).filter((text) => text === 'WRITE note')).toHaveLength(1)
  expect(textShapes(diagram).find(({ text }) => text === 'PREPARE').size).toBe(16)
  const fan = diagram.targets.find(({ label }) => label === 'WRITE note')
  const show = { topic: stale.topics.get(fan.record).at(-1) }
  expect(arrowsOf(pictureOf(stale, 390, { show }).diagram)).toEqual(
    Array(3).fill(['WRITE note', 'OK']).flat(),
  )
})

test('a quorum read is one arrow, unless the replicas disagree', () => {
  expect(arrowsOf(pictureOf(conflict, 390).diagram)).toEqual(['READ note: absent'])
  expect(arrowsOf(pictureOf(stale, 4200).diagram).slice(-5)).toEqual([
    'READ note',
    'note v1',
    'READ note',
    'note v2',
    'INSTALL note v2',
  ])
})

test('conflicting transactions overlap from begin to outcome, and the stale read is marked', () => {
  const [first, second] = transactionsOf(conflict.trace)
  expect(first.from < second.from && second.from < first.to && first.to < second.to).toBe(true)
  const barsAt = (ms) =>
    textsOf(pictureOf(conflict, ms).diagram).filter((text) => /^T\d/.test(text))
  expect(barsAt(600)).toEqual(['T1 on W1 · open', 'T2 on W2 · open'])
  expect(barsAt(1100)).toEqual([
    'T1 on W1: note · ends in commit',
    'T2 on W2: note · ends in abort: stale read',
  ])
  expect(arrowsOf(pictureOf(conflict, 600).diagram)).not.toContain('READ note: stale')
  expect(arrowsOf(pictureOf(conflict, 900).diagram)).toContain('READ note: stale')
})

test.each([
  ['abort', [500, 'W1', 'abort'], 'aborted'],
  ['a crash', [500, 'crash', 'W1'], 'aborted'],
  ['nothing', [500, 'W1', 'pwd'], undefined],
])('begin followed by %s has a bar', async (_, last, outcome) => {
  const { trace } = await session([100, 'W1', 'begin; rm main.c'], last)
  expect(transactionsOf(trace).map((each) => each.outcome)).toEqual([outcome])
})

test('a file server shows its latest file, and whether it is stale', () => {
  const cardsAt = (ms) => ['F1', 'F2'].map((name) => cardOf(pictureOf(stale, ms).machines, name))
  expect(cardsAt(3000)).toEqual([
    'File server F1, stale, File note v1',
    'File server F2, File note v2',
  ])
  expect(cardsAt(4200)).toEqual(['File server F1, File note v2', 'File server F2, File note v2'])
})

test.each(['sequence', 'activity'])('the rows of a build stay in place in “%s”', (figure) => {
  const rowsAt = (ms) =>
    textShapes(pictureOf(build, ms, { figure }).diagram)
      .filter(({ text, box }) => box.x < 20 && /^[WPF]\d/.test(text))
      .map(({ text, at }) => `${text.replace(' crashed', '')} ${at[1]}`)
  expect(rowsAt(500).length).toBeGreaterThan(4)
  for (const ms of [1500, 2500, 4000]) expect(rowsAt(ms)).toEqual(rowsAt(500))
})

test('the axis of Activity keeps its scale through a build', () => {
  const ticksAt = (ms) =>
    textShapes(pictureOf(build, ms, { figure: 'activity' }).diagram)
      .filter(({ text }) => /^[\d.]+\sm?s$/.test(text))
      .map(({ text, at }) => `${text} ${at[0]}`)
  expect(ticksAt(500).length).toBeGreaterThan(2)
  for (const ms of [1500, 2500, 4000]) expect(ticksAt(ms)).toEqual(ticksAt(500))
})

test('the row of a job names its members, and has no sign to be looked up', () => {
  const texts = textsOf(pictureOf(build, 500, { figure: 'sequence' }).diagram)
  expect(texts.join('|')).toMatch(/job “make.*” on W1, P\d, P\d/)
  expect(texts.join()).not.toContain('①')
})

test('a build opens on Activity, and other commands on the Diagram', () => {
  expect([build, conflict].map(({ sections }) => sections[0].figure)).toEqual([
    'activity',
    'sequence',
  ])
})

test('a phone keeps the names of the machines, and both tracks', () => {
  const { machines, diagram } = pictureOf(build, 2200, { size: PHONE })
  for (const { name } of build.cards) expect(textsOf(machines).join()).toContain(name)
  expect(textsOf(diagram)).toEqual(expect.arrayContaining(['Group', 'Transaction']))
})

test('the caption describes what is going on, and names the machines', async () => {
  expect(captionOf(build, 1200)).toMatch(/^(P\d, )+P\d and P\d run “make” for W1/)
  const blocked = await session(
    [100, 'W1', 'echo hi > note'],
    [180, 'crash', 'W1'],
    [500, 'W2', 'cat note'],
  )
  expect(captionOf(blocked, 1370)).toBe(
    'W2 keeps trying to read note, which T1 has locked. T1 is in doubt at F1, F2 and F3, and its coordinator W1 is down.',
  )
})

/** The texts on one machine of the stage. */
function drawnOn(model, ms, name) {
  const { shapes } = pictureOf(model, ms).machines
  return textsOf({ shapes: shapes.filter(({ layer }) => layer === name) }).slice(1)
}

test('the stage shows commands, programs and files on their machines', async () => {
  expect(drawnOn(stale, 390, 'W1')).toEqual(['$ echo old >', 'note'])
  expect(drawnOn(stale, 4300, 'W2')).toEqual(['$ cat note', 'new'])
  expect(drawnOn(stale, 3000, 'F1')).toEqual(['note v1', 'stale'])
  expect([0, 1000, 9000].flatMap((ms) => drawnOn(build, ms, 'P1'))).toEqual([
    'idle',
    'main.c',
    'idle',
  ])
  expect(drawnOn(build, 1400, 'F1')).toEqual(['7 files', 'crashed'])
  const blocked = await session(
    [100, 'W1', 'echo hi > note'],
    [180, 'crash', 'W1'],
    [200, 'crash', 'P3'],
  )
  expect(drawnOn(blocked, 400, 'F2')).toEqual(['note', 'in doubt'])
  for (const name of ['W1', 'P3']) expect(drawnOn(blocked, 400, name)).toEqual(['crashed'])
})

test.each([WIDE, PHONE])(
  'a job has one outline on a stage of width $width, although its members are not neighbours',
  (size) => {
    const { machines } = pictureOf(build, 1000, { size })
    expect(wordsOfSketch(machines)).toContain('job “make”: W1, P1, P2, P4')
    expect(machines.shapes.filter(({ stroke }) => stroke === 'group')).toHaveLength(1)
  },
)

const captionsOf = (model) => model.events.map((at) => captionAt(model, at + 1)).join('\n')

test.each([
  [100, 'F1 has looked for newer versions of its files, and has found none.'],
  [600, 'F1 has copied the versions that it missed.'],
])('after a write at %i ms, the caption of a restarted server is “%s”', async (ms, caption) => {
  const lines = [
    [ms, 'W1', 'echo one > note'],
    [500, 'crash', 'F1'],
    [5000, 'reboot', 'F1'],
  ]
  const model = await session(...lines.sort((a, b) => a[0] - b[0]))
  expect(captionAt(model, model.trace.length)).toBe(caption)
})

test('the captions tell a deletion from a write', async () => {
  const model = await session([100, 'W2', 'rm util.c'], [500, 'W2', 'mv main.c old.c'])
  const captions = captionsOf(model)
  expect(captions).toContain('W2 asks the file servers to delete util.c, as transaction T1.')
  expect(captions).toContain('W2 commits T1, so F1, F2 and F3 must delete util.c.')
  expect(captions).toContain('to write old.c and delete main.c, as transaction T2.')
  expect(captions).not.toMatch(/(write|keep) util\.c/)
  const undecided = await session([100, 'W2', 'rm util.c'], [170, 'crash', 'W2'])
  expect(captionsOf(undecided)).toContain('W2 asks the file servers to delete util.c')
})

test.each([
  ['committed', []],
  ['aborted', [[170, 'reboot', 'W2']]],
])('a deletion that is %s is never drawn as a write', async (outcome, faults) => {
  const model = await session([100, 'W2', 'rm util.c'], ...faults)
  expect(transactionsOf(model.trace)).toMatchObject([{ outcome, deletes: ['util.c'] }])
  const items = [...model.unfolded.all, ...model.overview.all]
  const texts = items.flatMap(({ label, stages = [] }) => [
    label,
    ...stages.map(({ text }) => text),
  ])
  expect(texts).toEqual(expect.arrayContaining(['DELETE util.c', 'T1: delete util.c']))
  expect(texts.filter((text) => /writ/i.test(text))).toEqual([])
})

test('a message has the same colour in the overview as when it is unfolded', async () => {
  const refused = await session(
    [100, 'W1', 'begin; echo one > note'],
    [400, 'crash', 'F2'],
    [410, 'crash', 'F3'],
    [500, 'reboot', 'F1'],
    [3000, 'W1', 'commit'],
  )
  const orphaned = await session([100, 'W2', 'rm util.c'], [170, 'reboot', 'W2'])
  const seen = new Set()
  for (const { overview, unfolded } of [conflict, refused, orphaned])
    for (const { at, label, tone, isReply } of overview.all) {
      const same = isReply && unfolded.all.find((each) => each.at === at && each.label === label)
      if (!same) continue
      seen.add(label)
      expect(tone, label).toBe(same.tone)
    }
  expect([...seen]).toEqual(expect.arrayContaining(['ABORTED', 'CONFLICT', 'YES']))
})

test('a stored step still finds a deletion by the labels of a write', async () => {
  const model = await session([100, 'W2', 'rm util.c'])
  const show = { messages: ['WRITE util.c'] }
  expect(arrowsOf(pictureOf(model, 900, { show }).diagram)).toContain('DELETE util.c')
  const highlights = new Highlights(['WRITE*', 'T1: write util.c'], model)
  const lit = model.overview.all.filter((item) => highlights.ofItem(item, 0).length > 0)
  expect(new Set(lit.map(({ label }) => label))).toEqual(
    new Set(['DELETE util.c', 'T1: delete util.c']),
  )
})

test('a move both writes and deletes, and a later write of the old name is a write', async () => {
  const model = await session([100, 'W2', 'mv main.c old.c'], [900, 'W2', 'echo x > main.c'])
  const labels = model.overview.all.map(({ label }) => label)
  expect(labels).toEqual(
    expect.arrayContaining(['T1: change old.c, main.c', 'WRITE main.c', 'T2: write main.c']),
  )
})

test.each([
  ['touch a b c', 'WRITE a and 2 more', 'WRITE a'],
  ['rm main.c util.c', 'DELETE main.c and 1 more', 'WRITE main.c'],
  ['mv main.c old.c', 'CHANGE old.c and 1 more', 'WRITE old.c'],
])('the arrow of “%s” counts its files, and a stored step finds it', async (line, label, old) => {
  const model = await session([100, 'W2', `begin; ${line}; commit`])
  const { diagram } = pictureOf(model, 2000, { show: { messages: [old] } })
  expect(arrowsOf(diagram)).toEqual(Array(3).fill([label, 'OK']).flat())
})

test.each([
  ['succeeds', []],
  ['fails', [[344, 'W2', 'rm util.c']]],
])('a job is no longer drawn after its make %s', async (_, lines) => {
  const model = await session([72, 'W1', 'make -j4'], ...lines, [9000, 'W1', 'jobs'])
  expect(wordsOfSketch(pictureOf(model, 1000).machines)).toContain('job “make -j4”')
  expect(wordsOfSketch(pictureOf(model, 9001).machines)).not.toContain('job “')
})

test('each server’s doubt ends at its own place, once its own answer has arrived', async () => {
  const model = await session([100, 'W2', 'rm util.c'], [170, 'reboot', 'W2'])
  const { shapes, lanes, tips } = pictureOf(model, 1700).diagram
  const ends = ['F1', 'F2', 'F3'].map((server) => {
    const { y } = lanes.find(({ name }) => name === server)
    // The doubt began before the diagram, so its bar is an outline whose top edge ends in a rounded corner.
    const outlines = shapes.flatMap(({ d = '' }) => {
      const [, top, edge, radius, bottom] = /^M\S+ (\S+)H(\S+)a(\S+) .*V(\S+)a/.exec(d) ?? []
      return Number(top) < y && y < Number(bottom) + Number(radius)
        ? Number(edge) + Number(radius)
        : []
    })
    return Math.max(...outlines)
  })
  for (const [i, end] of ends.entries()) {
    const answer = model.unfolded.all.findLast(
      ({ label, arrivals }) => label === 'ABORTED' && arrivals[0].to.name === `F${i + 1}`,
    )
    expect(end).toBeGreaterThanOrEqual(tips.get(answer.arrivals[0].at)[0])
    expect(end).toBeGreaterThan((ends[i - 1] ?? 0) + 4)
  }
})

test('the captions of a build tell of its programs and its first commit, and of no read or empty line', async () => {
  const captions = captionsOf(await session([0, 'W1', ''], [100, 'W1', 'make']))
  expect(captions).toMatch(/as one process group.*W1 commits T1.*“make” has finished/s)
  expect(captions).not.toMatch(/a majority|T[2-6]|“”/)
})

/** F2 crashes with T1's PREPARED record on its disk, just before it would vote. */
const LOST_VOTE = [
  [0, 'W1', ''],
  [39, 'W1', 'make -B'],
  [283.463759, 'crash', 'P2'],
  [1406.793568, 'crash', 'F2'],
]
const lostVote = await session(...LOST_VOTE, [4138, 'reboot', 'F2'])

test('a crashed server shows a prepared file only if that has reached its disk', async () => {
  expect(drawnOn(lostVote, 2000, 'F2')).toEqual(['main.o', 'crashed'])
  expect(drawnOn(lostVote, 4175, 'F2')).toEqual(['main.o', 'in doubt'])
  expect(drawnOn(lostVote, 6000, 'F2')).toEqual(['calc v1'])
  const earlier = await session(...LOST_VOTE.with(-1, [1400, 'crash', 'F2']))
  expect(drawnOn(earlier, 2000, 'F2')).toEqual(['7 files', 'crashed'])
})

test('an abort and the commit of the next attempt follow from one rule', () => {
  const reasons = lostVote.work().decisions.map(({ reason }) => reason)
  expect(reasons.join()).toMatch(
    /needs every participant’s YES.*every participant \(F1 and F3\).* a majority/,
  )
  expect(captionsOf(lostVote)).toContain('W1 aborts this attempt at T1, so P1 has to try again.')
})

test('a server that is catching up is not told to restart, and only its first file has labels', () => {
  for (const ms of [4140, 4540])
    expect(repairAdvice(lostVote, 'F2', prefixAt(lostVote, ms))).toMatch(/^F2 has restarted/)
  expect(repairAdvice(lostVote, 'F2', prefixAt(lostVote, 4700))).toContain('after a restart')
  const labels = labelledRounds(lostVote)
    .all.filter(({ at }) => prefixAt(lostVote, 4400) < at && at < prefixAt(lostVote, 4700))
    .flatMap(({ messages }) => messages.map(({ label }) => label))
  expect(labels).toEqual(['FETCH eval.o', 'DATA'])
})

test('a crash does not hide a partition from the caption', async () => {
  const model = await session([50, 'crash', 'P2'], [60, 'isolate', 'W1'], [100, 'W1', 'cat main.c'])
  expect(captionOf(model, 9000)).toMatch(/failed.*W1 is cut off .* P2 is down\.$/)
})

test('the caption does not return to work that has ended', async () => {
  const model = await session(...LOST_VOTE, [1573, 'crash', 'W1'])
  expect(captionOf(model, 5733)).toMatch(/^W1 has crashed\. T1 is in doubt/)
  expect(captionsOf(build)).not.toMatch(/cc -o calc.*commits T1/s)
})
