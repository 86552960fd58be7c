/** Keeps the keyboard focus in a useful place when the screen changes. A frame never takes it from its host. */
import { type RefObject, useEffect, useRef } from 'react'

const isFocusLost = (): boolean => document.activeElement === document.body

/** Focuses a heading when its subject changes, or when it appears after the focused element has gone. */
export function useHeadingFocus(subject: string): RefObject<HTMLHeadingElement | null> {
  const heading = useRef<HTMLHeadingElement>(null)
  const shown = useRef(subject)
  useEffect(() => {
    // A user who goes through the outline, or types a scenario's lines, keeps their place there.
    const isNew =
      subject !== shown.current && !document.activeElement?.closest('.outline, .scenario-text')
    if (document.hasFocus() && (isNew || isFocusLost()))
      heading.current?.focus({ preventScroll: true })
    shown.current = subject
  }, [subject])
  return heading
}

/** Focuses a panel when the focused control inside it is removed. */
export function useKeptFocus(panel: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = panel.current
    if (!element) return
    let last: Node | null = null
    const remember = (): void => {
      last = document.activeElement
    }
    const observer = new MutationObserver(() => {
      if (!last || last.isConnected) return
      last = null
      if (document.hasFocus() && isFocusLost()) element.focus({ preventScroll: true })
    })
    element.addEventListener('focusin', remember)
    observer.observe(element, { childList: true, subtree: true })
    return () => {
      element.removeEventListener('focusin', remember)
      observer.disconnect()
    }
  }, [panel])
}

/** The click handler of a button that is about to disappear. It first moves the focus to the panel. */
export const movingFocus =
  (action: () => void) =>
  ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => {
    currentTarget.closest<HTMLElement>('.story')?.focus({ preventScroll: true })
    action()
  }
