/** What the picture shows of an explanation: the experiment's step, or the answer of the "Why" pane. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import type { Subject } from '../../../analysis/lesson/subject.ts'
import { cached } from '../../../base/cached.ts'
import { countWhile } from '../../../base/search.ts'
import type { Cause, ExplanationStep } from '../../../explanation/explanation.ts'
import { reasonsAmong } from '../../../explanation/grounds.ts'
import { withRetriesFolded } from '../../../explanation/retries.ts'
import { isByHand, isCall } from '../../../simulation/trace/calls.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { PictureRun, PictureStep } from '../../drawing/picture/moment.ts'
import type { AppState, Store } from '../app-state.ts'
import { experimentStep, explanationHere, isAtResult, isRevealed } from '../changes/experiment.ts'
import { hasTyped, userFaults } from '../changes/faults.ts'
import { jump } from '../playback/lesson-playback.ts'

function withOpenFolds(picture: PictureStep, { unfolded: opened }: AppState): PictureStep {
  const { show } = picture
  return show?.history && opened.length > 0
    ? { ...picture, show: { ...show, history: { ...show.history, opened } } }
    : picture
}

/** Every message up to the cursor, with buttons for those that do not fit. */
export const wholeHistory = ({ unfolded: opened }: AppState): Subject => ({
  mode: 'experiment',
  history: { entries: [], end: NONE, opened },
})

/** Outside the step's range the picture follows the cursor. */
export function experimentFocus(state: AppState): PictureStep | null {
  const { cursor } = state
  const picture = experimentStep(state)?.picture
  // A typed session keeps its own picture, which follows the commands.
  if (!picture || hasTyped(state)) return null
  const { first, to, until = to, figures, show } = picture
  const isInRange =
    compareCursors(cursor, until) <= 0 && (!first || compareCursors(first, cursor) <= 0)
  // A counterexample draws only its own range, so the rest of the run needs the ordinary diagram.
  const outside = {
    to: cursor,
    figures,
    show:
      show?.mode === 'counterexample'
        ? ({ ...wholeHistory(state), labels: 'names' } as const)
        : show,
  }
  // It also leaves out messages, and beside a second run it would seem to lack them.
  const isCompared = state.other !== null && show?.mode === 'counterexample'
  return withOpenFolds(isInRange && !isCompared ? picture : outside, state)
}

const NO_CAUSES: readonly Cause[] = []

/** The name in `unfolded` of the fold that holds the plain account. */
export const PLAIN_ACCOUNT = 'plain-account'

/** Beneath a case, the list shows only on request, and so do its numbers in the picture. */
export const isListFolded = (state: AppState): boolean =>
  !!explanationHere(state)?.plain && isRevealed(state) && !state.unfolded.includes(PLAIN_ACCOUNT)

/** A selector must return the same list each time. */
const foldedList = cached(withRetriesFolded)

const isCounterexample = (state: AppState): boolean => !!explanationHere(state)?.steps[0]?.lines

/** By hand no line is folded into another, because the user asks about each decision. A counterexample needs each of its links. */
export function listHere(state: AppState): readonly Cause[] {
  const causes = explanationHere(state)?.steps.at(-1)?.causes ?? NO_CAUSES
  if (isByHand(state.inputs?.parameters ?? {}) || isCounterexample(state)) return causes
  return foldedList(causes)
}

/** How many lines of the list have happened at the cursor. */
function countHappened(state: AppState, lines = listHere(state)): number {
  const prefix = state.run?.trace.prefix(state.cursor) ?? 0
  return countWhile(lines, ({ at }) => at < prefix)
}

/** The name in `unfolded` of the rest of a long list. */
export const ALL_EVENTS = 'all-events'
const LONGEST_UNFOLDED = 8

/** Before the result, the list ends at the cursor. */
export const countKnown = (state: AppState): number =>
  isRevealed(state) ? listHere(state).length : countHappened(state)

