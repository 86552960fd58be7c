/** The challenges that a teacher has written in this browser. Each is stored as the link of its draft, whenever it is edited. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../analysis/cursors.ts'
import { cached } from '../../base/cached.ts'
import { changedParameters } from '../../document/parameters.ts'
import type { Annotation } from '../../document/schema/annotation-schema.ts'
import { decodeLink, encodeLink } from '../../share/link.ts'
import { USUAL_VIEW } from '../../share/state.ts'
import { withPurpose } from '../../share/students-challenge.ts'
import type { AppState, Store } from '../store/app-state.ts'
import '../store/links/own-document.ts'
import {
  preferenceKeys,
  readPreference,
  removePreference,
  writePreference,
} from '../store/memory.ts'
import { askForPersistentStorage } from '../store/persistent-storage.ts'
import { draftOf } from '../store/scenario.ts'
import { newChallengeId } from '../store/story/annotating.ts'
import { updateLectures } from './challenge-in-lectures.ts'

const PREFIX = 'challenge.'

export const NOT_STORED =
  'This browser’s storage is full or turned off, so the challenge is not saved. Keep your own copy of its link, from Share.'
export const BOTH_KEPT =
  'This browser has another version of this challenge. Both are kept, under Challenges in the gallery.'

export interface StoredChallenge {
  readonly key: string
  /** Milliseconds since 1970. */
  readonly editedAt: number
  readonly link: string
}

/** A stored value is the time of the last edit, followed by the link. */
function entryAt(key: string): StoredChallenge | null {
  const text = readPreference(key)
  if (text === null) return null
  return { key, editedAt: Number.parseInt(text, 10) || 0, link: text.replace(/^\d+/, '') }
}

/** The latest comes first. */
export const storedChallenges = (): StoredChallenge[] =>
  preferenceKeys(PREFIX)
    .flatMap((key) => entryAt(key) ?? [])
    .sort((a, b) => b.editedAt - a.editedAt)

function linkOfDraft({ document, authored, inputs, annotation }: AppState): string {
  if (!document || !inputs || !annotation) return ''
  return encodeLink({
    inputs: { ...inputs, parameters: changedParameters(document, inputs.parameters) },
    ...(authored && { document }),
    annotation,
    cursor: BEGIN,
    selection: null,
    view: USUAL_VIEW,
  })
}

/** What an author edits. The scenario's revision and the run's length can change without them. */
function editsIn(link: string): unknown {
  const decoded = decodeLink(link, 'ourselves')
  if (!decoded.ok) return link
  const { revision, horizonNs, ...run } = decoded.state.inputs
  return [decoded.state.annotation, run]
}

/** For each draft that this tab has edited, the link that was stored afterwards. That is an earlier one if the storage is full. */
const storedAfter = new WeakMap<Annotation, string | undefined>()

/** Whether the storage has a version that the draft on screen does not come from, such as another tab's or another computer's. */
function isOtherVersion(state: AppState, { link }: StoredChallenge): boolean {
  if (state.annotation && storedAfter.get(state.annotation) === link) return false
  return !dequal(editsIn(link), editsIn(linkOfDraft(state)))
}

function entryOf({ annotation }: AppState): StoredChallenge | null {
  const id = annotation?.challenge?.id
  return id === undefined ? null : entryAt(PREFIX + id)
}

/** Shows and stores `draft`, which an edit has made of the draft in `before`. It gets a new id rather than overwrite another version. */
function keep(store: StoreApi<Store>, before: AppState, draft: Annotation): void {
  if (!draft.challenge) return
  const stored = entryOf(before)
  const isCopy = stored !== null && isOtherVersion(before, stored)
  const id = (!isCopy && draft.challenge.id) || newChallengeId()
  const named = { ...draft, challenge: { ...withPurpose(draft.challenge), id } }
  const annotation = dequal(named, draft) ? draft : named
  if (annotation !== store.getState().annotation) store.setState({ annotation })
  const { notice, notify } = store.getState()
  const link = linkOfDraft(store.getState())
  writePreference(PREFIX + id, `${Date.now()}${link}`)
  const written = entryAt(PREFIX + id)?.link
  storedAfter.set(annotation, written)
  if (written === link) askForPersistentStorage()
  const sentence = written !== link ? NOT_STORED : isCopy && BOTH_KEPT
  if (sentence && sentence !== notice?.sentence) notify({ sentence })
  updateLectures(store, before)
}

export function editChallenge(store: StoreApi<Store>, changes: Partial<Annotation>): void {
  const before = store.getState()
  const draft = draftOf(before)
  if (draft) keep(store, before, { ...draft, ...changes })
}

const followRuns = cached((store: StoreApi<Store>) =>
  store.subscribe((state, before) => {
    const draft = draftOf(state)
    // A link that is opened brings an annotation of its own, and so stores nothing.
    if (draft && draft === before.annotation && state.inputs !== before.inputs)
      keep(store, before, draft)
  }),
)

/** From now on, a change of a draft's faults or parameters is an edit too, also while another pane covers the form. */
export function storeChangedRuns(store: StoreApi<Store>): void {
  followRuns(store)
}

/** Deletes the draft on screen from the storage, unless that has another version. Returns a function that stores it again. */
export function deleteChallenge(state: AppState): () => void {
  const stored = entryOf(state)
  if (!stored || isOtherVersion(state, stored)) return () => undefined
  removePreference(stored.key)
  return () => writePreference(stored.key, `${stored.editedAt}${stored.link}`)
}
