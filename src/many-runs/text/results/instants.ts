/** The instants of a Sandbox's run at which an action can be placed: its rest, an event, and the sending of a message. */
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { indexesOf } from '../../../analysis/lesson/records.ts'
import type { IdleWait } from '../../../analysis/sandbox/idle-waits.ts'
import type { NamedEvent } from '../../../analysis/sandbox/named-events.ts'
import { askedIn } from '../../../analysis/sandbox/operation-rows.ts'
import { type Pace, paceOf } from '../../../analysis/sandbox/pace.ts'
import { sessionPaceOf } from '../../../analysis/sandbox/session-pace.ts'
import { countWhile } from '../../../base/search.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { readyNs } from '../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import { isFromTerminal, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../../simulation/trace/setup.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

interface Run {
  readonly inputs: RunInputs
  readonly summary?: RunSummary | null | undefined
}

export interface Clock extends Pace {
  readonly model: LessonModel
  /** Where the user's part of the run begins. */
  readonly readyNs: number
  /** Where the sandbox has been watched for as long as it lasts; infinite if the run does not get there. */
  readonly limitNs: number
  /** The furthest instant to which the clock can go in this run. */
  readonly stopNs: number
}

const clocks = new WeakMap<LessonModel, Clock>()

export function clockOfRun(document: ScenarioDocument, run: Run, model: LessonModel): Clock {
  const known = clocks.get(model)
  if (known) return known
  const actions = run.inputs.interventions.map(({ time }) => time).sort((a, b) => a - b)
  const isCutOff = run.summary?.endReason === 'time'
  const hasTypedLines = run.inputs.interventions.some(isFromTerminal)
  const pace = hasTypedLines
    ? sessionPaceOf(model)
    : paceOf(model, { ...document.byHand, actions, isCutOff })
  const ready = readyNs(document, run.inputs)
  const lastSecond = pace.secondsAt(ready) + LIMITS.sandboxSeconds
  // A session is limited by its number of lines instead.
  const isTooLong = !hasTypedLines && pace.secondsAt(pace.restNs) > lastSecond
  const limitNs = isTooLong ? Math.floor(pace.timeAt(lastSecond)) : Number.POSITIVE_INFINITY
  const stopNs = Math.max(ready, Math.min(pace.restNs, limitNs))
  const clock = { ...pace, model, readyNs: ready, limitNs, stopNs }
  clocks.set(model, clock)
  return clock
}

export const idleWaitAfter = (clock: Clock | null, ns: number): IdleWait | undefined =>
  clock?.idleWaits.find(({ expiresNs }) => ns < expiresNs && expiresNs <= clock.stopNs)

/** In a run that goes on, work that is still new late in the run is periodic, and never settles. */
export function comesToRest(run: Run | null, { model, settledNs, goesOn }: Clock): boolean {
  const lastAction = run?.inputs.interventions.at(-1)?.time ?? 0
  return !goesOn || 2 * settledNs <= model.trace.simulatedNs + lastAction
}

/** Where the run comes to rest after an instant. If its work never ends, that is at the last result of a call. */
export function restAfter(run: Run | null, clock: Clock, ns: number): number {
  const { model, goesOn, settledNs, stopNs } = clock
  const wait = idleWaitAfter(clock, ns)
  if (wait) return Math.max(ns, wait.fromNs)
  if (comesToRest(run, clock)) return Math.max(ns, goesOn ? settledNs : stopNs)
  const { inputs, summary } = run ?? {}
  const results = askedIn(model, inputs?.interventions ?? [], summary?.didNotApply ?? []).flatMap(
    ({ call, operation }) =>
      call && operation && operation.end !== NONE ? model.trace.time(operation.end) : [],
  )
  return Math.max(ns, ...results)
}

/** Where the first action starts, in the run without any. A shell's machines must be up, but other users never rest. */
export const firstNs = ({ model, readyNs: ready }: Clock, isShell: boolean): number =>
  isShell && !model.setup.otherUsers ? model.trace.simulatedNs : ready

/** An action at rest has an instant of its own, as a press has. */
export const justAfter = (restNs: number): number => restNs + NS_PER_US

/** From where the next action looks for its event or message. */
export interface Since {
  readonly ns: number
  /** The sentence of an event at that instant, which must not be found again. */
  readonly event?: string | undefined
}

export const isSince = (
  { trace }: LessonModel,
  { at, sentence }: NamedEvent,
  since: Since,
): boolean => trace.time(at) >= since.ns + (sentence === since.event ? 1 : 0)

/** What a fault on a message names, and when it must be injected. */
export interface MessageTarget {
  readonly name: string
  readonly sentNs: number
}

/** One arrow stands for all frames of a transfer, and a fault strikes the first that carries its data. */
function firstDataFrame(trace: Trace, move: EntityId, at: RecordIndex): EntityId {
  const carried = indexesOf(trace, 'carried')
  const record = carried
    .slice(countWhile(carried, (each) => each < at))
    .find((each) => trace.parentOf(trace.entity(each)) === trace.parentOf(move))
  return record === undefined ? NONE : trace.entity(record)
}

export function targetOf({ trace }: LessonModel, { entity, at }: Item): MessageTarget {
  const frame =
    trace.kind(at) === Kind.moveOpen
      ? firstDataFrame(trace, entity, at)
      : trace.within(entity, EntityType.frame)
  const message = frame === NONE ? entity : frame
  return { name: trace.nameOf(message), sentNs: trace.time(trace.recordsOf(message)[0] ?? at) }
}
