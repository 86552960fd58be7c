// @slow
import { expect, test } from 'vitest'
import { explain } from '../../explanation/explain.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { readExperiment } from '../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../testing/experiments/experiments.ts'
import { figureOf } from '../../testing/pictures/lesson-run.ts'
import { trial } from '../../testing/runs/trial.ts'
import { CAUSE_RADIUS, placeCauses } from '../../ui/drawing/picture/cause-places.ts'
import { lanesOfDiagram } from '../../ui/drawing/picture/lanes.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { centreOf } from '../../ui/drawing/picture/sketch.ts'
import { document as causal } from './scenarios/causal-multicast/document.ts'
import { document as clocks } from './scenarios/clock-synchronization/document.ts'
import { document as lamport } from './scenarios/lamport-clocks/document.ts'

const byHand = (values) => ({ parameters: { byHand: 'on', ...values } })
const DIAGRAM = ['1ms:call:P1:local', '2ms:call:P1:send P2', '20ms:call:P2:send P3']

test.each([
  [
    {},
    ['1', '2', '4'],
    /P3 takes the maximum of its own 0 and the message’s 4.*P3 stamps the event with 5/s,
  ],
  [
    { clock: 'vector', processes: '4' },
    ['[1, 0, 0, 0]', '[2, 0, 0, 0]', '[2, 2, 0, 0]'],
    /P3 stamps the event with \[2, 2, 1, 0\]/,
  ],
])('a given diagram gets its timestamps under %j', async (values, stamps, reason) => {
  const { operations, causes } = await readExperiment(lamport, DIAGRAM, byHand(values))
  expect(operations.map((each) => each.split(': done, ')[1])).toEqual(stamps)
  expect(causes).toMatch(reason)
})

test('a multicast that is sent before an answer arrives is concurrent with it', async () => {
  const calls = ['1ms:call:P1:multicast X', '10ms:call:P2:multicast Y', '11ms:call:P1:multicast Z']
  const { operations } = await readExperiment(causal, calls, byHand({}))
  expect(operations).toEqual([
    'P1 multicast X: done, [1, 0, 0]',
    'P2 multicast Y: done, [1, 1, 0]',
    'P1 multicast Z: done, [2, 0, 0]',
  ])
  const overtaken = await readExperiment(
    causal,
    ['0ns:delay:P1/post.1@P3=30ms', ...calls.slice(0, 2)],
    byHand({}),
  )
  expect(overtaken.causes).toMatch(/P3 holds back “Y.*an earlier message from P1 is missing/)
})

test.each([
  ['ntp', '500 10 10', 'done, clock is correct'],
  ['ntp', '-500 17 3', 'done, clock is 7 ms ahead'],
  ['cristian', '30 5 15', 'done, clock is 1 ms behind'],
  ['copy', '0 5 15', 'done, clock is 15 ms behind'],
  ['ntp', '0 30 30', 'failed, reply discarded'],
])('under %s, synchronize %s is %s', async (method, args, fate) => {
  const { operations } = await readExperiment(
    clocks,
    [`1ms:call:C2:synchronize ${args}`],
    byHand({ method }),
  )
  expect(operations).toEqual([`C2 synchronize ${args}: ${fate}`])
})

test.each([
  ['synchronize', 17, 3],
  ['synchronize 0 400 400', 400, 400],
  ['synchronize 0 999 1', 999, 1],
])(
  'on a slow way out, %s takes %i and %i ms, and T2 and T3 stay apart',
  async (call, out, back) => {
    const interventions = [parseFault(`1ms:call:C1:${call}`)]
    const run = trial(clocks, { ...byHand({ path: 'slow-request' }), interventions })
    const { from, to, events, messages } = (await figureOf(run, 'exchange'))()
    expect(messages.map(({ label }) => label)).toEqual([
      `request, ${out} ms`,
      `reply, ${back} ms`,
      '8 ms',
    ])
    expect((events[2].at - events[1].at) / (to - from)).toBeGreaterThan(0.15)
  },
)

