/** Draws each line's result at its end, and underlines a wrong line. A mark moves with its line until new ones arrive. */
import { type EditorState, type Range, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { dequal } from 'dequal'
import type { LineNote, Outcome } from './line-notes.ts'

class Outcomes extends WidgetType {
  readonly outcomes: readonly Outcome[]

  constructor(outcomes: readonly Outcome[]) {
    super()
    this.outcomes = outcomes
  }

  override eq(other: Outcomes): boolean {
    return dequal(other.outcomes, this.outcomes)
  }

  override toDOM(): HTMLElement {
    const all = document.createElement('span')
    all.className = 'cm-outcomes'
    // A screen reader would take it for a part of the line, and hears it from the note below the text.
    all.ariaHidden = 'true'
    for (const { state, words } of this.outcomes) {
      const each = all.appendChild(document.createElement('span'))
      each.dataset.state = state
      each.textContent = words
    }
    return all
  }

  /** A click on a result puts the caret in its line. */
  override ignoreEvent(): boolean {
    return false
  }
}

const WRONG = Decoration.mark({ class: 'cm-lintRange-error' })

function marksOf({ doc }: EditorState, notes: readonly LineNote[]): DecorationSet {
  const marks = notes.flatMap(({ line, outcomes, isWrong }): Range<Decoration>[] => {
    const { from, to } = doc.line(Math.min(line, doc.lines))
    const end = Decoration.widget({ widget: new Outcomes(outcomes), side: 1 }).range(to)
    return isWrong && from < to ? [WRONG.range(from, to), end] : [end]
  })
  return Decoration.set(marks, true)
}

export const setNotes = StateEffect.define<readonly LineNote[]>()

export const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, state, startState }) {
    const notes = effects.find((each) => each.is(setNotes))
    if (notes) return marksOf(state, notes.value)
    // The result of an edited line is outdated, and Enter would carry it to the next line.
    const isUnchanged = (at: number): boolean => {
      const { from, to } = startState.doc.lineAt(at)
      return !changes.touchesRange(from, to)
    }
    return marks.update({ filter: isUnchanged }).map(changes)
  },
  provide: (field) => EditorView.decorations.from(field),
})
