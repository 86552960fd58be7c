/** Suggests the names that a misspelt word may have meant. */
import leven from 'leven'
import { joinWithAnd } from './words.ts'

const SUGGESTIONS_MAX = 3

/** The end of an error message; empty if no name is close. `before` is a common prefix, such as `change:`. */
export function nearest(word: string, names: readonly string[], before = ''): string {
  // Any two single letters are one edit apart.
  const allowed = Math.min(Math.max(1, Math.floor(word.length / 3)), word.length - 1)
  const near = [...new Set(names)]
    .map((name) => ({ name, slips: editDistance(word, name) }))
    .filter(({ slips }) => slips <= allowed)
    .sort((one, other) => one.slips - other.slips || one.name.length - other.name.length)
    .slice(0, SUGGESTIONS_MAX)
    .map(({ name }) => before + name)
  if (near.length === 0) return ''
  return `; the nearest ${near.length === 1 ? 'is' : 'are'} ${joinWithAnd(near)}`
}

/** A prefix of the name counts as an exact match. */
function editDistance(word: string, name: string): number {
  const [left, right] = [word.toLowerCase(), name.toLowerCase()]
  return Math.min(leven(left, right), leven(left, right.slice(0, left.length)))
}
