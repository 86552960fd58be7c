/** The difference between two texts, in the form that links and the stored editions hold. */
import { diffArrays } from 'diff'

/** From the start of the old text: a positive number keeps that many characters, a negative one skips them, and text is inserted. */
export type TextChanges = readonly (number | string)[]

/** Comparing takes quadratic time, so texts that differ in more pieces count as unrelated. */
const CHANGED_PIECES_MAX = 1500

/** The lines of code, or the strings of JSON and the lines inside them. */
const piecesOf = (text: string): string[] => text.match(/.*?(?:\n|\\n|",")|.+/gs) ?? []

export function changesBetween(before: string, after: string): TextChanges {
  const options = { maxEditLength: CHANGED_PIECES_MAX }
  const parts = diffArrays(piecesOf(before), piecesOf(after), options)
  if (!parts) return [after]
  return parts.map(({ added, removed, value }) => {
    const text = value.join('')
    return added ? text : removed ? -text.length : text.length
  })
}

export function withChanges(before: string, changes: TextChanges): string {
  let at = 0
  let after = ''
  for (const change of changes)
    if (typeof change === 'string') after += change
    else {
      if (change > 0) after += before.slice(at, at + change)
      at += Math.abs(change)
    }
  return after
}
