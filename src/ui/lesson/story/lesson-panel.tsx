/** The side panel: the story and the inspector, or another pane. */

import { type ReactElement, useEffect, useRef } from 'react'
import { useKeptFocus } from '../../drawing/controls/focus.ts'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { isInCourse, nextLesson, placeInPath } from '../../site/gallery/path.ts'
import { useIdleRequests } from '../../site/loading/idle-requests.ts'
import { useHandover } from '../../site/still/use-handover.ts'
import type { Store } from '../../store/app-state.ts'
import { isExplaining } from '../../store/changes/experiment.ts'
import { isMapping } from '../../store/changes/what-if.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { COURSE_END } from '../../store/links/plain-links.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { usePlots } from '../../store/pictures/use-plots.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { isRound } from '../../store/scenario.ts'
import { awaitsOtherRun, runToPrepare } from '../../store/story/step-runs.ts'
import { currentStep, hasBegun } from '../../store/story/steps.ts'
import { Inspector } from '../../views/inspector/lazy.ts'
import { CurrentSentence } from './current-sentence.tsx'
import { OtherPane } from './other-pane.tsx'
import { OwnPageButtons } from './own-page-buttons.tsx'
import { usePageScrolling } from './page-scrolling.ts'
import { PaneButtons } from './pane-buttons.tsx'
import { ModePanel } from './panels.tsx'
import { PlaceSwitch } from './place-switch.tsx'
import { ReadingTime } from './reading-time.tsx'
import { progressLabel } from './step.tsx'
import { SuggestionList } from './suggestions.tsx'
import { useFittedText } from './use-fitted-text.ts'

/** A page that scrolls has room for any text. */
const FULL_SIZE = [1]

function isBusy(state: Store): boolean {
  const answerPending = state.backgroundResults[answerHere(state)?.storyStep.ask ?? ''] === null
  return (
    !isReady(state) ||
    state.waiting.length > 0 ||
    answerPending ||
    state.awaitsText ||
    awaitsOtherRun(state) ||
    isExplaining(state) ||
    isMapping(state)
  )
}

export function LessonPanel(): ReactElement {
  const isInspecting = useApp((s) => s.selection !== null && s.pane === 'story')
  const pane = useApp((s) => s.pane)
  const hasPlots = usePlots()
  const busy = useApp(isBusy) || !hasPlots
  const isPrepared = useApp((s) => runToPrepare(s) === undefined)
  const awaitsIdleRequests = useIdleRequests(busy)
  const isPresented = useApp((s) => s.presenting)
  const awaitsSandbox = useApp((s) => s.awaitsSandbox)
  const playing = useApp((s) => s.playing)
  const finished = useApp((s) => isAtTakeaway(s))
  const index = useApp((s) => (hasBegun(s) ? currentStep(inStory(s)) : -1))
  const panel = useRef<HTMLElement>(null)
  const isNarrow = useIsNarrow()
  useFittedText(panel, isNarrow ? FULL_SIZE : undefined)
  usePageScrolling(panel)
  useKeptFocus(panel)
  useSuccessor()
  useHandover(busy)
  const page = useApp((s) => `${progressLabel(s)}${answerHere(s) ? ' answer' : ''}`)
  useEffect(() => {
    if (page !== '') panel.current?.scrollTo({ top: 0 })
  }, [page])
  return (
    <section
      ref={panel}
      tabIndex={-1}
      className="story story-panel"
      aria-label="Side column"
      aria-busy={busy}
      data-lesson-step={index}
      data-settled={!busy && !playing && isPrepared && !awaitsIdleRequests}
      data-last={finished}
      data-inspecting={isInspecting}
    >
      {isPresented || isNarrow || awaitsSandbox ? null : <PlaceSwitch />}
      {pane === 'story' ? !awaitsSandbox && <ModePanel /> : <OtherPane pane={pane} />}
      <OwnPageButtons />
      <SuggestionList />
      <ReadingTime />
      {isNarrow ? <CurrentSentence /> : null}
      {isInspecting ? <Inspector /> : null}
      <PaneButtons />
    </section>
  )
}

/** The order of the lectures decides what comes next. Outside a lecture, a teacher's file may name another lesson. */
function useSuccessor(): void {
  const store = useAppStore()
  const lesson = (state: Store): Pick<Store, 'document' | 'authored'> =>
    (isRound(state) && state.base) || state
  const document = useApp((s) => lesson(s).document)
  const authored = useApp((s) => lesson(s).authored)
  const inOwnLecture = useApp((s) => s.lecture !== null)
  const isPresented = useApp((s) => s.presenting)
  useEffect(() => {
    if (!document) return
    const { embed } = store.getState()
    const listed = authored ? undefined : nextLesson(document.id)?.id
    const next = placeInPath(document.id) ? listed : (document.takeaway?.next ?? listed)
    const readsAlone = !embed && !inOwnLecture && !authored && !isPresented
    store.setState({
      successor: embed || inOwnLecture ? null : (next ?? null),
      nextCoursePage: readsAlone && isInCourse(document.id) ? (next ?? COURSE_END) : null,
    })
  }, [document, authored, inOwnLecture, isPresented, store])
}
