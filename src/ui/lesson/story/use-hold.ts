/** A press that comes just after a button has changed its meaning was meant for the old one. */
import { useLayoutEffect, useState } from 'react'

/** Longer than a double tap, and than the time that a finger needs to notice a change. */
export const HOLD_MS = 600

/** Whether `meaning` is too new to act on; null never is. The function restarts the wait, so that a run of presses stops here. */
export function useHold(meaning: string | null): readonly [isHeld: boolean, extend: () => void] {
  const [isHeld, setHeld] = useState(false)
  const [presses, setPresses] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each press restarts the timer
  useLayoutEffect(() => {
    setHeld(meaning !== null)
    const timer = setTimeout(() => setHeld(false), HOLD_MS)
    return () => clearTimeout(timer)
  }, [meaning, presses])
  return [isHeld, () => setPresses(presses + 1)]
}
