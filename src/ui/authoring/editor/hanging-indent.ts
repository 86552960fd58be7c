/** Indents the continuation of a wrapped line, so that wrapping does not hide the nesting. */
import { countColumn, type Extension, type Range } from '@codemirror/state'
import { Decoration, type DecorationSet, type EditorView, ViewPlugin } from '@codemirror/view'

/** Deeper lines would have no room left. */
const COLUMNS_MAX = 20

function indents({ state, viewport }: EditorView): DecorationSet {
  const lines: Range<Decoration>[] = []
  for (let at = viewport.from; at <= viewport.to;) {
    const { from, to, text } = state.doc.lineAt(at)
    const indent = countColumn(text, state.tabSize, text.length - text.trimStart().length)
    const columns = Math.min(COLUMNS_MAX, indent + 4)
    const style = `margin-left: ${columns}ch; text-indent: -${columns}ch`
    lines.push(Decoration.line({ attributes: { style } }).range(from))
    at = to + 1
  }
  return Decoration.set(lines)
}

export const hangingIndent: Extension = ViewPlugin.define(
  (view) => ({
    decorations: indents(view),
    update({ docChanged, viewportChanged }): void {
      if (docChanged || viewportChanged) this.decorations = indents(view)
    },
  }),
  { decorations: ({ decorations }) => decorations },
)
