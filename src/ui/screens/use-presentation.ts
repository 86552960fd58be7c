/** Full screen and a wake lock while presenting. A browser may refuse either; the presentation works without. */
import { useEffect, useState } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { fillScreen, leaveFullScreen, staysFullScreen } from '../drawing/controls/full-screen.ts'
import type { Store } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'

const refused = (): undefined => undefined

export function usePresentation(): void {
  const presenting = useApp((s) => s.presenting)
  const store = useAppStore()
  useEffect(() => (presenting ? holdFullScreen(store) : undefined), [presenting, store])
  useEffect(() => (presenting ? holdWakeLock() : undefined), [presenting])
}

const IDLE_MS = 3000

/** Whether a pointer has moved, or a finger has tapped, in the last few seconds. */
export function usePointerActivity(isWatched: boolean): boolean {
  const [isActive, setActive] = useState(false)
  useEffect(() => {
    if (!isWatched) return undefined
    let timer: number | undefined
    const wake = ({ type, detail }: UIEvent): void => {
      // A key that presses a button also sends a click.
      if (type === 'click' && detail === 0) return
      setActive(true)
      clearTimeout(timer)
      timer = window.setTimeout(() => setActive(false), IDLE_MS)
    }
    const stop = new AbortController()
    // A tap counts once it is over, so that it cannot press a control that it has just revealed.
    for (const type of ['pointermove', 'click'] as const)
      addEventListener(type, wake, { capture: true, signal: stop.signal })
    return () => {
      stop.abort()
      clearTimeout(timer)
      setActive(false)
    }
  }, [isWatched])
  return isActive
}

const LEFT = { sentence: 'The browser has left full screen. Press F5 to return to it.' }

/** Some browsers keep Escape to themselves in full screen. The page then does what the key would have done. */
function afterFullScreen(store: StoreApi<Store>): void {
  const { menu, dialog, enlargement, blank, presenterWindow, present, notify } = store.getState()
  const isCovered = menu || dialog || enlargement || blank
  if (dialog) store.getState().show(null)
  else if (menu) store.setState({ menu: null })
  else if (enlargement) store.getState().enlarge(null)
  // The browser also leaves full screen when the presenter's window opens. That window says what to press.
  if (presenterWindow) return
  if (isCovered) notify(LEFT)
  else present(false)
}

function holdFullScreen(store: StoreApi<Store>): () => void {
  let isHeld = staysFullScreen()
  const dismiss = (): unknown => store.getState().notice === LEFT && store.getState().notify(null)
  const onChange = (): void => {
    if (document.fullscreenElement) dismiss()
    // The first change may be the late end of the previous presentation.
    else if (isHeld) afterFullScreen(store)
    isHeld = staysFullScreen()
  }
  document.addEventListener('fullscreenchange', onChange)
  fillScreen().then(() => store.getState().presenting || leaveFullScreen())
  return () => {
    document.removeEventListener('fullscreenchange', onChange)
    dismiss()
    // A press in the presenter's window could not bring full screen back, so it does not end it.
    if (!store.getState().presenterWindow?.document.hasFocus()) leaveFullScreen()
  }
}

function holdWakeLock(): () => void {
  let lock: Promise<WakeLockSentinel | undefined> | undefined
  // Hiding the tab releases the lock.
  const acquire = (): void => {
    if (!document.hidden) lock = navigator.wakeLock?.request('screen').catch(refused)
  }
  acquire()
  document.addEventListener('visibilitychange', acquire)
  return () => {
    document.removeEventListener('visibilitychange', acquire)
    lock?.then((held) => held?.release()).catch(refused)
  }
}
