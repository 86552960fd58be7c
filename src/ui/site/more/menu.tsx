/** A button that opens a list of buttons and links below it. */
import {
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  useCallback,
  useEffect,
  useRef,
  useState,
} from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import './more.css'

interface Props {
  readonly label: string
  readonly look?: 'line' | 'solid' | 'quiet'
  /** The entries, with a `div` around each group. `close` returns the focus to the menu's button. */
  readonly children: (close: () => void) => ReactNode
}

export function Menu({ label, look = 'line', children }: Props): ReactElement {
  const [isOpen, setOpen] = useState(false)
  const root = useRef<HTMLDivElement>(null)
  const close = useCallback((): void => {
    root.current?.querySelector('button')?.focus()
    setOpen(false)
  }, [])
  useEffect(() => {
    if (!isOpen) return undefined
    const closeOutside = ({ target }: Event): void => {
      if (!root.current?.contains(target as Node)) setOpen(false)
    }
    const stop = new AbortController()
    for (const type of ['pointerdown', 'focusin'])
      addEventListener(type, closeOutside, { signal: stop.signal })
    // A slide remote cannot reach the button that closes the menu.
    const closeByRemote = ({ key }: { readonly key: string }): void => {
      if (/^(Page|Arrow(Left|Right))/.test(key)) close()
    }
    addEventListener('keydown', closeByRemote, { capture: true, signal: stop.signal })
    return () => stop.abort()
  }, [isOpen, close])
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (!isOpen || (by === undefined && event.key !== 'Escape')) return
    event.preventDefault()
    if (by === undefined) return close()
    const all = [...event.currentTarget.querySelectorAll<HTMLElement>('button:enabled, a')]
    all.at((all.indexOf(event.target as HTMLElement) + by) % all.length)?.focus()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the keys of its buttons
    <div className="more" ref={root} onKeyDown={onKeyDown}>
      <Button look={look} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label} <span aria-hidden="true">▾</span>
      </Button>
      {isOpen ? (
        <div className="more-items" role="group" aria-label={label}>
          {children(close)}
        </div>
      ) : null}
    </div>
  )
}
