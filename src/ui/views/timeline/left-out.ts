/** Says which kinds of message a session's Timeline leaves out, so that no request looks unanswered. */

import type { Item } from '../../../analysis/lesson/model.ts'
import type { Box } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'

const SIZE = 12
const ON_SCREEN = { lead: 'Not drawn until you zoom in', shortest: 'Zoom in to see more' }
const SAVED = { lead: 'Not drawn', shortest: 'Some messages are not drawn' }

/** From the longest form to the shortest. */
const notesOf = (lead: string, kinds: readonly Item[]): string[] =>
  kinds.map((_, omitted) => {
    const names = kinds.slice(0, kinds.length - omitted).map(({ label }) => label)
    return `${lead}: ${names.join(', ')}${omitted > 0 ? ', …' : ''}`
  })

/**
 * The note gives way to every label. It stands on the row of the idle machines, where it hides nothing, or else on the
 * network's. It names only what has been sent.
 */
export function noteLeftOut(
  { sketch, layers, left, right, moment }: Plot,
  kinds: readonly Item[],
  rows: readonly Row[],
): void {
  const [first, last] = [kinds[0], kinds.at(-1)]
  if (!first || !last) return
  const { lead, shortest } = moment.show.isSaved ? SAVED : ON_SCREEN
  const notes = notesOf(lead, kinds)
  sketch.say(notes[0] ?? shortest)
  const placesOn = ({ y }: Row, note: string): Box[] => {
    const width = textWidth(note, SIZE)
    const xs = width <= right - left ? [left, right - width] : []
    return xs.map((x) => ({ x, y: y - SIZE / 2, width, height: SIZE }))
  }
  const free = [rows.find(({ isIdle }) => isIdle), rows.findLast(({ type }) => type === 'track')]
  const box = sketch.firstFree(
    free.flatMap((row) => (row ? [...notes, shortest].flatMap((note) => placesOn(row, note)) : [])),
  )
  if (!box) return
  const texts = kinds.map(
    (_, i) =>
      notesOf(lead, kinds.slice(0, i + 1)).find((note) => textWidth(note, SIZE) <= box.width) ??
      shortest,
  )
  layers.during({ at: first.at, end: last.at }, (layer, { prefix }) => {
    const text = texts[kinds.findLastIndex(({ at }) => at < prefix)]
    if (!text) return
    layer.rect({ ...box, width: textWidth(text, SIZE) + 4 }, { fill: 'surface' }, 0)
    layer.text([box.x, box.y + SIZE / 2], text, { size: SIZE, ink: 'ink-2' })
  })
}
