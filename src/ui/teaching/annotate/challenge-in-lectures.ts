/** A lecture holds a link to its author's challenge. It follows the edits, so that students never get an earlier purpose or goal. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import type { Annotation } from '../../../scenario/document/schema/annotation-schema.ts'
import {
  type LectureContents,
  type LecturePart,
  lecturePart,
} from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { withAnnotation } from '../../store/links/link.ts'
import { finishedChallenge } from '../../store/story/annotating.ts'
import { decodedPart } from '../../store/story/lecture-part.ts'
import { historyOf, recordEdit } from '../lecture/edit-history.ts'
import { save } from '../lecture/editing.ts'
import { challengeTitle } from '../lecture/outline.ts'
import { storedLectures } from '../lecture/stored-lecture.ts'

const challengeOf = (part: LecturePart): Annotation['challenge'] =>
  decodedPart(part)?.annotation?.challenge

/** The draft on screen as a part of a lecture. Null while it is incomplete. */
function partOfDraft(state: AppState): LecturePart | null {
  const [{ document, authored }, annotation] = [state, finishedChallenge(state)]
  if (!document || !annotation) return null
  const result = withAnnotation({ document, authored }, annotation)
  const challenge = result.ok && result.source.document.challenges?.[0]
  if (!challenge) return null
  const link = encodeLink({
    inputs: startOf(result.source.document, challenge),
    ...(authored && { document }),
    annotation,
    challenge: challenge.id,
    cursor: BEGIN,
    selection: null,
    view: USUAL_VIEW,
  })
  return lecturePart(challengeTitle(challenge.goal), link)
}

/** What an author edits. The run's length can change without them. */
function editsIn(part: LecturePart): unknown {
  const { title, challenge, run } = decodedPart(part)?.annotation ?? {}
  return [title, challenge, run?.switches, run?.seed, run?.interventions]
}

/** For each draft, the last complete version that it comes from. A draft is incomplete while a field is being retyped. */
const lastComplete = new WeakMap<Annotation, LecturePart>()

/** A name that the lecturer has given the challenge's page stays. */
function replaceParts(
  store: StoreApi<Store>,
  lecture: LectureContents,
  isReplaced: (part: LecturePart) => boolean,
  edited: LecturePart,
): void {
  const lessons = lecture.lessons.map((part) => {
    if (!isReplaced(part)) return part
    const isRenamed = part.title !== challengeTitle(challengeOf(part)?.goal ?? '')
    return { ...part, ...edited, ...(isRenamed && { title: part.title }) }
  })
  const { undo, redo } = historyOf(lecture)
  const kept = save(store, { ...lecture, lessons })
  // The lecture's earlier edits can be undone only if this one is among them.
  if (undo.length + redo.length > 0) recordEdit({ lecture, row: undefined }, kept, 'challenge')
}

/**
 * Carries an edit of the draft in `before` into each stored lecture that holds the same version. A lecture with another
 * version, such as one that was edited on another computer, keeps it, and the author is told.
 */
export function updateLectures(store: StoreApi<Store>, before: AppState): void {
  const state = store.getState()
  const [draft, former] = [state.annotation, before.annotation]
  if (!draft || !former) return
  const known = lastComplete.get(former)
  const id = (known ? challengeOf(known) : former.challenge)?.id
  const hasChallenge = (part: LecturePart): boolean =>
    id !== undefined && challengeOf(part)?.id === id
  const lectures = storedLectures().filter(({ lessons }) => lessons.some(hasChallenge))
  if (lectures.length === 0) return
  const previous = known ?? partOfDraft(before)
  const edited = partOfDraft(state) ?? previous
  if (!edited) return
  lastComplete.set(draft, edited)
  const isSameVersion = (part: LecturePart): boolean =>
    previous !== null && dequal(editsIn(part), editsIn(previous))
  for (const lecture of lectures)
    if (lecture.lessons.some(isSameVersion)) replaceParts(store, lecture, isSameVersion, edited)
  const other = lectures.find(({ lessons }) => !lessons.some(isSameVersion))
  if (!other) return
  const sentence = `Your lecture “${other.title || 'Untitled'}” has another version of this challenge, and keeps it. To change that one, edit it from its page in the lecture.`
  if (sentence !== state.notice?.sentence) state.notify({ sentence })
}
