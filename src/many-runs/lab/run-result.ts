/** What one run contributes to a curve, on a parameter's card and in the lab alike. */
import type { CheckSetup, RunSummary } from '../../simulation/trace/setup.ts'

export type Metrics = Readonly<Record<string, number | string | null>>

export interface Failure {
  readonly kind: 'refused' | 'unfinished' | 'violation' | 'assumption failed'
  readonly sentence: string
  readonly check?: string
}

export interface RunResult {
  /** Empty if the run was refused or did not finish. */
  readonly metrics: Metrics
  readonly failures: readonly Failure[]
  /** When a finished run ended. */
  readonly endNs?: number
  /** The checks that its failures name, for a reader that does not keep the run. */
  readonly checks?: readonly CheckSetup[]
}

export const failedResult = (kind: 'refused' | 'unfinished', sentence: string): RunResult => ({
  metrics: {},
  failures: [{ kind, sentence }],
})

/** A run stopped by a limit or an error has no valid metrics. */
export function resultOfRun(summary: RunSummary): RunResult {
  const { error, endReason, metrics, violations, limits = [], simulatedNs } = summary
  if (error) return failedResult('unfinished', `Line ${error.line}: ${error.message}`)
  if (endReason !== 'quiescent' && endReason !== 'time')
    return failedResult('unfinished', `The simulator stopped this run early (${endReason}).`)
  const failuresOf = (kind: Failure['kind'], reports: typeof violations): Failure[] =>
    reports.map(({ check, says }) => ({ kind, check, sentence: says }))
  const failures = [
    ...failuresOf('violation', violations),
    ...failuresOf('assumption failed', limits),
  ]
  return { metrics, failures, endNs: simulatedNs }
}

/** Why a run has no metrics, or null if it finished. */
export const errorOf = ({ failures }: RunResult): string | null =>
  failures.find(({ check }) => check === undefined)?.sentence ?? null

export type Sign = '✕' | '!'

/** A run in which only an assumption failed has broken no guarantee, so it has the sign of a lesson's list, and no cross. */
export const signOf = ({ kind }: Failure): Sign => (kind === 'assumption failed' ? '!' : '✕')

/** A run has the sign of its most serious failure, which comes first. */
export const signOfRun = ({ failures: [first] }: RunResult): Sign | undefined =>
  first && signOf(first)

const FAILURE_NAMES: Readonly<Record<Failure['kind'], string>> = {
  refused: 'Refused',
  unfinished: 'Unfinished',
  violation: 'Violated',
  'assumption failed': 'Assumption failed',
}

/** The kind of a failure, and the check's name or the reason. */
export function nameFailure(
  { kind, check, sentence }: Failure,
  checks: readonly CheckSetup[] = [],
): [name: string, subject: string] {
  const found = checks.find(({ id }) => id === check)
  const isGoal = kind === 'violation' && found?.kind === 'liveness'
  return [isGoal ? 'Goal not met' : FAILURE_NAMES[kind], found ? `“${found.label}”` : sentence]
}
