/** The keys that enlarge the picture. While it is enlarged, the keys for zooming and panning serve that instead. */

import { centredOn, sharesOf, WHOLE } from '../../drawing/picture/enlargement.ts'
import type { Point } from '../../drawing/picture/sketch.ts'
import type { Store } from '../../store/app-state.ts'
import { showsMap } from '../../store/changes/what-if.ts'
import { isProtocolTab } from '../../store/pictures/protocol-tabs.ts'

const FIRST_FACTOR = 2
const FACTORS: Readonly<Record<string, number>> = { '+': 1.5, '=': 1.5, '-': 1 / 1.5 }
const MIDDLE: Point = [0.5, 0.5]
/** The point that each key brings to the middle, so that three quarters of the part stay in view. */
const MOVES: Readonly<Record<string, Point>> = {
  'Shift+ArrowLeft': [0.25, 0.5],
  'Shift+ArrowRight': [0.75, 0.5],
  'Shift+ArrowUp': [0.5, 0.25],
  'Shift+ArrowDown': [0.5, 0.75],
}

/** What the user probably wants to see, in the order of preference. */
const SUBJECTS = [':focus', '[aria-current="true"]', '[data-chosen="true"]', '[data-highlight]']

/** Returns false if no picture on screen can be enlarged. */
function begin({ enlarge }: Store, factor: number): boolean {
  const drawing = document.querySelector('.picture-place .lesson-drawing svg')
  if (!drawing) return false
  const subject = SUBJECTS.map((each) => drawing.querySelector(each)).find(Boolean)
  const box = drawing.getBoundingClientRect()
  enlarge(
    centredOn(WHOLE, subject ? sharesOf(subject.getBoundingClientRect(), box) : MIDDLE, factor),
  )
  return true
}

export const toggleEnlargement = (state: Store): unknown =>
  state.enlargement ? state.enlarge(null) : begin(state, FIRST_FACTOR)

/** False for a key that keeps its usual meaning. */
export function pressToEnlarge(state: Store, key: string): boolean {
  const { enlargement, enlarge, presenting, tab } = state
  const [factor, move] = [FACTORS[key], MOVES[key]]
  if (!enlargement) {
    // The Timeline has a zoom of its own.
    const isDirect = presenting && (tab === 'diagram' || isProtocolTab(tab) || showsMap(state))
    return isDirect && factor !== undefined && begin(state, factor)
  }
  if (!factor && !move) return false
  enlarge(centredOn(enlargement, move ?? MIDDLE, enlargement.factor * (factor ?? 1)))
  return true
}
