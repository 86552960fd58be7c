/** Puts an edited version of the lecturer's own steps on screen, without simulating their runs again. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import type { OwnLecture } from '../../../sharing/links/lecture.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { stepPlaces } from '../../store/changes/values.ts'
import { turnToPage } from '../../store/links/lecture.ts'
import { withAnnotation } from '../../store/links/link.ts'
import { leaveAnswer } from '../../store/modes/answer.ts'
import { isOnPage } from '../../store/modes/mode.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { syncQuestion } from '../../store/story/questions.ts'
import type { Row } from './outline.ts'

export const hasStepsOf = ({ annotation }: AppState, { opening }: Row): boolean =>
  !opening?.annotation || dequal(annotation, opening.annotation)

function runsIn({ annotation, base }: Partial<Pick<AppState, 'annotation' | 'base'>>): unknown {
  return [base?.document, annotation?.run, annotation?.runs?.map(({ title: _, ...run }) => run)]
}

const decidersOf = (document: AppState['document']): unknown =>
  document?.predictions.map(({ id, run, metric }) => [id, run, metric])

/** The lecturer may be trying an edit of the code, which new words for the page must not take back. */
function withCodeOnScreen({ base }: AppState, { opening }: Row): Row['opening'] {
  if (!base || !opening?.annotation || base.document.protocol === opening.document.protocol)
    return opening
  const edited = withAnnotation(base, opening.annotation)
  return edited.ok ? { ...opening, ...edited.source } : opening
}

/** `former` is the row that was on screen. False if the runs differ, so that the part must be opened. */
export function replaceSteps(
  store: StoreApi<Store>,
  lecture: OwnLecture,
  row: Row,
  former: Row | undefined,
): boolean {
  const before = store.getState()
  const { page } = row
  const opening = former?.key === row.key ? withCodeOnScreen(before, row) : row.opening
  const isAtHand = isOnPage(before) && isReady(before) && before.refused === null
  if (!opening?.annotation || !page || !isAtHand || !dequal(runsIn(before), runsIn(opening)))
    return false
  leaveAnswer(store)
  const state = store.getState()
  const { document, annotation, base = null } = opening
  if (!state.run || !isReady(state)) return false
  store.setState({
    ...{ document, annotation, base, lecture },
    storySteps: stepCursors(state.run.trace, stepPlaces({ ...state, document }, document.story)),
    pinned: Math.min(row.lesson.indexOf(page), document.story.length - 1),
    // An answer belongs to the wording that was asked.
    ...{ answers: {}, openQuestion: null, approach: null, playing: false },
    ...(!dequal(decidersOf(document), decidersOf(state.document)) && { backgroundResults: {} }),
    edits: state.edits + 1,
  })
  syncQuestion(store)
  // The cursor may have been moved back, to tie a sentence or to begin the range.
  if (former?.key !== row.key || former.step?.time !== row.step?.time) turnToPage(store, page)
  return true
}
