/** Runs two independent instances of a scenario on one network, to test that checks and metrics keep them apart. */
import type {
  BoundArgument,
  BoundProcess,
  BoundScenario,
} from '../../scenario/document/binding/bound.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { type Trial, trial } from './trial.ts'

export interface Doubling {
  /** Delays the second instance's processes and host faults. */
  readonly offsetMs?: number
  /** Overrides arguments in the second instance, such as a well-known id or a different workload. */
  readonly args?: (original: BoundProcess) => BoundProcess['args']
}

/** The copy of host `S` is `XS`, at the same position; the copy of group `g` is `Xg`. */
export function trialDoubled(
  document: ScenarioDocument,
  inputs: Partial<RunInputs> = {},
  doubling: Doubling = {},
): Trial {
  return trial(document, inputs, 'everything', {
    mutate: (bound) => withTwoInstances(bound, doubling),
  })
}

const copy = (name: string): string => `X${name}`

export function withTwoInstances(
  bound: BoundScenario,
  { offsetMs = 0, args }: Doubling = {},
): BoundScenario {
  const { hosts, groups, processes, interventions } = bound
  const offsetNs = Math.round(offsetMs * 1e6)
  const highest = Math.max(0, ...groups.map(({ number }) => number))
  const retarget = (target: string): string =>
    target.replace(/(?<=^|@)[^./@]+/g, (name) =>
      hosts.some((host) => host.name === name) ? copy(name) : name,
    )
  return {
    ...bound,
    hosts: hosts.concat(
      hosts.map((host) => ({
        ...host,
        name: copy(host.name),
        part: copy(host.part),
        ...(host.traffic ? { traffic: { ...host.traffic, to: retarget(host.traffic.to) } } : {}),
      })),
    ),
    groups: groups.concat(
      groups.map((group) => ({
        ...group,
        name: copy(group.name),
        number: group.number + highest + 1,
      })),
    ),
    processes: processes.concat(
      processes.map((process) => ({
        ...process,
        host: copy(process.host),
        identity: copy(process.identity),
        startNs: process.startNs + offsetNs,
        args: { ...(redirect(process.args) as BoundProcess['args']), ...args?.(process) },
      })),
    ),
    interventions: interventions.concat(
      interventions
        .filter(({ target }) => retarget(target) !== target)
        .map((fault) => ({
          ...fault,
          time: fault.time + offsetNs,
          target: retarget(fault.target),
        })),
    ),
  }
}

function redirect(value: BoundArgument): BoundArgument {
  if (typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(redirect)
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      key === 'process' && typeof item === 'string' ? copy(item) : redirect(item),
    ]),
  )
}
