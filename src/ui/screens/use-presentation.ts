/** Full screen and a wake lock while presenting. A browser may refuse either; the presentation works without. */
import { useEffect, useState } from 'react'
import { useApp, useAppStore } from '../store/context.ts'

const refused = (): undefined => undefined

export function usePresentation(): void {
  const presenting = useApp((s) => s.presenting)
  const { getState } = useAppStore()
  useEffect(() => {
    // The browser leaves full screen when the presenter's window opens, and so does a lecturer who moves a window.
    const onLeave = (): unknown => getState().presenterWindow ?? getState().present(false)
    return presenting ? enterFullScreen(onLeave) : undefined
  }, [presenting, getState])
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

function enterFullScreen(onLeave: () => void): () => void {
  let wanted = true
  const exit = (): void => {
    if (!wanted && document.fullscreenElement) document.exitFullscreen().catch(refused)
  }
  // In full screen the browser keeps the Escape key to itself.
  const onChange = (): void => {
    if (!document.fullscreenElement) onLeave()
  }
  document.documentElement.requestFullscreen?.().then(() => {
    if (wanted) document.addEventListener('fullscreenchange', onChange)
    else exit()
  }, refused)
  return () => {
    wanted = false
    document.removeEventListener('fullscreenchange', onChange)
    exit()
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
