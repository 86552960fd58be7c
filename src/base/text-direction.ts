/** Keeps right-to-left text in order where it is mixed with names and numbers. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/
const ISOLATED = /[\u2066-\u2068][^\u2069]*\u2069?/g

/** By most of its words: a Hebrew sentence may begin with a machine's name. */
export function directionOf(text: string): 'ltr' | 'rtl' {
  const words = text.replace(ISOLATED, '').match(/\p{L}[\p{L}\p{M}]*/gu) ?? []
  const rightToLeft = words.filter((word) => RIGHT_TO_LEFT.test(word))
  // Names such as P1 and PREPARE are used in every language.
  const others = words.filter((word) => /\p{Ll}|\p{Lo}/u.test(word) && !RIGHT_TO_LEFT.test(word))
  return rightToLeft.length > 0 && rightToLeft.length >= others.length ? 'rtl' : 'ltr'
}

const WORD = `[^\\s,()[\\]{}=“”'"]*${RIGHT_TO_LEFT.source}[^\\s,()[\\]{}=“”'"]*`
const PHRASE = new RegExp(`(${WORD}(?: ${WORD})*)`)

/**
 * Splits text that is not itself right-to-left, so that the odd parts are its right-to-left values. Single words
 * beside brackets are fields, as in `(12, שלום)`, however few other words there are.
 */
export function splitAtValues(text: string): string[] {
  if (!RIGHT_TO_LEFT.test(text) || /[\u2066-\u2069]/.test(text)) return [text]
  const parts = text.split(PHRASE)
  const hasFields =
    /[()[\]{}=]/.test(text) && parts.every((part, i) => i % 2 === 0 || !part.includes(' '))
  // As in “decides שלום”, where the numbers of words are equal.
  const isOneValue = parts.length === 3 && !parts[1]?.includes(' ') && /[a-z]/.test(text)
  return hasFields || isOneValue || directionOf(text) === 'ltr' ? parts : [text]
}

/** Adds invisible marks, so that the text has its own direction and does not move its neighbours. */
export function isolateDirection(text: string): string {
  if (!RIGHT_TO_LEFT.test(text.replace(ISOLATED, ''))) return text
  const parts = splitAtValues(text).map((part, i) => (i % 2 === 1 ? `\u2067${part}\u2069` : part))
  const isRightToLeft = parts.length === 1 && directionOf(text) === 'rtl'
  return `${isRightToLeft ? '\u2067' : '\u2066'}${parts.join('')}\u2069`
}

export const withoutIsolates = (text: string): string => text.replace(/[\u2066-\u2069]/g, '')
