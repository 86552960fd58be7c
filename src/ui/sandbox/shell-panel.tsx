/** The side column of a typed session. Nothing in it moves when a line or a fault is added. */

import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { repairAdvice, staleServers } from '../../analysis/sandbox/session-state.ts'
import { loadTerminal } from '../../registry/views.ts'
import { isTyped } from '../../trace/run-inputs.ts'
import { jobToStop, runCommand, stopJob } from '../act/session-commands.ts'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { ExperimentAccount, NextMoves, PageButtons } from '../experiment/experiment-pane.tsx'
import { LookInsideButton } from '../inside/look-inside-button.tsx'
import { part } from '../loading/part.tsx'
import { lessonModelOf } from '../picture/load-model.ts'
import type { AppState } from '../store/app-state.ts'
import { userFaults } from '../store/changes/faults.ts'
import { commandsHere } from '../store/changes/offered-commands.ts'
import { isAmongOtherUsers } from '../store/changes/other-users.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { experimentHere } from '../store/modes/mode.ts'
import { isEmptySandbox } from '../store/modes/operations.ts'
import { columnQuestions } from '../store/modes/sandbox-answer.ts'
import { explainFaults, resumeSession, sceneHere } from '../store/modes/shell.ts'
import { shownState } from '../store/runs/held.ts'
import { InvariantList } from '../story/invariant-list.tsx'
import { SuggestionsButton } from '../story/suggestions.tsx'
import { useTerminalTab } from '../story/system-panels.tsx'
import { FoldingColumn } from './folding-column.tsx'
import { LatestEvents, prefixOnScreen } from './latest-events.tsx'
import { LatestReason } from './latest-reason.tsx'
import { OtherUsers } from './other-users.tsx'
import { Answer, Questions } from './questions.tsx'
import { SandboxButtons } from './sandbox-buttons.tsx'
import { LaterActions, YourOperations } from './your-operations.tsx'
import './sandbox.css'

const CommandCaption = part(async () => (await loadTerminal()).CommandCaption)

/** The other commands are in the workstations' menus. */
const BUTTONS = 2

function SessionButtons(): ReactElement {
  const store = useAppStore()
  const commands = useApp(useShallow(commandsHere)).slice(0, BUTTONS)
  const isExplained = useApp((s) => experimentHere(s) !== null)
  const running = useApp((s) => jobToStop(s)?.line)
  return (
    <div className={isExplained ? 'session-buttons' : 'foot session-buttons'}>
      {commands.map((command, i) => (
        <Button
          key={command.label}
          look={i === 0 ? 'solid' : 'line'}
          onClick={() => runCommand(store, command)}
        >
          {command.label}
        </Button>
      ))}
      <Button
        look="line"
        title={running ? `Stop “${running}”` : 'No job is running.'}
        aria-disabled={!running}
        onClick={() => stopJob(store)}
      >
        Stop
      </Button>
      <SuggestionsButton look="line" />
    </div>
  )
}

function adviceHere(state: AppState): string | undefined {
  const [model, prefix] = [lessonModelOf(shownState(state).run), prefixOnScreen(state)]
  const [server] = model ? staleServers(model, prefix) : []
  return model && server ? repairAdvice(model, server, prefix) : undefined
}

function TourButton(): ReactElement | null {
  const visit = useApp((s) => s.visit)
  return useApp((s) => s.document?.story.length) ? (
    <Button className="tour-button" onClick={movingFocus(() => visit('lesson'))}>
      Take the guided tour
    </Button>
  ) : null
}

function Session(): ReactElement {
  const advice = useApp(adviceHere)
  const isPresented = useApp((s) => s.presenting)
  const isPhone = useTerminalTab()
  const hasOthers = useApp((s) => isAmongOtherUsers(s) || isAmongOtherUsers(shownState(s)))
  const isNew = useApp(isEmptySandbox) && !hasOthers
  // A single question is a hint for getting started, whereas several are worked through.
  const hasOneQuestion = useApp((s) => columnQuestions(s).length === 1)
  const isBrief = isPhone || isPresented
  return (
    <>
      <SessionButtons />
      <Answer />
      <FoldingColumn className="session-text">
        <h2 className="aside">Your session</h2>
        {isPresented ? null : (
          <Questions areHidden={hasOneQuestion && !isNew}>
            {isNew ? <TourButton /> : null}
          </Questions>
        )}
        <YourOperations most={isBrief || hasOthers ? 1 : 3} mostRunning={isBrief ? 1 : 2} />
        <CommandCaption />
        {isBrief && !hasOthers ? <LatestReason /> : null}
        {/* The users' section fills the column, and would push this out of view. */}
        {hasOthers ? <LaterActions most={1} /> : null}
        <OtherUsers />
        {advice ? <p className="repair-advice">{advice}</p> : null}
        <InvariantList failedOnly />
        {hasOthers ? null : <LaterActions />}
        {isPresented || hasOthers ? null : <LatestEvents most={isPhone ? 0 : 2} least={2} />}
      </FoldingColumn>
      {isPhone || hasOthers ? null : <LookInsideButton />}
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
        <ExplainButton />
      </SandboxButtons>
    </>
  )
}
