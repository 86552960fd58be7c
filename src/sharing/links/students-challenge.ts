/** The students' copy of a teacher's challenge, which holds nothing that gives its solution away. */

import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { horizonOf } from '../../scenario/document/horizon.ts'
import type {
  AnnotatedChallenge,
  AnnotatedRun,
} from '../../scenario/document/schema/annotation-schema.ts'
import type { Challenge } from '../../scenario/document/schema/challenge-schema.ts'
import { type Intervention, isOpeningLine, isTyped } from '../../simulation/trace/run-inputs.ts'
import { CHALLENGE } from './public-fields.ts'
import { type LinkState, USUAL_VIEW } from './state.ts'

/**
 * Typed commands are a challenge's workload, unless typing is what it asks for. Faults would give its solution away.
 * The empty line with which a Sandbox begins is no work of the author's, so it never counts against the budget.
 */
export const isGiven = (
  { actions }: Pick<AnnotatedChallenge, 'actions'>,
  intervention: Intervention,
): boolean =>
  isOpeningLine(intervention) || (isTyped(intervention) && !actions.includes(intervention.action))

/** The link's scenario at the start of a run, without anything that the link's author has done or looked at. */
function atStart(
  { document, lecture, inputs }: LinkState,
  { switches, seed, ...run }: Omit<AnnotatedRun, 'interventions'>,
): LinkState {
  const { scenario, revision } = inputs
  const horizon = { ...horizonOf(document), ...horizonOf(run) }
  return {
    inputs: { scenario, revision, parameters: switches, seed, interventions: [], ...horizon },
    ...(document && { document }),
    ...(lecture && { lecture }),
    cursor: { time: 0, ordinal: -1 },
    selection: null,
    view: USUAL_VIEW,
  }
}

/** A draft describes the run on screen. */
function runOfDraft({ inputs }: LinkState, challenge: AnnotatedChallenge): AnnotatedRun {
  const interventions = inputs.interventions.filter((each) => isGiven(challenge, each))
  return { switches: inputs.parameters, seed: inputs.seed, ...horizonOf(inputs), interventions }
}

const hasGoal = ({ goal, violates, value }: AnnotatedChallenge): boolean =>
  goal.trim() !== '' && (violates !== undefined || value.trim() !== '')

/** A challenge of an earlier release gets its purpose when it is written again. It is for credit if it hid “Show me”. */
export function withPurpose({ showMe, ...challenge }: AnnotatedChallenge): AnnotatedChallenge {
  return { ...challenge, purpose: challenge.purpose ?? (showMe === false ? 'credit' : 'practice') }
}

function withoutPrivateFields(written: AnnotatedChallenge): AnnotatedChallenge {
  const kept = (Object.keys(CHALLENGE) as (keyof AnnotatedChallenge)[])
    .filter((key) => CHALLENGE[key] === 'public' && written[key] !== undefined)
    .filter((key) => key !== 'explanation' || written.purpose !== 'credit')
  const fields: Partial<AnnotatedChallenge> = Object.fromEntries(
    kept.map((key) => [key, written[key]]),
  )
  return fields as AnnotatedChallenge
}

const taskOf = ({ solution, explanation, ...task }: Challenge): Challenge => task

/** A teacher's challenge takes the place of its scenario's own, whose answers may also be its answer. */
function withoutAnswers(link: LinkState): LinkState {
  const { document } = link
  if (!document?.challenges) return link
  const challenges = document.challenges.map(taskOf)
  return { ...link, document: { ...document, challenges } }
}

const hasHiddenAnswer = ({ showMe, solution, explanation }: Challenge): boolean =>
  showMe === false && (solution ?? explanation) !== undefined

/** A challenge of a scenario file is for credit if it hides “Show me”. Returns `document` itself if there is nothing to leave out. */
export function documentForStudents(document: ScenarioDocument): ScenarioDocument {
  if (!document.challenges?.some(hasHiddenAnswer)) return document
  const challenges = document.challenges.map((each) =>
    hasHiddenAnswer(each) ? taskOf(each) : each,
  )
  return { ...document, challenges }
}

/**
 * The author's copy, which is a draft or has an id, opens at its start, because the faults on screen may be the solution.
 * Any other link keeps its attempt. Returns `link` itself if there is nothing to leave out.
 */
export function challengeForStudents(given: LinkState): LinkState {
  const document = given.document && documentForStudents(given.document)
  const link = document && document !== given.document ? { ...given, document } : given
  const written = link.annotation
  if (!written?.challenge) return link
  const { switches, seed, interventions, ...rest } =
    written.run ?? runOfDraft(link, written.challenge)
  // A challenge of an earlier release may hold its author's faults, and the steps of the lesson that it began as.
  const run = { switches, seed, interventions: interventions.filter(isTyped), ...horizonOf(rest) }
  if (!hasGoal(written.challenge)) return atStart(link, run)
  const challenge = withoutPrivateFields(
    written.run ? written.challenge : withPurpose(written.challenge),
  )
  const annotation = { title: written.title, steps: [], takeaway: '', challenge, run }
  if (!written.run || written.challenge.id !== undefined) {
    const start = atStart(withoutAnswers(link), { ...run, switches: {} })
    return { ...start, annotation, challenge: 'challenge' }
  }
  // Fields have only been removed, so an equal length means that none was, whatever their order.
  const isWhole = JSON.stringify(annotation).length === JSON.stringify(written).length
  return isWhole ? link : { ...link, annotation }
}