test('paths that the user makes too slow break an assumption, also beside the workload', () => {
  const interventions = [parseFault('1ms:call:C1:synchronize 0 10 855')]
  expect(trial(clocks, { interventions }).summary.violations).toEqual([])
})

const after = (...calls) =>
  trial(clocks, {
    ...byHand({}),
    interventions: calls.map((call, i) => parseFault(`${100 * i}ms:call:C1:${call}`)),
  })

test.each([
  ['ntp 12 20 26 24', 'The offset is 5, and the round-trip delay is 6'],
  ['ntp 0 3000 9000 12001', 'The offset is −0.5, and the round-trip delay is 6001'],
  ['ntp 13.43 23.48 25.7 15.725', 'The offset is 10.0125, and the round-trip delay is 0.075'],
  ['cristian 100 28342 120', 'The offset is 28232, and the round-trip delay is 20'],
  ['ntp 12 20 26 11', 'the reply would arrive (T4) before the request is sent (T1)'],
  ['ntp 12 26 20 24', 'S would reply (T3) before the request arrives (T2)'],
  ['ntp 12 20 40 24', 'S would take longer (T3 − T2) than the whole round trip'],
  ['cristian 1 noon 3', '“noon” is not a number'],
])('the exercise “%s” is answered: %s', (call, sentence) => {
  const { trace, summary } = after(call)
  expect(trace.notes.work.operations[0].sentence).toContain(sentence)
  expect(summary.violations).toEqual([])
})

test.each([
  [['synchronize', 'ntp 12 20 26 24'], 'T1 = 12, T2 = 20, T3 = 26, T4 = 24'],
  [['ntp 12 20 26 24', 'synchronize'], 'T1 = 100, T2 = 110, T3 = 118, T4 = 128'],
])('after %j, the figure has the latest readings', async (calls, readings) => {
  const { events } = (await figureOf(after(...calls), 'exchange'))()
  expect(events.map(({ label }) => label).join(', ')).toBe(readings)
})

test('the figure, the card and the reason give the same correction', async () => {
  const run = after('synchronize 9 3 3', 'synchronize -5 3 3')
  const { notes } = (await figureOf(run, 'exchange'))()
  const { rows } = (await loadLessonModel(run)).cards.find(({ name }) => name === 'C1')
  expect(notes[1]).toMatch(/^offset = .* = 5$/)
  expect(rows[0].history.at(-1).chips).toEqual(['5 ms'])
  expect(run.trace.notes.work.decisions.at(-1).act).toBe('corrects its clock by 5 ms')
})

async function pictureOf(made, figure) {
  const model = await loadLessonModel(made)
  const cursor = made.trace.cursorAfter(made.trace.length - 1)
  const run = { model, cursor, step: { to: cursor, figures: [figure], show: { cards: false } } }
  const [panel] = sceneOf([run], undefined, { width: 1006, height: 520 })
  const texts = panel.sketch.shapes.filter((shape) => shape.type === 'text')
  return { run, panel, labelOf: (label) => texts.find(({ text }) => text === label) }
}

const NINETEEN_EVENTS = 'P1 P3 P2>P3 P1>P2 P1 P1 P2 P2>P1 P1 P1 P3 P3 P3>P2 P3 P2'
  .split(' ')
  .map((each) => each.split('>'))
  .map(([from, to], i) => parseFault(`${10 * i}ms:call:${from}:${to ? `send ${to}` : 'local'}`))

