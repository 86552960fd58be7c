/** A dialog of the browser's own: it traps focus, closes on Esc, and gives focus back. */
import {
  type MouseEvent,
  type ReactElement,
  type ReactNode,
  useId,
  useLayoutEffect,
  useRef,
} from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'

/** The dialog is also the target of a click on its own padding or scroll bar. */
function isOnBackdrop({ target, currentTarget, clientX: x, clientY: y }: MouseEvent): boolean {
  const { left, right, top, bottom } = currentTarget.getBoundingClientRect()
  return target === currentTarget && (x < left || x > right || y < top || y > bottom)
}

export function Dialog({
  title,
  wide = false,
  focusesClose = false,
  onClose,
  children,
}: {
  readonly title: string
  /** As wide as a picture wants it. */
  readonly wide?: boolean
  /** Whether Close has the focus at first, so that Space and Enter put the dialog away. */
  readonly focusesClose?: boolean
  /** For a dialog that is not in the store. */
  readonly onClose?: () => void
  readonly children: ReactNode
}): ReactElement {
  const store = useAppStore()
  const dialog = useRef<HTMLDialogElement>(null)
  const [beganOutside, hasTyped] = [useRef(false), useRef(false)]
  const id = useId()
  // However it ends: an element that is taken away while it is open keeps the focus from going back.
  useLayoutEffect(() => {
    const element = dialog.current
    element?.showModal()
    if (focusesClose) element?.querySelector<HTMLElement>('.dialog-close')?.focus()
    return () => element?.close()
  }, [focusesClose])
  const close = onClose ?? ((): void => store.getState().show(null))
  return (
    <dialog
      ref={dialog}
      className={wide ? 'dialog wide' : 'dialog'}
      aria-labelledby={id}
      // The event `close` comes later, and keys pressed before it would be lost. Where only that comes, it must do.
      onCancel={close}
      onClose={() => dialog.current && close()}
      onInput={({ nativeEvent }) => {
        if (nativeEvent instanceof InputEvent) hasTyped.current = true
      }}
      onPointerDown={(event) => {
        beganOutside.current = isOnBackdrop(event)
      }}
      // A drag that selects text may end anywhere, and a stray click must not discard what has been typed.
      onClick={(event) => {
        if (beganOutside.current && isOnBackdrop(event) && !hasTyped.current) close()
      }}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <header>
        <h2 id={id}>{title}</h2>
      </header>
      {children}
      <Button className="dialog-close" onClick={close}>
        Close
      </Button>
    </dialog>
  )
}
