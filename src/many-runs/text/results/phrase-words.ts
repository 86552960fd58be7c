import { joinWithAnd } from '../../../base/words.ts'

/** In lower case and without punctuation, with a space on both sides of each word. */
export const wordsOf = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replace(/['’]s\b|(?<= writes) to(?= )/g, '')
    .replace(/[,:;()"'“”‘’]|\.(?!\w)/g, ' ')} `.replace(/\s+/g, ' ')

/** More would not be read. */
const QUOTED_MAX = 4

/** Each entry once and in quotes. A long list ends with the number of the others. */
export function quotedList(entries: readonly string[]): string {
  const all = [...new Set(entries)].map((each) => `“${each}”`)
  const more = all.length - QUOTED_MAX
  return joinWithAnd(more > 0 ? [...all.slice(0, QUOTED_MAX), `${more} more`] : all)
}
