/** Binds a document to its parameter values, giving the plain data from which a run is built. */

import { isByHand } from '../../../simulation/trace/calls.ts'
import type { Bound, ScenarioDocument, Term } from '../document.ts'
import { LIMITS } from '../limits.ts'
import {
  checkConstraints,
  compare,
  decideNumber,
  decideText,
  holds,
  termValue,
  type Values,
  valuesOf,
} from '../parameters.ts'
import { orRefused, Refusal, type Refused } from '../refusal.ts'
import { withScriptBuffers } from '../script/script-buffers.ts'
import { bindObserved, constantsOf } from './bind-expressions.ts'
import { bindHosts, bindProcesses, decideOptions, toNanos } from './bind-machines.ts'
import { withNames } from './bind-names.ts'
import type { BoundScenario } from './bound.ts'
import { placedFaults } from './placed-faults.ts'
import { bindNetworks } from './topology.ts'

export type Bind = { readonly ok: true; readonly bound: BoundScenario } | Refused

/** `overrides` take precedence over the parameters. A question uses them for its answering run. */
export function bindDocument(
  document: ScenarioDocument,
  parameters: Values = {},
  overrides: Values = {},
): Bind {
  return orRefused(() => {
    const values = valuesOf(document, { ...parameters, ...overrides })
    checkConstraints(document, values)
    return { ok: true, bound: withNames(bindValues(document, values)) }
  })
}

function bindValues(document: ScenarioDocument, values: Values): BoundScenario {
  const { network, kernel, until } = document
  const number = (
    bound: Parameters<typeof decideNumber>[0],
    place: string,
    usual: number,
    min: number,
    max: number,
  ) => decideNumber(bound, values, { place, usual, min, max })
  const metres = number(network.metres, 'network: metres', 1, 1, LIMITS.metres)
  const hosts = bindHosts(document, values, metres)
  const networks = bindNetworks(document, values, hosts)
  const processes = bindProcesses(document, values, hosts)
  return {
    id: document.id,
    revision: document.revision,
    title: document.title,
    parameters: values,
    ...unhashedOf(document, values),
    network: {
      preset: decideText(network.preset, values, 'network: preset'),
      metres,
      // By hand, the user supplies every fault.
      lossPercent: isByHand(values)
        ? 0
        : number(network.lossPercent, 'network: lossPercent', 0, 0, 100),
      ...repeatersOf(document, metres),
      options: decideOptions(network.options, values, 'network'),
    },
    ...networks,
    kernel: {
      dialect: decideText(kernel?.dialect ?? 'v', values, 'kernel: dialect'),
      options: decideOptions(kernel?.options, values, 'kernel'),
    },
    hosts: withScriptBuffers(hosts, processes),
    processes,
    groups: (document.groups ?? []).map((group) => ({ high: 0, ...group })),
    interventions: placedFaults(document, values),
    untilNs:
      'timeMs' in until
        ? toNanos(number(endOf(until.timeMs, values), 'until: timeMs', 0, 0, LIMITS.milliseconds))
        : null,
    ...('atMostMs' in until &&
    until.atMostMs !== undefined &&
    (until.when ?? []).every((each) => holds(each, values))
      ? { atMostNs: toNanos(until.atMostMs) }
      : {}),
    warmUpNs: toNanos(document.warmUpMs ?? 0),
    checks: document.checks ?? [],
    promised: promisedBy(document, values),
    metrics: document.metrics.filter(({ kind }) => kind === 'run').map(({ name }) => name),
    ...(document.protocol !== undefined && { protocol: document.protocol }),
    ...(document.protocolDisplay !== undefined && { protocolDisplay: document.protocolDisplay }),
    ...(document.exercise && { exercise: document.exercise }),
    ...bindObserved(document, constantsOf(document, values, hosts, processes), processes),
  }
}

function unhashedOf(
  { switches: parameters }: ScenarioDocument,
  values: Values,
): Pick<BoundScenario, 'unhashed'> {
  const unused = parameters.filter((each) => each.added && values[each.key] === each.default)
  if (unused.length === 0) return {}
  return { unhashed: Object.fromEntries(unused.map(({ key, added = [] }) => [key, added])) }
}

/** Evaluates a sum or product of parameters. */
function endOf(timeMs: Bound<number> | Term, values: Values): Bound<number> {
  if (typeof timeMs === 'object' && ('sum' in timeMs || 'product' in timeMs))
    return termValue(timeMs, values, 'until: timeMs')
  return timeMs
}

function repeatersOf({ network }: ScenarioDocument, metres: number): { repeaters?: number[] } {
  const { repeaters } = network
  if (!repeaters || repeaters.length === 0) return {}
  const far = repeaters.find((metre) => metre > metres)
  if (far !== undefined)
    throw new Refusal(
      'network',
      `a repeater at ${far} m is beyond the end of the cable at ${metres}`,
    )
  return { repeaters: [...repeaters].sort((x, y) => x - y) }
}

function promisedBy(document: ScenarioDocument, values: Values): Readonly<Record<string, boolean>> {
  const promised: Record<string, boolean> = {}
  const term = (each: Term): number => termValue(each, values, 'promisedWhen')
  for (const [check, conditions] of Object.entries(document.promisedWhen ?? {}))
    promised[check] = conditions.every((each) =>
      'left' in each ? compare(term(each.left), each.is, term(each.right)) : holds(each, values),
    )
  return promised
}
