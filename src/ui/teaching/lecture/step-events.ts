/** Ties the instants of an own step to events, so that it follows them when its run is corrected. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { decisionSentence, machineNamer } from '../../../analysis/lesson/work.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { cached } from '../../../base/cached.ts'
import {
  type AnnotatedStep,
  type StepEvent,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'

type Event = Omit<StepEvent, 'delay' | 'history'>

const decisionsOf = cached((model: LessonModel) =>
  model.work().decisions.filter(({ isTiming, isRoutine }) => !isTiming && !isRoutine),
)

/** A timer is named by what it decides: “V makes S2 the primary” may move from the second tick to the third. */
function sentenceOf(model: LessonModel, record: RecordIndex): string {
  const { trace, sentences } = model
  const isWithoutMessage =
    trace.kind(record) === Kind.handlerRan && trace.read(record, 'handlerRan').message < 0
  const decision = isWithoutMessage && decisionsOf(model).find(({ at }) => at === record)
  if (!decision) return sentences.get(record) ?? ''
  return `${machineNamer(model)(trace.nameOf(decision.host))} ${decision.act}.`
}

/** The sender of the message that ends or is taken at each record. A crash may end several, and its sentence tells of the first. */
function sendersOf({ unfolded }: LessonModel): Map<RecordIndex, string> {
  const messages = unfolded.all.filter(({ type }) => type === 'message').reverse()
  return new Map(
    messages.flatMap(({ node, end, arrivals }) =>
      [end, ...arrivals.flatMap(({ taken }) => taken ?? [])].map((at) => [at, node.id] as const),
    ),
  )
}

/** Whether `event` is of the kind that `wanted` describes. A description without a sender fits every sender. */
export const fits = (wanted: Event, event: Event | undefined): boolean =>
  event?.sentence === wanted.sentence && (wanted.sender ?? event.sender) === event.sender

/** A checksum of the crashes, decisions and results up to `time`. Their times and order do not count, nor how often a decision is repeated. */
function historyAt(model: LessonModel, time: number): string {
  const { trace, outages } = model
  const isPast = (at: RecordIndex): boolean => at !== NONE && Math.round(trace.time(at)) <= time
  const crashes = outages.filter(({ at }) => isPast(at)).map(({ host }) => trace.nameOf(host))
  const decisions = decisionsOf(model)
    .filter(({ at }) => isPast(at))
    .map((decision) => decisionSentence(model, decision))
  const results = model
    .work()
    .operations.filter(({ end }) => isPast(end))
    .map(({ host, label, result }) => `${trace.nameOf(host)} ${label} ${result}`)
  return checksum([...crashes, ...new Set(decisions), ...results].sort().join('\n'))
}

/**
 * The last event of each instant, since that is what a step shows. Restarting a running machine crashes it and starts it
 * at once, and a step about a crash must not move there. The run's start and the user's requests count too, because a
 * step may show them before the picture changes.
 */
export const eventsOf = cached((model: LessonModel): Event[] => {
  const { events, trace, inputs } = model
  const requests = (inputs?.interventions ?? []).filter((each) => isCall(each) || isTyped(each))
  const senders = sendersOf(model)
  const last = new Map<number, readonly [words: string, sender?: string | undefined]>([
    [0, ['The run begins.']],
    ...requests.map((each) => [each.time, [`${capital(actionWords(model, each))}.`]] as const),
    ...events.map((at) => [trace.time(at), [sentenceOf(model, at), senders.get(at)]] as const),
  ])
  const counts = new Map<string, number>()
  return [...last]
    .sort(([a], [b]) => a - b)
    .map(([time, [words, sender]]) => {
      const sentence = withoutMarks(words).slice(0, TEXT_LIMITS.sentence)
      const key = `${sender} ${sentence}`
      const repeats = counts.get(key) ?? 0
      counts.set(key, repeats + 1)
      return { time, sentence, ...(sender && { sender }), repeats }
    })
})

export function eventAt(model: LessonModel, time: number): StepEvent | undefined {
  const event = eventsOf(model).findLast((each) => each.time <= time)
  return event && { ...event, time, delay: time - event.time, history: historyAt(model, time) }
}

export const storedEvent = (step: AnnotatedStep, time = step.time): StepEvent | undefined =>
  step.events?.find((each) => each.time === time)

const findEvent = (wanted: Event, model: LessonModel): Event | undefined =>
  eventsOf(model).filter((each) => fits(wanted, each))[wanted.repeats]

/** Names the sender of a stored event, if the run has that event at its instant. */
function withSender(stored: StepEvent, model: LessonModel): StepEvent {
  const found = findEvent(stored, model)
  const isThere = found && found === eventsOf(model).findLast(({ time }) => time <= stored.time)
  return isThere ? { ...stored, ...found, time: stored.time } : stored
}

/** Adds the events that the step lacks. It keeps the others, since a later correction may bring a lost one back. */
export function withEvents<Step extends AnnotatedStep>(step: Step, model: LessonModel): Step {
  const { time, from, question, ties = [] } = step
  const instants = new Set([time, from, question?.until, ...ties.map((tie) => tie.time)])
  const events = [...instants].flatMap((each) => {
    if (each === undefined) return []
    const stored = storedEvent(step, each)
    return stored ? withSender(stored, model) : (eventAt(model, each) ?? [])
  })
  return { ...step, events }
}

/** The step at an instant that the lecturer has chosen, or has checked. */
export function placedAt(
  { needsCheck: _, events = [], ...step }: AnnotatedStep,
  time: number,
  model: LessonModel,
): AnnotatedStep {
  const others = events.filter((each) => each.time !== time)
  return withEvents({ ...step, time, events: others }, model)
}

/** The instant as long after the same event, but before the next one. Null if the run lacks the event. */
function movedEvent(event: StepEvent, model: LessonModel): StepEvent | null {
  const same = findEvent(event, model)
  if (!same) return null
  const next = eventsOf(model).find(({ time }) => time > same.time)
  const last = next ? next.time - 1 : Math.floor(model.trace.simulatedNs)
  return { ...event, time: Math.max(same.time, Math.min(same.time + event.delay, last)) }
}

function followed<Step extends AnnotatedStep>(step: Step, model: LessonModel): Step {
  const { from, question, ties, events = [] } = step
  const moved = events.map((event) => movedEvent(event, model) ?? event)
  const follow = (time: number): number =>
    moved[events.findIndex((each) => each.time === time)]?.time ?? time
  return {
    ...step,
    time: follow(step.time),
    events: moved,
    ...(from !== undefined && { from: follow(from) }),
    ...(ties && { ties: ties.map((tie) => ({ ...tie, time: follow(tie.time) })) }),
    ...(question?.until !== undefined && {
      question: { ...question, until: follow(question.until) },
    }),
  }
}

/** The steps of one run, in the corrected run `model`. After a lost event or another history the run goes otherwise, so later steps are marked too. */
export function followEvents<Step extends AnnotatedStep>(
  steps: readonly Step[],
  model: LessonModel,
): Step[] {
  const changed = steps.filter((step) => {
    const event = storedEvent(step)
    if (!event) return false
    const moved = movedEvent(event, model)
    return !moved || (moved.history !== undefined && moved.history !== historyAt(model, moved.time))
  })
  return steps.map(({ needsCheck: _, ...step }) => ({
    ...followed(step as Step, model),
    ...(changed.some(({ time }) => time <= step.time) && { needsCheck: true }),
  }))
}
