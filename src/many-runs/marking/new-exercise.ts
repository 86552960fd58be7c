/** Tries an exercise before it is handed out: its starter must fail, its solution must pass, and empty answers should fail. */
import type { Exercise, ScenarioDocument } from '../../scenario/document/document.ts'
import { lockProblem } from '../../simulation/protocol/exercise.ts'
import { PROTOCOL_LIMITS } from '../../simulation/protocol/model.ts'
import { CHECK_RUNS, type CheckResult, DEFAULT_BUDGET } from '../search/results/check.ts'
import { emptyAnswers } from './empty-answers.ts'
import { answerDocument, failureOf } from './exercise.ts'

/** `what` names the code that is checked, such as “the starter”. */
export type RunCheck = (
  document: ScenarioDocument,
  runs: number,
  what: string,
) => Promise<CheckResult>

export type Trial =
  | { readonly ok: false; readonly sentence: string }
  | { readonly ok: true; readonly exercise: Exercise; readonly warnings: readonly string[] }

const EMPTY = 'empty answers'
const EMPTY_RUNS = 2000
/** A student's right answer may do much more work than the teacher's. */
const BUDGET = { times: 20, least: 200_000, unit: 100_000 }

/** The solution may be empty. Nothing is kept of it except a rounded budget of steps. */
export async function tryExercise(
  teacher: ScenarioDocument,
  given: Exercise,
  solution: string,
  check: RunCheck,
): Promise<Trial> {
  const exercise = { ...given, budget: PROTOCOL_LIMITS.steps }
  let mostSteps = 0
  let isIdle = false
  const failure = async (code: string, runs: number, what: string): Promise<string | null> => {
    const document = answerDocument(teacher, exercise, code)
    if (typeof document === 'string') return document.replace(/^protocol: /, '')
    const problem = lockProblem(exercise, document.protocol ?? '')
    if (problem) return problem
    const result = await check(document, runs, what)
    mostSteps = Math.max(mostSteps, result.mostSteps)
    isIdle = !result.found && result.hasWorked === false
    // One timer would make an empty answer look busy, so its idleness is no protection.
    const judged = what === EMPTY ? { ...result, hasWorked: true } : result
    return failureOf(exercise, judged)?.sentence ?? null
  }
  if ((await failure(exercise.starter, CHECK_RUNS, 'the starter')) === null)
    return {
      ok: false,
      sentence:
        'The starter passes Check, so every student would solve it without a change. Plant the bug in the code itself: in an exercise, parameters return to their defaults.',
    }
  if (isIdle)
    return {
      ok: false,
      sentence:
        'The starter does no work in any run, so Check cannot judge an answer. Let a node begin the work in start().',
    }
  const hasSolution = solution.trim() !== ''
  const problem = hasSolution && (await failure(solution, CHECK_RUNS, 'your solution'))
  if (problem)
    return { ok: false, sentence: `Your solution does not solve the exercise. ${problem}` }
  const needed = Math.ceil((BUDGET.times * mostSteps) / BUDGET.unit) * BUDGET.unit
  const least = hasSolution ? BUDGET.least : DEFAULT_BUDGET
  const budget = Math.min(Math.max(needed, least), PROTOCOL_LIMITS.steps)
  const warnings: string[] = []
  for (const { does, code } of emptyAnswers(exercise))
    if ((await failure(code, EMPTY_RUNS, EMPTY)) === null)
      warnings.push(`An answer that ${does} passes.`)
  return { ok: true, exercise: { ...given, budget }, warnings }
}
