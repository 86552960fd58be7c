// @slow
import { expect, test } from 'vitest'
import { explain } from '../../../../explanation/explain.ts'
import { sessionBaseline } from '../../../../explanation/session-baseline.ts'
import { sceneInputs, sceneOfRun } from '../../../../scenario/document/story/scenes.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { CAUSE_RADIUS, placeCauses } from '../../../../ui/drawing/picture/cause-places.ts'
import { loadLessonModel } from '../../../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../../../ui/drawing/picture/scene.ts'
import { boxAround } from '../../../../ui/drawing/picture/sketch.ts'
import { recentFrom } from '../../../../ui/store/runs/models.ts'
import { timelineScenes } from '../../../../ui/views/timeline/scene.ts'
import { captionAt } from '../../analysis/captions.ts'
import { terminalRecords, terminalState } from '../../analysis/screen.ts'
import { wholeSystem } from './document.ts'
import { SCENES } from './scenes.ts'

const SHOWS = {
  'Crash in a build': [/'calc' done/, /F1 has crashed.*commits T/s, 'YES'],
  'Lost quorum': [/No quorum/, /has failed/, 'fails: no quorum'],
  Conflict: [/Conflict with another/, /W1 commits.*W2 aborts/s, 'CONFLICT'],
  'Blocked commit': [
    /Locked by a transaction/,
    /in doubt at F1, F2 and F3, and its coordinator W1 is down/,
    'in doubt',
  ],
  'Killed job': [/Killed/, /one multicast to its process group/, 'KILL'],
  Migration: [/moved from P1 to P3/, /continues on P3/, 'MOVE primes'],
  'Stale replica': [/cat note\nnew/, /newest version of note that it was sent, v2/, 'INSTALL note'],
  'Missed multicast': [/committed/, /but P3 has missed it/, 'SEND hello'],
}

const CAUSES = {
  'Crash in a build':
    /F1 does not answer.*every participant \(F2 and F3\) has sent it a YES, and they are a majority/,
  'Lost quorum': /gives up, because .* reaches only F3/,
  'Blocked commit': /no decision has reached its disk.*note awaits a decision from W1/,
  'Killed job': /multicasts KILL, because .* one process group/,
  Migration: /P1 freezes.*P3 resumes/,
  Conflict: /W1 changed note after the transaction had read it/,
  'Stale replica': /F1 had missed v2 of note/,
  'Missed multicast': /P3 misses “hello”, because the multicast to workers has not reached it/,
}

test.each(SCENES)('$label shows what it promises, and ends on why', async (scene) => {
  const { label } = scene
  const inputs = sceneInputs(wholeSystem, scene)
  const explained = await explainedRun(wholeSystem, inputs)
  const baseline = await explainedRun(wholeSystem, sessionBaseline(inputs))
  const { title, steps } = explain({ document: wholeSystem, run: explained, baseline })
  expect([title, steps[0].kind]).toEqual([scene.outcome.title, 'change'])
  expect(steps.at(-1).causes.length).toBeGreaterThan(1)
  const { model } = explained

  const shown = terminalRecords(model.trace).filter(
    ({ time }) => time <= steps.at(-1).picture.to.time,
  )
  const lines = ['W1', 'W2'].flatMap((host) => terminalState(shown, host).lines)
  const [output, caption, item] = SHOWS[label]
  for (const host of ['W1', 'W2']) expect(terminalState(shown, host).status).not.toBe('busy')
  const causes = steps.at(-1).causes.map(({ sentence }) => sentence.replaceAll('**', ''))
  expect(causes.join(' ')).toMatch(CAUSES[label])
  expect(lines.map(({ text }) => text).join('\n')).toMatch(output)
  expect(model.events.map((at) => captionAt(model, at + 1)).join('\n')).toMatch(caption)
  expect(model.unfolded.all.map((each) => each.label)).toContain(item)
})

test('a long session is drawn from a few lines back, until the cursor goes earlier', async () => {
  const interventions = Array.from({ length: 24 }, (_, i) => ({
    time: i * 1e9,
    action: 'type',
    target: 'W1',
    text: `echo ${i} > a`,
  }))
  const run = {
    inputs: { interventions, parameters: {} },
    ...trial(wholeSystem, { interventions }),
  }
  const sinceAt = (time) =>
    recentFrom({
      mode: { kind: 'shell', experiment: null },
      run,
      cursor: { time },
      topic: null,
      other: null,
    })
  const since = sinceAt(23e9)
  const recent = await loadLessonModel({ ...run, since })
  const whole = await loadLessonModel({ ...run, since: sinceAt(5e9) })
  const labels = ({ unfolded }) =>
    unfolded.all.filter(({ at }) => at >= since).map(({ at, label }) => [at, label])
  expect(labels(recent)).toEqual(labels(whole))
  expect(whole.unfolded.all.length).toBeGreaterThan(6 * recent.unfolded.all.length)
})

