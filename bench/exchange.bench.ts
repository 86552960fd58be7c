/**
 * The processor time of a V exchange with the standard checks, against the last release. Both simulators are loaded
 * into one process, and take turns.
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { RecordingLevel } from '../src/simulation/trace/record.ts'
import type * as Runs from '../src/testing/runs/trial.ts'
import { checkout, RELEASE } from './released-site.ts'
import { cpuTime, limitedRatio, median } from './statistics.ts'

const EXCHANGES = 5000
const WARM_UP_ROUNDS = 3
const ROUNDS = 31
const RATIO_MAX = 1.05

async function simulatorOf(source: 'release' | 'working tree'): Promise<typeof Runs> {
  const cwd = checkout(source)
  try {
    const { bundle } = await import(pathToFileURL(join(cwd, 'scripts/lib/project.mjs')).href)
    const path = await bundle('src/testing/runs/trial.ts', ['src'], [], { hasSourceMap: false })
    return await import(pathToFileURL(path).href)
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

function costOf({ exchange, recordRun }: typeof Runs, level: RecordingLevel): number {
  const document = exchange(EXCHANGES)
  return cpuTime(() => void recordRun(document, {}, level, { checks: true }))
}

export default async function bench(): Promise<void> {
  const [released, today] = [await simulatorOf('release'), await simulatorOf('working tree')]
  const levels = { recorded: 'everything', 'not recorded': 'nothing' } as const
  for (const [name, level] of Object.entries(levels)) {
    // The second run of a pair collects some of the first one's garbage, so the order alternates.
    const ratios = Array.from({ length: WARM_UP_ROUNDS + ROUNDS }, (_, round) => {
      const order = round % 2 === 0 ? [released, today] : [today, released]
      const costs = new Map(order.map((simulator) => [simulator, costOf(simulator, level)]))
      return (costs.get(today) as number) / (costs.get(released) as number)
    })
    const ratio = median(ratios.slice(WARM_UP_ROUNDS))
    limitedRatio(`A V exchange, ${name}, against ${RELEASE.version}`, ratio, RATIO_MAX)
  }
}
