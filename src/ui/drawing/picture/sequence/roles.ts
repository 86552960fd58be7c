/** What a diagram writes below a lane's name. */
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import type { Moment } from '../moment.ts'

/**
 * The role before a record. A scenario's figure tells a whole story, so it names the role with which that begins, and
 * admits a change. The last role would call the machine that numbers the first messages a member.
 */
export function roleBefore(
  { model, show: { plan } }: Moment,
  { roles }: LessonNode,
  prefix: number,
): string {
  if (!plan) return latest(roles, prefix)?.text ?? ''
  const start = Math.min(prefix, model.trace.firstAt(plan.fromNs + 1))
  const later = roles.filter(({ at }) => start <= at && at < prefix)
  const first = (latest(roles, start) ?? later[0])?.text ?? ''
  return first && later.some(({ text }) => text !== first) ? `${first} at first` : first
}
