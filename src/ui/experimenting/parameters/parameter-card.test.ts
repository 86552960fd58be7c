// @slow
import { expect, onTestFinished, test, vi } from 'vitest'
import { curveValues } from '../../../many-runs/lab/parameter-curve.ts'
import { runInputsOf } from '../../../many-runs/lab/run-request.ts'
import { planSweep, sweepRequests } from '../../../many-runs/lab/sweep.ts'
import { parameterOf } from '../../../scenario/document/parameters.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { simulateCurve } from '../../../testing/runs/curve-points.ts'
import { linkOf } from '../../store/links/link.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'
import { sweepQuery } from '../lab/sweep-entry.ts'
import { formIn, queryOf } from '../lab/sweep-query.ts'
import { sweptValues, usualQuantity, zigzags } from './card-words.ts'
import { labelsOf } from './curve-labels.ts'
import { CurveRuns, type Side } from './curve-runs.ts'
import { explainValue } from './explain-value.ts'
import { CardContent } from './parameter-card.tsx'
import { ParametersPane } from './parameters-pane.tsx'
import { SliderResult } from './slider-card.tsx'

type User = ReturnType<typeof pageUser>

function cardOf(user: User, key: string, side?: Side) {
  const { document } = user.state()
  const runs = new CurveRuns(user.store, document, parameterOf(document, key, ''), side)
  onTestFinished(runs.start())
  const curve = runs.curve.getState
  async function finishedText(): Promise<string> {
    const hasEnded = async (): Promise<boolean> => {
      await user.act(() => undefined)
      return curve().progress !== 'simulating'
    }
    await vi.waitUntil(hasEnded, { interval: 5, timeout: 60_000 })
    return user.text(CardContent, { curve: curve() })
  }
  async function textAt(value: string | number): Promise<string> {
    await user.act((s) => s.setParameter(key, value))
    return finishedText()
  }
  return { runs, curve, finishedText, textAt }
}

const atPacketSize = (): Promise<User> =>
  userOf('how-much-of-the-wire', { page: { step: 'packet-size' } })

test('“before” stays the step’s value, and a further value keeps the curve', async () => {
  const user = await atPacketSize()
  const card = cardOf(user, 'protocolMicros')
  expect(await card.textAt(3000)).toMatch(/: 33(\.\d)? Mb\/s → 17.4 Mb\/s\n.*protocol code/)
  expect(sweptValues(card.curve())).toMatch(/^0,.*,800,.*,3000,.*5000$/)
  await user.act((s) => s.setParameter('protocolMicros', 100))
  expect(card.curve().progress).toBe('whole')
  expect(await card.finishedText()).toMatch(/: 33(\.\d)? Mb\/s → 46.9 Mb\/s/)
})

test('after another parameter changes, every point is a run with that value', async () => {
  const user = await atPacketSize()
  const card = cardOf(user, 'protocolMicros')
  const earlier = await card.textAt(3000)
  await user.act((s) => s.setParameter('pairs', 2))
  expect(await card.finishedText()).not.toBe(earlier)
  const { document, parameter, points } = card.curve()
  expect([...points.keys()]).toEqual(expect.arrayContaining([...curveValues(parameter)]))
  expect([...points.values()]).toEqual(
    simulateCurve(document, user.state().inputs, parameter, [...points.keys()]),
  )
})

test('a violation comes before the quantity, and marks its row', async () => {
  const text = await cardOf(await userOf('parallel-make'), 'graph').textAt('missing')
  expect(text).toMatch(
    /✕ leaves one out \(now\).*Violated: “prerequisites are built first”.*Checksum /s,
  )
})

test('further runs find where a flat stretch ends', async () => {
  const { step, switch: key } = libraryDocument('page-read').takeaway.slider
  const card = cardOf(await userOf('page-read', { page: { step } }), key)
  await card.finishedText()
  const frames = [1024, 1088].map((bytes) => card.curve().points.get(bytes)?.metrics.framesPerPage)
  expect(frames).toEqual([2, 4])
})

test('a refused value has its reason, and no number', async () => {
  const card = cardOf(await userOf('token-site'), 'resilience')
  expect(await card.finishedText()).toMatch(
    /✕ Refused at .*: Resilience L needs at least L \+ 1 sites\.\n/,
  )
  expect(card.curve().points.get(curveValues(card.curve().parameter).at(-1)).metrics).toEqual({})
})

test('without effects, the card plots the first metric that moves', async () => {
  const lesson = libraryDocument('andrew-or-nfs')
  const metrics = ['staleReads', 'serverCalls'].map((name) =>
    lesson.metrics.find((each) => each.name === name),
  )
  const user = pageUser()
  await user.open({ ...lesson, metrics, effects: [] })
  const card = cardOf(user, 'design')
  await card.finishedText()
  expect(usualQuantity(card.curve()).name).toBe('serverCalls')
})

