/** What the keys of a slide remote do in Present, apart from turning pages. */

import type { Store } from '../../store/app-state.ts'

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

/** The controls in which the user types. The code editor's text is in a shadow root. */
const isForTyping = (control: Element): boolean =>
  control.matches(
    'input:not([readonly], [type="checkbox"], [type="radio"], [type="range"]), textarea, [contenteditable]',
  ) || Boolean(control.shadowRoot?.activeElement)

/** The last key that was released, or `pointer` after a click or a tap. */
let lastInput = ''

export function noteInput(event: KeyboardEvent | PointerEvent): void {
  lastInput = 'key' in event ? event.key : 'pointer'
}

/**
 * Whether a key of the remote is still meant for the control that has the focus. A slider that was reached with Tab
 * needs the arrows, but one that was dragged does not. A field needs its keys until Enter has submitted it.
 */
function isInUse(control: Element, key: string): boolean {
  if (key.startsWith('Page')) return false
  // A prompt awaits the next command after Enter, and its ↑ and ↓ recall earlier ones.
  if (control.matches('.terminal input'))
    return !SIDEWAYS.includes(key) || (control as HTMLInputElement).value !== ''
  if (isForTyping(control)) return !control.matches('input') || lastInput !== 'Enter'
  if (BLANKING.includes(key)) return false
  const movesInMenu =
    !SIDEWAYS.includes(key) && control.closest('.more:has([aria-expanded="true"])')
  return Boolean(movesInMenu) || lastInput !== 'pointer'
}

/** Whether the key is one that a remote sends, and no control is waiting for it. */
function isFromRemote(
  { presenting, singleKeys }: Store,
  key: string,
  event: KeyboardEvent,
): boolean {
  const isRemoteKey =
    key.startsWith('Page') || key in REMOTE_ARROWS || (BLANKING.includes(key) && singleKeys)
  const control = event.target as Element | null
  // The target may be the window or its document.
  return presenting && isRemoteKey && Boolean(control?.matches) && !isInUse(control as Element, key)
}

/** In Present, a control that the lecturer has used does not even see the remote's keys. A machine's menu and a dialog have their own rules. */
export const outranksControl = (state: Store, key: string, event: KeyboardEvent): boolean =>
  state.screen === 'scenario' &&
  !state.menu &&
  state.dialog === null &&
  isFromRemote(state, key, event) &&
  !document.querySelector('dialog[open]')

/** A list that a control has opened closes when the focus moves to another part of the page. */
export function leaveControl(): void {
  if (document.activeElement?.closest('.popup, .more'))
    document.querySelector<HTMLElement>('.story-panel')?.focus({ preventScroll: true })
}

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

/** The remote closes a dialog, such as Share after the class has scanned its QR code. Its next press turns the page. False for other keys. */
export function pressInDialog(state: Store, key: string, event: KeyboardEvent): boolean {
  if (!state.presenting) return false
  const dialog = document.querySelector<HTMLDialogElement>('dialog[open]')
  const target = event.target as Element | null
  // Closing a dialog would discard a longer text that is being written in it.
  const isWriting = target?.matches?.('textarea') || target?.shadowRoot?.activeElement
  if ((!dialog && state.dialog === null) || isWriting) return false
  // Share is often opened with a key, and only its fields have a use for the arrows.
  const isArrowInShare =
    state.dialog === 'share' && key in REMOTE_ARROWS && !target?.closest?.(TEXT_FIELD)
  // In the dialog's own window the browser handles Escape, and closes the large QR code first.
  const escapes = key === 'Escape' && target?.ownerDocument !== document
  if (!isFromRemote(state, key, event) && !isArrowInShare && !escapes) return false
  if (state.dialog === null) dialog?.close()
  else state.show(null)
  if (BLANKING.includes(key)) state.setBlank(true)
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
