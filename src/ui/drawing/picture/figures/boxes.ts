/** The boxes and captions of which structures are built. */

import type { Tone } from '../../../../analysis/lesson/figure.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import { fits, textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import type { Canvas } from './parts.ts'

export const TEXT = 16
export const NOTE = 14
/** The height of a caption. */
export const LINE = 22

export interface Content {
  readonly text: string
  readonly note?: string | undefined
  readonly tone?: Tone | undefined
  /** The box is hollow, and has a broken outline. */
  readonly dashed?: boolean | undefined
}

export const widthOf = ({ text, note = '' }: Content): number =>
  Math.max(textWidth(text, TEXT), textWidth(note, NOTE)) + 14

/** A highlight may name the text or the note, alone or after the owner. */
export function matchesFor(
  { highlights }: Canvas,
  { text, note = '' }: Content,
  owner?: string,
): string[] {
  const named = text === '' ? [] : highlights.ofName(text)
  return [...new Set([...named, ...highlights.of(text, owner), ...highlights.of(note, text)])]
}

export function drawBox(
  { sketch }: Canvas,
  id: string,
  place: Box,
  { text, note = '', tone = 'plain', dashed }: Content,
  matches: readonly string[],
  radius = 5,
): void {
  const [x, y] = centreOf(place)
  const hasNote = note !== '' && place.height >= 32
  const size = clamp(place.height - (hasNote ? 22 : 6), 11, TEXT)
  const ink = dashed ? inkOf(tone) : TONES[tone].ink
  const style = { anchor: 'middle', room: place.width - 6, ink } as const
  sketch.keyed(id, () => {
    if (dashed) {
      sketch.rect(place, { fill: 'surface', stroke: lineColour(tone), dashed }, radius)
      sketch.highlight(place, matches, radius)
    } else sketch.chip(place, '', tone, matches, radius)
    if (place.height < 13 || !(fits('M…', place.width) || fits(text, style.room))) return
    sketch.text([x, hasNote ? y - size / 2 : y], text, { ...style, size, bold: true })
    if (hasNote) sketch.text([x, y + size / 2 + 2], note, { ...style, size: Math.min(NOTE, size) })
  })
}

export const captionWidth = (text: string): number => textWidth(text, NOTE + 1) + 8

/** Coloured text around a point, moved sideways if it would leave the figure. */
export function captionBox({ box }: Canvas, [x, y]: Point, text: string): Box {
  const half = captionWidth(text) / 2
  return boxAround([clamp(x, box.x + half, box.x + box.width - half), y], 2 * half, NOTE + 6)
}

export function drawCaption(
  canvas: Canvas,
  id: string,
  place: Box,
  content: Content,
  owner?: string,
): void {
  const { text, tone = 'plain' } = content
  if (text === '') return
  canvas.sketch.keyed(id, () =>
    canvas.sketch.label(place, text, tone, matchesFor(canvas, content, owner)),
  )
}

export const lineColour = (tone: Tone): string =>
  tone === 'plain' ? inkOf(tone) : tone === 'muted' ? 'edge' : TONES[tone].stroke

/** The lowest level for each extent at which it meets no earlier one. */
export function levelsOf(extents: readonly Point[]): number[] {
  const levels: number[] = []
  for (const [from, to] of extents) {
    const taken = levels.filter((_, i) => {
      const [start, end] = extents[i] as Point
      return start < to && from < end
    })
    let level = 0
    while (taken.includes(level)) level++
    levels.push(level)
  }
  return levels
}
