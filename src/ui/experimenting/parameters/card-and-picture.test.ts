// @slow
// A card gives the numbers that the picture beside it shows.
import { expect, onTestFinished, test, vi } from 'vitest'
import { planPlot, plotRequests } from '../../../many-runs/lab/plot-plan.ts'
import { runInputsOf } from '../../../many-runs/lab/run-request.ts'
import { parameterOf, type Values } from '../../../scenario/document/parameters.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { library } from '../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { records } from '../../../testing/runs/trial.ts'
import { changeWords, effectHere, settingWords, usualQuantity } from './card-words.ts'
import { type Curve, CurveRuns } from './curve-runs.ts'

/** The card of the last of the values, as soon as it has the runs before and now. */
async function curveWith(lesson: string, step: string, values: Values): Promise<Curve> {
  const user = await userOf(lesson, { page: { step } })
  for (const [key, value] of Object.entries(values))
    await user.act((s) => s.setParameter(key, value))
  const { document } = user.state()
  const runs = new CurveRuns(
    user.store,
    document,
    parameterOf(document, Object.keys(values).at(-1), ''),
  )
  const stop = runs.start()
  onTestFinished(stop)
  runs.setPaused(true)
  await vi.waitUntil(
    async () => {
      await user.act(() => undefined)
      return runs.curve.getState()?.before
    },
    { interval: 5, timeout: 60_000 },
  )
  return runs.curve.getState()
}

const plotSteps = library.flatMap((document) =>
  document.story.flatMap(({ id, figures = [] }) =>
    (document.sweeps ?? [])
      .filter((sweep) => figures.includes(`plot:${sweep.id}`))
      .map((sweep) => [document.id, id, { document, sweep }] as const),
  ),
)

test('the library has steps with a plot', () => expect(plotSteps.length).toBeGreaterThan(5))

test.each(plotSteps)(
  '%s, %s: at the values of a plot’s point, the card measures that point’s run',
  async (lesson, step, { document, sweep }) => {
    const axes = [...(sweep.lines ?? []), sweep.x]
    const values = Object.fromEntries(axes.map((axis) => [axis.switch, axis.values[0]]))
    const { measured } = await curveWith(lesson, step, values)
    const plotted = plotRequests(planPlot(document, sweep.id)).map((each) =>
      runKey(document, runInputsOf(each, document)),
    )
    expect(plotted).toContain(runKey(document, measured.inputs))
  },
)

test.each([
  ['remoteDiskMs', 10],
  ['readAhead', 'off'],
  ['access', 'random'],
  ['neighboursAtMs', 1500],
])(
  'under overload, the card of %s has the pace of the pages that are drawn',
  async (key, value) => {
    const curve = await curveWith('remote-disk-beats-local', 'remote-done-cold', {
      clients: 20,
      [key]: value,
    })
    const { trace } = curve.run
    const timesOf = (kind: number, reader: string): number[] =>
      records(trace, kind, new RegExp(`^${reader}`)).map((at) => trace.time(at))
    const end = timesOf(Kind.readDone, 'W.local').at(-1)
    const drawn = timesOf(Kind.readDone, 'D.remote').filter((time) => time <= end)
    const paceMs = (drawn.at(-1) - drawn[0]) / (drawn.length - 1) / 1e6
    expect(Number(curve.now.metrics[usualQuantity(curve).name])).toBeCloseTo(paceMs, 2)
  },
)

test('a page that needs two round trips either way is not said to need one more', async () => {
  const curve = await curveWith('page-read', 'rode', { pageBytes: 2048, segments: 'off' })
  expect(effectHere(curve).text).toContain('no round trip is added')
})

test.each([
  [0.000002, 0.000004, '0.000002 → 0.000004'],
  [1010.505, 1014.04, '1,011 → 1,014'],
  [31.61, 31.62, '31.61 → 31.62'],
  [1232, 1232.4, '1,232 → 1,232.4'],
  [0.1 + 0.2, 0.3, 'stays at 0.3'],
])('%d and %d get as many digits as tell them apart', (before, after, words) => {
  const point = (value: number, risk: number) => ({ value, metrics: { risk }, failures: [] })
  const curve = { now: point(2, after), startingValue: 1, points: new Map([[1, point(1, before)]]) }
  expect(changeWords(curve, { name: 'risk' })).toBe(words)
})

test('a slider’s value is not rounded', () => {
  expect(settingWords({ kind: 'number', unit: '' }, 0.000002)).toBe('0.000002')
})
