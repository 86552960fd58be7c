/** Small scenario files of scripts, for tests of the kernel that read only what the programs log. */

import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { records, trial } from './trial.ts'

type Operations = readonly object[]

interface Setting {
  readonly faults?: readonly string[]
  readonly options?: object
  readonly checks?: readonly string[]
}

/**
 * Runs scripts named like `S.bank`, which all restart with their hosts and may use the group `team`. Returns the lines
 * that each has logged. The run must come to rest without a violation.
 */
export function logsOf(
  scripts: Readonly<Record<string, Operations>>,
  { faults = [], options = {}, checks = [] }: Setting = {},
): Record<string, string[]> {
  const processes = Object.entries(scripts).map(([identity, operations]) => {
    const [host, name] = identity.split('.')
    return { name, host, restarts: true, args: { do: operations } }
  })
  const loaded = loadDocument(
    {
      title: 'Scripts',
      hosts: [...new Set(processes.map(({ host }) => host))].map((name) => ({ name })),
      groups: [{ name: 'team', number: 1 }],
      kernel: { options },
      until: { quiescent: true, atMostMs: 20_000 },
      processes,
      checks,
    },
    { hosts: HOST_LIMITS.file },
  )
  if (!loaded.ok) throw new Error(JSON.stringify(loaded))
  const { trace, summary } = trial(loaded.document, { interventions: faults.map(parseFault) })
  if (summary.endReason !== 'quiescent') throw new Error('The run does not come to rest.')
  if (summary.violations[0]) throw new Error(summary.violations[0].says)
  const logs: Record<string, string[]> = {}
  for (const note of records(trace, Kind.note)) {
    const name = trace.localName(trace.entity(note)).replace(/#\d+$/, '')
    logs[name] = [...(logs[name] ?? []), trace.string(trace.b(note))]
  }
  return logs
}

export const sleep = (ms: number): object => ({ sleep: { ms } })
export const JOIN = { joinGroup: { group: 'team' } }
export const ECHO = { reply: { message: 'ECHO', value: { expr: 'n' } } }
export const forwardTo = (to: string): object => ({ forward: { to } })

/** Sends a number, and logs `3: replied 3` or `3: noAnswer`. */
export const ask = (to: string | object, value: number, more: object = {}): Operations => [
  { send: { to, message: 'ASK', value, ...more }, as: 'got' },
  { set: { variable: 'result', from: { reply: 'result' } } },
  {
    when: "result == 'replied'",
    do: [{ log: `${value}: replied {value:got}` }],
    else: [{ log: `${value}: {value:result}` }],
  },
]

/** Receives for ever, logs each request's number `n`, and then does the rest. */
export const serve = (...rest: Operations): object => ({
  while: 'true',
  do: [{ receive: { as: 'n' } }, { log: '{value:n}' }, ...rest],
})

/** Does one thing in the host's first boot, and another in later ones. */
export const byBoot = (first: Operations, later: Operations): Operations => [
  { let: 'boot = boot + 1' },
  { save: ['boot'] },
  { when: 'boot == 1', do: first, else: later },
]
