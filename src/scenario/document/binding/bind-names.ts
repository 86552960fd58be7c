/** Gives the machines of a bound scenario the user's names. */

import {
  NO_NAMES,
  namesIn,
  renameInIdentity,
  renaming,
} from '../../../simulation/trace/machine-names.ts'
import type { BoundArgument, BoundScenario } from './bound.ts'

export function withNames(bound: BoundScenario): BoundScenario {
  const names = namesIn(bound.parameters)
  if (names.size === 0) return bound
  const rename = renaming(NO_NAMES, names)
  const inArgument = (value: BoundArgument): BoundArgument => {
    if (Array.isArray(value)) return value.map(inArgument)
    const { process } = value as { process?: unknown }
    return typeof process === 'string' ? { process: renameInIdentity(process, rename) } : value
  }
  return {
    ...bound,
    hosts: bound.hosts.map((host) => ({ ...host, name: rename(host.name) })),
    processes: bound.processes.map((each) => ({
      ...each,
      host: rename(each.host),
      identity: renameInIdentity(each.identity, rename),
      args: Object.fromEntries(
        Object.entries(each.args).map(([key, value]) => [key, inArgument(value)]),
      ),
    })),
    ...(bound.networks && {
      networks: bound.networks.map((each) => ({
        ...each,
        attach: each.attach.map((tap) => ({ ...tap, host: rename(tap.host) })),
      })),
    }),
  }
}
