/** Joins two edits of one text, such as a line that pointing has written and one that is still being typed. */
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
