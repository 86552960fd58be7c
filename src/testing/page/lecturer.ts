/** Edits and gives a lecture without a browser. */
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import { addLinks } from '../../ui/teaching/lecture/adding.ts'
import { editLecture } from '../../ui/teaching/lecture/editing.ts'
import { readRows } from '../../ui/teaching/lecture/outline.ts'
import { outlineHere, rowHere, showRow } from '../../ui/teaching/lecture/outline-here.ts'
import { learnOrder } from '../../ui/teaching/lecture/played-order.ts'
import { walkLecture } from '../../ui/teaching/share/walk-lecture.ts'
import { pageUser } from './page-user.ts'

export function startLink(id: string, more = {}, inputs = {}): string {
  const place = { cursor: { time: 0, ordinal: -1 }, selection: null, view: USUAL_VIEW }
  return encodeLink({
    inputs: { ...defaultInputs(libraryDocument(id)), ...inputs },
    ...place,
    ...more,
  })
}

export function lecturer() {
  const user = pageUser()
  const { store, state, act, finish } = user
  function rows() {
    learnOrder(state())
    return readRows(outlineHere(state()))
  }
  return {
    ...user,
    rows,
    here: async () => rowHere(state(), await rows()),
    add: (...links: string[]) => finish(addLinks(store, links)),
    edit: (edit) => finish(editLecture(store, { says: '', rows: edit })),
    jump: (row) => finish(showRow(store, row)),
    /** Presses Next or Back, which may have to load another lesson. */
    turn: (direction: 1 | -1) => finish(act((s) => s.storyStep(direction))),
    async walk(hasAnswers = true) {
      const all = async () => {
        const parts = []
        const { signal } = new AbortController()
        for await (const part of walkLecture(state().lecture, { hasAnswers, signal }))
          parts.push(part)
        return parts
      }
      return finish(all())
    },
  }
}
