// @slow
import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../../analysis/lesson/build.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { footnotesOf } from '../../../../testing/audit/evidence.ts'
import { slidesOf } from '../../../../testing/library/slides.ts'
import { exchange, trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

const SIZE = { width: 930, height: 610 }
const commit = await loadLessonModel(
  trial(libraryDocument('two-phase-commit'), { parameters: { fanOut: 'parallel' } }),
)
const calls = buildLessonModel(trial(exchange(60)), [])

/** The run from the start of one item to the end of another. */
function rangeOf(model, from, last, show = {}) {
  const { time, ordinal } = model.trace.cursorAfter(from.at)
  const to = model.trace.cursorAfter(last.end)
  const first = { time, ordinal: ordinal - 1 }
  const step = { first, to, show: { cards: false, ...show }, figures: ['sequence'], place: 'below' }
  return { model, cursor: to, step }
}
const callsOf = (from, to, show) =>
  rangeOf(calls, calls.unfolded.all[2 * from], calls.unfolded.all[2 * to - 1], show)
const votingOf = (show) => {
  const { all } = commit.unfolded
  const from = all.find(({ label }) => label === 'PREPARE')
  return rangeOf(
    commit,
    from,
    all.findLast(({ label }) => label === 'YES'),
    show,
  )
}
const diagramsOf = (runs, size = SIZE) => sceneOf(runs, undefined, size).map(({ sketch }) => sketch)
const textsOf = ({ shapes }) => shapes.flatMap(({ text }) => text ?? [])
const eventsOf = ({ targets }) => targets.filter(({ type }) => type !== 'more')
const startsOf = (sketch) => eventsOf(sketch).map(({ path }) => Number.parseFloat(path.slice(1)))

test('requests to all are a fan, and each reply has its own label', () => {
  const [sketch] = diagramsOf([votingOf()])
  expect(textsOf(sketch).filter((text) => /^(PREPARE|YES)/.test(text))).toEqual([
    'PREPARE',
    'YES',
    'YES',
    'YES',
  ])
  const targets = sketch.targets.filter(({ label }) => label === 'PREPARE')
  expect(targets).toHaveLength(3)
  expect(new Set(startsOf({ targets })).size).toBe(1)
})

test('a subject keeps the replies to its requests, and says what it hides', () => {
  const [sketch] = diagramsOf([votingOf({ lanes: ['C', 'P1'], messages: ['PREPARE'] })])
  expect(eventsOf(sketch).map(({ label }) => label)).toEqual(['PREPARE', 'YES'])
  expect(footnotesOf(sketch)).toContain('2 more machines and other events are not shown.')
})

test('a subject keeps a reply that has the tone of a refusal', () => {
  const refuse = ({ isReply }) => (isReply ? { label: 'NO', tone: 'loss' } : 'ASK')
  const model = buildLessonModel(trial(exchange(1)), [(lesson) => lesson.nameMessages(refuse)])
  const [request, reply] = model.unfolded.all
  const [sketch] = diagramsOf([rangeOf(model, request, reply, { messages: ['ASK'] })])
  expect(eventsOf(sketch).map(({ label }) => label)).toEqual(['ASK', 'NO'])
})

test('idle lanes go before busy ones lose room', () => {
  const prepare = commit.unfolded.all.find(({ label }) => label === 'PREPARE')
  const run = rangeOf(commit, prepare, { end: prepare.at })
  const [sketch] = diagramsOf([run], { width: 930, height: 170 })
  expect(footnotesOf(sketch)).toContain('2 more machines are not shown.')
})

test('a range inside a cycle unfolds it, and a long one folds into a bracket', () => {
  const [short] = diagramsOf([callsOf(10, 15)])
  expect(eventsOf(short)).toHaveLength(10)
  const [long] = diagramsOf([callsOf(5, 55)])
  expect(eventsOf(long)).toHaveLength(2)
  expect(textsOf(long)).toContain('× 50')
})

test.each([
  ['P3', 1, 0],
  ['P1', 0, 1],
  ['P1,P3', 0, 2],
])('isolating %s draws %i lines and shades %i lanes', async (target, lines, bands) => {
  const interventions = [{ time: 0, action: 'isolate', target }]
  const model = await loadLessonModel(trial(libraryDocument('two-phase-commit'), { interventions }))
  const cursor = model.trace.cursorAfter(model.events.at(-1))
  const { shapes } = diagramsOf([{ model, cursor }]).at(-1)
  expect(shapes.filter(({ stroke, dashed }) => stroke === 'loss' && dashed)).toHaveLength(lines)
  expect(shapes.filter(({ fill, box }) => fill === 'loss-tint' && box.width > 700)).toHaveLength(
    bands,
  )
})

test('a range that cannot fit is reported', () => {
  expect(diagramsOf([votingOf()])[0].problems).toEqual([])
  const [sketch] = diagramsOf([votingOf()], { width: 170, height: 600 })
  expect(sketch.problems.join()).toContain('does not fit')
})

test.each(['events', 'time'])('compared runs share the scale of the %s axis', (axis) => {
  const [long, short] = diagramsOf([callsOf(10, 14, { axis }), callsOf(10, 12, { axis })])
  expect(startsOf(short)).toEqual(startsOf(long).slice(0, 4))
  expect(startsOf(long).at(-1)).toBeGreaterThan(0.75 * long.width)
})

test('a time axis begins with the range and ends with the elapsed time', () => {
  const run = callsOf(10, 14, { axis: 'time' })
  const elapsed = Number(((run.cursor.time - run.step.first.time) / 1e6).toPrecision(3))
  expect(textsOf(diagramsOf([run])[0])).toEqual(expect.arrayContaining(['+0 ms', `+${elapsed} ms`]))
})

test('in a step that names no waits, retransmissions have a band for each timeout, unless the diagram is crowded', async () => {
  const slides = await slidesOf(libraryDocument('remote-execution'))
  const [run] = slides.find(({ name }) => name === 'answer to crash').runs
  const runs = [{ ...run, step: { ...run.step, waits: undefined } }]
  const bandsAt = (width) =>
    diagramsOf(runs, { width, height: 610 })
      .flatMap(textsOf)
      .filter((text) => text === '100 ms')
  expect(bandsAt(930)).toHaveLength(4)
  expect(bandsAt(480)).toHaveLength(0)
})

const boxesAt = ({ shapes }, { x, y }) => shapes.filter(({ box }) => box?.x === x && box.y === y)

test('a forced write reaches to the doubt that follows it, and is dashed until it is complete', () => {
  const run = votingOf()
  const [sketch] = diagramsOf([run])
  const last = (name) => sketch.targets.findLast(({ label }) => label === name)
  const write = last('log PREPARED')
  const [{ box, dashed }] = boxesAt(sketch, write.box)
  expect(dashed).toBeFalsy()
  expect(Math.abs(last('in doubt').box.x - box.x - box.width)).toBeLessThanOrEqual(4)
  const [begun] = diagramsOf([{ ...run, cursor: commit.trace.cursorAfter(write.record) }])
  expect(boxesAt(begun, write.box)[0].dashed).toBe(true)
})

test('a partition from before the range begins at the edge, visibly before the bar that follows it', async () => {
  const slides = await slidesOf(libraryDocument('raft-election'))
  const sketch = diagramsOf(slides.find(({ name }) => name === 'partition').runs).at(-1)
  const [old, next] = sketch.targets.filter(({ label }) => label.startsWith('leader'))
  const { box } = sketch.shapes.find(({ box }) => box?.y === 8)
  expect(box.x).toBeCloseTo(old.box.x)
  expect(next.box.x - box.x).toBeGreaterThan(6)
})

async function diagramAt(id, inputs, fromMs, toMs) {
  const model = await loadLessonModel(trial(libraryDocument(id), inputs))
  const { all } = model.unfolded
  const from = all.find(({ at }) => model.trace.time(at) >= fromMs * 1e6)
  const end = model.trace.firstAt(toMs * 1e6) - 1
  return diagramsOf([rangeOf(model, from, { end })]).at(-1)
}

test('each copy of a protocol’s message that a partition stops has its own sign', async () => {
  const interventions = [{ time: 0, action: 'isolate', target: 'A3,P2' }]
  const inputs = { parameters: { quorum: 1 }, seed: 6, interventions }
  const { targets } = await diagramAt('paxos', inputs, 15, 22)
  const arrows = targets.filter(({ label }) => label.startsWith('PREPARE(12'))
  expect(arrows.flatMap(({ path }) => path.match(/M/g))).toHaveLength(3)
})

test('a frame whose sender crashes while transmitting it ends beside the sender', async () => {
  const interventions = [{ time: 2_030_100_000, action: 'crash', target: 'F' }]
  const inputs = { parameters: { fanOut: 'parallel', opens: 0 }, interventions }
  const sketch = await diagramAt('stale-cache', inputs, 2000, 2100)
  const { path } = sketch.targets.find(({ label }) => label === 'INVALIDATE')
  const [own, next] = sketch.lanes
  expect(Number(path.split(' ').at(-1))).toBeLessThan((own.y + next.y) / 2)
})
