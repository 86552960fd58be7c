/** The header's menu of everything that a lesson needs only now and then. */
import {
  type KeyboardEvent,
  type ReactElement,
  useCallback,
  useEffect,
  useRef,
  useState,
} from 'react'
import { Button } from '../controls/button.tsx'
import { part } from '../loading/part.tsx'
import './more.css'

const Items = part(() => import('./items.tsx').then((module) => module.Items))

export function More(): ReactElement {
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
    const all = [...event.currentTarget.querySelectorAll<HTMLElement>('button:enabled')]
    all.at((all.indexOf(event.target as HTMLElement) + by) % all.length)?.focus()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the keys of its buttons
    <div className="more" ref={root} onKeyDown={onKeyDown}>
      <Button look="line" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        More <span aria-hidden="true">▾</span>
      </Button>
      {isOpen ? (
        <div className="more-items" role="group" aria-label="More">
          <Items onChoose={close} />
        </div>
      ) : null}
    </div>
  )
}
