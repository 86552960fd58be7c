/** Chooses the screen, and holds what lies over all of them. */
import { type ReactElement, useEffect } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { Home } from './site/chrome/home.tsx'
import { NoticeBar, notifiesPresenter } from './site/chrome/notice.tsx'
import { Gallery } from './site/gallery/gallery.tsx'
import { DialogFailure, LoadFailure } from './site/loading/boundary.tsx'
import { OpeningFrame } from './site/loading/opening-frame.tsx'
import { part } from './site/loading/part.tsx'
import { loadDialogs, loadLab, loadRuntime, loadScenario } from './site/loading/parts.ts'
import type { Store } from './store/app-state.ts'
import { StoreContext, useApp } from './store/context.ts'
import { titleHere } from './store/own-scenario.ts'

const opening = <OpeningFrame />
const failed = (
  <main className="opening">
    <header className="opening-top">
      <Home />
    </header>
    <LoadFailure />
  </main>
)
const Scenario = part(() => loadScenario().then((its) => its.Scenario), opening, failed)
const Lab = part(() => loadLab().then((its) => its.Lab), <OpeningFrame name="the lab" />, failed)
const Editor = part(
  () => import('./authoring/editor/editor.tsx').then((its) => its.Editor),
  <OpeningFrame name="the editor" />,
  failed,
)
const Marking = part(
  () => import('./teaching/marking/marking.tsx').then((its) => its.Marking),
  <OpeningFrame name="the marking page" />,
  failed,
)
const Syllabus = part(
  () => import('./teaching/syllabus/syllabus.tsx').then((its) => its.Syllabus),
  <OpeningFrame name="the syllabus topics" />,
  failed,
)
const Course = part(
  () => import('./lesson/course/course.tsx').then((its) => its.Course),
  <OpeningFrame name="the course" />,
  failed,
)
const Spoken = part(() => loadRuntime().then((its) => its.Spoken), null, null)
const Dialogs = part(() => loadDialogs().then((its) => its.Dialogs), null, <DialogFailure />)
const Presenter = part(() =>
  import('./teaching/presenter/presenter.tsx').then((its) => its.Presenter),
)

/** A failure is reported when the screen is shown. */
export function preloadScenarioScreen(): void {
  Scenario.ahead().catch(() => undefined)
}

export function App({ store }: { readonly store: StoreApi<Store> }): ReactElement {
  return (
    <StoreContext value={store}>
      <Page />
    </StoreContext>
  )
}

function Page(): ReactElement {
  const dialog = useApp((s) => s.dialog)
  const blank = useApp((s) => s.blank && s.presenting)
  const presenterWindow = useApp((s) => s.presenterWindow)
  const hasPrivateNotices = useApp(notifiesPresenter)
  useTheme()
  useTitle()
  return (
    <>
      <Screen />
      {hasPrivateNotices ? null : <NoticeBar />}
      <Spoken />
      {dialog === null ? null : <Dialogs />}
      {presenterWindow ? <Presenter target={presenterWindow} /> : null}
      {blank ? <div className="blank" /> : null}
    </>
  )
}

const SCREENS: Readonly<Record<Store['screen'], ReactElement>> = {
  gallery: <Gallery />,
  lab: <Lab />,
  editor: <Editor />,
  marking: <Marking />,
  syllabus: <Syllabus />,
  course: <Course />,
  scenario: <Scenario />,
  protocol: <Scenario />,
  opening,
}

function Screen(): ReactElement {
  const screen = useApp((s) => s.screen)
  // Nearly everyone opens a lesson next. A link requests that screen itself.
  useEffect(() => {
    if (screen !== 'opening') preloadScenarioScreen()
  }, [screen])
  return SCREENS[screen]
}

function useTheme(): void {
  const theme = useApp((s) => (s.presenting && s.theme !== 'dark' ? 'projector' : s.theme))
  const isLarge = useApp((s) => s.presenting)
  useEffect(() => {
    document.documentElement.dataset.theme = theme
    document.documentElement.toggleAttribute('data-large-type', isLarge)
  }, [theme, isLarge])
}

const TITLES: Partial<Record<Store['screen'], string>> = {
  lab: 'Lab',
  editor: 'Editor',
  protocol: 'Protocol',
  marking: 'Mark a class',
  syllabus: 'Syllabus topics',
  course: 'A short course',
}

function useTitle(): void {
  const title = useApp((s) => (s.screen === 'scenario' ? titleHere(s) : TITLES[s.screen]))
  useEffect(() => {
    document.title = title ? `${title} · One Machine` : 'One Machine'
  }, [title])
}
