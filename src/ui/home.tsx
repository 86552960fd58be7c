import type { ReactElement } from 'react'
import { useAppStore } from './store/context.ts'
import { Glyph } from './theme/glyphs.tsx'
import './top-bar.css'

export function Home(): ReactElement {
  const store = useAppStore()
  return (
    <a
      className="mark"
      href={location.pathname}
      aria-label="One Machine, all scenarios"
      onClick={(event) => {
        event.preventDefault()
        store.getState().gallery()
      }}
    >
      <Glyph name="i-mark" size={24} />
      <span>One Machine</span>
    </a>
  )
}
