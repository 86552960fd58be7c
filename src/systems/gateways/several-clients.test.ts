// @slow
/** Each client reads a file of another size, so a reply that reaches the wrong one has the wrong bytes. */
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { protocolConversion } from './scenarios/protocol-conversion/document.ts'

const [workstation, ...far] = protocolConversion.hosts
const [client, ...others] = protocolConversion.processes
const CLIENTS = ['A', 'B', 'C', 'D']
const MACHINES = [...CLIENTS, 'G1', 'G2', 'S']

const document = {
  ...protocolConversion,
  hosts: [...CLIENTS.map((name, i) => ({ ...workstation, name, metre: 20 * i })), ...far],
  processes: [
    ...CLIENTS.map((host, i) => ({ ...client, host, args: { fileKB: i + 1, calls: 5 } })),
    ...others,
  ],
}

/** The outages outlast the nine tries of a Send, but not the filter's retention of 30 s. */
function faultsOf(seed: number): string[] {
  const random = new RandomStream(seed, 'faults')
  return [0, 1, 2].flatMap((round) => {
    const [ms, target] = [1500 * round + random.below(1500), MACHINES[random.below(7)]]
    const onCable = CLIENTS[random.below(4)]
    return [
      [`${ms}ms:reboot:${target}`],
      [`${ms}ms:pause:${target}=1400000`],
      [`${ms}ms:isolate:${onCable}`, `${ms + 1400}ms:heal:cable`],
      [`${ms}ms:delay:*=1400000`],
    ][random.below(4)]
  })
}

test.each(['convert', 'bridge'])(
  'gateways that %s never confuse the calls of four clients',
  (gateway) => {
    const outcomes = new Set()
    for (const seed of spreadSeeds({ tiers: 15, full: 500 })) {
      const inputs = {
        seed,
        parameters: { gateway },
        interventions: faultsOf(seed).map(parseFault),
      }
      const { trace, summary } = trial(document, inputs, 'summaries')
      expect([seed, summary.violations, summary.endReason]).toEqual([seed, [], 'quiescent'])
      for (const i of records(trace, Kind.siteCallEnded)) outcomes.add(trace.string(trace.b(i)))
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(['ok', 'failed']))
  },
)
