/** In Present, Next first shows the rest of a text that is too long for the screen, because a remote cannot scroll. */
import type { Store } from '../../store/app-state.ts'
import { isAtResult } from '../../store/changes/experiment.ts'
import { offersToLeave } from '../../store/modes/edge.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { isReady } from '../../store/runs/when-ready.ts'

/** A box's padding and a line's leading may stay out of view (px). */
const SLACK = 8
/** Within one long paragraph, a press scrolls by this share of the box. */
const SHARE_SCROLLED = 0.7

/** How far to scroll for the paragraph or line that the box's lower edge cuts to stand at its top. */
function distanceToCutPart(box: Element, edge: number): number {
  const parts = [...box.querySelectorAll('li, p')].map((part) => part.getBoundingClientRect())
  const cut = parts.find(({ bottom }) => bottom > edge + 1)
  const distance = Math.min(cut?.top ?? edge, edge) - box.getBoundingClientRect().top
  return distance > SLACK ? Math.floor(distance) : SHARE_SCROLLED * box.clientHeight
}

/** Scrolls a box towards the end of `content`. False if that is in view, or if the box does not scroll. */
function scrollOn(box: Element, content: Element): boolean {
  const { overflowY, scrollPaddingBottom } = getComputedStyle(box)
  const edge = box.getBoundingClientRect().bottom - (Number.parseFloat(scrollPaddingBottom) || 0)
  const hidden = content.getBoundingClientRect().bottom - edge
  if (overflowY !== 'auto' || hidden <= SLACK) return false
  const before = box.scrollTop
  box.scrollTop += Math.min(Math.ceil(hidden), distanceToCutPart(box, edge))
  return box.scrollTop > before
}

/** Tries the boxes around an element, from the innermost. */
function scrollToEnd(element: Element | null): boolean {
  for (let box = element?.parentElement; element && box; box = box.parentElement)
    if (scrollOn(box, element)) return true
  return false
}

/** False if nothing is left to read, so that the press turns the page. */
export function readOn(state: Store): boolean {
  const { presenting, embed, playing, pane, waiting } = state
  const isResting = !playing && isReady(state) && waiting.length === 0 && !hasClock(state)
  if (!presenting || embed || pane !== 'story' || !isResting || offersToLeave(state, 1))
    return false
  const text = globalThis.document?.querySelector('.story-panel .step-text')
  if (!text) return false
  // The map's list goes on with the next case, so only the text of the chosen one counts.
  if (state.mode.kind === 'map')
    return scrollToEnd(text.querySelector('.map-case > :not(.map-windows):has(+ .map-windows)'))
  // Before the result, the list follows the cursor, and its later lines have not happened.
  const lastLine = isAtResult(state) ? text.querySelector('.event-list > :last-child') : null
  const lastPart = [...text.children].findLast(({ clientHeight }) => clientHeight > 1)
  return scrollToEnd(lastLine) || scrollToEnd(lastPart ?? null)
}
