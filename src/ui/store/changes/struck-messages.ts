/** A fault names its message by number, so after a change of the run it may strike another, or none. */

import { messageName } from '../../../analysis/lesson/diagram-names.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { targetEntity } from '../../../analysis/wording/describe-intervention.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { actsOn } from '../../../simulation/trace/actions.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Notice, RunView } from '../app-state.ts'

export const frameOf = ({ trace }: LessonModel, { type, entity }: Item): EntityId =>
  type === 'message' ? trace.within(entity, EntityType.frame) : NONE

export function struckItem(model: LessonModel, fault: Intervention): Item | undefined {
  const frame = targetEntity(model.trace, fault)
  return frame === NONE
    ? undefined
    : model.unfolded.all.find((item) => frameOf(model, item) === frame)
}

/** Whether the fault is set before its message is sent, and so strikes later than its own time. */
export function awaitsMessage(model: LessonModel, fault: Intervention): boolean {
  const item = actsOn(fault.action, 'message') ? struckItem(model, fault) : undefined
  return item !== undefined && Math.floor(model.trace.time(item.at)) > fault.time
}

/** The fault on the message of `model` that the diagram names like the one in `old`, such as the first COMMIT from C to P3. */
export function onSameMessage(
  fault: Intervention,
  old: LessonModel,
  model: LessonModel,
  ordered: number,
): Intervention | undefined {
  const struck = fault.target.includes('*') ? undefined : struckItem(old, fault)
  if (!struck) return undefined
  const alikeIn = (run: LessonModel): Item[] =>
    run.unfolded.all.filter(
      (item) => frameOf(run, item) !== NONE && messageName(item) === messageName(struck),
    )
  const same = alikeIn(model)[alikeIn(old).indexOf(struck)]
  return same && aimedAt(fault, old.trace.time(struck.at), model, same, ordered)
}

/** The fault on `same`, as long after that is sent as it was after `sentNs`. */
export function aimedAt(
  fault: Intervention,
  sentNs: number,
  model: LessonModel,
  same: Item,
  ordered = fault.time,
): Intervention {
  const sent = model.trace.time(same.at)
  const sinceSent = fault.time - sentNs
  // A fault that was set before its message was sent only has to stay ahead of it.
  const time = sinceSent < 0 ? Math.min(ordered, sent) : sent + sinceSent
  const hasArrived = same.end !== NONE && model.trace.time(same.end) <= time
  return {
    ...fault,
    time: hasArrived ? sent : time,
    target: fault.target.replace(/^[^@]*/, () => model.trace.nameOf(frameOf(model, same))),
  }
}

/** Undefined if the fault has no effect, or acts on no message. */
export function struckMessage(run: RunView | null, fault: Intervention): string | undefined {
  const model = lessonModelOf(run)
  if (!model || run?.summary?.didNotApply.includes(interventionName(fault))) return undefined
  const item = struckItem(model, fault)
  const receivers = [...new Set(item?.arrivals.map(({ to }) => to.name))].sort()
  // A fault may strike only one receiver's copy.
  const named = receivers.find((name) => fault.target.endsWith(`@${name}`))
  return item && `${item.label} to ${named ?? receivers.join(', ')}`
}

/** Null if the fault still strikes the message `old`. */
export function otherTargetNotice(
  run: RunView | null,
  fault: Intervention,
  old: string | undefined,
): Notice | null {
  const struck = struckMessage(run, fault)
  const isMissed = run?.summary?.didNotApply.includes(interventionName(fault))
  if (!old || old === struck || !(struck || isMissed)) return null
  const change = struck
    ? `now strikes ${struck} instead of ${old}`
    : `no longer strikes ${old}, and has no effect`
  return { sentence: `Your fault at ${shortTime(fault.time)} ${change}.`, isAboutRun: true }
}
