import type { ReactElement } from 'react'
import { useApp, useAppStore } from '../store/context.ts'
import { returnLabel } from '../story/return-label.ts'
import { passageIn } from '../text-page/passage.ts'
import { HAS_TEXT_PAGES } from '../text-page/text-link.tsx'
import { Glyph } from '../theme/glyphs.tsx'
import './top-bar.css'

export function Home(): ReactElement {
  const store = useAppStore()
  const origin = useApp((s) => (['lab', 'editor', 'marking'].includes(s.screen) ? s.origin : null))
  const passage = useApp((s) => s.screen === 'scenario' && s.document && passageIn(s.document.id))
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
      {origin ? <Return to={origin.link} label={returnLabel(origin)} title={origin.title} /> : null}
      {HAS_TEXT_PAGES && passage ? <Return to={passage} label="Back to the text" /> : null}
    </>
  )
}

function Return({
  to,
  label,
  title,
}: {
  readonly to: string
  readonly label: string
  readonly title?: string
}): ReactElement {
  return (
    <a className="btn line" href={to} title={title} aria-label={label}>
      <Glyph name="i-back" size={14} />
      <span className="wide-only">{label}</span>
    </a>
  )
}
