/** The challenges that a teacher has written in this browser. Each is stored as the link of its draft, whenever it is edited. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { cached } from '../../../base/cached.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import type { Annotation } from '../../../scenario/document/schema/annotation-schema.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { withPurpose } from '../../../sharing/links/students-challenge.ts'
import { CHALLENGE_PREFIX, separateChallenges } from '../../../sharing/upgrade/former-storage.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { readLink } from '../../store/links/link.ts'
import '../../store/links/own-document.ts'
import { preferenceKeys, readPreference } from '../../store/memory.ts'
import { newId } from '../../store/new-id.ts'
import { BrowserStore } from '../../store/own-work/browser-store.ts'
import { notStored } from '../../store/own-work/sentences.ts'
import { versionOfLink } from '../../store/own-work/versions.ts'
import { draftOf } from '../../store/scenario.ts'
import { updateLectures } from './challenge-in-lectures.ts'

export const BOTH_KEPT =
  'This browser has another version of this challenge. Both are kept, under Challenges in the gallery.'

export interface StoredChallenge {
  readonly id: string
  readonly link: string
}

const withId = (draft: Annotation, id: string): Annotation =>
  draft.challenge ? { ...draft, challenge: { ...withPurpose(draft.challenge), id } } : draft

export const CHALLENGES = new BrowserStore<StoredChallenge>({
  noun: 'challenge',
  advice: 'The gallery lists it under Test yourself. To be safe, keep your own link, from Share.',
  key: 'challenges',
  unsavedKey: 'unsaved-challenges',
  read(stored) {
    const { id, link } = Object(stored)
    return typeof id === 'string' && typeof link === 'string' ? { id, link } : null
  },
  versionOf: ({ link }) => versionOfLink(link),
  // Students see the title, so a copy keeps it. The gallery tells the two apart by their times.
  copyOf({ link }, id) {
    const decoded = decodeLink(link, 'ourselves')
    if (!decoded.ok || !decoded.state.annotation) return { id, link }
    const annotation = withId(decoded.state.annotation, id)
    return { id, link: encodeLink({ ...decoded.state, annotation }) }
  },
  former: {
    prefix: CHALLENGE_PREFIX,
    entries: () => separateChallenges(preferenceKeys(CHALLENGE_PREFIX), readPreference),
  },
})

/** The latest comes first. */
export function storedChallenges(): StoredChallenge[] {
  const { entries, editedAt } = CHALLENGES.latest()
  return entries.toReversed().sort((a, b) => (editedAt[b.id] ?? 0) - (editedAt[a.id] ?? 0))
}

export async function openChallenge(store: StoreApi<Store>, id: string): Promise<void> {
  const { openRun, notify } = store.getState()
  const stored = CHALLENGES.find(id)
  if (!stored) return notify({ sentence: 'This challenge has been deleted.' })
  const read = await readLink(stored.link, findScenario, 'ourselves')
  if (read.ok) openRun(read.opening)
  else notify(read)
}

/** The draft on screen as it would be stored. */
function entryOf({
  document,
  authored,
  inputs,
  annotation,
}: AppState): StoredChallenge | undefined {
  const id = annotation?.challenge?.id
  if (!document || !inputs || !annotation || id === undefined) return undefined
  const link = encodeLink({
    inputs: { ...inputs, parameters: changedParameters(document, inputs.parameters) },
    ...(authored && { document }),
    annotation,
    cursor: BEGIN,
    selection: null,
    view: USUAL_VIEW,
  })
  return { id, link }
}

/** Shows and stores `draft`, which an edit has made of the draft in `before`. It gets a new id rather than overwrite another version. */
function keep(store: StoreApi<Store>, before: AppState, draft: Annotation): void {
  const named = withId(draft, draft.challenge?.id ?? newId())
  const [edited, base] = [entryOf({ ...store.getState(), annotation: named }), entryOf(before)]
  if (!edited) return
  const { id } = CHALLENGES.keepEdit(edited, base)
  const kept = withId(draft, id)
  const annotation = dequal(kept, draft) ? draft : kept
  if (annotation !== store.getState().annotation) store.setState({ annotation })
  const { notice, notify } = store.getState()
  const sentence = CHALLENGES.latest().isSaved
    ? id !== edited.id && BOTH_KEPT
    : notStored(CHALLENGES)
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
    if (!draft || draft !== before.annotation || state.inputs === before.inputs) return
    // A run that is merely made longer is no edit.
    const shown = entryOf(state)
    if (!shown || !CHALLENGES.isSame(shown, entryOf(before))) keep(store, before, draft)
  }),
)

/** From now on, a change of a draft's faults or parameters is an edit too, also while another pane covers the form. */
export function storeChangedRuns(store: StoreApi<Store>): void {
  followRuns(store)
}

/** Deletes the draft on screen from the storage, unless that has another version. Returns a function that stores it again. */
export function deleteChallenge(state: AppState): () => void {
  const shown = entryOf(state)
  return !shown || CHALLENGES.hasOtherThan(shown.id, shown)
    ? () => undefined
    : CHALLENGES.delete(shown.id)
}
