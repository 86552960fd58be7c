/** The entries of the More menu, in groups. */

import type { ReactElement } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { encodeStudentsLink } from '../../../sharing/links/link.ts'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { isNarrowWindow } from '../../drawing/controls/use-narrow.ts'
import { hasSuggestionsButton, hasUnseenSuggestions } from '../../lesson/story/suggestions.tsx'
import type { Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { onlyTab } from '../../store/inside/level-here.ts'
import { linkOf } from '../../store/links/link.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { useWordsOpen } from '../../store/pictures/words-open.ts'
import { hasWire, hasWireTab } from '../../store/runs/on-screen.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import {
  apartFromLecture,
  draftOf,
  isAssessed,
  isAuthorsChallenge,
  isRound,
  showsCode,
} from '../../store/scenario.ts'
import { draftChallenge, finishDraft } from '../../store/story/annotating.ts'
import { newChallenge } from '../../teaching/annotate/new-challenge.ts'
import { addsAllPages, addToCurrentLecture } from '../../teaching/lecture/adding.ts'
import { editingLabel, editLecture, openOwnLecture } from '../../teaching/lecture/editing.ts'
import { OPEN_ORIGINAL, originalLecture } from '../../teaching/lecture/original.ts'
import { hasRoomForOutline, offersOutline } from '../../teaching/lecture/outline-form.ts'
import { useLecture } from '../../teaching/lecture/stored-lecture.ts'
import { fileStem, textForEditor } from '../../teaching/share/files.ts'
import { forStudents, linkOnScreen, withoutLecture } from '../../teaching/share/students-work.ts'
import { editText } from '../loading/edit-text.ts'

/** False if it does not apply. */
type Item = readonly [label: string, act: () => unknown] | false

/** A narrow header has no room for these buttons. */
function headerItems({ getState, setState }: StoreApi<Store>): Item[] {
  const state = getState()
  const isPage = !state.embed && !state.presenting
  const showCode = (): void => {
    state.setPane('story')
    setState({ code: true })
  }
  return [
    isPage && ['Share', () => state.show('share')],
    isPage && ['Present', () => state.present(true)],
    state.embed && [
      'Open in a new tab',
      () => window.open(location.pathname + linkOf(state), '_blank', 'noopener'),
    ],
    state.document?.protocol !== undefined && !showsCode(state) && ['Code', showCode],
  ]
}

function runItems(state: Store): Item[] {
  const { presenting } = state
  // On a phone the column's last buttons lie out of sight, below the story's.
  const isNarrow = isNarrowWindow()
  const showsLessonButtons =
    !isNarrow &&
    placeOf(state) === 'lesson' &&
    (presenting || (state.pane === 'story' && !showsCode(state)))
  const showsTabs = state.mode.kind !== 'map' && !onlyTab(state)
  return [
    hasUnseenSuggestions(state) &&
      !(showsLessonButtons && hasSuggestionsButton(state)) && [
        'Things to try',
        () => state.listSuggestions(true),
      ],
    (isNarrow || presenting) && ['Parameters', () => state.setPane('parameters')],
    // The results are those of the whole run, so opening them would leave a level of Look inside.
    ['Results and events', () => state.setPane(state.inside ? 'events' : 'run')],
    showsTabs && hasWire(state) && !hasWireTab(state) && ['Wire', () => state.setTab('wire')],
    state.mode.kind !== 'map' && ['The picture in words', () => useWordsOpen.setState(true, true)],
    !presenting && !showsLessonButtons && ['Notes', () => state.setPane('about')],
  ]
}

/** The marking page has this link in its address, so it is the students' copy. */
function linkToMark(state: Store): StudentsAddress {
  const link = linkOnScreen(apartFromLecture(state))
  return encodeStudentsLink(link && withoutLecture(forStudents(link, WITHOUT_NOTES)))
}

const COPY_OF_STEPS =
  'This copy has your pages as students get them. Your notes and skipped pages stay in your lecture.'

