/** The bar above a scenario. */
import type { MouseEvent, PropsWithChildren, ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import { useHeadingFocus } from '../controls/focus.ts'
import { More } from '../more/more.tsx'
import { Tabs } from '../screens/tabs.tsx'
import { finishDraft } from '../store/annotating.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { linkOf } from '../store/link.ts'
import { runToCompare } from '../store/on-screen.ts'
import { draftOf, isOnlyCode } from '../store/predictions.ts'
import { MapButton, panelLeadsToMap } from '../story/pane-buttons.tsx'
import { Glyph } from '../theme/glyphs.tsx'
import { Home } from './home.tsx'

export function TopBar({ children }: PropsWithChildren): ReactElement {
  const document = useApp((s) => s.document)
  const bare = useApp((s) => s.presenting || s.embed)
  const isMap = useApp((s) => s.pane === 'what-if')
  const heading = useHeadingFocus(
    useApp((s) => `${s.document?.id ?? 'protocol'} ${s.lecture?.index}`),
  )
  return (
    <header className="top scenario-top">
      {bare ? null : <Home />}
      <h1 ref={heading} tabIndex={-1}>
        {document?.title ?? 'Protocol'}
      </h1>
      <span className="subtitle">{document?.subtitle}</span>
      {bare && !isMap ? <Tabs /> : null}
      {children}
      <Comparison />
      <CodeSwitch />
      {document ? <Actions /> : null}
    </header>
  )
}

function Actions(): ReactElement {
  const { getState } = useAppStore()
  const presenting = useApp((s) => s.presenting)
  const isTrying = useApp((s) => s.pane === 'try')
  const isBackInPanel = useApp(panelLeadsToMap)
  const { present, show, embed, setPane } = getState()
  if (presenting)
    return (
      <>
        <Button
          look="line"
          aria-pressed={isTrying}
          onClick={() => setPane(isTrying ? 'story' : 'try')}
        >
          Try it
        </Button>
        {isBackInPanel ? null : <MapButton look="line" />}
        <More />
        <Button look="line" onClick={() => present(false)}>
          Exit
        </Button>
      </>
    )
  return (
    <>
      {embed ? (
        <Button
          look="line"
          className="wide-only"
          onClick={() => window.open(location.pathname + linkOf(getState()), '_blank', 'noopener')}
        >
          Open in a new tab
        </Button>
      ) : (
        <>
          <Preview />
          <Button look="line" className="compact" aria-label="Share" onClick={() => show('share')}>
            <Glyph name="i-share" />
            <span>Share</span>
          </Button>
          <Button look="line" className="wide-only" onClick={() => present(true)}>
            Present
          </Button>
        </>
      )}
      <More />
    </>
  )
}

function CodeSwitch(): ReactElement | null {
  const { setState, getState } = useAppStore()
  const code = useApp((s) => s.code)
  const hasChoice = useApp((s) => s.document?.protocol !== undefined && !isOnlyCode(s))
  if (!hasChoice) return null
  return (
    <Button
      look={code ? 'solid' : 'line'}
      aria-pressed={code}
      onClick={() => {
        if (getState().pane === 'what-if') getState().setPane('story')
        setState({ code: !code, pane: 'story' })
      }}
    >
      Code
    </Button>
  )
}

function Preview(): ReactElement | null {
  const store = useAppStore()
  if (!useApp((s) => draftOf(s) !== null)) return null
  return (
    <Button look="solid" onClick={() => finishDraft(store)}>
      Preview
    </Button>
  )
}

/** Ends a comparison. Where there is no More menu, it also offers one. */
export function Comparison({
  isOffered = false,
}: {
  readonly isOffered?: boolean
}): ReactElement | null {
  const compare = useApp((s) => s.compare)
  const isShown = useApp((s) => s.other !== null)
  if (!useApp((s) => isShown || (isOffered && runToCompare(s) !== null))) return null
  const label = isShown ? 'Stop comparing' : 'Compare runs'
  const toggle = ({ currentTarget }: MouseEvent): void => {
    currentTarget.parentElement?.querySelector<HTMLElement>('.more > .btn')?.focus()
    compare(!isShown)
  }
  return (
    <Button
      look={isShown ? 'solid' : 'line'}
      className="compact"
      aria-label={label}
      onClick={toggle}
    >
      <Glyph name="i-fork" />
      <span>{label}</span>
    </Button>
  )
}
