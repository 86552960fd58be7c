/** In a narrow window the page scrolls, so the text may lie below the foot. None of this scrolls a page that embeds ours. */
import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'
import { bringIntoView } from '../controls/keep-in-view.ts'
import { useIsNarrow, watchWindow } from '../controls/use-narrow.ts'
import type { AppState } from '../store/app-state.ts'
import { isAtResult } from '../store/changes/experiment.ts'
import { useApp } from '../store/context.ts'
import { demonstrationHere } from '../store/modes/mode.ts'
import { prefersNoAnimation } from '../store/playback/lesson-playback.ts'
import { isAnswerShown } from '../store/story/questions.ts'
import { progressLabel } from './step.tsx'

type ElementRef = RefObject<HTMLElement | null>

/** A box's padding and a line's leading may lie under the foot (px). */
const SLACK = 4
/** “Read on” scrolls by at most this share of the window, so that no line is passed over. */
const MOST_SCROLLED = 0.6

/** The height of a picture's last row, which has only its footnotes (px). */
const PICTURE_FOOTER = 30

const screenOf = (element: Element): Element => element.closest('.lesson-screen') ?? element

/** How far an element's end lies below the foot's upper edge, in px. */
export function heightBelowFoot(element: Element): number {
  const { left, bottom } = element.getBoundingClientRect()
  const edges = [...screenOf(element).querySelectorAll('.foot, .playback')]
    .map((bar) => bar.getBoundingClientRect())
    .flatMap(({ top, right }) => (right > left ? top : []))
  return bottom - Math.min(innerHeight, ...edges)
}

export const isBelowFoot = (element: Element): boolean => heightBelowFoot(element) > SLACK

/** Calls `onChange` whenever the text may have moved on the screen. Returns the function that stops it. */
export function watchPlace(text: Element, onChange: (hasScrolled: boolean) => void): () => void {
  const screen = screenOf(text)
  const onScroll = (): void => onChange(true)
  const sizes = new ResizeObserver(() => onChange(false))
  for (const each of [
    text,
    screen,
    ...screen.querySelectorAll(':scope > *, .lesson-drawing > div'),
  ])
    sizes.observe(each)
  screen.addEventListener('scroll', onScroll, true)
  return () => {
    sizes.disconnect()
    screen.removeEventListener('scroll', onScroll, true)
  }
}

export function scrollToPicture(element: Element): void {
  const screen = screenOf(element)
  for (const box of [screen, ...screen.querySelectorAll('.picture-place, .story-panel')])
    box.scrollTo({ top: 0 })
}

/** It scrolls down only past a challenge's goal, which may have pushed the drawing under the foot. */
function scrollToDrawing(screen: Element, mayGoDown: boolean): void {
  const drawing = screen.querySelector('.lesson-drawing')
  const top = drawing?.getBoundingClientRect().top ?? 0
  const hidden = mayGoDown && drawing ? heightBelowFoot(drawing.parentElement ?? drawing) : 0
  screen.scrollTop += Math.min(Math.max(0, hidden), top - screen.getBoundingClientRect().top)
}

const scrollDown = (box: Element | null, px: number): void =>
  box?.scrollBy({
    top: Math.min(px, MOST_SCROLLED * innerHeight),
    behavior: prefersNoAnimation() ? 'instant' : 'smooth',
  })

/** On a turned phone, the picture's half if more than its footer lies below its edge. */
function unseenPicture(element: Element): Element | null {
  const box = screenOf(element).querySelector('.picture-place')
  const scrolls = box && getComputedStyle(box).overflowY === 'auto'
  return scrolls && box.scrollHeight - box.clientHeight - box.scrollTop > PICTURE_FOOTER
    ? box
    : null
}

/** The screen scrolls on an upright phone, and the text's half on a turned one. */
export const scrollersOf = (text: Element): (Element | null)[] => [
  screenOf(text),
  text.closest('.story-panel'),
]

export function readOn(text: Element): void {
  for (const box of scrollersOf(text)) scrollDown(box, Math.max(0, heightBelowFoot(text) + SLACK))
  scrollDown(unseenPicture(text), innerHeight)
}

