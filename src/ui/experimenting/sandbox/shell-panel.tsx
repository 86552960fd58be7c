/** The side column of a typed session. Its buttons keep their places when a line or a fault is added. */

import type { PropsWithChildren, ReactElement } from 'react'
import { repairAdvice, staleServers } from '../../../analysis/sandbox/session-state.ts'
import { loadTerminal } from '../../../scenario/registry/views.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import {
  hasReplayButtons,
  Instructions,
  Keeping,
  ReplayButton,
  ReplayButtons,
  ReplayCaption,
} from '../../authoring/own-scenario/replay-parts.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { SuggestionsButton } from '../../lesson/story/suggestions.tsx'
import { useTerminalTab } from '../../lesson/story/system-panels.tsx'
import { part } from '../../site/loading/part.tsx'
import type { AppState } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { commandsHere } from '../../store/changes/offered-commands.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { columnQuestions } from '../../store/modes/sandbox-answer.ts'
import { explainFaults, resumeSession, sceneHere } from '../../store/modes/shell.ts'
import { shownState } from '../../store/runs/held.ts'
import { LookInsideButton } from '../../views/inside/look-inside-button.tsx'
import { jobToStop, runCommand, stopJob } from '../act/session-commands.ts'
import { ExperimentAccount, NextMoves, PageButtons } from '../experiment/experiment-pane.tsx'
import { FoldingColumn } from './folding-column.tsx'
import { LatestEvents, prefixOnScreen } from './latest-events.tsx'
import { LatestReason } from './latest-reason.tsx'
import { ActionList } from './list-parts.ts'
import { OtherUsers } from './other-users.tsx'
import { HeldMessages } from './pending-actions.tsx'
import { Answer, Questions } from './questions.tsx'
import { SandboxButtons } from './sandbox-buttons.tsx'
import './sandbox.css'

const CommandCaption = part(async () => (await loadTerminal()).CommandCaption)

/** Nobody has worked in it, not even other users. */
const isUnused = (state: AppState): boolean =>
  isEmptySandbox(state) && !isAmongOtherUsers(state) && !isAmongOtherUsers(shownState(state))

function SessionButtons({ children }: PropsWithChildren): ReactElement {
  const store = useAppStore()
  // The other commands are in the workstations' menus.
  const command = useApp((s) => commandsHere(s)[0])
  const isExplained = useApp((s) => experimentHere(s) !== null)
  const isReplay = useApp(hasReplayButtons)
  const running = useApp((s) => jobToStop(s)?.line)
  return (
    <div
      className={isExplained ? 'session-buttons' : 'foot session-buttons'}
      data-unused={useApp(isUnused)}
    >
      {isReplay ? <ReplayButtons /> : null}
      {command && !isReplay ? (
        <Button look="solid" onClick={() => runCommand(store, command)}>
          {command.label}
        </Button>
      ) : null}
      {isReplay ? null : (
        <Button
          look="line"
          className="needs-work"
          title={running ? `Stop “${running}”` : 'No job is running.'}
          aria-disabled={!running}
          onClick={() => stopJob(store)}
        >
          Stop
        </Button>
      )}
      {children}
      <SuggestionsButton look="line" />
    </div>
  )
}

function adviceHere(state: AppState): string | undefined {
  const [model, prefix] = [lessonModelOf(shownState(state).run), prefixOnScreen(state)]
  const [server] = model ? staleServers(model, prefix) : []
  return model && server ? repairAdvice(model, server, prefix) : undefined
}

function Session(): ReactElement {
  const advice = useApp(adviceHere)
  const isPresented = useApp((s) => s.presenting)
  const isPhone = useTerminalTab()
  const hasOthers = useApp((s) => isAmongOtherUsers(s) || isAmongOtherUsers(shownState(s)))
  // Things to try has all the questions. Several are worked through, and so stay in view while it is closed.
  const hasOneQuestion = useApp((s) => columnQuestions(s).length === 1)
  const isNarrow = useIsNarrow()
  const isBrief = isPhone || isPresented
  return (
    <>
      <Answer />
      {isNarrow ? null : <Instructions />}
      <ActionList />
      <HeldMessages />
      <ReplayCaption />
      <FoldingColumn className="session-text">
        <CommandCaption />
        {isBrief && !hasOthers ? <LatestReason /> : null}
        {advice ? <p className="repair-advice">{advice}</p> : null}
        <InvariantList failedOnly />
        {isPresented || hasOthers ? null : <LatestEvents most={isPhone ? 0 : 2} />}
        <OtherUsers />
        {isPresented ? null : <Questions areHidden={hasOneQuestion} />}
        {isBrief ? null : <Keeping />}
      </FoldingColumn>
      <SessionButtons>
        {isPhone || hasOthers ? null : (
          <span className="level-place">
            <LookInsideButton isShort />
          </span>
        )}
      </SessionButtons>
    </>
  )
}

/** An account follows one operation, and other users have hundreds. Their section tells what a fault does to them. */
function ExplainButton(): ReactElement | null {
  const store = useAppStore()
  const isExplainable = useApp((s) => !experimentHere(s) && !userFaults(s).every(isTyped))
  if (useApp(isAmongOtherUsers)) return null
  return (
    <Button
      look="line"
      className="needs-work"
      aria-label="Explain the fault"
      aria-disabled={!isExplainable}
      onClick={() => isExplainable && explainFaults(store)}
    >
      Explain
    </Button>
  )
}

function ExplainedSession(): ReactElement {
  const store = useAppStore()
  const scene = useApp(sceneHere)
  return (
    <>
      {scene ? <SessionButtons /> : null}
      <ExperimentAccount />
      <NextMoves />
      <PageButtons exit="Back to the Sandbox" onExit={() => resumeSession(store)}>
        <LookInsideButton isShort />
      </PageButtons>
    </>
  )
}

export function ShellPanel(): ReactElement {
  const isExplained = useApp((s) => experimentHere(s) !== null)
  const isPhone = useTerminalTab()
  const isFull = useApp(isAmongOtherUsers) || isPhone
  return (
    <>
      {isExplained ? <ExplainedSession /> : <Session />}
      <SandboxButtons last={isFull && !isExplained ? <LookInsideButton isShort /> : null}>
        <ReplayButton />
        <ExplainButton />
      </SandboxButtons>
    </>
  )
}
