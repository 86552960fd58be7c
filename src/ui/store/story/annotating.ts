/** Moves between a scenario, a teacher's draft on top of it, and the finished lesson or challenge. */

import type { StoreApi } from 'zustand/vanilla'
import { annotatedInputs, keepRun } from '../../../document/annotation/annotated-runs.ts'
import { earliestEndNs } from '../../../document/by-hand.ts'
import { defaultInputs } from '../../../document/default-inputs.ts'
import { horizonOf } from '../../../document/horizon.ts'
import { changedParameters } from '../../../document/parameters.ts'
import type { AnnotatedChallenge, Annotation } from '../../../document/schema/annotation-schema.ts'
import { budgetProblems } from '../../../search/results/challenge.ts'
import { isByHand } from '../../../trace/calls.ts'
import { type Intervention, isTyped } from '../../../trace/run-inputs.ts'
import type { Store } from '../app-state.ts'
import { withAnnotation } from '../links/link.ts'
import { loadFailure } from '../load-failure.ts'
import { inStory } from '../modes/bookmark.ts'
import { demonstrationHere } from '../modes/mode.ts'
import { chartHere } from '../pictures/chart.ts'
import { draftOf } from '../scenario.ts'
import { problemInRun } from './draft-problems.ts'

const EMPTY: Annotation = { title: '', steps: [], takeaway: '' }

/** The faults with which a finished challenge was tried. They are not in its link, but Edit brings them back. */
const trialFaults = new WeakMap<Annotation, readonly Intervention[]>()

/** Typed commands are a challenge's workload, unless typing is what it asks for. Faults would give its solution away. */
export const isGiven = (
  { actions }: Pick<AnnotatedChallenge, 'actions'>,
  intervention: Intervention,
): boolean => isTyped(intervention) && !actions.includes(intervention.action)

export async function startAnnotating(store: StoreApi<Store>): Promise<void> {
  // A draft cannot be written to the address without this module.
  const reader = await import('../links/own-document.ts').catch(() => null)
  const state = store.getState()
  if (!reader) return state.notify(loadFailure('The lesson editor'))
  const { document, authored } = state.base ?? state
  const { inputs, cursor } = inStory(state)
  if (!document || !inputs) return
  const { run, ...annotation } = state.annotation ?? EMPTY
  const interventions = state.annotation && trialFaults.get(state.annotation)
  const { tab, figure, rulePart = null } = chartHere(state)
  state.openRun({
    document,
    authored,
    annotation,
    inputs:
      annotation.runs && !annotation.challenge
        ? inputs
        : { ...annotatedInputs(inputs, run), ...(interventions ? { interventions } : {}) },
    cursor,
    // A teacher's step quotes no rules above its picture, so the list shows the struck words.
    tab: tab === 'diagram' && demonstrationHere(state) ? 'rules' : tab,
  })
  store.setState({ figure, rulePart })
}

/** Opens the draft as students will see it. False, with a notice, if it is incomplete. */
export function finishDraft(store: StoreApi<Store>): boolean {
  const state = store.getState()
  const { document, authored, inputs } = state
  const draft = draftOf(state)
  if (!draft || !document || !inputs) return true
  const run = {
    switches: changedParameters(document, inputs.parameters),
    seed: inputs.seed,
    ...horizonOf({ horizonNs: earliestEndNs(document, inputs) || undefined }),
    interventions: inputs.interventions.filter(
      (intervention) => !draft.challenge || isGiven(draft.challenge, intervention),
    ),
  }
  const refuse = (sentence: string): false => {
    state.notify({ sentence: sentence.replace(/\.?$/, '.') })
    return false
  }
  // Named runs start from the scenario's own defaults.
  const hasRuns = draft.runs !== undefined && !draft.challenge
  const defaults = { switches: {}, seed: defaultInputs(document).seed, interventions: [] }
  // A protocol excuses a held message only among a run's own actions, and not among the scenario's.
  const needsRun = document.protocol !== undefined && !draft.challenge && isByHand(run.switches)
  const annotation =
    hasRuns || needsRun ? { ...keepRun(document, draft, inputs), run: defaults } : { ...draft, run }
  const result = withAnnotation({ document, authored }, annotation)
  if (!result.ok) return refuse(result.sentence)
  const { source } = result
  const isStudentsRun =
    !hasRuns &&
    state.run?.inputs === inputs &&
    run.interventions.length === inputs.interventions.length
  const problem = isStudentsRun && state.run && problemInRun(source.document, state.run)
  if (problem) return refuse(problem)
  const [own] = source.document.challenges ?? []
  const solution = inputs.interventions.filter(
    (intervention) => !run.interventions.includes(intervention),
  )
  const [broken] = own ? budgetProblems(own, solution) : []
  if (broken)
    return refuse(`Challenge: your own faults break its rules. ${broken} Allow or remove them.`)
  trialFaults.set(annotation, inputs.interventions)
  const challenge = own?.id ?? null
  // Students start in the Diagram, whichever tab the teacher used last.
  state.openRun({ ...source, challenge, inputs: defaultInputs(source.document), tab: 'diagram' })
  return true
}
