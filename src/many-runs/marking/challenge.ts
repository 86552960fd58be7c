/** A challenge as an assignment. The student's work is the faults and the seed; changed parameters break its rules. */
import { boldParts } from '../../base/marked-text.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import { findFormerRun } from '../../sharing/upgrade/former-opening.ts'
import { withFormerVerdict } from '../../sharing/upgrade/former-verdict.ts'
import { type AttemptQuestion, startOf, type Verdict } from '../search/results/challenge.ts'
import { type AssignmentKind, type Judgement, type Simulator, sentenceOf } from './assignment.ts'

export function reasonOf({ met, goalReached, problems, conditions }: Verdict): string {
  if (met) return 'The goal is reached within the rules.'
  const outcome = goalReached
    ? 'The goal is reached, but against the rules.'
    : 'The goal is not reached.'
  const unmet = conditions.flatMap((each) =>
    each.met ? [] : `Not met: “${boldParts(each.says).join('')}”`,
  )
  return [outcome, ...problems, ...unmet].join(' ')
}

const NEEDS_NO_ACTION = 'With this answer’s seed, the goal is reached without any fault or command.'

/** Whether the run is a solution even without its faults and commands. With a budget of no faults, that is the task. */
export async function needsNoAction(
  simulator: Simulator,
  { document, challenge, inputs }: AttemptQuestion,
): Promise<boolean> {
  if (challenge.budget.faults === 0) return false
  const untouched = { ...inputs, interventions: [] }
  return (await simulator.judgeAttempt({ document, challenge, inputs: untouched })).met
}

type Outcome = Pick<Judgement, 'met' | 'faultsUsed' | 'reason' | 'doubt'>

const outcomeOf = (verdict: Verdict): Outcome => ({
  met: verdict.met,
  faultsUsed: verdict.faultsUsed,
  reason: reasonOf(verdict),
})

/** What students are asked. It stays the same when a teacher later adds help, such as an explanation. */
const taskOf = (document: ScenarioDocument | null): string =>
  JSON.stringify({
    ...document,
    challenges: document?.challenges?.map(({ showMe, explanation, solution, ...task }) => task),
  })

const offersSearch = (document: ScenarioDocument | null, id: string): boolean =>
  document?.challenges?.find((each) => each.id === id)?.showMe !== false

export const challengeAssignment: AssignmentKind = (teacher, document) => {
  const challenge = document.challenges?.find(({ id }) => id === teacher.challenge)
  if (!challenge) return null
  const definition = taskOf(document)
  const start = startOf(document, challenge)
  const { lecture, fingerprint, step, selectedIn, ...source } = teacher
  return {
    title: challenge.goal,
    isUnchanged: (student) =>
      student.state.challenge === challenge.id &&
      taskOf(student.document) === definition &&
      (offersSearch(document, challenge.id) || !offersSearch(student.document, challenge.id)),
    async judge(student, { simulator }) {
      const { scenario, parameters, seed, interventions } = student.inputs
      // A student's own copy may have been renamed.
      if (scenario !== document.id && !student.document) {
        const reason = `This link is to the scenario “${scenario}”, not “${document.id}”.`
        return { met: false, faultsUsed: null, reason, solution: null, run: null }
      }
      const inputs = { ...start, parameters, seed, interventions }
      const faults = interventions.map(formatIntervention).sort()
      const isUntouched = faults.length === 0 && seed === start.seed
      const solution = isUntouched
        ? null
        : JSON.stringify([seed, faults, valuesOf(document, parameters)])
      const run = { ...source, inputs, cursor: student.cursor, selection: null, view: USUAL_VIEW }
      const outcomeIn = (its: ScenarioDocument): Promise<Outcome> =>
        simulator.judgeAttempt({ document: its, challenge, inputs }).then(outcomeOf)
      const ownOutcome = async (): Promise<Outcome> => {
        const own = await outcomeIn(document)
        const isIdle = own.met && (await needsNoAction(simulator, { document, challenge, inputs }))
        return isIdle ? { ...own, doubt: NEEDS_NO_ACTION } : own
      }
      const former = await findFormerRun(student, document)
      const asShown = former && (await outcomeIn(former.document).catch(() => null))
      if (!former || !asShown) return { ...(await ownOutcome()), solution, run }
      // A fault may name a machine that only the former run has.
      const outcome = await ownOutcome().catch((error: unknown) => ({
        ...asShown,
        met: false,
        reason: `This solution cannot be run with your parameters: ${sentenceOf(error)}`,
      }))
      // With the student's fingerprint and revision, the row's link opens the former run too.
      const origin = former.isCertain &&
        student.fingerprint && {
          fingerprint: student.fingerprint,
          inputs: { ...inputs, revision: student.inputs.revision },
        }
      return {
        ...withFormerVerdict(outcome, former, asShown.met),
        solution,
        run: { ...run, ...origin },
      }
    },
  }
}
