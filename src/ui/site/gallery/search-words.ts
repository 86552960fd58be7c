/** Divides a query or a text into the words that the search compares. */
import { stemmer } from 'stemmer'

const STOP_WORDS = new Set(
  'a an and are do does for how in is of or the to versus vs what why with'.split(' '),
)
const NUMERALS = new Map([
  ['2', 'two'],
  ['3', 'three'],
])

/** These give British and American words one form, as in “neighbours”, “synchronise”, “analysed”, “centre” and “defence”. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/(\w{3})our(?=s?\b|hood|ing|ed|al)/g, '$1or'],
  [/(\w{3}[iy])s(?=ation|ab|e[drs]?\b|ing)/g, '$1z'],
  [/(\w{2})tre(s?)\b/g, '$1ter$2'],
  [/(def|lic)ence/g, '$1ense'],
  [/dgment/g, 'dgement'],
]

/** Without capitals, accents and possessives. */
const folded = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replace(/['’]s\b|[\u0300-\u036f]/g, '')
const divided = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? []

/** Every word in its own spelling, with which an unfinished word can be compared. */
export const wordsOf = (text: string): string[] => divided(folded(text))

/** The telling words, in one spelling. */
export function tokenize(text: string): string[] {
  const plain = SPELLINGS.reduce((each, [from, to]) => each.replace(from, to), folded(text))
  const words = divided(plain).map((word) => NUMERALS.get(word) ?? word)
  const telling = words.filter((word) => !STOP_WORDS.has(word))
  return telling.length > 0 ? telling : words
}

export const phraseOf = (text: string): string => ` ${tokenize(text).map(stemmer).join(' ')} `
