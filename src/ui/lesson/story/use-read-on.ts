/** In a narrow window, the main button says “Read on” until the user has seen the end of the page. */
import { type RefObject, useEffect, useState } from 'react'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import type { Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { sideOfStep } from '../../store/story/steps.ts'
import {
  heightBelowFoot,
  isBelowFoot,
  lastFigure,
  pageName,
  readOn,
  SHORT_WAY,
  SLACK,
  screenOf,
  unseenPicture,
  watchPlace,
} from './page-scrolling.ts'

/** A page ends with the first thing that it offers to do. A practice answer ends before it repeats its question. */
const ENDS =
  '.step-slider, .step-suggestions > :first-child, .takeaway-offers > :last-child, [data-practice="true"] > .premise ~ :last-child'

const textBeside = (foot: Element | null): Element | null =>
  foot?.closest('.story-panel')?.querySelector('.step-text') ?? null

const isUpright = (text: Element): boolean =>
  text.closest('.story-panel')?.getBoundingClientRect().left === 0

function endOfPage(text: Element): Element {
  const screen = screenOf(text)
  const endsWithRules = screen.matches('[data-introduces-rules="true"]') && isUpright(text)
  return (endsWithRules ? lastFigure(screen) : screen.querySelector(ENDS)) ?? text
}

/** The picture must not move while the user acts on it. */
const isOnlyReading = (state: Store): boolean =>
  isReady(state) &&
  !(state.menu || state.selection || experimentHere(state) || state.earlierValues) &&
  (state.mode.kind !== 'story' || sideOfStep(state) !== 'before')

/** Returns what “Read on” does, or null if nothing is left to read. The page goes a short way by itself. */
export function useReadOn(
  foot: RefObject<HTMLElement | null>,
  isWanted = true,
): (() => void) | null {
  const store = useAppStore()
  const [isNarrow, page] = [useIsNarrow(), useApp(pageName)]
  const isWatching = useApp((s) => !s.playing) && isNarrow && isWanted
  const hasRun = useApp(isReady)
  const [hasUnread, setHasUnread] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page has another text, and its suggestions come with its run
  useEffect(() => {
    const text = textBeside(foot.current)
    if (!text || !isWatching) return undefined
    // A text that grows after it was read is unread again.
    let readHeight = 0
    let wasBelow = false
    let goesByItself = false
    return watchPlace(text, (hasScrolled) => {
      const end = endOfPage(text)
      const isNear = isBelowFoot(end) && heightBelowFoot(end) <= SHORT_WAY && isUpright(text)
      if (!hasScrolled) {
        goesByItself = isNear && isOnlyReading(store.getState())
        if (goesByItself) readOn(end)
      }
      const allowed = goesByItself ? SHORT_WAY : SLACK
      const isBelow = heightBelowFoot(end) > allowed || unseenPicture(text) !== null
      if (hasScrolled && wasBelow && !isBelow) readHeight = text.clientHeight
      wasBelow = isBelow
      setHasUnread(isBelow && text.clientHeight > readHeight)
    })
  }, [foot, store, page, isWatching, hasRun])
  const scroll = (): void => {
    const text = textBeside(foot.current)
    if (text) readOn(endOfPage(text))
  }
  return hasUnread && isWatching ? scroll : null
}
