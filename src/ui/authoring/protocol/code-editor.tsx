/** The protocol's code, with its error and the lines of the current handler marked. */
import { type Diagnostic, setDiagnostics } from '@codemirror/lint'
import { openSearchPanel } from '@codemirror/search'
import type { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import {
  type ReactElement,
  type Ref,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react'
import {
  type ExecutedLines,
  executedAt,
  markedByStep,
  sendingLine,
  sentMessage,
} from '../../../analysis/protocol/code-trace.ts'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import { lineWords } from '../../../explanation/counterexample/stops.ts'
import type { CodeProblem } from '../../../sharing/links/own-copy.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { experimentStep, explanationHere } from '../../store/changes/experiment.ts'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { runOf } from '../../store/pictures/selected-run.ts'
import { endOf } from '../../store/playback/lesson-playback.ts'
import { whyCodeIsFixed } from '../../store/scenario.ts'
import { mountCode } from '../editor/mount-code.ts'
import { markLines } from './line-marks.ts'
import { nearestEditableStep, revealLines, withLockedFolded } from './locked-folds.ts'
import { pythonState } from './python-view.ts'
import { editCode, useCode } from './session.ts'
import { finishedRun } from './shown-run.ts'
import { useCheck } from './use-check.ts'

export interface CodeHandle {
  goTo(problem: Pick<CodeProblem, 'line' | 'column'>): void
  find(): void
}

/** Keeps the cursor and the undo history while another view is shown. */
let left: { readonly opened: number; readonly state: EditorState } | null = null

function rangeOf(
  { doc }: EditorState,
  { line, column, endColumn }: Omit<CodeProblem, 'message'>,
): { from: number; to: number } {
  const { from, to, text } = doc.line(Math.min(Math.max(1, line), doc.lines))
  const start = Math.min(to, from + (column ?? text.length - text.trimStart().length))
  return { from: start, to: Math.max(start, Math.min(to, from + (endColumn ?? text.length))) }
}

/** At an exercise's violation the editor goes to a line that the student may edit, and marks it too. */
function withEditableLines(
  executed: ExecutedLines,
  editable: ReturnType<typeof nearestEditableStep>,
): ExecutedLines {
  if (!editable) return executed
  const { number, lines } = editable
  return {
    ...executed,
    lines: [...executed.lines, ...lines],
    named: lines,
    sentence: `${executed.sentence} That code is locked. The nearest step in your code is step ${number}${lineWords(lines)}.`,
  }
}

function useExecuted(run: RunView | null, view: EditorView | null): ExecutedLines | null {
  const cursor = useSettledCursor()
  const selection = useApp((s) => s.selection)
  const selectedIn = useApp((s) => runOf(s, s.selection)?.trace)
  const prefix = run?.trace.prefix(cursor) ?? 0
  const step = useApp(experimentStep)
  const steps = useApp((s) => explanationHere(s)?.steps)
  const exercise = useApp((s) => s.document?.exercise)
  return useMemo(() => {
    if (!run) return null
    const message =
      selection && selectedIn && sentMessage(selectedIn, selectedIn.find(selection.entity))
    if (message) return sendingLine(message)
    if (!step?.lines || run.trace.prefix(step.picture.to) !== prefix)
      return executedAt(run.trace, prefix)
    const editable =
      view && exercise && steps && step.kind === 'result'
        ? nearestEditableStep(view.state, exercise, steps)
        : undefined
    if (step.isAtEnd) {
      const sentence = 'The run has ended, and the invariant is false.'
      return withEditableLines({ node: '', lines: step.lines, sentence }, editable)
    }
    const marked = markedByStep(run.trace, prefix, step)
    return marked && withEditableLines(marked, editable)
  }, [run, prefix, selection, selectedIn, step, steps, exercise, view])
}

/** The code stays put while the user types, and when a run that holds merely opens at its end. */
function shouldScroll(view: EditorView, state: AppState): boolean {
  const run = finishedRun(state)
  if (!run || state.selection) return run !== null
  const isAtRest = state.cursor.time >= endOf(state).time && failureOf(run).record === NONE
  const hasBegun = state.cursor.time > 0 || Boolean(experimentStep(state))
  return !view.hasFocus && !isAtRest && state.waiting.length === 0 && hasBegun
}

export function CodeEditor({ ref }: { readonly ref: Ref<CodeHandle> }): ReactElement {
  const store = useAppStore()
  const host = useRef<HTMLDivElement>(null)
  const [view, setView] = useState<EditorView | null>(null)
  const { text, opened, problem } = useCode()
  const run = useApp((s) => (s.document?.protocol === text ? finishedRun(s) : null))
  const playing = useApp((s) => s.playing)
  const executed = useExecuted(run, view)
  const check = useCheck()
  const isClean = check?.status === 'clean' && check.document.protocol === text
  const neverRun = isClean ? check.linesNeverRun : undefined
  useEffect(() => {
    if (!host.current) return undefined
    const state =
      left?.opened === opened
        ? left.state
        : withLockedFolded(
            pythonState(useCode.getState().text, whyCodeIsFixed(store.getState()) !== null),
            store.getState().document?.exercise,
          )
    const its = mountCode(host.current, state, (changed, isReplaced) =>
      editCode(store, changed, isReplaced),
    )
    setView(its)
    return () => {
      left = { opened, state: its.state }
      its.destroy()
    }
  }, [opened, store])
  useEffect(() => {
    if (view) markLines(view, executed, neverRun ?? [], shouldScroll(view, store.getState()))
  }, [view, executed, neverRun, store])
  useEffect(() => {
    // While the user types, an earlier error moves with its text.
    if (!view || (problem && problem.text !== view.state.doc.toString())) return
    const error = problem ?? run?.summary?.error
    const marks: Diagnostic[] = error
      ? [{ ...rangeOf(view.state, error), severity: 'error', message: error.message }]
      : []
    if (error) revealLines(view, [error.line])
    view.dispatch(setDiagnostics(view.state, marks))
  }, [view, problem, run])
  useImperativeHandle(ref, () => ({
    goTo(place) {
      if (!view) return
      const anchor = rangeOf(view.state, place).from
      view.focus()
      view.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
      })
    },
    find: () => view && openSearchPanel(view),
  }))
  return (
    <>
      <div className="protocol-code" ref={host} translate="no" />
      <p className="aside" role="status" aria-label="Executed lines">
        {playing ? '' : executed?.sentence}
      </p>
    </>
  )
}
