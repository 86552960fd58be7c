/** A challenge as an assignment. The student's work is the faults and the seed; changed parameters break its rules. */
import type { ScenarioDocument } from '../document/document.ts'
import { valuesOf, withDefaults } from '../document/parameters.ts'
import { startOf, type Verdict } from '../search/results/challenge.ts'
import { formatIntervention } from '../share/interventions.ts'
import { USUAL_VIEW } from '../share/state.ts'
import type { AssignmentKind } from './assignment.ts'

function reasonOf({ met, goalReached, problems, conditions }: Verdict): string {
  if (met) return 'The goal is reached within the rules.'
  const outcome = goalReached
    ? 'The goal is reached, but against the rules.'
    : 'The goal is not reached.'
  const unmet = conditions.flatMap((each) => (each.met ? [] : `Not met: “${each.says}”`))
  return [outcome, ...problems, ...unmet].join(' ')
}

const SOLVED_AS_SHOWN =
  'This answer solves the challenge with the code’s own parameters, which versions before 1.7.0 gave to students in place of yours.'

/** A Python protocol's challenge as those versions showed it. */
function withFirstValues(document: ScenarioDocument): ScenarioDocument {
  const values = document.switches.flatMap((each) =>
    each.kind === 'choice' ? [[each.key, each.values[0]?.value]] : [],
  )
  return withDefaults(document, Object.fromEntries(values))
}

export const challengeAssignment: AssignmentKind = (teacher, document) => {
  const challenge = document.challenges?.find(({ id }) => id === teacher.challenge)
  if (!challenge) return null
  const definition = JSON.stringify(document)
  const start = startOf(document, challenge)
  const { lecture, fingerprint, step, selectedIn, ...source } = teacher
  return {
    title: challenge.goal,
    isUnchanged: (student) =>
      student.state.challenge === challenge.id && JSON.stringify(student.document) === definition,
    async judge(student, { simulator }) {
      const { scenario, parameters, seed, interventions } = student.inputs
      // A student's own copy may have been renamed.
      if (scenario !== document.id && !student.document) {
        const reason = `This link is to the scenario “${scenario}”, not “${document.id}”.`
        return { met: false, faultsUsed: null, reason, solution: null, run: null }
      }
      const inputs = { ...start, parameters, seed, interventions }
      const verdict = await simulator.judgeAttempt({ document, challenge, inputs })
      const former =
        !verdict.met && teacher.annotation && document.protocolDefaults
          ? await simulator
              .judgeAttempt({ document: withFirstValues(document), challenge, inputs })
              // A fault may name a machine that only the teacher's parameters create.
              .catch(() => null)
          : null
      const faults = interventions.map(formatIntervention).sort()
      const isUntouched = faults.length === 0 && seed === start.seed
      return {
        met: verdict.met,
        doubt: former?.met ? SOLVED_AS_SHOWN : undefined,
        faultsUsed: verdict.faultsUsed,
        reason: reasonOf(verdict),
        solution: isUntouched
          ? null
          : JSON.stringify([seed, faults, valuesOf(document, parameters)]),
        run: { ...source, inputs, cursor: student.cursor, selection: null, view: USUAL_VIEW },
      }
    },
  }
}