test.each([
  { width: 1006, height: 595 },
  { width: 760, height: 500 },
])('in %j, the two numbers and the vector of each event are nearest to it', async (size) => {
  const baseline = await explainedRun(lamport, byHand({ clock: 'vector' }))
  const run = await explainedRun(lamport, { ...baseline.inputs, interventions: NINETEEN_EVENTS })
  const { causes, picture } = explain({ document: lamport, baseline, run }).steps.at(-1)
  const panels = sceneOf([{ model: run.model, cursor: picture.to, step: picture }], undefined, size)
  const { x, y, scale, sketch } = panels.find((each) => each.sketch.laneEvents.length > 0)
  const nearestTo = ([px, py]) =>
    sketch.laneEvents
      .map(({ id, box }) => [id, Math.hypot(centreOf(box)[0] - px, centreOf(box)[1] - py)])
      .sort((a, b) => a[1] - b[1])[0][0]
  const letters = [...'abcdefghijklmnopqrs']
  const places = placeCauses(panels, causes, run.model, picture).map(({ at }) => at)
  expect(places.map(([px, py]) => nearestTo([(px - x) / scale, (py - y) / scale]))).toEqual(
    letters.flatMap((id) => [id, id]),
  )
  for (const [i, [px, py]] of places.entries())
    for (const [qx, qy] of places.slice(0, i))
      expect(Math.hypot(px - qx, py - qy)).toBeGreaterThanOrEqual(2 * CAUSE_RADIUS)
  const vectors = causes.flatMap(({ sentence }) => sentence.match(/with (\[.*?\])/)?.[1] ?? [])
  const labelOf = (vector) => sketch.shapes.find(({ text }) => text === vector.replaceAll(' ', ''))
  expect(vectors.map((vector) => nearestTo(labelOf(vector).at))).toEqual(letters)
})

test('each of 19 vectors is nearer to its own event than to any other on its lane', async () => {
  const made = trial(lamport, { ...byHand({ clock: 'vector' }), interventions: NINETEEN_EVENTS })
  const { panel, labelOf } = await pictureOf(made, 'timestamps')
  const { events } = (await figureOf(made, 'timestamps'))()
  expect(events).toHaveLength(19)
  for (const { id, lane, label } of events) {
    const distance = ({ x }) => Math.abs(x - labelOf(label).at[0])
    const own = panel.sketch.laneEvents.filter((each) => each.lane === lane)
    expect(own.toSorted((a, b) => distance(a) - distance(b))[0].id).toBe(id)
  }
})

test('the mark of a call has 10 px between its event and the reading', async () => {
  const { run, panel, labelOf } = await pictureOf(after('synchronize -5 3 3'), 'exchange')
  const { y, depthAt, xOf } = lanesOfDiagram(run, [panel]).find(({ machine }) => machine === 'C1')
  const { at, size } = labelOf('T1 = −5')
  expect(panel.y + (at[1] - size / 2) * panel.scale - (y + depthAt(xOf(0, 0)))).toBeGreaterThan(10)
})

test.each([
  [150, 100],
  [250, 200],
])('at %i ms, only the call at %i ms is numbered at T1', async (ms, called) => {
  const baseline = await explainedRun(clocks, byHand({}))
  const interventions = [0, 100, 200].map((at) => parseFault(`${at}ms:call:C1:synchronize`))
  const run = await explainedRun(clocks, { ...baseline.inputs, interventions })
  const { causes, picture } = explain({ document: clocks, baseline, run }).steps.at(-1)
  const cursor = { time: ms * 1e6, ordinal: -1 }
  const size = { width: 1006, height: 595 }
  const panels = sceneOf([{ model: run.model, cursor, step: picture }], undefined, size)
  const { x, y, scale, sketch } = panels.find((each) => each.sketch.laneEvents.length > 0)
  const [ex, ey] = centreOf(sketch.laneEvents[0].box)
  const atT1 = placeCauses(panels, causes, run.model, picture).filter(
    ({ at }) => Math.hypot(at[0] - x - ex * scale, at[1] - y - ey * scale) < 30,
  )
  expect(atT1.map(({ cause }) => run.model.trace.time(cause.at))).toEqual([called * 1e6])
})
