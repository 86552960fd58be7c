/** Text is measured from a table, so a layout is the same in every browser, in exports and in Node. */

/** Fonts that share these metrics. */
export const FONT = 'Helvetica, Arial, "Liberation Sans", Arimo, sans-serif'

export const MONO = '"Liberation Mono", Menlo, "Courier New", monospace'
export const monoWidth = (text: string, size: number): number => [...text].length * 0.602 * size

/** Bold advance widths of ASCII 32 to 126, in hundredths of the font size. */
const WIDTHS = (
  '28 33 47 56 56 89 72 24 33 33 39 58 28 33 28 28 56 56 56 56 56 56 56 56 56 56 33 33 58 58 58 61 ' +
  '98 72 72 72 72 67 61 78 72 28 56 72 61 83 72 78 67 78 72 67 61 72 67 94 67 67 61 33 28 33 58 56 ' +
  '33 56 61 56 61 56 33 61 61 28 28 56 28 89 61 61 61 61 39 56 33 61 56 78 56 56 50 39 28 39 58'
)
  .split(' ')
  .map(Number)
/** The same for the regular weight. */
const REGULAR_WIDTHS = (
  '28 28 36 56 56 89 67 19 33 33 39 58 28 33 28 28 56 56 56 56 56 56 56 56 56 56 28 28 58 58 58 56 ' +
  '102 67 67 72 72 67 61 78 72 28 50 67 56 83 72 78 67 78 72 67 61 72 67 94 67 67 61 28 28 28 47 56 ' +
  '33 56 56 50 56 56 28 56 56 22 22 50 22 83 56 56 56 56 33 50 28 56 50 72 50 50 50 33 26 33 58'
)
  .split(' ')
  .map(Number)
const OTHERS: Readonly<Record<string, number>> = {
  '·': 33,
  '’': 28,
  '‹': 33,
  '×': 58,
  '–': 56,
  '−': 58,
  µ: 58,
  ø: 61,
  '\u2066': 0,
  '\u2067': 0,
  '\u2069': 0,
}

const SMALLEST = 11
/** Roles, durations, the ticks of an axis and the causes of failures have this size wherever they have room. */
export const NOTE_TYPE = 14

/** An estimate for the regular weight of accents, and of the small letters of other alphabets. */
const otherWidth = (character: string): number =>
  /\p{Mn}/u.test(character) ? 0 : /[\p{Ll}\p{sc=Hebrew}\p{sc=Arabic}]/u.test(character) ? 62 : 100

/** Labels are measured as bold, whatever their weight. Only sentences need the exact width. */
export function textWidth(text: string, size: number, isBold = true): number {
  const widths = isBold ? WIDTHS : REGULAR_WIDTHS
  let width = 0
  for (const character of text)
    width +=
      widths[character.charCodeAt(0) - 32] ??
      OTHERS[character] ??
      (isBold ? 100 : otherWidth(character))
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
