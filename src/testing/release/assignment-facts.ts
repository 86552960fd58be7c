/** What a teacher's challenge or exercise asks, and how its answers are marked. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { marksOf } from './sections.ts'

export function assignmentFacts({ exercise, challenges }: ScenarioDocument): object {
  if (exercise) {
    const { goal, hint, locked, starter, budget } = exercise
    return { goal, hint, locked, starter, budget }
  }
  const [{ goal, hint, explanation = null, showMe = true, budget }] = challenges
  return { goal, hint, explanation, showMe, budget }
}

export const markFacts = async (link: string, list: string): Promise<object[]> =>
  (await marksOf({ link, list })).map(({ name, verdict, definitionChanged }) => ({
    name,
    verdict,
    definitionChanged,
  }))
