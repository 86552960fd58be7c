/** Tells screen readers what Undo has taken back. */
import type { StoreApi } from 'zustand/vanilla'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { count, joinWithAnd } from '../../../base/words.ts'
import {
  type Intervention,
  interventionName,
  isOpeningLine,
} from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../app-state.ts'
import { shownState } from '../runs/held.ts'
import { isGivenFault } from './faults.ts'

const actionsOf = (state: AppState): Intervention[] =>
  state.inputs?.interventions.filter(
    (each) => !isOpeningLine(each) && !isGivenFault(state, each),
  ) ?? []

/** The count of actions also tells two presses apart that take back the same words. */
function undoneSentence(before: AppState, after: AppState): string {
  const [removed, kept] = [actionsOf(before), actionsOf(after)]
  for (const action of kept) {
    const index = removed.findIndex((each) => interventionName(each) === interventionName(action))
    if (index >= 0) removed.splice(index, 1)
  }
  const model = lessonModelOf(shownState(before).run)
  const words = model ? removed.map((action) => withoutMarks(actionWords(model, action))) : []
  const undone = words.length > 0 ? `Undone: ${joinWithAnd(words)}.` : 'Undone.'
  return `${undone} The run now has ${kept.length > 0 ? count(kept.length, 'action') : 'no actions'}.`
}

export function announcingUndo(store: StoreApi<Store>, undo: () => void): void {
  const before = store.getState()
  undo()
  const after = store.getState()
  if (after.inputs !== before.inputs || after.ownScenario?.text !== before.ownScenario?.text)
    store.setState({ announcement: undoneSentence(before, after) })
}