/** Beneath a case the whole list is behind a button already. A counterexample says itself what to fold. */
export function isListLong(state: AppState): boolean {
  if (isCounterexample(state)) return listHere(state).some(({ isFolded }) => isFolded)
  const hasButton = explanationHere(state)?.plain && isRevealed(state)
  return countKnown(state) > LONGEST_UNFOLDED && !hasButton
}

/** Whether a line tells what the user did. The baseline may have that too, as it has a session's earlier faults. */
export const isByUser = (state: AppState, { isFault, intervention }: Cause): boolean =>
  isFault ||
  userFaults(state).some(
    ({ time, action }) => time === intervention?.time && action === intervention.action,
  )

/** Where the result rests, the line at the cursor may have nothing to do with the headline. */
function lineAtCursor(state: AppState): Cause | undefined {
  const rest = experimentStep(state)?.picture.to
  const isResting = isAtResult(state) && rest && compareCursors(state.cursor, rest) <= 0
  return isResting ? undefined : listHere(state)[countHappened(state) - 1]
}

/** A long list shows only the user's faults, the headline's reasons and the line at the cursor. The user's calls have their table. */
export function shownLines(state: AppState): readonly Cause[] {
  const explanation = explanationHere(state)
  if (!explanation || isListFolded(state)) return NO_CAUSES
  const known = listHere(state).slice(0, countKnown(state))
  if (!isListLong(state) || state.unfolded.includes(ALL_EVENTS)) return known
  if (isCounterexample(state))
    return known.filter((line) => !line.isFolded || line === lineAtCursor(state))
  const kept = [lineAtCursor(state), ...reasonsAmong(listHere(state), explanation)]
  return known.filter(
    (line) =>
      kept.includes(line) ||
      (line.intervention && !isCall(line.intervention) && isByUser(state, line)),
  )
}

/** How many of the shown lines have happened at the cursor. */
export const countShownSoFar = (state: AppState): number => countHappened(state, shownLines(state))

export const whyStep = ({ pane, whyAnswer }: AppState): ExplanationStep | undefined =>
  pane === 'why' ? whyAnswer?.steps.at(-1) : undefined

/** Whether an answer to “Why?” numbers its causes in the two runs or the level on screen, and has no picture of its own. */
const keepsPicture = ({ other, inside, selection }: AppState): boolean =>
  other !== null || inside !== null || selection?.comparedRun === 2

/** The "Why" pane shows its event without moving the cursor, so that closing it returns to the step. */
export const shownCursor = (state: AppState): Cursor =>
  (keepsPicture(state) ? undefined : whyStep(state)?.picture.to) ?? state.cursor

export function withCauses(state: AppState, runs: readonly PictureRun[]): readonly PictureRun[] {
  const why = whyStep(state)
  const [first, ...others] = runs
  if (!first || (state.inside && !why) || first.model.trace !== state.run?.trace) return runs
  if (!why) {
    const lines = experimentStep(state)?.picture.causes ?? shownLines(state)
    const causes = lines
      .slice(0, countHappened(state, lines))
      .map(({ repeats: _repeats, ...mark }) => mark)
    return causes.length === 0 ? runs : [{ ...first, causes }, ...others]
  }
  const { causes, picture } = why
  if (!keepsPicture(state))
    return [{ model: first.model, cursor: picture.to, step: withOpenFolds(picture, state), causes }]
  const explained = state.selection?.comparedRun === 2 ? 1 : 0
  return runs.map((run, i) => (i === explained ? { ...run, causes } : run))
}

/** Goes to a record of the run on screen, and explains it. */
export function showWhy(store: StoreApi<Store>, record: RecordIndex): void {
  const { run, select, setPane } = store.getState()
  if (!run) return
  jump(store, run.trace.cursorAfter(record))
  select({ entity: run.trace.nameOf(run.trace.entity(record)), record })
  setPane('why')
}
