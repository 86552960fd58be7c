/** An exercise opens with its locked classes and functions folded, so that the student's part stands out. */
import {
  codeFolding,
  foldEffect,
  foldedRanges,
  foldGutter,
  foldKeymap,
  unfoldEffect,
} from '@codemirror/language'
import { type EditorState, StateEffect } from '@codemirror/state'
import { type EditorView, keymap } from '@codemirror/view'
import { count } from '../../../analysis/wording/numbers.ts'
import type { ExplanationStep } from '../../../explanation/explanation.ts'
import { lockedIn } from '../../../simulation/protocol/locked-code.ts'
import type { Locks } from '../../../simulation/protocol/model.ts'
import { PythonError } from '../../../simulation/python/errors.ts'
import { parse } from '../../../simulation/python/parse.ts'

export function revealLines(view: EditorView, numbers: Iterable<number>): void {
  const { doc } = view.state
  const effects: StateEffect<unknown>[] = []
  for (const number of numbers) {
    if (number < 1 || number > doc.lines) continue
    const line = doc.line(number)
    foldedRanges(view.state).between(
      line.from,
      line.to,
      (from, to) => void effects.push(unfoldEffect.of({ from, to })),
    )
  }
  if (effects.length > 0) view.dispatch({ effects })
}

const folding = [
  foldGutter(),
  keymap.of(foldKeymap),
  codeFolding({
    preparePlaceholder: ({ doc }, { from, to }) => doc.lineAt(to).number - doc.lineAt(from).number,
    placeholderDOM: (_, onclick, lines: number) =>
      Object.assign(document.createElement('span'), {
        className: 'cm-foldPlaceholder',
        textContent: `${count(lines, 'line')} folded`,
        title: 'Select it, or move into it with the right arrow key',
        onclick,
      }),
  }),
]

/** Each keeps its first line in view. */
function lockedBodies(
  { doc }: EditorState,
  { starter, locked = [] }: Locks,
): { from: number; to: number }[] {
  const names = lockedIn(parse(starter), locked).flatMap((each) =>
    'name' in each ? each.name : [],
  )
  return parse(doc.toString()).body.flatMap((each) => {
    if ((each.kind !== 'class' && each.kind !== 'def') || !names.includes(each.name)) return []
    const text = doc.sliceString(each.from, each.to).replace(/(\n(#.*|[ \t]*))+$/, '')
    const from = doc.lineAt(each.from + Math.max(0, text.search(/^(class|def)\b/m))).to
    const to = each.from + text.length
    return from < to ? { from, to } : []
  })
}

/** A draft with a syntax error has none. */
function lockedRanges(state: EditorState, exercise: Locks): { from: number; to: number }[] {
  try {
    return lockedBodies(state, exercise)
  } catch (error) {
    if (error instanceof PythonError) return []
    throw error
  }
}

export function withLockedFolded(state: EditorState, exercise?: Locks): EditorState {
  if (!exercise) return state
  const foldable = state.update({ effects: StateEffect.appendConfig.of(folding) }).state
  const effects = lockedRanges(state, exercise).map((range) => foldEffect.of(range))
  return foldable.update({ effects }).state
}

/** Where a counterexample ends in locked code: the nearest step before that with a line that the student may edit. */
export function nearestEditableStep(
  state: EditorState,
  exercise: Locks,
  steps: readonly ExplanationStep[],
): { readonly number: number; readonly lines: readonly number[] } | undefined {
  const { doc } = state
  const locked = lockedRanges(state, exercise)
  const isEditable = (line: number): boolean =>
    !locked.some(({ from, to }) => doc.lineAt(from).number <= line && line <= doc.lineAt(to).number)
  const index = steps.findLastIndex(({ lines }) => lines?.some(isEditable))
  const lines = steps[index]?.lines?.filter(isEditable)
  return lines && index < steps.length - 1 ? { number: index + 1, lines } : undefined
}