test.each([
  ['cat main.c', 'isolate', 'W1', 0, /fails on W1: no quorum.*reaches no file server/],
  ['primes 200000 @ P2 &', 'crash', 'P2', 300, /a program is lost.*either crashed or been cut off/],
  ['make', 'crash', 'P2', 900, /the lost program can no longer save/],
  ['make', 'crash', 'W1', 1300, /is cut short.*coordinator on W1 does not answer/],
  ['lpr main.c', 'crash', 'L1', 0, /no printer called laser answers/],
])('“%s” with “%s %s” is explained once it shows', async (text, action, target, ms, words) => {
  const fault = { time: ms * 1e6, action, target, typedOn: 'W2' }
  const interventions = [{ time: 0, action: 'type', target: 'W1', text }, fault]
  const run = await explainedRun(wholeSystem, { interventions })
  const baseline = await explainedRun(wholeSystem, sessionBaseline(run.inputs))
  const result = explain({ document: wholeSystem, run, baseline }).steps.at(-1)
  expect([result.title, ...result.causes.map(({ sentence }) => sentence)].join()).toMatch(words)
  expect(result.picture.to.time).toBeGreaterThan(fault.time)
  expect(result.causes.map(({ sentence }) => sentence).join()).not.toContain('killed')
})

test('the caption of a conflict names it, and not a crash that has no part in it', () => {
  const { scene } = SCENES.find(({ label }) => label === 'Conflict')
  const interventions = [{ time: 0, action: 'crash', target: 'F1', typedOn: 'W1' }, ...scene]
  const run = trial(wholeSystem, { interventions })
  expect(captionAt(run, run.trace.length)).toMatch(
    /^“commit” has failed on W2: Conflict.*aborted\.$/,
  )
})

test('the numbers of a diagram read from left to right', async () => {
  const inputs = sceneInputs(
    wholeSystem,
    SCENES.find((each) => each.label === 'Migration'),
  )
  const run = await explainedRun(wholeSystem, inputs)
  const baseline = await explainedRun(wholeSystem, sessionBaseline(inputs))
  const { causes, picture } = explain({ document: wholeSystem, run, baseline }).steps.at(-1)
  const panels = sceneOf(
    [{ model: run.model, cursor: picture.to }],
    { to: picture.to, figures: ['sequence'] },
    {
      width: 1024,
      height: 440,
    },
  )
  const places = placeCauses(panels, causes, run.model)
  const points = places.map(({ at }) => at)
  const xs = points.map(([x]) => x)
  expect(new Set(points.map(String)).size).toBe(places.length)
  expect(places).toHaveLength(causes.length)
  // Only the numbers of one instant may stand above each other.
  for (const [i, x] of xs.entries())
    expect(places[xs.indexOf(x)].cause.atNs).toBe(places[i].cause.atNs)
  expect(xs).toEqual(xs.toSorted((a, b) => a - b))
})

test('a migration’s last packets are named as kernel state, and it is frozen until it resumes', async () => {
  const scene = SCENES.find((each) => each.label === 'Migration')
  const { unfolded } = await loadLessonModel(trial(wholeSystem, sceneInputs(wholeSystem, scene)))
  const labelled = (name) => unfolded.all.filter(({ label }) => label === name)
  expect([labelled('PAGE').length, labelled('KERNEL STATE').length]).toEqual([64 + 8 + 1, 2])
  expect(labelled('frozen')[0].end).toBe(labelled('MOVE primes')[0].arrivals[0].at)
})

async function resultOf(label) {
  const scene = SCENES.find((each) => each.label === label)
  const inputs = sceneInputs(wholeSystem, scene)
  const run = await explainedRun(wholeSystem, inputs)
  const baseline = await explainedRun(wholeSystem, sessionBaseline(inputs))
  const { causes, picture } = explain({ document: wholeSystem, run, baseline }).steps.at(-1)
  const { model } = run
  const runs = [{ model, cursor: picture.to, causes }]
  const size = { width: 920, height: 450 }
  const panelsOf = (figure) => sceneOf(runs, { to: picture.to, figures: [figure] }, size)
  return { model, causes, runs, panelsOf }
}

test.each(['Conflict', 'Killed job'])(
  'each number of %s is on its machine’s row',
  async (label) => {
    const { model, causes, runs, panelsOf } = await resultOf(label)
    const timeline = timelineScenes()(
      runs,
      { width: 920, height: 200 },
      { tab: 'timeline', timeRange: null, unfolded: [] },
    )
    for (const panels of [panelsOf('activity'), timeline.panels]) {
      const { sketch, y, scale } = panels.at(-1)
      const places = placeCauses(panels, causes, model)
      expect(places.length).toBeGreaterThan(1)
      for (const { cause, at } of places)
        expect(sketch.rows.find((row) => Math.abs(y + row.y * scale - at[1]) < 1)?.machine).toBe(
          cause.machine,
        )
    }
  },
)