/** A tab changes what is drawn under the machines, which can fill a turned phone's half. */
export function scrollToChart(tab: Element): void {
  requestAnimationFrame(() => {
    const box = unseenPicture(tab)
    if (box?.scrollTop === 0) scrollDown(box, box.clientHeight / 2)
  })
}

const pageName = (state: AppState): string =>
  [
    state.document?.id,
    state.mode.kind,
    progressLabel(state),
    demonstrationHere(state)?.kind,
    state.inside,
  ].join()

/** A step ends with its text. The takeaway goes on to its practice and its challenges. */
export const endOfPage = (text: Element): Element =>
  text.closest('[data-last="true"]')?.querySelector('.pane-buttons') ?? text

/** Whether the user has yet to scroll to the end of this page's text, such as its last choice. */
export function useHasUnreadText(text: ElementRef): boolean {
  const [isNarrow, page] = [useIsNarrow(), useApp(pageName)]
  const playing = useApp((s) => s.playing)
  const [hasUnread, setHasUnread] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page has another text
  useEffect(() => {
    const element = text.current
    if (!element || !isNarrow || playing) return undefined
    // A text that grows after it was read is unread again.
    let readHeight = 0
    let wasBelow = false
    return watchPlace(element, (hasScrolled) => {
      const isBelow = isBelowFoot(endOfPage(element)) || unseenPicture(element) !== null
      if (hasScrolled && wasBelow && !isBelow) readHeight = element.clientHeight
      wasBelow = isBelow
      setHasUnread(isBelow && element.clientHeight > readHeight)
    })
  }, [text, isNarrow, page, playing])
  return hasUnread && isNarrow && !playing
}

/** The selector of what the user has asked for, if that may lie below the picture's first screen. */
function wantedPart(state: AppState): string | null {
  if (state.pane !== 'story') return '.pane-content'
  if (state.playing) return null
  if (isAnswerShown(state)) return '.predict > :is(.choices, .number-answer)'
  const isExample = demonstrationHere(state)?.kind === 'example' && isAtResult(state)
  return isExample ? '[data-highlight*="rule:"]' : null
}

const focusedPrompt = (): Element | null => document.querySelector('.terminal input:focus')

/** A new page starts at its picture. Another pane, a verdict that has been played or an example's rule then comes into view. */
export function usePageScrolling(panel: ElementRef): void {
  const [isNarrow, page] = [useIsNarrow(), useApp(pageName)]
  const pane = useApp((s) => s.pane)
  const wanted = useApp((s) => (isNarrow ? wantedPart(s) : null))
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pane stays in place while the user changes the run in it
  useLayoutEffect(() => {
    if (isNarrow && panel.current && pane === 'story' && !focusedPrompt())
      scrollToPicture(panel.current)
  }, [panel, isNarrow, page, pane])
  const isChallenge = useApp((s) => s.challenge !== null)
  const actions = useApp((s) => s.inputs?.interventions.length)
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new action scrolls
  useLayoutEffect(() => {
    // The header may stay out of view, because a high stage needs its room.
    if (isNarrow && panel.current && pane === 'story' && !focusedPrompt())
      scrollToDrawing(screenOf(panel.current), isChallenge && !!actions)
  }, [actions])
  // A verdict has scrolled the picture away, and the playback bar needs it for placing the next fault.
  useEffect(() => {
    const screen = panel.current && screenOf(panel.current)
    if (!screen || !isNarrow || !isChallenge) return undefined
    const onPress = ({ target }: Event): void => {
      if ((target as Element).closest('.playback')) scrollToDrawing(screen, true)
    }
    screen.addEventListener('pointerdown', onPress)
    return () => screen.removeEventListener('pointerdown', onPress)
  }, [panel, isNarrow, isChallenge])
  // Some browsers make room for their keyboard by shrinking the window, which lifts the foot over the prompt.
  useEffect(() => watchWindow(() => bringIntoView(focusedPrompt())), [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: all panes have the same selector
  useEffect(() => {
    const screen = panel.current && screenOf(panel.current)
    if (!screen || !wanted) return undefined
    // The picture takes its new height first.
    const frame = requestAnimationFrame(() => bringIntoView(screen.querySelector(wanted)))
    return () => cancelAnimationFrame(frame)
  }, [panel, pane, wanted])
}