const COPY_OF_SCENARIO =
  'This copy has the scenario alone. What you have written, moved or skipped stays in your lecture.'

const COPY_FOR_CREDIT =
  'This copy lacks your explanation, and students could edit it. For credit, share the challenge itself, from Test yourself in the gallery.'

function whatCopyLacks({ annotation, lecture }: Store): string | undefined {
  if (annotation?.challenge?.purpose === 'credit') return COPY_FOR_CREDIT
  return lecture?.id && (annotation?.steps[0] ? COPY_OF_STEPS : COPY_OF_SCENARIO)
}

function openInEditor(state: Store): void {
  const sentence = whatCopyLacks(state)
  try {
    editText(state, `${fileStem(state)}.json`, textForEditor(state), sentence)
  } catch (error) {
    state.notify({ sentence: (error as Error).message })
  }
}

const COPY_OF_CHALLENGE =
  'You are editing a copy. To change your lecture, add the copy to it, and remove the earlier challenge.'

function challengeLabel(state: Store): string {
  if (!state.annotation?.challenge) return 'Make a challenge'
  return isAuthorsChallenge(state) ? 'Edit your challenge' : 'Edit this challenge'
}

export function teachingItems(store: StoreApi<Store>): Item[] {
  const state = store.getState()
  if (state.embed) return []
  if (state.presenting) return [['Share, with a QR code', () => state.show('share')]]
  const mark = (): void => {
    if (finishDraft(store)) state.openMarking(linkToMark(store.getState()))
  }
  const showOutline = (): void => store.setState({ showsOutline: true })
  const editCopy = (): Promise<void> => editLecture(store, { says: '' }).then(showOutline)
  const isOwnLecture = useLecture
    .getState()
    .entries.some(({ id }) => id !== undefined && id === state.lecture?.id)
  const isAssignment = state.challenge !== null || state.document?.exercise !== undefined
  const openForm = (): void => {
    draftChallenge(store, newChallenge(store.getState()))
    if (isOwnLecture && state.annotation?.challenge && !isAuthorsChallenge(state))
      state.notify({ sentence: COPY_OF_CHALLENGE })
  }
  const isFinished = !draftOf(state)
  const original = originalLecture(state)
  const hasAuthor = state.lecture !== null || (state.annotation !== null && !isAssignment)
  return [
    offersOutline(state) && !hasRoomForOutline() && ['Outline', showOutline],
    original !== undefined && [OPEN_ORIGINAL, () => openOwnLecture(store, original)],
    isFinished && hasAuthor && !isOwnLecture && [editingLabel(state), editCopy],
    isFinished &&
      !isRound(state) &&
      !isAssessed(state) && [challengeLabel(state), () => whenReady(store, openForm)],
    isFinished &&
      !isOwnLecture && [
        addsAllPages(state) ? 'Add all pages to your lecture' : 'Add to your lecture',
        () => addToCurrentLecture(store),
      ],
    // A user's own scenario is edited as its lines. Its JSON would be the whole lesson, with that lesson's challenges.
    isFinished &&
      !isAssessed(state) &&
      !state.ownScenario && ['Open in the editor', () => openInEditor(state)],
    (isAssignment || isAuthorsChallenge(state)) && ['Mark a class', mark],
  ]
}

export function Items({ onChoose }: { readonly onChoose: () => void }): ReactElement[] {
  const store = useAppStore()
  const state = useApp((s) => s)
  const help: Item[] = [['Keys and help', () => state.show('keys')]]
  const run = [...(isNarrowWindow() ? headerItems(store) : []), ...runItems(state)]
  return Object.entries({ run, teaching: teachingItems(store), help }).map(([group, items]) => (
    <div key={group}>
      {items
        .filter((item) => item !== false)
        .map(([label, act]) => (
          <Button
            key={label}
            onClick={() => {
              onChoose()
              act()
            }}
          >
            {label}
          </Button>
        ))}
    </div>
  ))
}
