/** The presenter's window. It is a portal of the page, so both windows show one store and one simulation. */

import { type ReactElement, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { create, useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import { literal } from '../../../analysis/wording/marks.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { useCanFillScreen } from '../../drawing/controls/full-screen.ts'
import { Paragraphs } from '../../drawing/controls/paragraphs.tsx'
import { PlaceSwitch } from '../../lesson/story/place-switch.tsx'
import { LecturePlace } from '../../lesson/story/progress.tsx'
import { progressLabel } from '../../lesson/story/step.tsx'
import { allSuggestions, SuggestionButtons } from '../../lesson/story/suggestions.tsx'
import { useFittedText } from '../../lesson/story/use-fitted-text.ts'
import { NoticeBar, notifiesPresenter } from '../../site/chrome/notice.tsx'
import { listenToWindow } from '../../site/keyboard/keyboard.ts'
import { readOn } from '../../site/keyboard/read-on.ts'
import { hasPassingValues } from '../../store/changes/passing-values.ts'
import { isMapping } from '../../store/changes/what-if.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { answerHere, isOnPage, placeOf } from '../../store/modes/mode.ts'
import { titleHere } from '../../store/own-scenario.ts'
import { borrowFrames } from '../../store/playback/frame.ts'
import { codeCoversPage } from '../../store/scenario.ts'
import { type Cues, cuesOf } from './cues.ts'
import { followNextPage, hasNextPage, nextPage } from './next-page.ts'
import { NextPicture } from './next-picture.tsx'
import { PresenterOutline } from './presenter-outline.tsx'
import './presenter.css'

/** The rules are copied and not requested again, so the window also works offline and in the single file. */
function copyStyles(target: Window): void {
  // A style sheet can be adopted only in the window that made it.
  const sheet = new (target as typeof window).CSSStyleSheet()
  // A browser extension may have added a sheet of another origin, which cannot be read.
  const own = [...document.styleSheets].filter(({ href }) => !href || href.startsWith(origin))
  sheet.replaceSync(
    own.flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText)).join('\n'),
  )
  target.document.adoptedStyleSheets = [sheet]
}

export function Presenter({ target }: { readonly target: Window }): ReactElement {
  const store = useAppStore()
  const theme = useApp((s) => s.theme)
  useLayoutEffect(() => {
    copyStyles(target)
    target.document.title = 'Presenter’s window · One Machine'
    target.document.documentElement.lang = document.documentElement.lang
    return listenToWindow(store, target)
  }, [store, target])
  useLayoutEffect(() => {
    target.document.documentElement.dataset.theme = theme
  }, [target, theme])
  useEffect(() => borrowFrames(target), [target])
  useEffect(() => followNextPage(store), [store])
  return createPortal(<Page target={target} />, target.document.body)
}

function Page({ target }: { readonly target: Window }): ReactElement {
  const { page } = useStore(nextPage)
  const cues = useApp(useShallow((s) => cuesOf(s, page)))
  const hasNotices = useApp(notifiesPresenter)
  const isOpen = useApp((s) => s.screen === 'scenario' && s.document !== null)
  return (
    <main className="presenter">
      <header>
        {isOpen ? <Position /> : <h1>One Machine</h1>}
        <ElapsedTime target={target} />
      </header>
      <div>
        <ClassScreen />
        {hasNotices ? <NoticeBar /> : null}
      </div>
      <div className="presenter-body">
        {isOpen ? <PresenterOutline /> : null}
        {/* The key starts each page at its top. */}
        <Notes cues={cues} key={cues.title} />
      </div>
      {isOpen ? <Suggestions /> : null}
      {isOpen ? <Controls /> : null}
      {/* The page's announcer speaks here while this window has the focus. */}
      <div className="aside announcements" aria-live="polite" />
    </main>
  )
}

/** The type takes the largest of these shares of its full size at which everything fits. */
const FACTORS = Array.from({ length: 18 }, (_, i) => 0.94 ** i)

function Notes({ cues }: { readonly cues: Cues }): ReactElement {
  const box = useRef<HTMLDivElement>(null)
  const { page, hasFailed } = useStore(nextPage)
  const hasPicture = useApp(hasNextPage) && !hasFailed
  useFittedText(box, FACTORS)
  return (
    <div className="presenter-text" ref={box}>
      <div className="presenter-notes">
        <div className="presenter-ahead">
          <Ahead heading="Next" title={cues.nextTitle} caption={cues.nextCaption}>
            {hasPicture ? <NextPicture page={page} /> : null}
          </Ahead>
          <Ahead heading="You return to" title={cues.returnTitle} />
        </div>
        <section aria-label="This step">
          <div>
            <h2>{cues.title}</h2>
            <Paragraphs text={cues.caption} />
          </div>
          {cues.note ? (
            <div className="presenter-note">
              <h3>Note</h3>
              <Paragraphs text={cues.note} />
            </div>
          ) : null}
        </section>
        <Answer cues={cues} />
      </div>
    </div>
  )
}

