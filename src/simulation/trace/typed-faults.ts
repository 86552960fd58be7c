/**
 * Faults typed on a terminal. They are translated when they are typed and never reach the shell, so they act at once,
 * and a stored line with the same words is still an ordinary line.
 */
import type { Intervention } from './run-inputs.ts'

export type TypedFault = Pick<Intervention, 'action' | 'target' | 'typedOn'>

export const FAULT_USAGE: ReadonlyMap<string, string> = new Map([
  ['crash', 'HOST: cut its power at once'],
  ['reboot', 'HOST: restart it at once'],
  ['partition', 'HOST...: cut these machines off from all others'],
  ['heal', ': end all partitions of the cable'],
])

const FAULT_WORD = new RegExp(`(?:^|[;&|])\\s*(${[...FAULT_USAGE.keys()].join('|')})(?![^\\s;&|])`)

/** The fault that a line names, or why it cannot be injected. Null if the line is for the shell. */
export function typedFault(
  line: string,
  typedOn: string,
  hosts: readonly string[],
): TypedFault | string | null {
  const bare = line
    .replace(/"(?:\\.|[^"\\])*"|'[^']*'|\\./g, '""')
    .replace(/(?:^|\s)#.*/, '')
    .trim()
  const [, verb] = FAULT_WORD.exec(bare) ?? []
  if (!verb) return null
  if (/[;&|<>@"]/.test(bare))
    return `${verb} acts at once, so it must be alone on its line, without quotes`
  const words = bare
    .split(/[\s,]+/)
    .slice(1)
    .filter(Boolean)
  if (verb === 'heal')
    return words.length > 0
      ? 'heal takes no argument'
      : { action: 'heal', target: 'cable', typedOn }
  const hostNamed = (word: string): string | undefined =>
    hosts.find((host) => host === word) ??
    hosts.find((host) => host.toUpperCase() === word.toUpperCase())
  const unknown = words.find((word) => !hostNamed(word))
  const known = `the machines are ${hosts.join(' ')}`
  if (unknown) return `there is no machine “${unknown}” to ${verb}; ${known}`
  const named = [...new Set(words.map(hostNamed))]
  if (named.length === 0 || (named.length > 1 && verb !== 'partition'))
    return `${verb} needs ${verb === 'partition' ? 'at least one' : 'one'} machine; ${known}`
  const target = named.join(',')
  if (verb === 'crash' || verb === 'reboot') return { action: verb, target, typedOn }
  if (named.length === hosts.length || target.length > 120)
    return 'partition names too many machines; name the smaller side'
  return { action: 'isolate', target, typedOn }
}

/** The line as its terminal shows it. */
export const faultLine = ({ action, target }: TypedFault): string =>
  action === 'heal'
    ? action
    : `${action === 'isolate' ? 'partition' : action} ${target.replaceAll(',', ' ')}`