test('a scenario without effects has its metrics unfolded, before and after', async () => {
  const user = pageUser()
  await user.open({ ...libraryDocument('how-much-of-the-wire'), effects: [] }, { authored: true })
  const card = cardOf(user, 'protocolMicros')
  const text = await card.textAt(3000)
  expect(text).toMatch(/Select one to plot it.*→.*stays at/s)
  expect(text).toContain('Enlarge')
  expect(user.markup(CardContent, { curve: card.curve() })).toMatch(/<details[^>]* open/)
})

test('a step’s rival has a curve of its own runs', async () => {
  const user = await userOf('andrew-or-nfs', { page: { step: 'benchmark' } })
  const card = cardOf(user, 'serverSpeedup', 'rival')
  await card.textAt(2)
  const { document, parameter, points, now } = card.curve()
  const { inputs } = user.state()
  expect(inputs.parameters.design).toBe('nfs')
  const rival = { ...inputs, parameters: { ...inputs.parameters, design: 'afs-2' } }
  const values = [2, curveValues(parameter).at(-1)]
  expect([now, points.get(values[1])]).toEqual(simulateCurve(document, rival, parameter, values))
  expect(cardOf(user, 'design', 'rival').curve()).toBeNull()
})

test('among crowded points, the number beside the present one is its own', () => {
  const marks = [
    ['now', 50, 60],
    ['before', 40, 52],
    ['other', 62, 66],
    ['other', 200, 70],
  ].map(([role, x, y]) => ({
    role,
    x,
    y,
    text: `${x}.0 Mb/s`,
    hasNumber: true,
    point: { value: x },
  }))
  const results = labelsOf(marks, 300, 12)
    .map(({ text }) => text)
    .filter((text) => text.endsWith('Mb/s'))
  expect(results).toEqual(['50.0 Mb/s', '200.0 Mb/s'])
})

test('a point without a tick has no result, which would stand over its neighbour’s tick', () => {
  const marks = [
    ['now', 10, 80],
    ['other', 104, 62],
    ['other', 110, 30],
  ].map(([role, x, y]) => ({ role, x, y, text: `at ${x}`, hasNumber: true, point: { value: x } }))
  const texts = labelsOf(marks, 300, 12).map(({ text }) => text)
  expect(texts).toEqual(['10', 'at 10', '104', 'at 104'])
})

/** An open question would hide the card. */
async function userAtCard(lesson: string, step: string, key: string) {
  const user = await userOf(lesson, { page: { step } })
  await user.act((s) => s.reveal())
  await user.act((s) => s.openCard(key))
  return user
}

async function textOfCard(lesson: string, step: string, key: string, value: string | number) {
  return cardOf(await userAtCard(lesson, step, key), key).textAt(value)
}

test('a ring that holds no election after a crash is not said to lose a message', async () => {
  const text = await textOfCard('leader-election', 'second-crash', 'algorithm', 'ring')
  expect(text).toMatch(/Leaders at the end: 1 → 0\n.*neither watches its leader/s)
})

test('a collision that is detected late is not called undetected', async () => {
  const text = await textOfCard('ethernet-collision', 'news', 'cableMetres', 6400)
  expect(text).toMatch(
    /Violated: “senders detect every collision in time”.*Late collisions: 0 → 1/s,
  )
  expect(text).not.toContain('never learns')
})

test('copies that are written at once have no first', async () => {
  const text = await textOfCard('stable-storage', 'second-put', 'cutAfter', 2.75)
  expect(text).toContain('At least one copy of the new balance is complete')
})

test('more AFS workstations add to the server’s load', async () => {
  const user = await userAtCard('andrew-or-nfs', 'partition', 'loadUnits')
  const card = cardOf(user, 'loadUnits')
  await user.act((s) => s.setParameter('loadUnits', 2))
  expect(user.text(CardContent, { curve: card.curve() })).toMatch(/43 → 86.*still add to its load/s)
})

test('late markers that do no harm are given a reason', async () => {
  const text = await textOfCard('snapshots', 'first-marker', 'markers', 'late')
  expect(text).toContain('no transfer leaves between')
})

test('each verdict is given once, and the parameter’s description is folded under its name', async () => {
  const text = await textOfCard('primary-backup', 'split', 'reads', 'local')
  expect(text.match(/^(✕ )?(Violated|Goal not met)[^:]*/gm)).toEqual([
    'Violated',
    expect.stringMatching(/^Goal not met with “.+”, unlike now$/),
  ])
  expect(text).toContain('About “Reads”\nThe primary either')
})

