/** The announcer: one live region, which speaks the store's `announcement` and each paragraph that `Announce` adds. */
import { type ReactElement, useEffect, useRef } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'

/**
 * Chromium reports elements that arrive together in no fixed order, so lines closer than this share one. Orca also drops
 * a line that arrives while it is still reading the changes of a new page.
 */
const GAP_MS = 500
/** After this much silence the region is emptied, so that a reader who moves down the page does not meet old news. */
const KEPT_MS = 30_000

/** A screen reader follows only the window that has the focus, which may be the presenter's. */
function heardRegion({ presenterWindow }: Store, own: HTMLElement): Element {
  const other = presenterWindow?.document
  return (other?.hasFocus() && other.querySelector('.announcements')) || own
}

/** Returns the function that stops it. A paragraph never changes, because it would be read again as a whole. */
function startSpeaking(store: StoreApi<Store>, region: HTMLElement): () => void {
  const lines: string[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  let lastHeard: Element = region
  const flush = (): void => {
    const textContent = lines.splice(0).join('\n')
    const heard = heardRegion(store.getState(), region)
    if (heard !== lastHeard) lastHeard.replaceChildren()
    lastHeard = heard
    heard.append(Object.assign(document.createElement('p'), { textContent }))
    region.dataset.pending = 'false'
    timer = setTimeout(() => heard.replaceChildren(), KEPT_MS)
  }
  const say = (text: string | null): void => {
    if (!text?.trim()) return
    lines.push(text)
    if (lines.length > 1) return
    clearTimeout(timer)
    timer = setTimeout(flush, GAP_MS)
    region.dataset.pending = 'true'
  }
  const announcer = document.createElement('div')
  const paragraphs = new MutationObserver((changes) => {
    const added = changes.flatMap(({ addedNodes }) => [...addedNodes])
    for (const each of added) if (each.parentNode) say(each.textContent)
  })
  paragraphs.observe(announcer, { childList: true })
  store.setState({ announcer })
  // A listener that changes the store makes the others hear of one change twice.
  let last = store.getState().announcement
  const stop = store.subscribe(({ announcement }) => {
    if (announcement !== last) say(announcement)
    last = announcement
  })
  return () => {
    stop()
    paragraphs.disconnect()
    clearTimeout(timer)
  }
}

export function Spoken(): ReactElement {
  const store = useAppStore()
  const region = useRef<HTMLDivElement>(null)
  useEffect(() => (region.current ? startSpeaking(store, region.current) : undefined), [store])
  return <div className="aside announcements" aria-live="polite" ref={region} />
}
