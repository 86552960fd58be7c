/** “What holds now, and what can still happen?”: the run pauses, and each of the question's continuations is tried from there. */

import { matchesOf } from '../../analysis/rules/followings.ts'
import { isTrue } from '../../analysis/story/facts.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import type { ExplainedRun } from '../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { inputsOf } from '../../scenario/document/rules/rule-runs.ts'
import type {
  Possibility,
  StateQuestion,
  StateSituation,
} from '../../scenario/document/story/practice.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { recordRun } from '../what-if/recorded-run.ts'
import { type Instance, rightChoice } from './instance.ts'

/** Adds a continuation, whose times count from the pause. */
export function addContinuation(
  inputs: RunInputs,
  atMs: number,
  steps: readonly Intervention[] = [],
): RunInputs {
  const later = steps.map((step) => ({ ...step, time: Math.round(atMs * NS_PER_MS) + step.time }))
  return { ...inputs, interventions: [...inputs.interventions, ...later] }
}

export async function stateInstance(
  document: ScenarioDocument,
  { title, choices, withinMs, continuations = { '': [] } }: StateQuestion,
  situation: StateSituation,
): Promise<Instance> {
  const { atMs, because, plays = '' } = situation
  const inputs = inputsOf(document, situation)
  const parameters = valuesOf(document, inputs.parameters)
  const eventNs = Math.round(atMs * NS_PER_MS)
  const endNs = eventNs + Math.round(withinMs * NS_PER_MS)
  const runs = new Map<string, ExplainedRun>()
  for (const [name, steps] of Object.entries(continuations))
    runs.set(name, await recordRun(document, addContinuation(inputs, atMs, steps)))
  const played = runs.get(plays)
  if (!played) throw new Error(`Its question has no continuation “${plays}”.`)
  function holds(test: Possibility): boolean {
    if ('not' in test) return !holds(test.not)
    return [...runs.values()].some(({ model, summary: { metrics } }) => {
      const { trace } = model
      if ('is' in test || 'occurs' in test || 'never' in test)
        return isTrue(test, { trace, metrics, parameters })
      const times = matchesOf(model, test).map(({ record }) => trace.time(record))
      return times.some((time) => eventNs <= time && time <= endNs)
    })
  }
  const [, answer] = rightChoice(choices, holds)
  return {
    title: situation.title ?? title,
    eventNs,
    endNs,
    answer,
    reason: because,
    ...(plays && { interventions: played.inputs.interventions }),
    names: {},
    highlight: [],
  }
}
