/** Finds the checks on which the end of a run allows no verdict. */
import type { KnownLimit } from '../../simulation/trace/fold.ts'
import { EndReason } from '../../simulation/trace/kinds.ts'
import type { CheckSetup, LimitReached } from '../../simulation/trace/setup.ts'
import type { Watching } from './folding.ts'

const BROKEN_OFF: KnownLimit = {
  limit: 'broken-off',
  says: 'An error or a limit of the simulator broke the run off before its end.',
}

/** Completes the checks' notes, which the page reads, and returns the list for the summary. */
export function settleNotJudged(
  { notes, violations, limits }: Watching,
  checks: readonly CheckSetup[],
  reason: number,
  time: number,
): LimitReached[] {
  const isBrokenOff = reason !== EndReason.time && reason !== EndReason.quiescent
  const failed = new Set([...violations, ...limits].map(({ check }) => check))
  return checks.flatMap(({ id, kind }) => {
    const own = notes.get(id)
    if (!own) return []
    if (failed.has(id)) own.notJudged = undefined
    else if (isBrokenOff && (kind === 'liveness' || own.notJudged)) own.notJudged = BROKEN_OFF
    if (!own.notJudged) return []
    const { limit, says } = own.notJudged
    return [{ check: id, limit, time, says: `Not judged. ${says}` }]
  })
}
