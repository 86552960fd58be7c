/** The side column of a sandbox of operations. It describes the instant on screen, and gives no later result away. */
import type { ReactElement } from 'react'
import { hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { inPictureWords } from '../../analysis/lesson/picture-words.ts'
import { LIMITS } from '../../document/limits.ts'
import { Bold } from '../controls/bold.tsx'
import { lessonModelOf } from '../picture/load-model.ts'
import type { AppState } from '../store/app-state.ts'
import { useApp } from '../store/context.ts'
import { clockOf, hasClock, isPaused } from '../store/playback/sandbox-clock.ts'
import { shownState } from '../store/runs/held.ts'
import { Done } from '../story/done.tsx'
import { dated, failuresOf } from '../story/failures.ts'
import { ExplainButton } from './account-panel.tsx'
import { LatestEvents, prefixOnScreen } from './latest-events.tsx'
import { PressButtons } from './press-buttons.tsx'
import { SandboxButtons } from './sandbox-buttons.tsx'
import { HeldMessages, LaterActions, YourOperations } from './your-operations.tsx'
import './sandbox.css'

/** Waiting is not a violation, so only safety properties are shown. */
function Violations(): ReactElement | null {
  const model = useApp((s) => (hasClock(shownState(s)) ? lessonModelOf(shownState(s).run) : null))
  const prefix = useApp(prefixOnScreen)
  const failed = (model ? invariantsAt(model, prefix) : []).filter(
    (status) => status.kind === 'safety' && hasFailed(status),
  )
  if (!model || failed.length === 0) return null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="sandbox-violations" aria-label="Violations" tabIndex={0}>
      {failuresOf(failed.map((status) => dated(status, model.trace))).map(({ heading, reason }) => (
        <p key={heading}>
          <b>✕ {heading}</b> <Bold text={inPictureWords(model, reason)} />
        </p>
      ))}
    </section>
  )
}

/** Why the clock stands still, where that would otherwise be a surprise. */
function clockNote(state: AppState): string {
  const clock = state.held ? null : clockOf(state)
  const summary = state.run?.summary
  if (state.refused !== null) return state.refused
  if (!clock || !summary) return ''
  if (state.cursor.time < clock.stopNs)
    return isPaused(state) ? 'The clock is paused. Press Play or Skip ahead to go on.' : ''
  if (state.cursor.time >= clock.limitNs)
    return `A sandbox lasts for ${LIMITS.sandboxSeconds / 60} minutes of watching, and this one has reached that limit. Its link still works. Press Start again for a new one.`
  if (summary.error)
    return `The run stops here. ${summary.error.message} Press Undo or Start again.`
  if (!['time', 'quiescent'].includes(summary.endReason))
    return 'The run stops at a limit of the simulator. Press Undo or Start again.'
  if (clock.goesOn) return ''
  return isPaused(state)
    ? 'The clock is paused.'
    : 'Nothing more will happen by itself, so the clock waits for your next action.'
}

export function OperationsPanel(): ReactElement {
  const questions = useApp((s) => s.document?.byHand?.questions)
  const note = useApp(clockNote)
  return (
    <>
      <PressButtons />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <div className="sandbox-text" tabIndex={0}>
        <div className="sandbox-questions">
          <p>Click a machine or a message to change it.</p>
          {questions?.map((question) => (
            <p key={question}>{question}</p>
          ))}
        </div>
        <YourOperations />
        <Violations />
        <HeldMessages />
        <LaterActions />
        <LatestEvents />
      </div>
      {note ? <p className="clock-note">{note}</p> : null}
      <Done isFolded least={2} />
      <SandboxButtons>
        <ExplainButton />
      </SandboxButtons>
    </>
  )
}
