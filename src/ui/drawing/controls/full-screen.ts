/** Full screen. A browser grants it only during a press in this window, and the presentation works without. */
import { useSyncExternalStore } from 'react'

const refused = (): undefined => undefined

/** Chromium's way to give Escape to the page. The standard's is an option of the request. */
interface KeyboardLock {
  readonly keyboard?: { lock?(codes: string[]): Promise<void> }
}

/** The request to leave full screen, until the browser has carried it out. */
let leaving: Promise<void> | null = null

export const staysFullScreen = (): boolean => Boolean(document.fullscreenElement) && !leaving

/** Escape then closes a menu without leaving full screen, if the browser allows that. */
export async function fillScreen(): Promise<void> {
  if (leaving) await leaving
  if (document.fullscreenElement) return
  const { keyboard } = navigator as KeyboardLock
  keyboard?.lock?.(['Escape']).catch(refused)
  const request = (options: object): Promise<void> | undefined =>
    document.documentElement.requestFullscreen?.(options)
  // A browser that knows the option but cannot lock its keyboard rejects the whole request.
  await request({ keyboardLock: 'browser' })
    ?.catch(({ name }: Error) => (name === 'NotSupportedError' ? request({}) : undefined))
    .catch(refused)
}

export function leaveFullScreen(): void {
  if (!staysFullScreen()) return
  const done = (): void => {
    leaving = null
  }
  leaving = document.exitFullscreen().then(done, done)
}

/** It also matches the full screen of the browser's own menu. */
const FILLED = '(display-mode: fullscreen)'

function watchFullScreen(changed: () => void): () => void {
  const stop = new AbortController()
  document.addEventListener('fullscreenchange', changed, { signal: stop.signal })
  matchMedia(FILLED).addEventListener('change', changed, { signal: stop.signal })
  return () => stop.abort()
}

const canFillScreen = (): boolean =>
  document.fullscreenEnabled && !document.fullscreenElement && !matchMedia(FILLED).matches

export const useCanFillScreen = (): boolean => useSyncExternalStore(watchFullScreen, canFillScreen)
