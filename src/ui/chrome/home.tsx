import type { ReactElement } from 'react'
import { useApp, useAppStore } from '../store/context.ts'
import { returnLabel } from '../story/return-label.ts'
import { Glyph } from '../theme/glyphs.tsx'
import './top-bar.css'

export function Home(): ReactElement {
  const store = useAppStore()
  const origin = useApp((s) => (['lab', 'editor', 'marking'].includes(s.screen) ? s.origin : null))
  return (
    <>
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
      {origin ? (
        <a
          className="btn line"
          href={origin.link}
          title={origin.title}
          aria-label={returnLabel(origin)}
        >
          <Glyph name="i-back" size={14} />
          <span className="wide-only">{returnLabel(origin)}</span>
        </a>
      ) : null}
    </>
  )
}
