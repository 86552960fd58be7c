/** A repair exercise as an assignment. The student's work is the code; the locks are the teacher's. */

import { groupDigits } from '../../analysis/wording/numbers.ts'
import { LruCache } from '../../base/lru-cache.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { Exercise, ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { keptDefaults } from '../../sharing/links/own-copy.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import { currentExercise, taskOf } from '../../sharing/upgrade/current-exercise.ts'
import {
  isStarter,
  lockProblem,
  type Shortfall,
  shapeOf,
  shortfallOf,
  withoutOwnChecks,
} from '../../simulation/protocol/exercise.ts'
import { describeError } from '../../simulation/protocol/load.ts'
import { PythonError } from '../../simulation/python/errors.ts'
import { parse } from '../../simulation/python/parse.ts'
import {
  budgetOf,
  type CheckResult,
  errorSentence,
  tooSlowSentence,
} from '../search/results/check.ts'
import type { AssignmentKind, Judgement } from './assignment.ts'

const FAULTS_NAMED = 8
const SOLUTIONS_KEPT = 64
const IDLE = 'No run of Check did any work: no node handled a message or a timer.'
const UNTOUCHED =
  'This is the starter, unchanged. It passes Check, so this exercise cannot tell right answers from wrong ones.'

/** Why this result of Check does not solve the exercise, or null. */
export function failureOf(exercise: Exercise, result: CheckResult): Shortfall | null {
  const { found, runs, sometimes, isTooSlow, actsOnTrueTime } = result
  if (isTooSlow) return { sentence: tooSlowSentence(budgetOf({ exercise })), isTooSlow }
  if (found) {
    const failure = found.error
      ? errorSentence(found.error)
      : `The invariant “${found.violation?.check}” is violated. ${found.violation?.says.replace(/(?<![.!?])$/, '.')}`
    const faults = found.inputs.interventions.map(formatIntervention)
    const rest = faults.length > FAULTS_NAMED ? ` and ${faults.length - FAULTS_NAMED} more` : ''
    const cause =
      faults.length > 0 ? ` Faults: ${faults.slice(0, FAULTS_NAMED).join(', ')}${rest}.` : ''
    return {
      sentence: `Check fails in run ${groupDigits(found.run)}. ${failure}${cause}`,
      isTooSlow,
    }
  }
  const idle = result.hasWorked === false ? { sentence: IDLE, isTooSlow } : null
  return shortfallOf(exercise, runs, sometimes, actsOnTrueTime) ?? idle
}

/** The document in which an answer is marked, or why there is none. */
export function answerDocument(
  teacher: ScenarioDocument,
  exercise: Exercise,
  code: string,
): ScenarioDocument | string {
  const { id, title, protocolDisplay, seed, interventions } = teacher
  try {
    const protocol = withoutOwnChecks(exercise, code)
    const fields = { id, title, protocolDisplay, seed, interventions, exercise, protocol }
    const text = JSON.stringify({ ...fields, ...keptDefaults(teacher, protocol) })
    const load = loadDocument(text, { hosts: HOST_LIMITS.link })
    return load.ok ? load.document : load.sentence
  } catch (error) {
    if (error instanceof PythonError) return `protocol: ${describeError(error)}`
    throw error
  }
}

interface Checked {
  readonly protocol: string
  readonly result: CheckResult
}

export const exerciseAssignment: AssignmentKind = (_, teacher) => {
  const given = teacher.exercise
  if (!given) return null
  // Promises, because identical answers may be marked at the same time.
  const results = new LruCache<string, Promise<Checked>>(SOLUTIONS_KEPT)
  return {
    title: given.goal,
    isUnchanged: ({ document }) => taskOf(document?.exercise) === taskOf(given),
    async judge({ document: own }, work): Promise<Judgement> {
      const unsolved = { met: false, faultsUsed: null, solution: null, run: null }
      const protocol = own?.protocol
      if (protocol === undefined)
        return { ...unsolved, reason: 'This link holds no code of its own.' }
      const exercise = await currentExercise(given, work.simulator.findScenario)
      const document = answerDocument(teacher, exercise, protocol)
      if (typeof document === 'string') return { ...unsolved, reason: document }
      const shape = shapeOf(parse(protocol))
      const problem = lockProblem(exercise, document.protocol ?? '')
      const checked = (key: string): Promise<Checked> => {
        const own =
          results.get(key) ??
          work.simulator.check(document, work).then((result) => ({ result, protocol }))
        results.set(key, own)
        return own
      }
      const alike = problem ? null : await checked(shape)
      // A report names lines, so a failure is reused only for the same text.
      const isOwn =
        alike?.protocol === protocol || !(alike?.result.found || alike?.result.isTooSlow)
      const result = isOwn ? alike?.result : (await checked(protocol)).result
      const isUntouched = isStarter(exercise, protocol)
      const shortfall = result && failureOf(exercise, result)
      const failure = result ? (shortfall?.sentence ?? (isUntouched ? UNTOUCHED : null)) : problem
      const found = result?.found
      const time = (found?.violation ?? found?.error)?.time ?? 0
      return {
        met: failure === null,
        isTooSlow: !isUntouched && shortfall?.isTooSlow === true,
        faultsUsed: null,
        reason: failure ?? `Check finds no violation in ${groupDigits(result?.runs ?? 0)} runs.`,
        solution: isUntouched ? null : shape,
        run: {
          document,
          inputs: found?.inputs ?? defaultInputs(document),
          ...{ cursor: { time, ordinal: -1 }, selection: null, view: USUAL_VIEW },
        },
      }
    },
  }
}
