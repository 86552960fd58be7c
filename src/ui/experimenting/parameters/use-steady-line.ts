/** Keeps the parameter that the user is touching in its place, while the picture or another card changes its height. */
import { type RefObject, useEffect } from 'react'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'

function ancestorsOf(element: Element): HTMLElement[] {
  return element.parentElement ? [element.parentElement, ...ancestorsOf(element.parentElement)] : []
}

const scrollersOf = (element: Element): Element[] =>
  ancestorsOf(element).filter((box) => getComputedStyle(box).overflowY === 'auto')

interface Place {
  readonly line: Element
  readonly top: number
  /** Where the line would be if nothing were scrolled. Only a change of the layout alters it. */
  readonly unscrolledTop: number
}

function placeOf(line: Element): Place {
  const { top } = line.getBoundingClientRect()
  return {
    line,
    top,
    unscrolledTop: ancestorsOf(line).reduce((sum, box) => sum + box.scrollTop, top),
  }
}

function keepSteady(pane: HTMLElement): () => void {
  let place: Place | null = null
  let isPressed = false
  let shownAnswer: Element | null = null
  const restore = ({ line, top }: Place): void => {
    const shift = (): number => line.getBoundingClientRect().top - top
    for (const box of scrollersOf(line)) box.scrollTop += shift()
    // A pane that cannot scroll back far enough gets a gap until the press ends.
    if (isPressed && shift() < -1)
      pane.style.paddingTop = `${Number.parseFloat(getComputedStyle(pane).paddingTop) - shift()}px`
  }
  const showNewAnswer = (): void => {
    const answer = pane.querySelector('div.card-answer')
    const line = answer?.closest('.parameter')
    if (isPressed || !line || answer === shownAnswer) return
    shownAnswer = answer
    for (const part of [answer, line.firstElementChild]) bringIntoView(part)
    place = placeOf(line)
  }
  const update = (): void => {
    if (place?.line.isConnected) {
      if (Math.abs(placeOf(place.line).unscrolledTop - place.unscrolledTop) >= 1) restore(place)
      place = placeOf(place.line)
    }
    showNewAnswer()
  }
  const touch = ({ target, type }: Event): void => {
    const line = (target as Element).closest('.parameter')
    // Compare scrolls a phone to the picture, which must then stay in view.
    place = line && !(target as Element).closest('.compare-button') ? placeOf(line) : null
    isPressed ||= type === 'pointerdown' && line !== null
    // A pane that became shorter would pull its end down to the edge.
    pane.style.minHeight = line ? `${pane.offsetHeight}px` : ''
  }
  const release = (): void => {
    isPressed = false
    pane.style.paddingTop = ''
    update()
  }
  // The browser would keep another element in place, and so move this one again.
  const scrollers = ancestorsOf(pane)
  for (const box of scrollers) box.style.setProperty('overflow-anchor', 'none')
  const stop = new AbortController()
  const options = { capture: true, passive: true, signal: stop.signal }
  for (const type of ['pointerdown', 'keydown', 'input'])
    pane.addEventListener(type, touch, options)
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, release, options)
  addEventListener('scroll', update, options)
  const [sizes, content] = [new ResizeObserver(update), new MutationObserver(update)]
  for (const part of pane.closest('.lesson-screen')?.children ?? []) sizes.observe(part)
  content.observe(pane, { childList: true, subtree: true })
  return () => {
    for (const box of scrollers) box.style.removeProperty('overflow-anchor')
    stop.abort()
    sizes.disconnect()
    content.disconnect()
  }
}

export function useSteadyLine(pane: RefObject<HTMLElement | null>): void {
  useEffect(() => (pane.current ? keepSteady(pane.current) : undefined), [pane])
}