test.each(['Crash in a build', 'Blocked commit', 'Stale replica'])(
  'among the messages of %s, the numbers are in order and on their machines’ rows',
  async (label) => {
    const { model, causes, panelsOf } = await resultOf(label)
    const panels = panelsOf('sequence')
    const { sketch, y, scale } = panels.at(-1)
    const places = placeCauses(panels, causes, model)
    expect(places.length).toBeGreaterThan(1)
    for (const [i, { cause, at }] of places.entries()) {
      const distance = (row) => Math.abs(y + row.y * scale - at[1])
      const own = sketch.rows.find(({ machine }) => machine === cause.machine)
      expect(distance(own)).toBe(Math.min(...sketch.rows.map(distance)))
      expect(at[0]).toBeGreaterThan((places[i - 1]?.at[0] ?? 0) - CAUSE_RADIUS)
    }
  },
)

test('among the messages, only the machine that is cut off has those words beside it', async () => {
  const { model } = await resultOf('Stale replica')
  const stopped = model.unfolded.all
    .flatMap(({ arrivals }) => arrivals)
    .find(({ lost }) => lost === 'cut off')
  const cursor = model.trace.cursorAfter(stopped.at)
  const step = { to: cursor, figures: ['sequence'] }
  const { shapes, lanes } = sceneOf([{ model, cursor }], step, { width: 920, height: 450 }).at(
    -1,
  ).sketch
  const rows = shapes.flatMap(({ text, box }) => (text === 'cut off' ? box.y + box.height / 2 : []))
  expect(rows.length).toBeLessThanOrEqual(1)
  for (const y of rows)
    expect(Math.abs(y - lanes.find(({ name }) => name === 'F1').y)).toBeLessThan(3)
  expect(shapes.some(({ d }) => d?.endsWith('h18m-18 6h18'))).toBe(true)
})

test('in a chart, each number touches its instant or points to it, and only a fault’s may cover a label', async () => {
  const { model, causes, panelsOf } = await resultOf('Crash in a build')
  const panels = panelsOf('activity')
  const { sketch, x, y, scale } = panels.at(-1)
  const places = placeCauses(panels, causes, model)
  expect(places.length).toBeGreaterThan(causes.length / 2)
  for (const { cause, at, instantX = at[0] } of places) {
    const point = [(at[0] - x) / scale, (at[1] - y) / scale] as const
    const radius = CAUSE_RADIUS / scale
    const [instant] = sketch.pointAt(cause.machine, 0, model.trace.time(cause.records[0]))
    expect(Math.abs((instantX - x) / scale - instant)).toBeLessThanOrEqual(radius)
    if (!cause.isFault) expect(sketch.firstFree([boxAround(point, radius, radius)])).toBeDefined()
  }
})

test('while a command runs, the Timeline’s axis does not tell when it will end', async () => {
  const inputs = sceneInputs(
    wholeSystem,
    SCENES.find((each) => each.label === 'Crash in a build'),
  )
  const crash = inputs.interventions.find(({ action }) => action === 'crash')
  const runs = [inputs, sessionBaseline(inputs)].map((each) => explainedRun(wholeSystem, each))
  const [broken, whole] = (await Promise.all(runs)).map(({ model }) => {
    const { range, x, panels } = timelineScenes()(
      [{ model, cursor: { time: crash.time - 1, ordinal: -1 } }],
      { width: 920, height: 350 },
      { tab: 'timeline', timeRange: null, unfolded: [], isLive: true },
    )
    return { range, x: x(crash.time), rows: panels[0].sketch.rows.map(({ machine }) => machine) }
  })
  expect(broken).toEqual(whole)
  expect(whole.range.to / 1e9).toBeCloseTo(5, 0)
})

test('the number of a command comes before the message that it causes', async () => {
  const { model, causes, panelsOf } = await resultOf('Conflict')
  const panels = panelsOf('sequence')
  const { sketch, x, y, scale } = panels.at(-1)
  const write = sketch.targets.findLast(({ label }) => label === 'WRITE note')
  const [{ at }] = placeCauses(panels, causes, model)
  expect(at[0]).toBeLessThanOrEqual(x + write.start[0] * scale)
  expect(at[1]).toBeCloseTo(y + sketch.lanes.find(({ machine }) => machine === 'W2').y * scale)
})

test('a released link to a scene, whose programs dirty no pages, is still that scene', () => {
  const sceneWith = (parameters) =>
    sceneOfRun(libraryDocument(wholeSystem.id), {
      ...sceneInputs(wholeSystem, SCENES[0]),
      parameters,
    })
  expect(sceneWith({ fanOut: 'parallel' })).toEqual({ ...SCENES[0], notBefore: 'write' })
  expect(sceneWith({})).toBeUndefined()
})
