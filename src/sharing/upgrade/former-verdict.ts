/** Marks an answer from before 1.7.0, which may have been made on the former run. */
import type { FormerRun } from './former-run.ts'

interface Outcome {
  readonly met: boolean
  readonly reason: string
}

interface Review {
  readonly doubt?: string
  readonly deservesCredit?: true
}

/** The verdict stays that of the teacher's run. A review is needed if the former run gives another. */
export function withFormerVerdict<Own extends Outcome>(
  outcome: Own,
  { isCertain, values }: FormerRun,
  solvesFormer: boolean,
): Own & Review {
  const solves = solvesFormer ? 'solves' : 'does not solve'
  const differs = solvesFormer !== outcome.met
  if (!isCertain) {
    const doubt = `The link does not show which version made it. Versions before 1.7.0 showed the run with ${values}, which this answer solves. Ask which run the student saw.`
    return solvesFormer && differs ? { ...outcome, doubt } : outcome
  }
  const seen = `A version before 1.7.0 showed this student the run with ${values}, and the answer ${solves} that run.`
  if (!differs) return { ...outcome, reason: `${outcome.reason} ${seen}` }
  return solvesFormer
    ? { ...outcome, deservesCredit: true, doubt: `Give credit. ${seen}` }
    : { ...outcome, doubt: `${seen} It solves only yours.` }
}
