/** What the keys of a slide remote do in Present, apart from turning pages. */

import type { Store } from '../store/app-state.ts'

/** Some slide remotes send arrow keys. */
export const REMOTE_ARROWS: Readonly<Record<string, string>> = {
  ArrowLeft: 'PageUp',
  ArrowUp: 'PageUp',
  ArrowRight: 'PageDown',
  ArrowDown: 'PageDown',
}

const BLANKING: readonly string[] = ['b', '.']
const SIDEWAYS: readonly string[] = ['ArrowLeft', 'ArrowRight']
const TEXT_FIELD = 'input:not([readonly], [type="checkbox"]), select, textarea'

/** In Present, a checkbox gives up the remote's keys, and a menu's field an arrow that cannot move its caret. */
export function bypassesField({ presenting }: Store, key: string, event: KeyboardEvent): boolean {
  const field = event.target as HTMLInputElement
  if (!presenting) return false
  if (field.matches('[type="checkbox"]'))
    return key.startsWith('Page') || key in REMOTE_ARROWS || BLANKING.includes(key)
  if (!field.matches(`.action-menu :is(${TEXT_FIELD})`) || !SIDEWAYS.includes(key)) return false
  if (field.matches('select')) return true
  const end = key === 'ArrowLeft' ? 0 : field.value.length
  return !event.repeat && field.selectionStart === end && field.selectionEnd === end
}

/** After the class has scanned the QR code, the remote closes Share. Its next press turns the page. False for other keys. */
export function pressInShare(state: Store, key: string, target: Element | null): boolean {
  if (!state.presenting || state.dialog !== 'share') return false
  const isTyping = Boolean(target?.closest?.(TEXT_FIELD))
  const blanks = BLANKING.includes(key) && state.singleKeys && !isTyping
  const turns = key.startsWith('Page') || (key in REMOTE_ARROWS && !isTyping)
  // In the dialog's own window the browser handles Escape, and closes the large QR code first.
  const escapes = key === 'Escape' && target?.ownerDocument !== document
  if (!blanks && !turns && !escapes) return false
  state.show(null)
  if (blanks) state.setBlank(true)
  return true
}

/** The menu opens on the projected page, so it gets the keys of the presenter's window too. False if the key is not passed on. */
export function passToMenu(
  { menu, blank }: Store,
  event: KeyboardEvent,
  character: string,
): boolean {
  const focused = document.activeElement
  if (!menu || blank || event.view === window || !focused?.closest('.action-menu')) return false
  const { key, code, shiftKey } = event
  // A copy of a key reaches the menu's handlers, but the browser neither types it nor presses a button for it.
  const isField = focused.matches(TEXT_FIELD)
  if (isField && [...SIDEWAYS, ...BLANKING].includes(character)) return false
  const control = isField
    ? key === 'Enter' && focused.closest('form')?.querySelector<HTMLElement>('[type="submit"]')
    : [' ', 'Enter'].includes(key) && focused.closest<HTMLElement>('button, input')
  const copy = { key, code, shiftKey, view: window, bubbles: true, cancelable: true }
  if (control) control.click()
  else focused.dispatchEvent(new KeyboardEvent('keydown', copy))
  return true
}

/** K is among them because Enter must then watch a case, and not press the control that was clicked last. */
const RELEASING: readonly string[] = ['PageUp', 'PageDown', 'F5', 'Escape', 'k', ...BLANKING]

/** After any key, the control that was clicked last would show the class its focus ring, and keep the bars in view. */
export function releaseFocus({ presenting, menu }: Store, key: string, pressedIn: Document): void {
  if (!presenting || menu || !RELEASING.includes(REMOTE_ARROWS[key] ?? key)) return
  // A dialog or a menu that the key has closed first gives the focus back to its opener.
  queueMicrotask(() => {
    // The lesson's title has the focus only to be read out.
    for (const { activeElement } of [document, pressedIn])
      if (!activeElement?.matches('h1')) (activeElement as HTMLElement | null)?.blur()
  })
}
