import { type ReactElement, useEffect, useRef } from 'react'
import { characterOf, isBrowserShortcut } from '../keyboard/key-character.ts'

/** The search field; the / key focuses it. */
export function SearchBox({
  query,
  onChange,
  onEnter,
}: {
  readonly query: string
  readonly onChange: (query: string) => void
  readonly onEnter: () => void
}): ReactElement {
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const typing =
        event.target instanceof Element && event.target.closest('input, textarea, select, dialog')
      if (typing || characterOf(event) !== '/' || isBrowserShortcut(event)) return
      event.preventDefault()
      input.current?.focus()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return (
    <label className="find">
      <span className="aside">Search the lessons</span>
      <input
        ref={input}
        type="search"
        maxLength={200}
        placeholder="Search the lessons"
        value={query}
        onKeyDown={({ key, nativeEvent }) =>
          key === 'Enter' && !nativeEvent.isComposing && onEnter()
        }
        onChange={(event) => onChange(event.target.value)}
      />
      <kbd>/</kbd>
    </label>
  )
}
