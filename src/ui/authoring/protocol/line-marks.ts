/** Marks the lines that a handler executed, with a tag that names the node. */
import { syntaxTree } from '@codemirror/language'
import { type EditorState, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { ExecutedLines } from '../../../analysis/protocol/code-trace.ts'
import { revealLines } from './locked-folds.ts'

const setLines = StateEffect.define<DecorationSet>()

export const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setLines))?.value ?? (docChanged ? Decoration.none : marks),
  provide: (field) => EditorView.decorations.from(field),
})

/** The trace names only the first line of a statement. */
function linesOfStatement(state: EditorState, number: number): number[] {
  if (number < 1 || number > state.doc.lines) return []
  const { from, text } = state.doc.line(number)
  let node = syntaxTree(state).resolveInner(from + text.length - text.trimStart().length, 1)
  while (node.parent && !node.type.is('Statement')) node = node.parent
  const end = node.parent && node.from >= from ? (node.getChild('Body')?.from ?? node.to) : from
  return Array.from({ length: state.doc.lineAt(end).number - number + 1 }, (_, i) => number + i)
}

export function markLines(
  view: EditorView,
  executed: ExecutedLines | null,
  neverRun: readonly number[],
  scrolls: boolean,
): void {
  const { state } = view
  const numbers = new Set(executed?.lines.flatMap((line) => linesOfStatement(state, line)))
  const named = new Set(executed?.named?.flatMap((line) => linesOfStatement(state, line)))
  const tests = new Set(executed?.conditions?.flatMap((line) => linesOfStatement(state, line)))
  const [first] = numbers
  const marks = [...numbers].map((number) =>
    Decoration.line({
      class: `cm-executed${named.has(number) ? ' cm-named' : ''}${tests.has(number) ? ' cm-condition' : ''}`,
      attributes: number === first && executed?.node ? { 'data-node': executed.node } : {},
    }).range(state.doc.line(number).from),
  )
  for (const number of neverRun)
    if (number <= state.doc.lines && !numbers.has(number))
      marks.push(Decoration.line({ class: 'cm-never-run' }).range(state.doc.line(number).from))
  view.dispatch({ effects: setLines.of(Decoration.set(marks, true)) })
  if (first === undefined || !scrolls) return
  revealLines(view, named.size > 0 ? named : numbers)
  // Only the code scrolls: on a phone, the page must stay where the user has put it.
  view.requestMeasure({
    read: () => {
      const { scrollTop, clientHeight } = view.scrollDOM
      const blockOf = (line: number) =>
        view.lineBlockAt(view.state.doc.line(Math.min(line, view.state.doc.lines)).from)
      // A helper may lie far from its caller. The named line must be in view, with the lines that led to it.
      const [focus = first] = named
      const isNear = (line: number): boolean =>
        Math.abs(blockOf(line).top - blockOf(focus).top) < clientHeight - 60
      const top = blockOf(
        Math.min(...[...numbers].filter((line) => line >= first || named.size > 0).filter(isNear)) -
          1 || 1,
      ).top
      const bottom = Math.min(
        blockOf(Math.max(...[...numbers].filter(isNear))).bottom + 16,
        top + clientHeight,
      )
      return top >= scrollTop && bottom <= scrollTop + clientHeight
        ? null
        : (top + bottom - clientHeight) / 2
    },
    write: (top) => top !== null && view.scrollDOM.scrollTo({ top }),
  })
}
