/** The side column of a sandbox of operations. It describes the instant on screen, and gives no later result away. */

import type { ReactElement } from 'react'
import { idleSentence } from '../../../analysis/sandbox/idle-waits.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import {
  hasReplayButtons,
  Instructions,
  Keeping,
  ReplayButton,
  ReplayButtons,
  ReplayCaption,
} from '../../authoring/own-scenario/replay-parts.tsx'
import { EditAsText } from '../../authoring/scenario-text/parts.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { clockOf, idleWaitHere, isPaused } from '../../store/playback/sandbox-clock.ts'
import { ExplainButton } from './account-panel.tsx'
import { FoldingColumn, ListHeader } from './folding-column.tsx'
import { LatestEvents } from './latest-events.tsx'
import { ActionList, FoldedActionList } from './list-parts.ts'
import { HeldMessages, LaterActions } from './pending-actions.tsx'
import { PressButtons } from './press-buttons.tsx'
import { pressesHere } from './pressing.ts'
import { Answer, Questions } from './questions.tsx'
import { SandboxButtons } from './sandbox-buttons.tsx'
import { DeadEndAdvice, Overload, Violations } from './warnings.tsx'
import './sandbox.css'

/** Why the clock stands still, where that would otherwise be a surprise. */
export function clockNote(state: AppState): string {
  const clock = state.held ? null : clockOf(state)
  const summary = state.run?.summary
  if (state.refused !== null) return state.refused
  if (!clock || !summary) return ''
  const wait = idleWaitHere(state)
  if (wait)
    return `${idleSentence(wait, state.cursor.time)} The clock waits until you act or press Skip ahead.`
  if (state.cursor.time < clock.stopNs)
    return isPaused(state) ? 'The clock is paused. Press Play or Skip ahead to go on.' : ''
  if (state.cursor.time >= clock.limitNs)
    return `A sandbox lasts for ${LIMITS.sandboxSeconds / 60} minutes of watching, and this one has reached that limit. Its link still works. Press Start again for a new one.`
  if (summary.error)
    return `The run stops here. ${summary.error.message} Press Undo or Start again.`
  if (!['time', 'quiescent'].includes(summary.endReason))
    return 'The run stops at a limit of the simulator. Press Undo or Start again.'
  if (clock.goesOn || sandboxAnswerHere(state)) return ''
  return isPaused(state) ? 'The clock is paused.' : 'Waiting for you.'
}

/** Nothing has been asked for, and nothing happens by itself, as heartbeats would. */
function isUnused(state: AppState): boolean {
  const clock = clockOf(state)
  return isEmptySandbox(state) && clock !== null && clock.stopNs <= clock.readyNs
}

function Prompt(): ReactElement | null {
  const first = useApp((s) => pressesHere(s)[0]?.label)
  const hasNothingToShow = useApp(isUnused)
  if (!useApp(isEmptySandbox)) return null
  return (
    <p data-unused={hasNothingToShow}>
      To begin, {first ? `press “${first}”, or ` : ''}click a machine.
    </p>
  )
}

/** The questions stay in view, because students work from them. The lesson's suggestions open on request. */
function ThingsToTry(): ReactElement | null {
  const listSuggestions = useApp((s) => s.listSuggestions)
  const isListed = useApp((s) => s.listsSuggestions)
  const suggestions = useApp((s) => allSuggestions(s).length)
  if (useApp(sandboxAnswerHere)) return null
  return (
    <section className="things-to-try">
      <ListHeader
        title="Things to try"
        all={suggestions > 0 ? count(suggestions, 'suggestion') : undefined}
        showsAll={isListed}
        onToggle={() => listSuggestions(!isListed)}
      >
        <EditAsText />
      </ListHeader>
      <Questions>
        <p data-fold="hint">Click a machine to crash it, or a message to drop it.</p>
      </Questions>
    </section>
  )
}

/** A scenario lists all its lines, and has none of the lesson's questions. */
function ScenarioPanel(): ReactElement {
  const isReplay = useApp(hasReplayButtons)
  // A replay pauses by itself, and Next goes on.
  const note = useApp((s) => (isReplay && isPaused(s) && s.refused === null ? '' : clockNote(s)))
  const isPresented = useApp((s) => s.presenting)
  const isCompared = useApp((s) => s.other !== null)
  return (
    <>
      {isReplay ? null : <PressButtons />}
      {useIsNarrow() ? null : <Instructions />}
      <ActionList />
      <HeldMessages />
      <ReplayCaption />
      <FoldingColumn className="scenario-results">
        <Prompt />
        {isCompared ? <InvariantList failedOnly /> : <Violations />}
        <DeadEndAdvice />
        {isPresented ? null : <LatestEvents most={2} />}
        {isPresented ? null : <Keeping />}
      </FoldingColumn>
      <Overload />
      {note ? <p className="clock-note">{note}</p> : null}
      {isReplay ? (
        <div className="foot session-buttons">
          <ReplayButtons />
        </div>
      ) : null}
      <SandboxButtons>
        <ReplayButton />
        <ExplainButton />
      </SandboxButtons>
    </>
  )
}

export function OperationsPanel(): ReactElement {
  return useApp((s) => s.ownScenario !== null) ? <ScenarioPanel /> : <LessonsPanel />
}

function LessonsPanel(): ReactElement {
  const note = useApp(clockNote)
  return (
    <>
      <PressButtons />
      <Answer />
      <FoldingColumn>
        <Prompt />
        <FoldedActionList />
        <DeadEndAdvice />
        <HeldMessages />
        <Violations />
        <LaterActions />
        <LatestEvents />
        <ThingsToTry />
      </FoldingColumn>
      <Overload />
      {note ? <p className="clock-note">{note}</p> : null}
      <SandboxButtons>
        <ExplainButton />
      </SandboxButtons>
    </>
  )
}
