// @slow
import { expect, test } from 'vitest'
import { boundPoints, planPlot, plotRequests } from '../../../../many-runs/lab/plot-plan.ts'
import { keyOf } from '../../../../many-runs/lab/run-request.ts'
import { meanValueAnalysis } from '../../../../simulation/trace/server-load.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { hundredWorkstations } from './document.ts'

test('mean-value analysis of the published demands', () => {
  const curve = meanValueAnalysis([40e6, 18.8e6, 3.6e6], 937.6e6, 40)
  expect(curve[0].responseMs).toBeCloseTo(62.4)
  expect(curve[9].perSecond).toBeCloseTo(9.77, 2)
  expect(curve[39].responseMs).toBeCloseTo(664, 0)
})

test.each([
  ['throughput', 'mvaRequestsPerSecond'],
  ['response', 'mvaResponseMs'],
])('the analysis in the %s sweep is read from the run at each point', (id, metric) => {
  const plan = planPlot(hundredWorkstations, id)
  const requests = plotRequests(plan)
  const results = new Map(
    requests.map((run) => [keyOf(run), { metrics: { [metric]: run.parameters.workstations } }]),
  )
  const xs = [1, 20, 40, 100]
  expect(boundPoints(plan.bounds[0], xs, 1, results)).toEqual(xs.map((x) => ({ x, y: x })))
  expect(requests).toHaveLength(plan.lines[0].sweeps[0].values.length)
})

test.each([1, 2])('100 workstations saturate %i servers as the analysis predicts', (servers) => {
  const { metrics } = trial(
    hundredWorkstations,
    { parameters: { workstations: 100, servers, seconds: 10 } },
    'nothing',
  ).summary
  expect(metrics.requestsPerSecond / servers).toBeCloseTo(25, 0)
  expect(metrics.responseMs / metrics.mvaResponseMs).toBeGreaterThan(0.9)
  expect(metrics.responseMs / metrics.mvaResponseMs).toBeLessThan(1.1)
  expect(metrics.wireBusyPercent / servers).toBeLessThan(10)
})

test('a paused workstation is a named limit of the response time law', () => {
  const { summary } = trial(hundredWorkstations, {
    seed: 142,
    parameters: { workstations: 3 },
    interventions: [{ time: 25_675_314_167, action: 'pause', target: 'W2', amount: 5_456_687 }],
  })
  expect(summary).toMatchObject({ violations: [], limits: [{ limit: 'client-paused' }] })
})

test.each([1, 2])('with one thread, each of %i servers is a single queue', (servers) => {
  const parameters = { workstations: 40 * servers, servers, threads: 1, seconds: 15 }
  const { metrics } = trial(hundredWorkstations, { parameters }, 'nothing').summary
  expect(metrics.requestsPerSecond / servers).toBeCloseTo(16.2, 1)
  expect(metrics.mvaRequestsPerSecond / metrics.requestsPerSecond).toBeCloseTo(1, 1)
  expect(metrics.mvaResponseMs / metrics.responseMs).toBeCloseTo(1, 1)
})

test('the bottleneck law counts the kernel’s share of the demand', () => {
  // Without its 27.4 ms the server completes 30 requests a second: fewer than 1 / 27.4 ms, but more than 1 / 40 ms.
  const { metrics, violations } = runVariant('hundred-workstations', {
    parameters: { workstations: 30, seconds: 10 },
    overrides: { args: { 'file-server': { omit: 'service' } } },
  })
  expect(metrics.requestsPerSecond).toBeLessThan(1000 / 27.4)
  expect(JSON.stringify(violations)).toContain('bottleneck-law')
})

test('the knee is drawn where the two bounds meet', async () => {
  const run = trial(hundredWorkstations, { parameters: { workstations: 40, seconds: 9 } })
  const { unqueuedRequestsPerSecond, saturatedRequestsPerSecond } = run.summary.metrics
  const [knee] = (await figureOf(run, 'throughput'))().x.markers
  expect((knee.at * unqueuedRequestsPerSecond) / 40).toBeCloseTo(saturatedRequestsPerSecond)
  expect(knee.label).toBe('knee: 25')
})
