/** “How does it end?”: the run pauses before a fault, and is explained as the “What if?” map explains it. */
import { sentAt } from '../../analysis/lesson/highlights.ts'
import { holds } from '../../explanation/cases.ts'
import { contextOf } from '../../explanation/context.ts'
import { explain } from '../../explanation/explain.ts'
import type { Experiment, ExplainedRun } from '../../explanation/explanation.ts'
import { type FaultPoint, faultPointsOf, stretchOf } from '../../explanation/fault-points.ts'
import { FAULT_KINDS, type FaultKind } from '../../scenario/document/fault-kinds.ts'
import { roundOf } from '../../scenario/document/story/case-rounds.ts'
import type { EndingQuestion } from '../../scenario/document/story/practice.ts'
import { withNames } from '../../simulation/trace/placeholder.ts'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import { type Instance, rightChoice } from './instance.ts'

const TITLES: Readonly<Record<FaultKind, string>> = {
  crash: '{machine} crashes now, and stays down',
  reboot: '{machine} crashes now, and restarts at once',
  isolate: '{machine} is cut off now, and stays cut off',
  lose: '{message} from {sender} to {receiver} is about to be lost',
}

type Comparison = Experiment & { readonly baseline: ExplainedRun }

/** The point of the baseline's map that has this fault. */
export function pointOf(
  { document, baseline: { model, inputs } }: Omit<Comparison, 'run'>,
  fault: Intervention,
): FaultPoint {
  const kind = FAULT_KINDS.find((each) => each === fault.action)
  const points = kind ? faultPointsOf(model, kind, stretchOf(model, roundOf(document, inputs))) : []
  const point = points.find((each) => interventionName(each.fault) === interventionName(fault))
  if (!point) throw new Error(`The map does not try ${interventionName(fault)}.`)
  return point
}

export function endingInstance(
  comparison: Comparison,
  { choices }: EndingQuestion,
  { fault, machine, message, from, toNs }: FaultPoint,
  because?: string,
): Instance {
  const explanation = explain(comparison)
  const result = explanation?.steps.at(-1)
  if (!result) throw new Error('Its fault has no effect.')
  const ofLoss = message && { sender: machine, receiver: message.receiver, message: message.label }
  const names = { machine, ...ofLoss }
  const context = contextOf(comparison)
  const [choice, answer] = rightChoice(choices, (each) => holds(context, withNames(each, names)))
  const { text, highlight = [] } = explanation?.case ?? {}
  const { trace } = comparison.baseline.model
  return {
    title: TITLES[fault.action as FaultKind],
    // A message that is to be lost is shown halfway.
    eventNs: message ? Math.round((trace.time(from) + toNs) / 2) : fault.time,
    endNs: result.picture.to.time,
    answer,
    reason: because ?? text ?? choice.because ?? '',
    interventions: comparison.run.inputs.interventions,
    names,
    highlight: [message ? sentAt(`${machine}: ${message.label}`, trace.time(from)) : machine],
    reveal: { highlight },
  }
}
