/** Offers an author their own lecture or challenge, when its students' copy has opened. */
import type { StoreApi } from 'zustand/vanilla'
import { decodeLink } from '../../../sharing/links/link.ts'
import type { AppState, Notice, Store } from '../../store/app-state.ts'
import { openOwnLecture } from '../lecture/editing.ts'
import { OPEN_ORIGINAL, originalLecture } from '../lecture/original.ts'
import { storedLecture } from '../lecture/stored-lecture.ts'
import { openChallenge, type StoredChallenge, storedChallenges } from './stored-challenges.ts'

/** A student's answer, which a teacher opens to mark it, is not a way back to the form. */
function originalChallenge({ annotation, inputs, lecture }: AppState): StoredChallenge | undefined {
  if (lecture || !annotation?.challenge || inputs?.interventions.length !== 0) return undefined
  return storedChallenges().find(({ link }) => {
    const decoded = decodeLink(link, 'ourselves')
    if (!decoded.ok || decoded.state.inputs.scenario !== inputs.scenario) return false
    const { title, challenge } = decoded.state.annotation ?? {}
    return challenge?.goal === annotation.challenge?.goal || (title && title === annotation.title)
  })
}

function offerOf(store: StoreApi<Store>): Notice | undefined {
  const state = store.getState()
  const [lecture, challenge] = [originalLecture(state), originalChallenge(state)]
  if (lecture)
    return {
      sentence: `This is the students’ copy. This browser has your own lecture “${lecture.title || 'Untitled'}”, with your notes.`,
      action: {
        label: OPEN_ORIGINAL,
        run: () => openOwnLecture(store, storedLecture(lecture.id) ?? lecture),
      },
    }
  return (
    challenge && {
      sentence: 'This is the students’ copy. This browser has your own challenge.',
      action: { label: 'Open your challenge', run: () => openChallenge(store, challenge.id) },
    }
  )
}

/** A notice about the link itself comes first. */
export function offerOriginal(store: StoreApi<Store>): void {
  const [offer, { notice, notify }] = [offerOf(store), store.getState()]
  if (offer && !notice) notify(offer)
}
