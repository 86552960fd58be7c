/** A rule's demonstration plays as a step does, and slows down where a machine follows that rule. */

import { compareCursors } from '../../../analysis/cursors.ts'
import type { Motion } from '../../../analysis/lesson/motion.ts'
import { cursorOfFollowing, litFollowingsOf } from '../../../analysis/rules/followings.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Approach, AppState } from '../app-state.ts'
import { experimentStep } from '../changes/experiment.ts'
import { experimentHere } from '../modes/mode.ts'

/** A rule may be followed in every round, and the last times are those that lead to the result. */
const MOST_PAUSES = 2

export function demonstrationMotion(state: AppState, { from, to }: Approach): Motion | null {
  const demonstration = experimentHere(state)?.demonstration
  const model = lessonModelOf(state.run)
  if (!demonstration || !model) return null
  const pauses = litFollowingsOf(model)
    .filter(({ rule }) => rule === demonstration.rule)
    .map((following) => cursorOfFollowing(model, following))
    .filter((cursor) => compareCursors(from, cursor) < 0 && compareCursors(cursor, to) < 0)
    .slice(-MOST_PAUSES)
  const legs = [...pauses, to].map((end) => ({ to: end, endsAtTie: true, readingSeconds: 0 }))
  const picture = demonstration.kind === 'example' ? undefined : experimentStep(state)?.picture
  return { from, legs, figures: picture?.figures ?? [RULES_FIGURE], show: picture?.show }
}
