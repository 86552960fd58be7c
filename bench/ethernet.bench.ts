/**
 * Stations send 512-byte frames on a 10 Mb/s cable, and the run is not recorded. It reports simulated time per elapsed time, and
 * per processor time, which other load affects less.
 */
import type { TrafficSpec } from '../src/scenario/document/document.ts'
import { defaultInputs, runScenario } from '../src/scenario/runner/run.ts'
import { room } from '../src/testing/runs/trial.ts'
import { detail, median, row } from './statistics.ts'

const ROUNDS = 5

function cable(count: number, timeMs: number, traffic: Partial<TrafficSpec>) {
  return room({
    network: { preset: 'eth10', metres: 914 },
    hosts: [
      {
        name: 'S',
        count,
        role: 'station',
        metre: 0,
        placement: 'clusters',
        traffic: { arrivals: 'endless', frameBytes: 512, ...traffic },
      },
    ],
    processes: [],
    timeMs,
  })
}

const CASES = [
  ['24 stations, saturated', cable(24, 20_000, {})],
  ['250 stations, 10 % load', cable(250, 200_000, { arrivals: 'poisson', offeredPercent: 10 })],
] as const

/** CPU time of all the process's threads, the collector's and the compiler's too, ms. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

export default function bench(): void {
  for (const [name, document] of CASES) {
    const wall: number[] = []
    const cpu: number[] = []
    let events = 0
    for (let round = 0; round < ROUNDS; round++) {
      const start = performance.now()
      const startCpu = cpuMs()
      const summary = runScenario(document, defaultInputs(document), { level: 'nothing' })
      const simulatedMs = summary.simulatedNs / 1e6
      wall.push(simulatedMs / (performance.now() - start))
      cpu.push(simulatedMs / (cpuMs() - startCpu))
      events = summary.events / Number(summary.metrics.framesSent)
    }
    row(`${name}: simulated time per second`, `${median(wall).toFixed(0)} s`)
    detail(`${name}: per CPU second, best round`, `${Math.max(...cpu).toFixed(0)} s`)
    detail(`${name}: events per frame`, events.toFixed(1))
  }
}
