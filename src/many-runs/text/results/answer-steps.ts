/** Turns the steps that a sandbox's author has written, which have an order but no times, into interventions. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { eventsLike, type NamedEvent } from '../../../analysis/sandbox/named-events.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { ACTIONS } from '../../../scenario/document/schema/base-schemas.ts'
import type { AnswerStep } from '../../../scenario/document/schema/sandbox-schema.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { isSince, type MessageTarget, type Since, targetOf } from './instants.ts'

const MESSAGE = '{message}'

/** Reads a text such as `crash:S1; C:write 4`. Returns the actions, or what is wrong with one. */
export function parseActions(
  text: string,
  ns: number,
  message?: MessageTarget,
): Intervention[] | string {
  const actions: Intervention[] = []
  for (const part of text.split(';').map((each) => each.trim())) {
    const struck = part.includes(MESSAGE) ? message : undefined
    const isFault = ACTIONS.some((action) => part.startsWith(`${action}:`))
    const action = struck ? part.replace(MESSAGE, struck.name) : part
    const parsed = parseIntervention(`${struck?.sentNs ?? ns}ns:${isFault ? '' : 'call:'}${action}`)
    if (!parsed.ok) return parsed.sentence
    actions.push(parsed.intervention)
  }
  return actions
}

/** The message that is sent or received at an event. */
function messageOf(model: LessonModel, event: NamedEvent): MessageTarget | undefined {
  const item = model.unfolded.all.find(
    ({ type, at, label, arrivals }) =>
      type === 'message' &&
      event.sentence.endsWith(label) &&
      (at === event.at || arrivals.some((each) => each.at === event.at)),
  )
  return item && item.entity !== NONE ? targetOf(model, item) : undefined
}

export interface PlacedStep extends Since {
  readonly actions: readonly Intervention[]
}

/** Places a step in the run of the earlier ones, which comes to rest at `restNs`. Returns the problem if it cannot. */
export function placeStep(
  model: LessonModel,
  step: AnswerStep,
  previous: PlacedStep,
  restNs: number,
): PlacedStep | string {
  const fields: Exclude<AnswerStep, string> = typeof step === 'string' ? { do: step } : step
  const { after, afterMs } = fields
  const event = after
    ? eventsLike(model, after).find((each) => isSince(model, each, previous))
    : undefined
  if (after && !event) return `the event “${after}” does not occur`
  const fromNs = event?.doneNs ?? (afterMs === undefined ? restNs : previous.ns)
  const ns = fromNs + Math.round((afterMs ?? 0) * NS_PER_MS)
  const actions = fields.do ? parseActions(fields.do, ns, event && messageOf(model, event)) : []
  return typeof actions === 'string' ? actions : { ns, actions, event: event?.sentence }
}
