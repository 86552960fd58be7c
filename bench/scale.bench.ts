/**
 * The processor time and the memory of an event at ten times a scenario's default size (`scale` in its test-settings.ts), relative
 * to the default. `SCENARIOS=id,id` measures only those.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { runnerImport } from 'vite'
import type { ScenarioDocument } from '../src/scenario/document/document.ts'
import { library } from '../src/scenario/registry/catalogue.ts'
import { Kind } from '../src/simulation/trace/kinds.ts'
import type { RunInputs } from '../src/simulation/trace/run-inputs.ts'
import { trial } from '../src/testing/runs/trial.ts'
import { cpuTime, detail, limitedRatio, median, row } from './statistics.ts'

const LIMIT = 1.5
const ROUNDS = 3
/** Short runs are repeated for this much processor time. */
const BUDGET_MS = 1500

// Otherwise a collection also frees the code of earlier scenarios.
setFlagsFromString('--no-flush-bytecode')
setFlagsFromString('--expose-gc')
const collect: () => void = runInNewContext('gc')

function liveBytes(): number {
  // Array buffers are released one collection late.
  collect()
  collect()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

/** What is alive at the last record and freed afterwards, which leaves out code compiled during the run. */
function bytesPerEvent(document: ScenarioDocument, parameters: RunInputs['parameters']): number {
  let bytes = 0
  const run = (): number =>
    trial(document, { parameters }, 'everything', {
      derived: false,
      observer: (context) =>
        context.observe([Kind.runEnd], () => {
          bytes = liveBytes()
        }),
    }).summary.events
  const events = run()
  return (bytes - liveBytes()) / events
}

/** The small run is repeated to the length of the large one, so that both bear as much compilation and collection. */
function timeRatio(small: () => void, large: () => void, repeats: number): number {
  const ratios: number[] = []
  for (let spent = 0; ratios.length < ROUNDS || spent < BUDGET_MS;) {
    const smallMs = cpuTime(() => Array.from({ length: repeats }, small))
    const largeMs = cpuTime(large)
    ratios.push((repeats * largeMs) / smallMs)
    spent += smallMs + largeMs
  }
  return median(ratios)
}

export default async function scale(): Promise<void> {
  type Settings = typeof import('../src/testing/library/all-settings.ts')
  const { module } = await runnerImport<Settings>('/src/testing/library/all-settings.ts')
  const only = process.env.SCENARIOS?.split(',')
  const unknown = only?.find((id) => !module.SETTINGS.get(id)?.scale)
  if (unknown !== undefined) throw new Error(`SCENARIOS: “${unknown}” has no scale setting.`)
  const results: number[][] = []
  for (const document of library) {
    const larger = module.SETTINGS.get(document.id)?.scale
    if (!larger || (only && !only.includes(document.id))) continue
    const run = (parameters: RunInputs['parameters']): number =>
      trial(document, { parameters }, 'everything', { derived: false }).summary.events
    const events = run(larger) / run({})
    const memoryOf = (parameters: RunInputs['parameters']): number =>
      median(Array.from({ length: ROUNDS }, () => bytesPerEvent(document, parameters)))
    const ratios = [
      timeRatio(
        () => run({}),
        () => run(larger),
        Math.ceil(events),
      ) / events,
      memoryOf(larger) / memoryOf({}),
    ]
    results.push(ratios)
    detail(
      `${document.id}, ${events.toFixed(1)}× the events: time, memory`,
      ratios.map((ratio) => `${ratio.toFixed(2)}×`).join(' '),
    )
    if (ratios.some((ratio) => !(ratio > 0)))
      throw new Error(`${document.id} could not be measured.`)
  }
  row('Scenarios measured', String(results.length))
  for (const [i, name] of ['Time', 'Memory'].entries()) {
    const ratios = results.map((each) => each[i])
    row(`${name} per event: median`, `${median(ratios).toFixed(2)}×`)
    limitedRatio(`${name} per event: highest`, Math.max(...ratios), LIMIT)
  }
}
