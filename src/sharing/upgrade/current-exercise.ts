/** A link, file or draft may hold an earlier release's copy of a library exercise. The page and marking both renew it. */
import type { Exercise, ScenarioDocument } from '../../scenario/document/document.ts'

/** The exercises that were released without `marking`, by their tasks, because a draft keeps no id. */
const RELEASED = new Map([
  [
    'Write on_post, so that every member delivers the posts in causal order.',
    'repair-causal-multicast',
  ],
  ['Two proposers can decide differently. Find out why, and repair it.', 'repair-paxos'],
  ['Write on_request_vote, so that every term has at most one leader.', 'repair-raft-election'],
  [
    'Two processes can be in the critical section at once. Find out why, and repair it.',
    'repair-ricart-agrawala',
  ],
  ['The replicas converge, but they lose clicks. Make every click count.', 'repair-counter'],
  [
    'The resolver can use an address long after it has changed. Bound its staleness by the TTL.',
    'repair-name-cache',
  ],
])

/** What the student is asked. A later release may mark the same task better. */
export const taskOf = (exercise: Exercise | undefined): string =>
  JSON.stringify(exercise && [exercise.goal, exercise.hint, exercise.starter, exercise.locked])

/** Returns the given exercise itself, unless the library marks the same task better. A teacher's own `marking` stays. */
export async function currentExercise(
  exercise: Exercise,
  findScenario: (
    id: string,
  ) => ScenarioDocument | undefined | Promise<ScenarioDocument | undefined>,
): Promise<Exercise> {
  const id = exercise.marking ? undefined : RELEASED.get(exercise.goal)
  const library = id === undefined ? undefined : (await findScenario(id))?.exercise
  return library && taskOf(library) === taskOf(exercise) ? library : exercise
}
