/** Words an intervention as a line, without its start. */
import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { type FaultName, faultWord } from '../../scenario/text/keywords.ts'
import { formatTime } from '../../sharing/links/interventions.ts'
import { ACTION_TABLE, actsOn } from '../../simulation/trace/actions.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import { type Intervention, PPM } from '../../simulation/trace/run-inputs.ts'
import { faultLine } from '../../simulation/trace/typed-faults.ts'
import { machineNamed, type System } from './system.ts'

/** It never rounds. */
export function timeWords(ns: number): string {
  const isSmall = Math.abs(ns) < NS_PER_MS
  if (isSmall) return `${(ns / NS_PER_MS).toFixed(6).replace(/\.?0+$/, '')} ms`
  return `${ns < 0 ? '-' : ''}${formatTime(Math.abs(ns)).replace(/[a-z]+$/, ' $&')}`
}

function amountWords({ action, amount }: Intervention): string {
  if (amount === undefined) return ''
  const length = timeWords(Math.round(amount * NS_PER_US))
  const byUnit: Readonly<Record<string, string>> = {
    us: `${action === 'delay' || action === 'jump' ? 'by' : 'for'} ${length}`,
    percent: `to ${amount} %`,
    ppm: `by ${(amount * 100) / PPM} %`,
    metre: `at ${amount} m`,
    slots: `to ${amount} slots`,
    block: `block ${amount}`,
  }
  return byUnit[ACTION_TABLE[action].amount?.unit ?? ''] ?? ''
}

/** A fault's line, with these words for what it strikes. If a machine is named `drop`, the line begins with `lose`. */
export function faultWords(system: System, fault: Intervention, target: string): string {
  const usual = faultWord(fault.action as FaultName)
  const word = machineNamed(system, usual) ? fault.action : usual
  return [word, target, amountWords(fault)].filter(Boolean).join(' ')
}

function targetWords({ action, target }: Intervention): string[] {
  if (actsOn(action, 'network'))
    return [action === 'heal' && target === MAIN_NETWORK ? '' : `the ${target}`]
  if (actsOn(action, 'link', 'machines')) return [target.replace('@', ' to ').replaceAll(',', ' ')]
  if (actsOn(action, 'disk', 'timer'))
    return [target.replace(/[./].*/, ''), target.replace(/[./]/, ' ')]
  return [target]
}

/** From the shortest to the most precise. The resolver may read one as another action, so the writer tries each. */
export function wordingsOf(system: System, action: Intervention): string[] {
  if (action.text !== undefined) return [`${action.target} ${action.text}`.trimEnd()]
  if (action.typedOn) return [`${action.typedOn} ${faultLine(action)}`]
  return targetWords(action).map((target) => faultWords(system, action, target))
}
