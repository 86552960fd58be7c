/** The widths of a downward figure, and the sizes of its labels. */

import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import type { Size } from '../scene.ts'
import type { LanePlaces } from '../sequence/lanes.ts'
import { widest } from '../text.ts'
import { wrapText } from '../wrap-text.ts'
import type { Story } from './story.ts'

/** The size of all type. */
export const TYPE = 14
export const LINE = 16
/** A box is this much narrower than the distance between lanes, so that a late arrow can pass between two boxes. */
export const GUTTER = 30
/** Between the words of a box and its edge. */
export const PADDING = 6
/** Few lanes stand far apart, so that the figure has about this width. */
const USUAL_WIDTH = 600
const PITCHES = { least: 132, usual: 220, most: 280 }

export interface Columns extends LanePlaces {
  readonly width: number
  /** The distance between two lanes. */
  readonly pitch: number
  xOf(node: LessonNode): number
}

export interface Lines extends Size {
  readonly lines: readonly string[]
}

/** The lines are made about equally long, so that “candidate, term 2” does not leave its 2 alone. */
export function linesIn(text: string, room: number): Lines {
  const fullest = wrapText(text, TYPE, room)
  const isWhole = (lines: readonly string[]): boolean => lines.join(' ') === fullest.join(' ')
  let lines = fullest
  while (lines.length > 1) {
    const narrower = wrapText(text, TYPE, widest(lines, TYPE) - 1)
    const isBetter =
      narrower.length === lines.length && widest(narrower, TYPE) < widest(lines, TYPE)
    if (!isBetter || !isWhole(narrower)) break
    lines = narrower
  }
  return { lines, width: widest(lines, TYPE), height: lines.length * LINE }
}

function wordsOf({ lanes, events }: Story): string[] {
  const labels = events.flatMap((event) => {
    if (event.type === 'send') return event.arrow.label
    return event.type === 'box' ? event.text : []
  })
  return [...new Set([...lanes.map(({ name }) => name), ...labels])].flatMap((each) =>
    each.split(' '),
  )
}

/** The lanes stand so far apart that no word is broken, unless it is very long. */
export function columnsOf(story: Story): Columns {
  const { lanes } = story
  const needed = Math.ceil(widest(wordsOf(story), TYPE)) + GUTTER + 2 * PADDING + 1
  const usual = clamp(USUAL_WIDTH / lanes.length, PITCHES.least, PITCHES.usual)
  const pitch = 2 * Math.ceil(clamp(needed, usual, PITCHES.most) / 2)
  const width = Math.max(2, lanes.length) * pitch
  const left = (width - (lanes.length - 1) * pitch) / 2
  const laneOf = (node: LessonNode): number => lanes.indexOf(node)
  const y = (band: number): number => left + (band * pitch) / 2
  const xOf = (node: LessonNode): number => y(2 * laneOf(node))
  return { all: lanes.map((node) => [node]), laneOf, y, xOf, width, pitch }
}
