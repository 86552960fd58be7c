/** A terminal's prompt, with the hint in it and the note above it. */

import { type ReactElement, useLayoutEffect, useRef } from 'react'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { hasTyped } from '../../../ui/store/changes/faults.ts'
import { useApp } from '../../../ui/store/context.ts'
import { experimentHere } from '../../../ui/store/modes/mode.ts'
import { hasBackgroundJob, hasClock, isPaused } from '../../../ui/store/playback/sandbox-clock.ts'
import { openingCommand } from '../../../ui/store/story/opening-command.ts'
import { isSkippable, type PromptProps, useLineEditor } from './line-editor.ts'

const BACKGROUND = 'Enter skips to the end of the job'
const PAUSED = 'The clock is paused. Press Play.'

export function Prompt(props: PromptProps): ReactElement {
  const { line, note, edit, onKeyDown, onPaste } = useLineEditor(props)
  const { host, state } = props
  const isPast = useApp(
    (s) =>
      hasTyped(s) &&
      !experimentHere(s) &&
      s.inputs?.interventions.some((each) => isTyped(each) && each.time > s.cursor.time),
  )
  const hasJob = useApp(hasBackgroundJob)
  const hasWork = state.status === 'busy' || state.typedAhead.length > 0
  const awaitsClock = useApp((s) => hasClock(s) && isPaused(s)) && hasWork && !isPast
  const canSkip = useApp((s) => isSkippable(s, state))
  const isOpening = useApp((s) => openingCommand(s) !== undefined)
  const invitation = state.lines.length === 0 || isOpening ? 'type a command' : ''
  const hints = {
    ready: isPast ? 'type to insert a line here' : hasJob ? BACKGROUND : invitation,
    busy: canSkip ? 'Enter skips ahead' : invitation,
    down: 'down',
  }
  const remark = useRef<HTMLParagraphElement>(null)
  // The prompt sticks to the bottom of a full screen, and would cover the note.
  useLayoutEffect(() => {
    const screen = remark.current?.parentElement
    if (note) screen?.scrollTo({ top: screen.scrollHeight })
  }, [note])
  return (
    <>
      <p className="terminal-note" aria-live="polite" ref={remark}>
        {note}
      </p>
      <label className="terminal-prompt">
        <span aria-hidden="true">{state.status === 'ready' ? '$ ' : ''}</span>
        <input
          aria-label={`Command on ${host}`}
          value={line}
          placeholder={awaitsClock ? PAUSED : hints[state.status]}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          onChange={(event) => edit(event.target.value)}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
        />
      </label>
    </>
  )
}
