// @slow
import { expect, test, vi } from 'vitest'
import { keyOf } from '../../../many-runs/lab/run-request.ts'
import { entry } from '../../../systems/file-server-capacity/scenarios/hundred-workstations/entry.ts'
import { runAll } from '../../../worker/client-pool.ts'
import { simulateSweep } from './simulate-sweep.ts'

vi.mock('../../../worker/client-pool.ts', () => ({
  runAll: vi.fn((jobs, { answered, ended }) => {
    for (const { request, document } of jobs) {
      const metrics = Object.fromEntries(document.metrics.map(({ name }, i) => [name, i + 1]))
      answered(keyOf(request), { metrics, failures: [] })
    }
    ended()
    return () => {}
  }),
}))

test('two plots over the same runs simulate them once', async () => {
  const { signal } = new AbortController()
  const plot = (id) => simulateSweep(entry.document, id, {}, signal)
  const [one, other] = await Promise.all([plot('knee-throughput'), plot('knee-response')])
  expect(runAll).toHaveBeenCalledTimes(1)
  expect(one).not.toEqual(other)
  await plot('throughput')
  expect(runAll).toHaveBeenCalledTimes(2)
})

test('every run of a plot takes the user’s values, and its title names them', async () => {
  const { signal } = new AbortController()
  const { key, label } = entry.document.switches.find((each) => each.label === 'File servers')
  const { title } = await simulateSweep(entry.document, 'knee-response', { [key]: 4 }, signal)
  const [jobs] = runAll.mock.lastCall
  expect(new Set(jobs.map(({ request }) => request.parameters[key]))).toEqual(new Set([4]))
  expect(title).toContain(`${label}: 4`)
})
