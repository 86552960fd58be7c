/** What outlasts the opening of a link: the picture, and the work in the places that the link does not show. */
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Opening } from '../app-state.ts'
import { type Bookmark, bookmarkOf, isLeftPage, withBookmark } from '../modes/bookmark.ts'
import { newExperiment, operationsMode } from '../modes/mode.ts'
import { heldAfter } from '../runs/held.ts'

/** A link holds copies of a teacher's document, steps and lecture, so they are compared by value. */
const isOpen = (state: AppState, scenario: Partial<AppState>): boolean =>
  Object.entries(scenario).every(([key, value]) => {
    const own = state[key as keyof AppState]
    return own === value || JSON.stringify(own) === JSON.stringify(value)
  })

/** The sandbox's operations, to be asked of the edited code. Empty if that no longer takes their parameters. */
function forEditedCode(bookmark: Bookmark, { document }: Opening): Bookmark[] {
  const { mode, inputs } = bookmark
  if (mode.kind !== 'operations' && mode.kind !== 'account') return []
  if (!inputs || !bindDocument(document, inputs.parameters).ok) return []
  const { id: scenario, revision } = document
  const edited = (each: RunInputs): RunInputs => ({ ...each, scenario, revision })
  const experiment = newExperiment(edited(mode.experiment.baseline), mode.experiment.page)
  return [
    {
      ...bookmark,
      mode: operationsMode(experiment, mode.kind === 'account' || mode.isPaused),
      inputs: edited(inputs),
      back: null,
    },
  ]
}

/** The browser's Back button and the way back from the lab open another link of the scenario that was open. */
export function carriedOver(
  before: AppState,
  scenario: Partial<AppState>,
  opening: Opening,
): Pick<AppState, 'held' | 'bookmarks'> {
  const { bookmarks, screen } = before
  const leftPages = bookmarks.filter(isLeftPage)
  if (opening.isEdit) {
    const own = bookmarks.filter((each) => !isLeftPage(each))
    const sandbox = own.flatMap((each) => forEditedCode(each, opening))
    return { held: heldAfter(before), bookmarks: [...leftPages, ...sandbox] }
  }
  // The gallery lists the user's scenarios, so a lesson that is opened from there has its own Sandbox again.
  const hasLeftScenario =
    screen !== 'scenario' && [before, ...bookmarks].some((each) => each.ownScenario)
  if (hasLeftScenario || before.document?.id !== opening.document.id || !isOpen(before, scenario))
    return { held: null, bookmarks: leftPages }
  return {
    held: screen === 'scenario' ? heldAfter(before) : null,
    bookmarks: withBookmark(bookmarks, bookmarkOf(before)),
  }
}
