/** The outline beside the page, or in a dialog if the window has no room for that. */

import { type KeyboardEvent, type ReactElement, useEffect, useRef } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useKeptFocus } from '../../drawing/controls/focus.ts'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { useKeepingSentence } from '../../store/own-work/sentences.ts'
import { addAllPages, addWhatIsOnScreen } from './adding.ts'
import { type Direction, historyOf, useEdits } from './edit-history.ts'
import {
  deleteLectureHere,
  editingLabel,
  editLecture,
  followStorage,
  openOwnLecture,
  undoOrRedo,
} from './editing.ts'
import { saveLecture } from './lecture-file.ts'
import { canAddAllPages } from './new-steps.ts'
import { OPEN_ORIGINAL, originalLecture } from './original.ts'
import { minutesOf, type Row, shownRows } from './outline.ts'
import { type OutlineForm, useShowsFields } from './outline-form.ts'
import { outlineHere } from './outline-here.ts'
import { PageList } from './page-list.tsx'
import { LECTURES, useLecture } from './stored-lecture.ts'
import { TypedField } from './typed-field.tsx'
import { useUndoKeys } from './undo-keys.ts'
import { useIsOwnLecture, useRows } from './use-rows.ts'

const lengthOf = (rows: readonly Row[]): string =>
  `${count(shownRows(rows).length, 'page')}, about ${count(minutesOf(rows), 'minute')}`

/** It is also mounted while it is closed, to keep a stored lecture up to date. */
export function OutlinePane({ form }: { readonly form: OutlineForm }): ReactElement | null {
  const store = useAppStore()
  const lecture = useApp((s) => s.lecture)
  const lectures = useLecture((state) => state.entries)
  useEffect(() => {
    if (lecture && lectures.length > 0) followStorage(store)
  }, [store, lecture, lectures])
  const [isOwn, showsFields] = [useIsOwnLecture(), useShowsFields()]
  useUndoKeys(isOwn && (form !== 'closed' || showsFields))
  const close = (): void => store.setState({ showsOutline: false })
  if (form === 'closed') return null
  if (form === 'column') return <Outline onClose={close} />
  return (
    <Dialog title="Outline" focusesClose onClose={close}>
      <Outline onJump={close} />
    </Dialog>
  )
}

/** ↑ and ↓ go from row to row. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const row = (event.target as HTMLElement).closest('li')?.querySelector('.outline-row')
  const isTyping = (event.target as HTMLElement).matches('input, textarea')
  if (by === undefined || event.altKey || isTyping || !row) return
  event.preventDefault()
  const all = [...event.currentTarget.querySelectorAll<HTMLElement>('.outline-row')]
  all[all.indexOf(row as HTMLElement) + by]?.focus()
}

function Outline({
  onClose,
  onJump,
}: {
  readonly onClose?: () => void
  readonly onJump?: () => void
}): ReactElement {
  const store = useAppStore()
  const { rows, here } = useRows()
  const isOwn = useIsOwnLecture()
  const isShared = useApp((s) => s.lecture !== null) && !isOwn
  const title = useApp((s) => outlineHere(s).title)
  // On a phone, the library's outline is only a list for jumping.
  const isEditable = isOwn || (!isShared && onClose !== undefined)
  const label = useApp(editingLabel)
  const pane = useRef<HTMLElement>(null)
  useKeptFocus(pane)
  const close = (): void => {
    document.querySelector<HTMLElement>('.outline-button')?.focus()
    onClose?.()
  }
  return (
    <nav className="outline" aria-label="Outline" ref={pane} tabIndex={-1} onKeyDown={moveFocus}>
      <div className="outline-head">
        {isOwn ? <Name /> : <b>{title}</b>}
        <p>{rows.length > 0 ? lengthOf(rows) : 'Loading…'}</p>
        {isOwn ? <HistoryButton direction="undo" /> : null}
        {isOwn ? <HistoryButton direction="redo" /> : null}
        {onClose ? <Button onClick={close}>Close</Button> : null}
      </div>
      <PageList rows={rows} here={here} isEditable={isEditable} isOwn={isOwn} onJump={onJump} />
      <div className="outline-foot">
        {isEditable ? (
          <>
            <Button look="line" onClick={() => store.getState().show('lecture')}>
              Add a lesson
            </Button>
            <Button look="line" onClick={() => addWhatIsOnScreen(store)}>
              Add what is on screen
            </Button>
          </>
        ) : (
          <>
            <OpenOriginal />
            <Button look="line" onClick={() => editLecture(store, { says: '' })}>
              {label}
            </Button>
          </>
        )}
        {isEditable || !isShared ? <AddAllPages /> : null}
        {isOwn ? <Keeping /> : null}
      </div>
    </nav>
  )
}

function OpenOriginal(): ReactElement | null {
  const store = useAppStore()
  useLecture((state) => state.entries)
  const original = originalLecture({ lecture: useApp((s) => s.lecture) })
  return original ? (
    <Button look="solid" onClick={() => openOwnLecture(store, original)}>
      {OPEN_ORIGINAL}
    </Button>
  ) : null
}

function AddAllPages(): ReactElement | null {
  const store = useAppStore()
  return useApp(canAddAllPages) ? (
    <Button look="line" onClick={() => addAllPages(store)}>
      Add all pages
    </Button>
  ) : null
}

function Name(): ReactElement {
  const store = useAppStore()
  return (
    <TypedField
      label="Your lecture"
      placeholder="Untitled"
      value={useApp((s) => s.lecture?.title ?? '')}
      maxLength={TEXT_LIMITS.title}
      onChange={(title) => editLecture(store, { title, field: 'title', says: '' })}
    />
  )
}

const HISTORY_BUTTONS = {
  undo: { text: 'Undo', label: 'Undo the last edit', keys: 'Control+Z Meta+Z' },
  redo: { text: 'Redo', label: 'Redo the edit', keys: 'Control+Shift+Z Meta+Shift+Z Control+Y' },
} as const

function HistoryButton({ direction }: { readonly direction: Direction }): ReactElement {
  const store = useAppStore()
  const id = useApp((s) => s.lecture?.id)
  const stored = useLecture(({ entries }) => entries.find((each) => each.id === id))
  const versions = historyOf(stored, useEdits())[direction]
  const { text, label, keys } = HISTORY_BUTTONS[direction]
  return (
    <Button
      aria-label={label}
      aria-keyshortcuts={keys}
      aria-disabled={versions.length === 0}
      onClick={() => undoOrRedo(store, direction)}
    >
      {text}
    </Button>
  )
}

function Keeping(): ReactElement {
  const store = useAppStore()
  const isSaved = useLecture((state) => state.isSaved)
  const saveFile = (): void => {
    const announcement = `${saveLecture(outlineHere(store.getState()))} was sent to your downloads.`
    store.setState({ announcement })
  }
  return (
    <>
      <p className={isSaved ? undefined : 'outline-problem'}>{useKeepingSentence(LECTURES)}</p>
      <Button onClick={saveFile}>Save your own copy</Button>
      <Button onClick={() => deleteLectureHere(store)}>Delete the lecture</Button>
    </>
  )
}
