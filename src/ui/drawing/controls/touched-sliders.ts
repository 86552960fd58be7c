/** A browser moves a slider as soon as a finger lands on it, also if the finger then scrolls the page. This holds the move back until the gesture is clear. */

/** A finger that has gone this far (px), and more sideways than up or down, is dragging the slider. */
const DRAG_DISTANCE = 6

interface Contact {
  readonly slider: HTMLInputElement
  readonly start: PointerEvent
  readonly value: string
  /** Where the browser wanted to move the slider. */
  wanted?: string
}

let contact: Contact | null = null

function begin(start: PointerEvent): void {
  const slider = start.target
  const isSlider = slider instanceof HTMLInputElement && slider.type === 'range'
  contact =
    isSlider && start.pointerType === 'touch' ? { slider, start, value: slider.value } : null
}

function holdBack(event: Event): void {
  if (!contact || event.target !== contact.slider) return
  event.stopImmediatePropagation()
  if (event.type === 'input') contact.wanted = contact.slider.value
  contact.slider.value = contact.value
}

function letThrough(): void {
  const { slider, wanted } = contact ?? {}
  contact = null
  if (!slider || wanted === undefined) return
  // React ignores an event after a value that was set through the element's own property.
  Reflect.set(HTMLInputElement.prototype, 'value', wanted, slider)
  slider.dispatchEvent(new Event('input', { bubbles: true }))
}

function follow({ clientX, clientY }: PointerEvent): void {
  if (!contact) return
  const across = Math.abs(clientX - contact.start.clientX)
  if (across > DRAG_DISTANCE && across > Math.abs(clientY - contact.start.clientY)) letThrough()
}

/** A tap ends with `pointerup`. A scroll has none, and ends only with its touch. */
export function guardTouchedSliders(): void {
  const options = { capture: true, passive: true }
  const forget = (): void => {
    contact = null
  }
  addEventListener('pointerdown', begin, options)
  addEventListener('pointermove', follow, options)
  addEventListener('pointerup', letThrough, options)
  for (const type of ['input', 'change']) addEventListener(type, holdBack, options)
  for (const type of ['touchend', 'touchcancel']) addEventListener(type, forget, options)
}
