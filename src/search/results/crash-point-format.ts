/** Text for the crash-point dialog. */

import { count, labelOf, length, moment, unitOf, valueWords } from '../../analysis/numbers.ts'
import { type CrashPointPlan, type Instant, machineOf } from '../../document/crash-points.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import type { ActionName } from '../../trace/kinds.ts'
import type { CheckSetup } from '../../trace/setup.ts'
import type { CrashPointColumn, CrashPointOutcome, CrashPointState } from './crash-points.ts'

/** `A`, `B` … `Z`, `AA`: what a state is called in the picture. */
export function letterOf(column: number): string {
  const letter = String.fromCharCode(65 + (column % 26))
  return column < 26 ? letter : letterOf(Math.floor(column / 26) - 1) + letter
}

export function outcomeLabel({ metrics }: ScenarioDocument, { outcome }: CrashPointPlan): string {
  return metrics.find(({ name }) => name === outcome)?.label ?? labelOf(outcome)
}

export function formatState(
  { metrics, cuts }: ScenarioDocument,
  { outcome }: CrashPointPlan,
  state: CrashPointState,
): string {
  const [key, labels] = [String(state ?? 'no-value'), cuts?.states ?? {}]
  if (Object.hasOwn(labels, key)) return labels[key] as string
  if (state === null) return 'no value'
  const unit = metrics.find(({ name }) => name === outcome)?.unit ?? unitOf(outcome)
  return valueWords(state, unit).replaceAll('-', ' ')
}

/** `S crashes, and restarts 50 ms later`; `F’s disk fails, and F restarts 50 ms later`. */
export function formatPlan({ action, target, restartNs }: CrashPointPlan): string {
  const machine = machineOf(target)
  const again = action === 'crash' ? 'restarts' : `${machine} restarts`
  const what = formatAction(action, target)
  return restartNs === null ? what : `${what}, and ${again} ${moment(restartNs)} later`
}

/** Faults without a description fall back to the action's name. */
function formatAction(action: ActionName, target: string): string {
  const machine = machineOf(target)
  if (action === 'crash') return `${machine} crashes`
  if (action === 'halt') return `${machine}’s processor fails`
  if (action === 'wreck') return `${machine}’s ${target.slice(machine.length + 1)} fails`
  return `${action} of ${target}`
}

/** `once at every instant at which S changes, from 4 s to 14 s`: where it is tried. */
export function formatWindow({ target, fromNs, untilNs }: CrashPointPlan): string {
  const from = fromNs > 0 ? ` from ${length(fromNs)}` : ''
  const to = untilNs === null ? '' : ` ${from === '' ? 'up ' : ''}to ${length(untilNs)}`
  const within = from === '' && to === '' ? '' : `,${from}${to}`
  return `once at every instant at which ${machineOf(target)} changes${within}`
}

const checkLabel = (checks: readonly CheckSetup[], id: string): string =>
  checks.find((check) => check.id === id)?.label ?? id

export function describeCrashPoint(
  document: ScenarioDocument,
  plan: CrashPointPlan,
  instant: Instant,
  outcome: CrashPointOutcome | undefined,
  checks: readonly CheckSetup[] = [],
): string {
  const { time, cut: crashPoint } = instant
  const within =
    crashPoint === undefined ? '' : `, after ${count(crashPoint, 'event')} of that instant`
  const when = `at ${moment(time)}${within}.`
  if (!outcome) return `${when} Not run yet.`
  if (outcome.sentence !== undefined) return `${when} ${outcome.sentence}`
  const state = formatState(document, plan, outcome.state)
  const broken = outcome.broken.map((id) => `Violated: ${checkLabel(checks, id)}.`)
  const limits = (outcome.limits ?? []).map(
    (name) => `Assumption failed: ${name.replaceAll('-', ' ')}.`,
  )
  const verdict = [...broken, ...limits].join(' ') || 'No invariant is violated.'
  return `${when} ${outcomeLabel(document, plan)}: ${state}. ${verdict}`
}

/** The violations and failed assumptions of the runs that end in this state. */
export function formatVerdict(
  { crashPoints, broken, limited }: CrashPointColumn,
  checks: readonly CheckSetup[] = [],
): readonly string[] {
  if (broken.size === 0 && limited) return [`assumption failed in ${limited} of them`]
  if (broken.size === 0) return ['none violated']
  return [...broken].map(([id, n]) =>
    n === crashPoints.length
      ? `violated: ${checkLabel(checks, id)}`
      : `violated in ${n} of ${crashPoints.length}: ${checkLabel(checks, id)}`,
  )
}
