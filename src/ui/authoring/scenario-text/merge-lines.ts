/** Follows a text's lines through an edit, and joins two edits, such as a line that pointing has written and one that is still being typed. */
import { diffArrays } from 'diff'

/** What an edit does at one line of the original: the lines that it puts before it, and whether it stays. */
interface Change {
  readonly added: string[]
  isKept: boolean
}

function changesOf(original: readonly string[], edited: string): Change[] {
  const changes = [...original, ''].map((): Change => ({ added: [], isKept: true }))
  let at = 0
  for (const { added, removed, value } of diffArrays([...original], edited.split('\n'))) {
    if (added) changes[at]?.added.push(...value)
    if (removed) for (const each of changes.slice(at, at + value.length)) each.isKept = false
    if (!added) at += value.length
  }
  return changes
}

/** Where a place of the original is in the edited text. Undefined if the edit changes its line. */
export function placeAfter(original: string, edited: string, offset: number): number | undefined {
  const lines = original.split('\n')
  const index = original.slice(0, offset).split('\n').length - 1
  const changes = changesOf(lines, edited).slice(0, index + 1)
  if (!changes[index]?.isKept) return undefined
  const lengthOf = (all: readonly string[]): number => all.join('').length + all.length
  const removed = lines.slice(0, index).filter((_, i) => !changes[i]?.isKept)
  return offset + lengthOf(changes.flatMap(({ added }) => added)) - lengthOf(removed)
}

/** Where both add lines, those of `first` come first. No added line is lost. */
export function mergeLines(original: string, first: string, second: string): string {
  if (second === original) return first
  const lines = original.split('\n')
  const others = changesOf(lines, second)
  return changesOf(lines, first)
    .flatMap(({ added, isKept }, i) => [
      ...added,
      ...(others[i]?.added ?? []),
      ...(isKept && others[i]?.isKept ? lines.slice(i, i + 1) : []),
    ])
    .join('\n')
}
