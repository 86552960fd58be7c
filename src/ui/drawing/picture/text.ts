/** Text is measured from a table, so a layout is the same in every browser, in exports and in Node. */
import { BOLD_WIDTHS, REGULAR_WIDTHS } from './letter-widths.ts'

/** Fonts that share these metrics. */
export const FONT = 'Helvetica, Arial, "Liberation Sans", Arimo, sans-serif'

export const MONO = '"Liberation Mono", Menlo, "Courier New", monospace'
export const monoWidth = (text: string, size: number): number => [...text].length * 0.602 * size

const OTHERS: Readonly<Record<string, number>> = {
  '·': 33,
  '’': 28,
  '‹': 33,
  '–': 56,
  '−': 58,
  µ: 58,
  '№': 111,
  '‱': 190,
  '⸺': 200,
  '⸻': 300,
  '﷽': 1100,
  // It turns the sign before it into an emoji.
  '\ufe0f': 40,
}

const SMALLEST = 11
/** Roles, durations, the ticks of an axis and the causes of failures have this size wherever they have room. */
export const NOTE_TYPE = 14

/** The reader's own fonts draw the other characters, so their widths are generous estimates. */
function otherWidth(character: string, isBold: boolean): number {
  if (/[\p{Mn}\p{Cf}]/u.test(character)) return 0
  if (/\p{Emoji_Presentation}/u.test(character)) return 140
  if (!/[\p{Ll}\p{sc=Hebrew}\p{sc=Arabic}]/u.test(character)) return 100
  return isBold ? 72 : 62
}

/** Labels are measured as bold, whatever their weight. Only sentences need the exact width. */
export function textWidth(text: string, size: number, isBold = true): number {
  const widths = isBold ? BOLD_WIDTHS : REGULAR_WIDTHS
  let width = 0
  for (const character of text)
    width += widths[character.charCodeAt(0)] ?? OTHERS[character] ?? otherWidth(character, isBold)
  return (width * size) / 100
}

export function widest(texts: readonly string[], size: number): number {
  return texts.reduce((most, text) => Math.max(most, textWidth(text, size)), 0)
}

export function fits(text: string, room: number): boolean {
  return textWidth(text, SMALLEST) <= room
}

/** Shrinks the text, and shortens it only if that is not enough. */
export function fitText(text: string, size: number, room: number): { text: string; size: number } {
  const width = textWidth(text, size)
  if (width <= room + 0.01) return { text, size }
  if (fits(text, room)) return { text, size: Math.floor((10 * size * room) / width) / 10 }
  const kept = [...text].slice(0, 200)
  while (kept.length > 0 && !fits(`${kept.join('')}…`, room)) kept.pop()
  return { text: kept.length > 0 ? `${kept.join('')}…` : '', size: Math.min(size, SMALLEST) }
}
