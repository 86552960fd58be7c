/**
 * A scenario file may list its steps in another order than that in which they occur and are played. Only its run tells, and
 * the outline simulates nothing, so it learns each lesson's order when that lesson is on screen.
 */
import { LruCache } from '../../../base/lru-cache.ts'
import { isComposed } from '../../../scenario/document/story/pictures.ts'
import type { LecturePart } from '../../../sharing/links/lecture.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import type { Store } from '../../store/app-state.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { partHere } from '../../store/story/lecture-part.ts'
import { occurringSteps, storyOf } from '../../store/story/steps.ts'
import { outlineHere } from './outline-here.ts'

/** The ids of the steps that occur, by their lesson's link. */
const orders = new LruCache<string, readonly string[]>(200)

/** Whether the run on screen decides the order of its lesson's steps. */
export const showsOrder = (state: Store): boolean =>
  state.mode.kind === 'story' && !isComposed(state.document) && isReady(state)

export function learnOrder(state: Store): void {
  const { lessons, index } = outlineHere(state)
  const [part, story] = [state.lecture ? partHere(state) : lessons[index], storyOf(state)]
  if (!part || !showsOrder(state)) return
  const order = occurringSteps(state).flatMap((i) => story[i]?.id ?? [])
  orders.set(linkOfPart(part), order)
}

/** A page that is not known to occur, such as the takeaway, keeps its place. */
export function inPlayedOrder(part: LecturePart, pages: readonly string[]): string[] {
  const order = orders.get(linkOfPart(part)) ?? []
  const sorted = order.filter((page) => pages.includes(page))
  return pages.map((page) => (order.includes(page) ? (sorted.shift() ?? page) : page))
}
