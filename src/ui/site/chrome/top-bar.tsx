/** The bar above a scenario. */

import type { MouseEvent, PropsWithChildren, ReactElement } from 'react'
import { TopCaption } from '../../authoring/own-scenario/replay-parts.tsx'
import { stopComparing } from '../../authoring/scenario-text/parts.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { useHeadingFocus } from '../../drawing/controls/focus.ts'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { PlaceMenu, PlaceSwitch } from '../../lesson/story/place-switch.tsx'
import { LecturePlace } from '../../lesson/story/progress.tsx'
import { SuggestionsButton } from '../../lesson/story/suggestions.tsx'
import { useSideTerminals } from '../../lesson/story/system-panels.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkOf } from '../../store/links/link.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { offersTitle, titleHere } from '../../store/own-scenario.ts'
import { isOnlyCode, showsCode } from '../../store/scenario.ts'
import { lessonPlace } from '../../store/story/lecture-part.ts'
import {
  offersOutline,
  useOutlineForm,
  useRoomForOutline,
} from '../../teaching/lecture/outline-form.ts'
import { Tabs } from '../../views/viewer/tabs.tsx'
import { part } from '../loading/part.tsx'
import { More } from '../more/more.tsx'
import { Home } from './home.tsx'
import { PresenterButton } from './presenter-button.tsx'

const Title = (): string => useApp(titleHere) ?? 'Protocol'

const TitleField = part(
  () => import('../../authoring/own-scenario/title-field.tsx').then((its) => its.TitleField),
  <Title />,
  <Title />,
)

const subtitleHere = ({ ownScenario, document }: AppState): string | undefined =>
  ownScenario ? undefined : document?.subtitle

export function TopBar({ children }: PropsWithChildren): ReactElement {
  const document = useApp((s) => s.document)
  const bare = useApp((s) => s.presenting || s.embed)
  const isMap = useApp((s) => s.mode.kind === 'map')
  const isTitleTyped = useApp(offersTitle) && !bare
  const isNarrow = useIsNarrow()
  const subtitle = useApp(subtitleHere)
  const isInside = useApp((s) => s.inside !== null)
  const hasTabsInPicture = useSideTerminals() || isNarrow || isInside
  const heading = useHeadingFocus(
    useApp((s) => `${s.document?.id ?? 'protocol'} ${lessonPlace(s)?.index}`),
  )
  return (
    <header className="top scenario-top">
      {bare ? null : <Home />}
      <h1 ref={heading} tabIndex={-1}>
        {isTitleTyped ? <TitleField /> : <Title />}
      </h1>
      <span className="subtitle">{isNarrow ? null : <LecturePlace>{subtitle}</LecturePlace>}</span>
      {bare && !isMap && !hasTabsInPicture ? <Tabs /> : null}
      {children}
      <StopComparing />
      <CodeSwitch />
      {document ? <Actions /> : null}
      {isNarrow ? <TopCaption /> : null}
    </header>
  )
}

function Actions(): ReactElement {
  const { getState } = useAppStore()
  const presenting = useApp((s) => s.presenting)
  const isLesson = useApp((s) => placeOf(s) === 'lesson')
  const isCode = useApp(showsCode)
  const { present, show, embed } = getState()
  const exit = (
    <Button look="line" onClick={() => present(false)}>
      Exit
    </Button>
  )
  if (useIsNarrow())
    return (
      <>
        {isCode ? null : <PlaceMenu />}
        <More />
        {presenting ? exit : null}
      </>
    )
  if (presenting)
    return (
      <>
        {isLesson ? <SuggestionsButton look="line" /> : null}
        <PlaceSwitch />
        <PresenterButton />
        <More />
        {exit}
      </>
    )
  return (
    <>
      {embed ? (
        <Button
          look="line"
          onClick={() => window.open(location.pathname + linkOf(getState()), '_blank', 'noopener')}
        >
          Open in a new tab
        </Button>
      ) : (
        <>
          <OutlineButton />
          <Button look="line" className="compact" aria-label="Share" onClick={() => show('share')}>
            <Glyph name="i-share" />
            <span>Share</span>
          </Button>
          <Button look="line" onClick={() => present(true)}>
            Present
          </Button>
        </>
      )}
      <More />
    </>
  )
}

function OutlineButton(): ReactElement | null {
  const { setState } = useAppStore()
  const isOpen = useOutlineForm() !== 'closed'
  const isOffered = useApp(offersOutline)
  return useRoomForOutline() && isOffered ? (
    <Button
      look="line"
      className="outline-button"
      aria-expanded={isOpen}
      onClick={() => setState({ showsOutline: !isOpen })}
    >
      Outline
    </Button>
  ) : null
}

function CodeSwitch(): ReactElement | null {
  const { setState, getState } = useAppStore()
  const code = useApp((s) => s.code)
  const hasChoice = useApp((s) => s.document?.protocol !== undefined && !isOnlyCode(s))
  // In a narrow window, More leads to the code.
  if ((useIsNarrow() && !code) || !hasChoice) return null
  return (
    <Button
      look={code ? 'solid' : 'line'}
      aria-pressed={code}
      onClick={() => {
        getState().setPane('story')
        setState({ code: !code })
      }}
    >
      Code
    </Button>
  )
}

/** The button that began a comparison may have gone with its pane. */
export function StopComparing(): ReactElement | null {
  const store = useAppStore()
  if (useApp((s) => s.other === null)) return null
  const label = 'Stop comparing'
  const stop = ({ currentTarget }: MouseEvent): void => {
    currentTarget.parentElement?.querySelector<HTMLElement>('.more > .btn')?.focus()
    stopComparing(store)
  }
  return (
    <Button look="solid" className="compact" aria-label={label} onClick={stop}>
      <Glyph name="i-fork" />
      <span>{label}</span>
    </Button>
  )
}
