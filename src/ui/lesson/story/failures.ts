/** Failed invariants as sentences. */
import type { InvariantStatus } from '../../../analysis/invariants.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

export interface Failure {
  readonly heading: string
  readonly reason: string
}

/** Waiting for ever breaks no rule, so it is not called a violation. */
export const violationWords = (kind: InvariantStatus['kind']): string =>
  kind === 'liveness' ? 'Goal not met:' : 'Violated:'

function verdictOf({ state, kind }: InvariantStatus): string {
  if (state !== 'violated') return 'Assumption failed for'
  return violationWords(kind)
}

/** A violation stays on screen after the state that it describes has passed, so its sentence says when that was. */
export function withViolationTime(
  status: InvariantStatus,
  trace: Pick<Trace, 'time'>,
): InvariantStatus {
  const { record, sentence } = status
  if (record === null || !sentence) return status
  return { ...status, sentence: `At ${shortTime(trace.time(record))}: ${sentence}` }
}

/** The verdict comes first, because a label alone reads as a claim. A shared reason is given once. */
export function failuresOf(failed: readonly InvariantStatus[]): Failure[] {
  return failed.flatMap((status) => {
    const alike = failed.filter(
      (each) => verdictOf(each) === verdictOf(status) && each.sentence === status.sentence,
    )
    if (alike[0] !== status) return []
    const labels = alike.map(({ label }) => `“${label}”`).join(', ')
    return [{ heading: `${verdictOf(status)} ${labels}.`, reason: status.sentence ?? '' }]
  })
}
