/** Dashes and colours in words. */
import { type Chip, chipTone, type Tone } from '../../../../analysis/lesson/figure.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { EMPTY, withDetails } from './blocks.ts'

export const LOOKS: Readonly<Record<Tone, string>> = {
  plain: 'uncoloured',
  strong: 'solid',
  pending: 'dashed',
  muted: 'grey',
  request: 'blue',
  reply: 'green',
  group: 'purple',
  loss: 'red',
  timer: 'amber',
  owner2: 'pink',
  owner3: 'violet',
  owner4: 'light blue',
}

export type Look = (tone: Tone | undefined) => string

/** Among like shapes, a colour is named where it is not the usual one: none, if a shape has none, or else the commonest. */
export function looksAmong(tones: readonly (Tone | undefined)[]): Look {
  const groups = [...groupBy(tones, (tone) => tone ?? 'plain')]
  const [[commonest] = []] = groups.toSorted(([, a], [, b]) => b.length - a.length)
  const usual = groups.some(([tone]) => tone === 'plain') ? 'plain' : commonest
  return (tone = 'plain') => (tone === usual && tone !== 'pending' ? '' : LOOKS[tone])
}

export const looksOfChips = (chips: readonly (Chip | null | undefined)[]): Look =>
  looksAmong(chips.flatMap((chip) => (chip ? chipTone(chip) : [])))

export function chipWords(chip: Chip, look: Look): string {
  if (typeof chip === 'string') return chip.trim() || EMPTY
  const { text, note, tone, dashed } = chip
  const colour = look(tone)
  return withDetails(text.trim() || EMPTY, note, colour, dashed && colour !== 'dashed' && 'dashed')
}
