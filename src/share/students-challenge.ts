/** The students' edition of a teacher's challenge, which holds nothing that gives its solution away. */

import type { ScenarioDocument } from '../document/document.ts'
import { horizonOf } from '../document/horizon.ts'
import type { AnnotatedChallenge, AnnotatedRun } from '../document/schema/annotation-schema.ts'
import { type Intervention, isTyped } from '../trace/run-inputs.ts'
import { type LinkState, USUAL_VIEW } from './state.ts'

/** Typed commands are a challenge's workload, unless typing is what it asks for. Faults would give its solution away. */
export const isGiven = (
  { actions }: Pick<AnnotatedChallenge, 'actions'>,
  intervention: Intervention,
): boolean => isTyped(intervention) && !actions.includes(intervention.action)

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

function withoutPrivateFields(written: AnnotatedChallenge): AnnotatedChallenge {
  const { id, trial, ...challenge } = written
  const { explanation, ...task } = challenge
  return challenge.purpose === 'credit' ? task : challenge
}

/** Only “Show me” reads the `solution` of a challenge in a scenario file, so it is left out where that is hidden. */
function withoutHiddenSolutions(link: LinkState): LinkState {
  const { document } = link
  if (!document?.challenges?.some((each) => each.showMe === false && each.solution)) return link
  const challenges: ScenarioDocument['challenges'] = document.challenges.map((each) => {
    const { solution, ...task } = each
    return each.showMe === false ? task : each
  })
  return { ...link, document: { ...document, challenges } }
}

/**
 * The author's edition, which is a draft or has an id, opens at its start, because the faults on screen may be the solution.
 * Any other link keeps its attempt. Returns `link` itself if there is nothing to leave out.
 */
export function challengeForStudents(given: LinkState): LinkState {
  const link = withoutHiddenSolutions(given)
  const written = link.annotation
  if (!written?.challenge) return link
  const run = written.run ?? runOfDraft(link, written.challenge)
  if (!hasGoal(written.challenge)) return atStart(link, run)
  // A challenge of an earlier release may hold its author's faults, and the steps of the lesson that it began as.
  const annotation = {
    title: written.title,
    steps: [],
    takeaway: '',
    challenge: withoutPrivateFields(written.challenge),
    run: { ...run, interventions: run.interventions.filter(isTyped) },
  }
  if (!written.run || written.challenge.id !== undefined)
    return { ...atStart(link, { ...run, switches: {} }), annotation, challenge: 'challenge' }
  // Fields have only been removed, so an equal length means that none was, whatever their order.
  const isWhole = JSON.stringify(annotation).length === JSON.stringify(written).length
  return isWhole ? link : { ...link, annotation }
}
