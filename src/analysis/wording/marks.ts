/** Sentences mark bold text with two asterisks. A user's text may hold such asterisks too, and must stay as typed. */
import { boldParts } from '../../base/marked-text.ts'

const JOINER = '\u2060'

/** Parts the asterisks with an invisible character, so that they are no mark. */
export const literal = (text: string): string => text.replace(/\*(?=\*|$)/g, `*${JOINER}`)

/** Reverses `literal`, for a part of a sentence whose marks have been found. */
export const asTyped = (part: string): string => part.replaceAll(`*${JOINER}`, '*')

/** The sentence as plain text. */
export const withoutMarks = (sentence: string): string => asTyped(boldParts(sentence).join(''))
