/** The lesson of the draft's last valid version. */
import { type KeyboardEvent, type ReactElement, useEffect, useState } from 'react'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { ActionMenu } from '../../experimenting/act/action-menu.tsx'
import { Announce } from '../../lesson/story/announce.tsx'
import { Announcements } from '../../lesson/story/announcements.tsx'
import { LessonPanel } from '../../lesson/story/lesson-panel.tsx'
import { PlaceMenu } from '../../lesson/story/place-switch.tsx'
import { MapPicture } from '../../screens/lesson.tsx'
import { NoticeBar } from '../../site/chrome/notice.tsx'
import { Spoken } from '../../site/chrome/spoken.tsx'
import { StopComparing } from '../../site/chrome/top-bar.tsx'
import { pressInPreview } from '../../site/keyboard/keyboard.ts'
import { DialogFailure } from '../../site/loading/boundary.tsx'
import { part } from '../../site/loading/part.tsx'
import { loadDialogs } from '../../site/loading/parts.ts'
import { showsMap } from '../../store/changes/what-if.ts'
import { StoreContext, useApp } from '../../store/context.ts'
import { startPlayback } from '../../store/playback/playback.ts'
import { LessonBar } from '../../views/transport/lesson-bar.tsx'
import { Picture } from '../../views/viewer/picture.tsx'
import { WithWords } from '../../views/viewer/picture-words.tsx'
import { RunProgress } from '../../views/viewer/run-progress.tsx'
import { Tabs } from '../../views/viewer/tabs.tsx'
import { preview, useChecked } from './session.ts'

const Dialogs = part(() => loadDialogs().then((its) => its.Dialogs), null, <DialogFailure />)
const { store } = preview

export function Preview(): ReactElement {
  const singleKeys = useApp((s) => s.singleKeys)
  useEffect(() => store.setState({ singleKeys }), [singleKeys])
  useEffect(() => {
    const stop = startPlayback(store)
    return () => {
      stop()
      store.getState().show(null)
      store.getState().play(false)
    }
  }, [])
  const onKeyDown = (event: KeyboardEvent): void => pressInPreview(store, event.nativeEvent)
  // The page would otherwise be read out again at each key that the author types.
  const [hasFocus, setHasFocus] = useState(false)
  return (
    <section
      className="editor-preview"
      aria-label="Preview"
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onFocus={() => setHasFocus(true)}
      onBlur={({ currentTarget, relatedTarget }) =>
        setHasFocus(currentTarget.contains(relatedTarget))
      }
    >
      <StoreContext value={store}>
        <Content />
        <Announce>{hasFocus ? <Announcements /> : null}</Announce>
      </StoreContext>
    </section>
  )
}

function Content(): ReactElement {
  const title = useApp((s) => s.document?.title)
  const dialog = useApp((s) => s.dialog)
  const isStale = useChecked((s) => s.isStale)
  const isMap = useApp(showsMap)
  const kind = useApp((s) => s.mode.kind)
  const isNarrow = useIsNarrow()
  if (title === undefined)
    return (
      <p className="picture-wait">
        {isStale ? 'The preview appears when the problem is corrected.' : 'Simulating…'}
      </p>
    )
  return (
    <div className="lesson-screen" data-mode="page" data-activity={kind} data-map={isMap}>
      <div className="preview-top">
        <h2>{title}</h2>
        {isStale ? <span className="badge loss">Showing the last valid version</span> : null}
        <StopComparing />
        {isNarrow ? <PlaceMenu /> : null}
      </div>
      <div className="picture-place">
        {isMap ? null : <Tabs isPreview />}
        {isMap ? (
          <MapPicture />
        ) : (
          <WithWords>
            <Picture />
          </WithWords>
        )}
        <ActionMenu />
        <RunProgress />
        <NoticeBar />
      </div>
      <LessonPanel />
      {isMap ? null : <LessonBar />}
      <Spoken />
      {dialog === null ? null : <Dialogs />}
    </div>
  )
}
