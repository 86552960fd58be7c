/** A lecture holds a link to its author's challenge. It follows the edits, so that students never get an earlier purpose or goal. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../analysis/cursors.ts'
import type { Annotation } from '../../document/schema/annotation-schema.ts'
import { startOf } from '../../search/results/challenge.ts'
import { type LecturePart, lecturePart } from '../../share/lecture.ts'
import { encodeLink } from '../../share/link.ts'
import { USUAL_VIEW } from '../../share/state.ts'
import { save } from '../lecture/editing.ts'
import { challengeTitle } from '../lecture/outline.ts'
import { storedLectures } from '../lecture/stored-lecture.ts'
import type { AppState, Store } from '../store/app-state.ts'
import { withAnnotation } from '../store/links/link.ts'
import { finishedChallenge } from '../store/story/annotating.ts'
import { decodedPart } from '../store/story/lecture-part.ts'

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

/** Puts the draft on screen into each stored lecture that has this challenge. A name that the lecturer has given its page stays. */
export function updateLectures(store: StoreApi<Store>, id: string): void {
  const hasChallenge = (part: LecturePart): boolean => challengeOf(part)?.id === id
  const lectures = storedLectures().filter(({ lessons }) => lessons.some(hasChallenge))
  const edited = lectures.length > 0 && partOfDraft(store.getState())
  if (!edited) return
  const updated = (part: LecturePart): LecturePart => {
    const isRenamed = part.title !== challengeTitle(challengeOf(part)?.goal ?? '')
    return { ...part, ...edited, ...(isRenamed && { title: part.title }) }
  }
  for (const lecture of lectures) {
    const lessons = lecture.lessons.map((part) => (hasChallenge(part) ? updated(part) : part))
    save(store, { ...lecture, lessons })
  }
}