function Position(): ReactElement {
  const title = useApp(titleHere)
  const step = useApp((s) =>
    placeOf(s) === 'lesson' || ['watch', 'account'].includes(s.mode.kind) ? progressLabel(s) : '',
  )
  return (
    <>
      <h1>{title}</h1>
      <LecturePlace />
      <span className="quiet">{step}</span>
    </>
  )
}

/** Says what covers the projected page, because the lecturer may stand with their back to it. */
function ClassScreen(): ReactElement {
  const canFillScreen = useCanFillScreen()
  const words = useApp((s) => {
    if (s.blank) return 'The projected screen is blank. Any key brings it back.'
    if (s.dialog === 'share' && s.presenting)
      return 'The class sees Share. The remote’s next press closes it.'
    if (s.dialog !== null) return 'A dialog covers the projected page.'
    if (s.menu) return 'A menu is open on the projected page. Choose with ↑, ↓ and Enter.'
    if (codeCoversPage(s)) return 'The class sees the code. Next or Back shows the step again.'
    if (!s.presenting) return 'Present has ended. Press P or the remote’s start button to go on.'
    if (isMapping(s)) return 'The map is still filling in, so further cases may appear.'
    return canFillScreen ? 'For full screen, click the lesson’s window and press F5.' : ''
  })
  return (
    <p className="presenter-status" role="status">
      {words}
    </p>
  )
}

function Answer({ cues }: { readonly cues: Cues }): ReactElement | null {
  const isRevealed = useApp((s) => answerHere(s) !== null)
  return cues.question ? (
    <section aria-label="The answer">
      <h3>{isRevealed ? 'Question, with its answer revealed' : 'Question'}</h3>
      <Paragraphs text={cues.question} />
      <p className="presenter-answer">
        Answer: <Bold text={literal(cues.answer)} />
      </p>
      <Paragraphs text={cues.reason} />
      <Paragraphs text={cues.feedback} />
    </section>
  ) : null
}

interface AheadProps {
  readonly heading: string
  readonly title: string
  readonly caption?: string
  readonly children?: ReactElement | null
}

function Ahead({ heading, title, caption = '', children }: AheadProps): ReactElement | null {
  return title || children ? (
    <section aria-label={heading}>
      <h3>{heading}</h3>
      {children}
      <p>
        <b>{title}</b>
      </p>
      <Paragraphs text={caption} />
    </section>
  ) : null
}

function Suggestions(): ReactElement | null {
  return useApp((s) => isOnPage(s) && allSuggestions(s).length > 0) ? (
    <section className="presenter-buttons presenter-suggestions" aria-label="Things to try">
      <h3>Things to try</h3>
      <SuggestionButtons select={allSuggestions} />
    </section>
  ) : null
}

function Controls(): ReactElement {
  const store = useAppStore()
  const isSharing = useApp((s) => s.dialog === 'share')
  const canReturn = useApp(
    (s) => s.mode.kind === 'experiment' || (isOnPage(s) && hasPassingValues(s)),
  )
  const { storyStep, show, resume } = store.getState()
  return (
    <footer className="presenter-buttons">
      <Button look="line" onClick={() => storyStep(-1)}>
        Back
      </Button>
      <Button look="solid" onClick={() => readOn(store.getState()) || storyStep(1)}>
        Next
      </Button>
      <PlaceSwitch />
      {canReturn ? (
        <Button look="line" onClick={() => resume()}>
          Back to the lesson
        </Button>
      ) : null}
      <Button look="line" onClick={() => show(isSharing ? null : 'share')}>
        {isSharing ? 'Close Share' : 'Share'}
      </Button>
    </footer>
  )
}

/** The timer starts when the window is first opened, and runs on while it is closed. */
const useTimer = create(() => ({ start: Date.now() }))

function ElapsedTime({ target }: { readonly target: Window }): ReactElement {
  const { start } = useTimer()
  const [now, setNow] = useState(Date.now)
  // The page's own timers slow down while another window covers it.
  useEffect(() => {
    const timer = target.setInterval(() => setNow(Date.now()), 500)
    return () => target.clearInterval(timer)
  }, [target])
  const seconds = Math.max(0, Math.floor((now - start) / 1000))
  return (
    <>
      <span className="mono presenter-time" role="timer" aria-label="Elapsed time">
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
      </span>
      <Button look="line" onClick={() => useTimer.setState({ start: Date.now() })}>
        Reset the timer
      </Button>
    </>
  )
}
