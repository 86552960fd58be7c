/** A round of practice: a few questions of a lesson's pool, made into an ordinary lesson. */
import { groupBy } from '../../../base/group-by.ts'
import type { ScenarioDocument } from '../document.ts'
import { withExamples } from '../rules/rule-runs.ts'
import type { Pool, PoolQuestion } from './practice.ts'

export const ROUND_LENGTH = 5

/** A question is named by its own id, or by its situation's. */
export const findQuestion = (pool: Pool, id: string): PoolQuestion | undefined =>
  pool.find(({ name, step }) => id === name || id === step.id)

const runOf = ({ run, prediction }: PoolQuestion): string =>
  JSON.stringify([run.overrides, run.seed, prediction.interventions ?? run.interventions])

const preferring = (pool: Pool, isWanted: (question: PoolQuestion) => boolean): Pool =>
  pool.some(isWanted) ? pool.filter(isWanted) : pool

/**
 * Draws an answer first and then a situation that has it, so that the commonest answer is no better a guess than any other.
 * No two questions share a run. While it can, it avoids those in `seen`, whose last are the most recent, and then an answer that the round has.
 */
export function drawRound(pool: Pool, random: () => number, seen: readonly string[] = []): Pool {
  const pick = <Item>(items: readonly Item[]): Item =>
    items[Math.floor(random() * items.length)] as Item
  const round: PoolQuestion[] = []
  while (round.length < ROUND_LENGTH) {
    const left = pool.filter((each) => !round.map(runOf).includes(runOf(each)))
    const unseen = preferring(left, ({ step }) => !seen.includes(step.id))
    const older = preferring(unseen, ({ step }) => !seen.slice(-ROUND_LENGTH).includes(step.id))
    const varied = preferring(older, ({ group }) => round.every((each) => each.group !== group))
    const groups = [...groupBy(varied, ({ group }) => group).values()]
    if (groups.length === 0) break
    round.push(pick(pick(groups)))
  }
  return round
}

export function practiceRound(lesson: ScenarioDocument, questions: Pool): ScenarioDocument {
  // These parts were written for the lesson's own runs.
  const { suggestions, outcomes, challenges, whatIf, notes, rules, ...kept } = lesson
  return {
    ...kept,
    ...(rules && { rules: withExamples(lesson, rules) }),
    subtitle: 'Practice',
    asks: 'Practice on runs that the lesson does not show',
    runs: questions.map(({ run }) => run),
    story: questions.map(({ step }) => step),
    predictions: questions.map(({ prediction }) => prediction),
    takeaway: { title: 'The end of the round', text: 'That was the last question.' },
  }
}
