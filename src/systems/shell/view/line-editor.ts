/** Edits the line being typed, with history, completion and Ctrl-C. Only a finished line enters the simulation. */

import { type ClipboardEvent, type KeyboardEvent, useRef, useState } from 'react'
import type { StoreApi } from 'zustand'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import {
  INTERRUPT,
  lineProblem,
  TYPED_LINES_MAX,
  trimmedLine,
} from '../../../simulation/trace/terminal.ts'
import { type TypedFault, typedFault } from '../../../simulation/trace/typed-faults.ts'
import { characterOf } from '../../../ui/site/keyboard/key-character.ts'
import type { AppState, RunView, Store } from '../../../ui/store/app-state.ts'
import { isAtResult } from '../../../ui/store/changes/experiment.ts'
import { hasTyped } from '../../../ui/store/changes/faults.ts'
import { useAppStore } from '../../../ui/store/context.ts'
import { leaveTo } from '../../../ui/store/inside/entering.ts'
import { experimentHere } from '../../../ui/store/modes/mode.ts'
import { resumeSession, shellHosts } from '../../../ui/store/modes/shell.ts'
import { hasBackgroundJob, skipToResult } from '../../../ui/store/playback/sandbox-clock.ts'
import { complete, type TerminalState, terminalRecords } from '../analysis/screen.ts'
import { useDrafts, useSessionKey } from './drafts.ts'

export interface PromptProps {
  readonly run: RunView
  readonly host: string
  readonly state: TerminalState
}

interface LineEditor {
  readonly line: string
  readonly note: string
  edit(line: string, note?: string): void
  onKeyDown(event: KeyboardEvent<HTMLInputElement>): void
  onPaste(event: ClipboardEvent<HTMLInputElement>): void
}

/** Safari ends a composition before the Enter that confirms it, and marks that key press only by this code. */
const INPUT_METHOD_KEY = 229

const isInterrupt = (event: KeyboardEvent): boolean =>
  event.ctrlKey && !event.altKey && !event.shiftKey && characterOf(event) === 'c'

/** With Shift or Command, these keys select text or move the caret. */
const isRecall = ({ key, shiftKey, metaKey }: KeyboardEvent): boolean =>
  (key === 'ArrowUp' || key === 'ArrowDown') && !shiftKey && !metaKey

const hostNames = ({ setup }: RunView): string[] => setup.hosts.map(({ name }) => name)

/** Otherwise an empty line goes to the shell. */
export const isSkippable = (app: AppState, { status }: TerminalState): boolean =>
  app.inside !== null ||
  (hasTyped(app) &&
    (app.playing || experimentHere(app) !== null || status === 'busy' || hasBackgroundJob(app)))

function skip(store: StoreApi<Store>, host: string): void {
  const state = store.getState()
  if (state.inside !== null || !experimentHere(state)) skipToResult(store, host)
  else if (isAtResult(state)) resumeSession(store)
  else state.storyStep(1)
}

function send(
  store: StoreApi<Store>,
  { host, state }: Pick<PromptProps, 'host' | 'state'>,
  lines: readonly string[],
  faults: readonly (TypedFault | null)[],
): void {
  // A command does not wait for the previous one's animation. Ctrl-C and faults are meant for the instant on screen.
  const isUrgent = lines[0] === INTERRUPT || faults[0] !== null
  if (!isUrgent) leaveTo(store, null)
  const isRunning = store.getState().playing && !experimentHere(store.getState())
  const waits = state.status === 'busy' && !isUrgent
  const hasTypedLines = hasTyped(store.getState())
  if (waits && hasTypedLines && isRunning) skipToResult(store, host)
  for (const [i, text] of lines.entries())
    store.getState().typeLine(host, text, faults[i] ?? undefined)
  // A lesson's run is skipped only once the line has taken it over, or its later faults would happen unseen.
  if (waits && !hasTypedLines) skipToResult(store, host)
}

/** The line at the prompt of the terminal in this place, and the note above it. */
function useDraftLine(place: number): Pick<LineEditor, 'line' | 'note' | 'edit'> {
  const key = `${useSessionKey()} ${place}`
  const line = useDrafts((s) => s.lines[key] ?? '')
  const [note, setNote] = useState('')
  const edit = (text: string, remark = ''): void => {
    useDrafts.setState(({ lines }) => ({ lines: { ...lines, [key]: text } }))
    setNote(remark)
  }
  return { line, note, edit }
}

export function useLineEditor({ run, host, state }: PromptProps): LineEditor {
  const store = useAppStore()
  const { line, note, edit } = useDraftLine(shellHosts(run).indexOf(host))
  const recalled = useRef({ back: 0, draft: '' })
  const submit = (written: readonly string[], rest = ''): void => {
    const lines = written.map(trimmedLine)
    const typed = store.getState().inputs?.interventions.filter(isTyped).length ?? 0
    const isFull = typed + lines.length > TYPED_LINES_MAX
    const faults = lines.map((text) => typedFault(text, host, hostNames(run)))
    const problem =
      state.status === 'down' && faults.includes(null)
        ? `${host} is down; select it to restart it, or type reboot ${host}`
        : isFull
          ? `a run has at most ${TYPED_LINES_MAX} typed lines`
          : [...lines.map(lineProblem), ...faults].find((each) => typeof each === 'string')
    if (problem) return edit(line, `Not sent: ${problem}.`)
    send(store, { host, state }, lines, faults as (TypedFault | null)[])
    recalled.current.back = 0
    edit(rest)
  }
  const recall = (by: number): void => {
    const { current } = recalled
    if (current.back === 0) current.draft = line
    current.back = Math.max(0, Math.min(state.history.length, current.back + by))
    edit(state.history[state.history.length - current.back] ?? current.draft)
  }
  /** False if there is nothing to add or show: Tab then moves the focus as usual. */
  const completeWord = (): boolean => {
    const found = complete(
      run,
      run.trace.prefix(store.getState().cursor),
      state.directory ||
        (terminalRecords(run.trace).find((record) => record.type === 'promptShown')?.directory ??
          '/'),
      line,
    )
    const choices = found.candidates.length > 1 ? found.candidates.join('  ') : ''
    edit(found.line, choices)
    return found.line !== line || choices !== note
  }
  return {
    line,
    note,
    edit,
    onKeyDown(event) {
      const { key, currentTarget: input } = event
      if (event.nativeEvent.isComposing || event.keyCode === INPUT_METHOD_KEY) return
      if (key === 'Enter' && line === '' && isSkippable(store.getState(), state)) skip(store, host)
      else if (key === 'Enter') submit([line])
      else if (isRecall(event)) recall(key === 'ArrowUp' ? 1 : -1)
      else if (isInterrupt(event) && input.selectionStart === input.selectionEnd)
        submit([INTERRUPT])
      else if (key !== 'Tab' || event.shiftKey || line === '' || !completeWord()) return
      event.preventDefault()
      event.stopPropagation()
    },
    onPaste(event) {
      const { selectionStart, selectionEnd } = event.currentTarget
      const [before, after] = [line.slice(0, selectionStart ?? 0), line.slice(selectionEnd ?? 0)]
      const lines = (before + event.clipboardData.getData('text') + after).split(/\r?\n/)
      if (lines.length === 1) return
      event.preventDefault()
      submit(lines.slice(0, -1), lines.at(-1))
    },
  }
}
