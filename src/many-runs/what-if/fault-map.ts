/** Tries the faults of a “What if?” map. Each is a whole run, which is explained as the user's own experiment would be. */

import { endingOf } from '../../explanation/ending.ts'
import { explain } from '../../explanation/explain.ts'
import type { ExplainedRun, Explanation, ExplanationStep } from '../../explanation/explanation.ts'
import {
  type FaultPoint,
  faultPointsOf,
  type Stretch,
  stretchOf,
} from '../../explanation/fault-points.ts'
import { differs, operationsOf, pairsOf } from '../../explanation/operations.ts'
import { endingOfScript, trialOfRequests } from '../../explanation/script-requests.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { FaultKind } from '../../scenario/document/fault-kinds.ts'
import { roundOf } from '../../scenario/document/story/case-rounds.ts'
import { RunTooLong } from '../../scenario/runner/record-limit.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { type Intervention, type RunInputs, withFault } from '../../simulation/trace/run-inputs.ts'
import { RECORDED_EVENTS_MAX } from '../search/attempt.ts'
import { headed } from './heading.ts'
import { recordRun } from './recorded-run.ts'
import { addedAt, type FaultOutcome } from './results/windows.ts'

export interface FaultMap {
  readonly document: ScenarioDocument
  readonly baseline: ExplainedRun
  /** The part of the run that the lesson's cases cover, or else the whole run. */
  readonly round: Stretch
  readonly points: readonly FaultPoint[]
}

export async function faultMapOf(
  document: ScenarioDocument,
  inputs: RunInputs,
  kind: FaultKind,
  onProgress?: () => void,
  untilNs = Number.POSITIVE_INFINITY,
): Promise<FaultMap> {
  const baseline = await recordRun(document, inputs, RECORDED_EVENTS_MAX, onProgress)
  onProgress?.()
  const { error } = baseline.summary
  if (error)
    throw new BadInput(
      `Even without a fault, the code has an error in line ${error.line}: ${error.message}`,
    )
  const { model } = baseline
  const written = roundOf(document, inputs)
  const round = stretchOf(model, written)
  // Without cases, a title tells whether the work takes place, which a machine's own lane may not show.
  const first = written ? undefined : operationsOf(baseline)[0]
  const edges = first && first.startNs < round.toNs ? [first.startNs] : []
  const all = faultPointsOf(model, kind, round, written ? undefined : { edges })
  const points = all.filter(({ fromNs }) => fromNs < untilNs)
  return { document, baseline, round, points }
}

export function runWith(
  { document, baseline }: FaultMap,
  ...faults: Intervention[]
): Promise<ExplainedRun> {
  return recordRun(document, faults.reduce(withFault, baseline.inputs), RECORDED_EVENTS_MAX)
}

/** Gives an outcome the words of an experiment's result. What heads its line must be true of its whole window, and so is part of the key. */
export function withWords(
  outcome: Omit<FaultOutcome, 'title'>,
  { title }: ExplanationStep,
): FaultOutcome {
  return { ...outcome, key: `${outcome.key} ${outcome.heading ?? title}`, title }
}

export function outcomeOf({ document, baseline }: FaultMap, run: ExplainedRun): FaultOutcome {
  // A run with an added fault always has an explanation.
  const explanation = explain({ document, run, baseline, showsCode: false }) as Explanation
  const { case: written, steps, failed, subject, loss } = explanation
  const verdict = explanation.verdict ?? 'no effect'
  const trial = { run, baseline, pairs: pairsOf(run, baseline), subject, loss }
  const requests = trialOfRequests(run, baseline)
  const ending = requests
    ? endingOfScript(trial, requests, written?.effect)
    : endingOf(trial, written?.effect)
  const { result, evidence, isOnlyUnmet } = ending
  if (written) {
    const { id, effect, title, text } = written
    const untold = effect === 'harms' ? '' : evidence
    const key = `${id} ${result}`
    return { key, kind: id, case: id, verdict, result, evidence: untold, title, text }
  }
  const fates = (requests ?? trial).pairs.filter(differs).map(({ before, after }) => {
    const { machine, label } = after ?? before ?? {}
    return [machine, label, before?.index, after?.state, after?.result]
  })
  const key = JSON.stringify([result, verdict, failed, fates, ending.isOfWindow && evidence])
  const last = steps.at(-1) as ExplanationStep
  const words = headed(ending, { verdict, title: last.title })
  const text = ending.message ?? ''
  return withWords({ key, case: null, verdict, result, isOnlyUnmet, text, ...words }, last)
}

/** A fault can lead to endless retries. Its run is then refused, but the rest of the map is still made. */
export function tooLongOutcome(error: unknown): FaultOutcome {
  if (!(error instanceof RunTooLong)) throw error
  const [kind, title] = ['too long', 'The run becomes too long to judge']
  const words = { title, heading: title, evidence: '', text: error.message }
  return { key: kind, kind, case: null, verdict: null, result: 'unknown', ...words }
}

export function tryPoint(map: FaultMap, index: number): Promise<FaultOutcome> {
  const faults = addedAt(map.points[index] as FaultPoint)
  return runWith(map, ...faults).then((run) => outcomeOf(map, run), tooLongOutcome)
}