test('only a curve that turns twice may be chance', async () => {
  const user = await atPacketSize()
  const card = cardOf(user, 'protocolMicros')
  expect(await card.finishedText()).not.toContain('chance')
  const metric = usualQuantity(card.curve())
  const curveOf = (results: number[]) => ({
    ...card.curve(),
    points: new Map(
      results.map((result, value) => [
        value,
        { value, metrics: { [metric.name]: result }, failures: [] },
      ]),
    ),
  })
  expect(zigzags(curveOf([5000, 5700, 5700, 5210]), metric)).toBe(false)
  expect(zigzags(curveOf([26.2, 23.7, 23.9, 19.2]), metric)).toBe(false)
  expect(user.text(CardContent, { curve: curveOf([5000, 5700, 5210, 5710]) })).toContain(
    'may be chance',
  )
})

test.each([300, 500])(
  'Compare has the same frames in both runs at a delay of %d ms',
  async (ms) => {
    const user = await userOf('late-is-lost', { page: { step: 'ask-reliable' } })
    await user.act((s) => s.reveal())
    await user.act((s) => s.setParameter('playoutMs', ms))
    await user.act((s) => s.compare({ kind: 'value', key: 'playoutMs' }))
    const { cursor, other } = user.state()
    expect((cursor.time - cursorIn(user.state(), other).time) / 1e6).toBeCloseTo(ms - 100, 0)
  },
)

test('an empty Sandbox says that it has nothing to measure', async () => {
  const user = await userOf('whole-system')
  await user.act((s) => s.visit('sandbox'))
  await user.act((s) => s.openCard('pool'))
  expect(user.text(ParametersPane)).toContain('Do something in the Sandbox first.')
})

test('an open question hides the card, and its answer shows it', async () => {
  const user = await userOf('how-much-of-the-wire', { page: { step: 'overlap', question: 'rate' } })
  await user.act((s) => s.openCard('overlap'))
  expect(user.text(ParametersPane)).toContain('The result is hidden')
  await user.act((s) => s.reveal())
  await user.act((s) => s.openCard('overlap'))
  expect(user.markup(ParametersPane)).toContain('Result of this parameter')
})

test('Explain and its link compare with the card’s run before', async () => {
  const user = await atPacketSize()
  await user.act((s) => s.setParameter('pairs', 2))
  const { document, inputs } = user.state()
  await user.act((s) => s.setParameter('protocolMicros', 3000))
  await user.act(() => explainValue(user.store, 'protocolMicros'))
  const reader = pageUser()
  await reader.follow(linkOf(user.state()))
  for (const { state } of [user, reader])
    expect(runKey(document, experimentHere(state()).baseline)).toBe(runKey(document, inputs))
})

test('the lab’s sweep has the values, the faults and the seed of the run on screen', async () => {
  const user = await userOf('two-phase-commit')
  await user.act((s) =>
    s.change({
      seed: 7,
      parameters: { participants: 4 },
      interventions: [{ time: 9e7, action: 'crash', target: 'C' }],
    }),
  )
  const { document, inputs } = user.state()
  const form = formIn(queryOf(formIn(sweepQuery(user.state()), [document])), [document])
  const interventions = form.actions.map((text) => parseIntervention(text).intervention)
  const requests = sweepRequests(planSweep(document, { ...form, key: 'fanOut', interventions }))
  expect(requests.map((each) => runKey(document, runInputsOf(each, document)))).toContain(
    runKey(document, inputs),
  )
})

async function sliderText(lesson: string, step: string, value: number): Promise<string> {
  const user = await userOf(lesson, { page: { step } })
  const { metrics, story } = user.state().document
  const { slider } = story.find(({ id }) => id === step)
  const card = cardOf(user, slider.switch)
  // As on the page, a slider has only the runs before and now.
  card.runs.setPaused(true)
  await user.act((s) => s.setParameter(slider.switch, value))
  const hasBothRuns = async () => {
    await user.act(() => undefined)
    return card.curve().run === user.state().run && card.curve().before
  }
  await vi.waitUntil(hasBothRuns, { interval: 5, timeout: 60_000 })
  const metric = metrics.find(({ name }) => name === slider.metric)
  return user.text(SliderResult, { curve: card.curve(), metric })
}

test.each([
  [3, /^Stale reads: stays at 7 in the finished run\n.*no replica in common.*\n$/],
  [5, /^Stale reads: 7 → 0 in the finished run\nR \+ W is now greater than N.*\n$/],
])('a step’s slider explains W = %i, and repeats no violation of the step', async (w, text) => {
  expect(await sliderText('price-of-consistency', 'one-file', w)).toMatch(text)
})

test('a step’s slider admits that a sixth worker slows the build', async () => {
  expect(await sliderText('parallel-make', 'biggest-last', 5)).toContain('→ 28.9 s')
  expect(await sliderText('parallel-make', 'biggest-last', 6)).toMatch(/→ 29 s.*can even slow/s)
})
