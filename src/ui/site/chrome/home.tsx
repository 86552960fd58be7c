import type { MouseEvent, ReactElement } from 'react'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { returnLabel } from '../../lesson/story/return-label.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import type { Entry } from '../../store/links/history-entry.ts'
import { passageIn } from '../text-page/passage.ts'
import { HAS_TEXT_PAGES } from '../text-page/text-link.tsx'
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
        aria-label="One Machine, all lessons"
        onClick={(event) => {
          event.preventDefault()
          store.getState().gallery()
        }}
      >
        <Glyph name="i-mark" size={24} />
        <span>One Machine</span>
      </a>
      {origin ? (
        <Return
          to={origin.address}
          teachersLink={origin.link}
          label={returnLabel(origin)}
          title={origin.title}
        />
      ) : null}
      {HAS_TEXT_PAGES && passage ? <Return to={passage} label="Back to the text" /> : null}
    </>
  )
}

function Return({
  to,
  teachersLink = to,
  label,
  title,
}: {
  readonly to: string
  /** What a click opens, if `to` is only the students' copy of it. */
  readonly teachersLink?: string
  readonly label: string
  readonly title?: string
}): ReactElement {
  const follow = (event: MouseEvent): void => {
    if (teachersLink === to || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    history.pushState({ own: true, teachersLink } satisfies Entry, '', to)
    dispatchEvent(new PopStateEvent('popstate'))
  }
  return (
    <a className="btn line" onClick={follow} href={to} title={title} aria-label={label}>
      <Glyph name="i-back" size={14} />
      <span className="wide-only">{label}</span>
    </a>
  )
}
