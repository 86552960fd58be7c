/** A small dialog beside a place in the window. The page behind it stays usable, and a press there closes it. */
import { type Placement, useDismiss, useInteractions, useListNavigation } from '@floating-ui/react'
import {
  type FocusEvent,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  useLayoutEffect,
  useRef,
} from 'react'
import type { Anchor } from './anchor.ts'
import { useFloatingBox } from './use-floating-box.ts'

const BESIDE: readonly Placement[] = ['right-start', 'left-start', 'bottom', 'top']
/** The arrow keys pass over the buttons of the header, which have keys of their own. */
const ITEMS = 'button:not(header button), [type="checkbox"]'

/** A browser shows no focus in an inactive window, as the projected one is while the presenter's has the keys. */
function markCurrent(item: Element): void {
  item.closest('.popup')?.querySelector('[data-current]')?.removeAttribute('data-current')
  if (item.matches(ITEMS)) item.setAttribute('data-current', '')
}

function focusOn(item: HTMLElement | null | undefined, options?: FocusOptions): void {
  item?.focus(options)
  if (item) markCurrent(item)
}

interface Props {
  readonly anchor: Anchor
  /** The first of these sides that has room is used. */
  readonly sides?: readonly Placement[] | undefined
  readonly label: string
  readonly className: string
  /** The focus starts again when this changes. */
  readonly page?: string
  /** The first of these selectors that matches takes the focus. Otherwise the dialog does, so that Space chooses nothing. */
  readonly focus?: readonly string[]
  onClose(): void
  onKeyDown?(event: KeyboardEvent<HTMLElement>): void
  readonly children: ReactNode
}

export function Popup(props: Props): ReactElement {
  const { anchor, sides = BESIDE, label, className, page, focus = [], onClose, children } = props
  const { refs, floatingStyles, context } = useFloatingBox(anchor, sides, onClose)
  const listRef = useRef<HTMLElement[]>([])
  const list = useListNavigation(context, {
    listRef,
    activeIndex: null,
    onNavigate: (index) => focusOn(listRef.current[index ?? -1]),
    loop: true,
    // A choice that has no effect is read out with its reason.
    disabledIndices: [],
  })
  const { getFloatingProps } = useInteractions([useDismiss(context, { capture: true })])
  // Floating UI's focus manager cannot return to a part of an SVG, and loses a key that is pressed in its first frame.
  useLayoutEffect(() => {
    const [element, opener] = [refs.floating.current, document.activeElement]
    return () => {
      const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement
      if (canFocus && element?.contains(document.activeElement))
        opener.focus({ preventScroll: true })
    }
  }, [refs])
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another page moves the focus
  useLayoutEffect(() => {
    const element = refs.floating.current
    const first =
      focus.map((each) => element?.querySelector<HTMLElement>(each)).find(Boolean) ?? element
    focusOn(first, { preventScroll: true })
  }, [refs, page])
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const target = event.target as HTMLElement
    const isField = target.matches('input, select')
    // A line of text has no use for these two arrows, so they lead out of it.
    const leaves =
      target.matches('input') &&
      /^Arrow(Up|Down)$/.test(event.key) &&
      !event.nativeEvent.isComposing
    if (isField && !leaves) return
    if (!isField) props.onKeyDown?.(event)
    if (event.shiftKey) return
    // The items change with the fields, and Tab moves among them too.
    const controls = [...event.currentTarget.querySelectorAll<HTMLElement>(`${ITEMS}, input`)]
    listRef.current = controls.filter((each) => each === target || each.matches(ITEMS))
    if (typeof list.item === 'object')
      list.item.onFocus?.({ currentTarget: target } as FocusEvent<HTMLElement>)
    list.floating?.onKeyDown?.(event)
  }
  const onBlur = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (relatedTarget && !currentTarget.contains(relatedTarget)) onClose()
  }
  return (
    <div
      ref={refs.setFloating}
      popover="manual"
      role="dialog"
      aria-label={label}
      className={`popup ${className}`}
      style={floatingStyles}
      tabIndex={-1}
      {...getFloatingProps({ onKeyDown, onBlur, onFocus: ({ target }) => markCurrent(target) })}
    >
      {children}
    </div>
  )
}
