import type { Annotation } from '../../document/schema/annotation-schema.ts'
import type { OwnLecture } from '../../share/lecture.ts'

interface Shared {
  readonly annotation?: Annotation | null
  readonly lecture?: OwnLecture | null
}

/**
 * A challenge that began as a lesson still holds the lesson's steps, answers and runs, which may give its solution away.
 * They stay in the teacher's own address, but are left out when the challenge is shared, exported or added to a lecture.
 */
function withoutSteps<T extends Shared>(state: T): T {
  const { title = '', challenge, run } = state.annotation ?? {}
  if (!challenge || !run) return state
  return { ...state, annotation: { title, steps: [], takeaway: '', challenge, run } }
}

/** A lecture is shared without its id, so its link shows this version even in its author's browser. */
export function forStudents<T extends Shared>(state: T): T {
  if (state.lecture?.id === undefined) return withoutSteps(state)
  const { id: _, ...lecture } = state.lecture
  return withoutSteps({ ...state, lecture })
}
