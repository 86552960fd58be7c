/** In a narrow window the page scrolls, so the text may lie below the foot. None of this scrolls a page that embeds ours. */
import { type RefObject, useEffect, useLayoutEffect } from 'react'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { isNarrowWindow, useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { isAtResult } from '../../store/changes/experiment.ts'
import { useApp } from '../../store/context.ts'
import { demonstrationHere } from '../../store/modes/mode.ts'
import { prefersNoAnimation } from '../../store/playback/lesson-playback.ts'
import { isAnswerShown } from '../../store/story/questions.ts'
import { progressLabel } from './step.tsx'
import { besideSlider } from './step-slider.tsx'

type ElementRef = RefObject<HTMLElement | null>

/** A box's padding and a line's leading may lie under the foot (px). */
export const SLACK = 4
/** “Read on” scrolls by at most this share of the window, so that no line is passed over. */
const MOST_SCROLLED = 0.6
/** So short a way is not worth a press. It is about the height of the header, and of a row of suggestions (px). */
export const SHORT_WAY = 48
/** With less of a chart in view, its tab would seem to do nothing (px). */
const LEAST_OF_CHART = 100

/** The height of a picture's last row, which has only its footnotes (px). */
const PICTURE_FOOTER = 30

export const screenOf = (element: Element): Element => element.closest('.lesson-screen') ?? element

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

function scrollToTop(element: Element): void {
  const screen = screenOf(element)
  for (const box of [screen, ...screen.querySelectorAll('.picture-place, .story-panel')])
    box.scrollTo({ top: 0 })
}

export function scrollToPicture(element: Element): void {
  scrollToTop(element)
  bringIntoView(screenOf(element).querySelector('[data-introduces-rules="true"] > .picture-place'))
}

/** Where the visible part of the page begins. A Sandbox's tabs stay above it. */
function upperEdge(screen: Element): number {
  const tabs = screen.querySelector('.picture-place > .tabs')
  const covered = tabs && getComputedStyle(tabs).position === 'sticky' ? tabs.clientHeight : 0
  return screen.getBoundingClientRect().top + covered
}

/** It scrolls down only past a challenge's goal, which may have pushed the drawing under the foot. */
function scrollToDrawing(screen: Element, mayGoDown: boolean): void {
  const drawing = screen.querySelector('.lesson-drawing')
  const top = drawing?.getBoundingClientRect().top ?? 0
  const hidden = mayGoDown && drawing ? heightBelowFoot(drawing.parentElement ?? drawing) : 0
  screen.scrollTop += Math.min(Math.max(0, hidden), top - upperEdge(screen))
}

const scrollDown = (box: Element | null, px: number): void =>
  box?.scrollBy({
    top: px > MOST_SCROLLED * innerHeight + SHORT_WAY ? MOST_SCROLLED * innerHeight : px,
    behavior: prefersNoAnimation() ? 'instant' : 'smooth',
  })

/** On a turned phone, the picture's half if more than its footer lies below its edge. */
export function unseenPicture(element: Element): Element | null {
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

/** The figure below all others, such as the history or the rules. */
export const lastFigure = (screen: Element): Element | undefined =>
  [...screen.querySelectorAll('.lesson-drawing svg > [role="graphics-object"]')].at(-1)

/** A tab changes what is drawn under the machines, which can fill the screen, or a turned phone's half. */
export function scrollToChart(tab: Element): void {
  const screen = screenOf(tab)
  const scroll = (): void => {
    const half = unseenPicture(screen)
    if (half?.scrollTop === 0) scrollDown(half, half.clientHeight / 2)
    const chart = screen.querySelector('.machines-place + *') ?? lastFigure(screen)
    if (half || !chart || !isNarrowWindow() || !isBelowFoot(chart)) return
    const [{ top, height }, hidden] = [chart.getBoundingClientRect(), heightBelowFoot(chart)]
    if (height - hidden < LEAST_OF_CHART)
      scrollDown(screen, Math.min(hidden + SHORT_WAY, top - upperEdge(screen)))
  }
  // The new picture is measured in one frame, and has its height in the next.
  requestAnimationFrame(() => requestAnimationFrame(scroll))
}

/** A terminal is higher than the chart that it covers, and would push a step's commands under the foot. */
export function scrollToInvitation(tab: Element): void {
  requestAnimationFrame(() => {
    const text = screenOf(tab).querySelector('.step-text')
    if (text) readOn(text)
  })
}

export const pageName = (state: Store): string =>
  [
    state.document?.id,
    state.mode.kind,
    progressLabel(besideSlider(state)),
    demonstrationHere(state)?.kind,
    state.inside,
  ].join()

/** The selector of what the user has asked for, if that may lie below the picture's first screen. */
function wantedPart(state: AppState): string | null {
  if (state.pane !== 'story') return '.pane-content'
  if (state.playing) return null
  if (isAnswerShown(state)) return '.predict > :is(.choices, .number-answer)'
  const isExample = demonstrationHere(state)?.kind === 'example' && isAtResult(state)
  return isExample ? '[data-highlight*="rule:"]' : null
}

const focusedPrompt = (): Element | null => document.querySelector('.terminal input:focus')

/**
 * On iOS and Android, the keyboard shrinks only the visual viewport, and covers the foot. Some browsers within apps shrink
 * the window too, which lifts the foot over the field.
 */
function keepFieldAboveKeyboard(): void {
  const field = document.querySelector('.lesson-screen input:read-write:focus')
  // A pinch shrinks the visual viewport too.
  if (!field || !visualViewport || visualViewport.scale > 1.01) return
  bringIntoView(field)
  // Browsers differ on which viewport a box is measured from, so both edges are measured from the document.
  const edge = visualViewport.pageTop + visualViewport.height
  const { top } = document.documentElement.getBoundingClientRect()
  const covered = field.getBoundingClientRect().bottom - top - edge
  if (covered > 0) for (const box of scrollersOf(field)) box?.scrollBy(0, covered + SLACK)
}

/** A new page starts at its top. Another pane, a verdict that has been played or an example's rule then comes into view. */
export function usePageScrolling(panel: ElementRef): void {
  const [isNarrow, page] = [useIsNarrow(), useApp(pageName)]
  const pane = useApp((s) => s.pane)
  const wanted = useApp((s) => (isNarrow ? wantedPart(s) : null))
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pane stays in place while the user changes the run in it
  useLayoutEffect(() => {
    if (isNarrow && panel.current && pane === 'story' && !focusedPrompt())
      scrollToTop(panel.current)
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
  useEffect(() => {
    if (!isNarrow) return undefined
    visualViewport?.addEventListener('resize', keepFieldAboveKeyboard)
    return () => visualViewport?.removeEventListener('resize', keepFieldAboveKeyboard)
  }, [isNarrow])
  // biome-ignore lint/correctness/useExhaustiveDependencies: all panes have the same selector
  useEffect(() => {
    const screen = panel.current && screenOf(panel.current)
    if (!screen || !wanted) return undefined
    // The picture takes its new height first.
    const frame = requestAnimationFrame(() => bringIntoView(screen.querySelector(wanted)))
    return () => cancelAnimationFrame(frame)
  }, [panel, pane, wanted])
}
