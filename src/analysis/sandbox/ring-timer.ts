/** The timer that the user sees running, and can make time out. */
import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { MachineSet, Thing } from '../../simulation/trace/stage-plan.ts'
import type { LessonModel } from '../lesson/model.ts'
import { rowOf } from '../lesson/row-of.ts'
import { latest } from '../lesson/sorted.ts'

/** The first timer inside a node is a ring around it. */
export const ringTimerOf = ({ shape = 'node', inside = [] }: MachineSet): Thing | undefined =>
  shape === 'node' ? inside.find(({ as }) => as === 'timer') : undefined

/** The name of the timer that the stage draws as a ring around a machine. */
export function ringTimerAt(
  model: LessonModel | null,
  machine: string,
  prefix: number,
): string | null {
  const set = model?.stage?.machines.find(({ names }) =>
    names.some((name) => identityMatcher(name)(machine)),
  )
  const ring = set && ringTimerOf(set)
  if (!ring?.while) return ring?.state ?? null
  const node = model?.cards.find(({ id }) => id === machine)
  const row = node && rowOf(node, ring.while)
  return row && latest(row.history, prefix)?.total ? ring.state : null
}
