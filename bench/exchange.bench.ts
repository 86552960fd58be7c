/**
 * The processor time of a V exchange with the standard checks, and of a recorded run of Raft with its model, against the
 * last release. Both simulators are loaded into one process, and take turns. `SCENARIOS` chooses other lessons.
 */
import type { RecordingLevel } from '../src/simulation/trace/record.ts'
import { RELEASE } from './released-site.ts'
import { inTurns, type Simulator, simulators } from './simulators.ts'
import { cpuMs, cpuTime, detail, releaseRatio } from './statistics.ts'

const EXCHANGES = 5000
const ROUNDS = { warmUp: 3, counted: 31 }

function exchangesMs({ exchange, recordRun }: Simulator, level: RecordingLevel): number {
  const document = exchange(EXCHANGES)
  return cpuTime(() => void recordRun(document, {}, level, { checks: true }))
}

function lessonMs(simulator: Simulator, id: string): Promise<number> {
  const { defaultInputs, libraryDocument, loadLessonModel, recordRun, runViewOf, trialOf } =
    simulator
  const document = libraryDocument(id)
  return cpuMs(() =>
    loadLessonModel(runViewOf(defaultInputs(document), document, trialOf(recordRun(document)))),
  )
}

export default async function bench(): Promise<void> {
  const { released, today } = await simulators()
  async function compare(
    name: string,
    limit: number,
    costOf: (simulator: Simulator) => number | Promise<number>,
  ): Promise<void> {
    const ms = await inTurns(ROUNDS, {
      released: () => costOf(released),
      today: () => costOf(today),
    })
    detail(name, `${ms.today.toFixed(0)} ms (${RELEASE.version}: ${ms.released.toFixed(0)} ms)`)
    releaseRatio(`${name}, against ${RELEASE.version}`, ms.ratio, limit)
  }
  for (const id of process.env.SCENARIOS?.split(',') ?? ['raft-log'])
    await compare(`A recorded run of ${id} with its model`, 0.5, (each) => lessonMs(each, id))
  await compare(`${EXCHANGES} V exchanges, recorded`, 0.7, (each) =>
    exchangesMs(each, 'everything'),
  )
  await compare(`${EXCHANGES} V exchanges, not recorded`, 1.05, (each) =>
    exchangesMs(each, 'nothing'),
  )
}
