/** The user's operations as a sandbox lists them at one instant: each with its result, or with what it waits for. */
import { isCall } from '../../simulation/trace/calls.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import { type Operation, QUEUED } from '../../simulation/trace/work.ts'
import type { LessonModel } from '../lesson/model.ts'
import { LONG_WAIT_NS } from '../lesson/waiting.ts'
import { machineName, machineNamer } from '../lesson/work.ts'

export interface OperationRow {
  readonly label: string
  readonly state: 'done' | 'unconfirmed' | 'failed' | 'waiting'
  readonly words: string
}

/** A call with the operation that it has started, or either by itself. */
export interface Asked {
  readonly time: number
  readonly call?: Intervention | undefined
  readonly operation?: Operation | undefined
}

/** Gives each call that was carried out the next operation on its machine, preferably one with the call's text as its label. */
export function askedIn(
  { trace, work, setup }: LessonModel,
  entries: readonly Intervention[],
  missed: readonly string[],
): Asked[] {
  const free = new Set(
    work().operations.filter(({ host }) => !setup.otherUsers?.hosts.includes(trace.nameOf(host))),
  )
  const calls = entries.filter(isCall).map((call, i, all): Asked => {
    const host = missed.includes(interventionName(call)) ? NONE : trace.find(call.target)
    const later = [...free].filter(
      (each) => each.host === host && trace.time(each.start) >= call.time,
    )
    // An operation that starts at the instant when the call is repeated belongs to the repetition.
    const repeats = all
      .slice(i + 1)
      .filter(
        ({ target, text, time }) =>
          target === call.target && text === call.text && time > call.time,
      )
      .map(({ time }) => time)
    const operation =
      later.find(
        ({ label, start }) => label === call.text && !repeats.includes(trace.time(start)),
      ) ?? later.find(({ isShared, start }) => !isShared || trace.time(start) === call.time)
    if (operation) free.delete(operation)
    return { time: call.time, call, operation }
  })
  // What nobody has asked for, and ends as it begins, is only an event.
  const others = [...free]
    .filter(({ isShared, start, end }) => !isShared && start !== end)
    .map((operation) => ({ time: trace.time(operation.start), operation }))
  return [...calls, ...others].sort((a, b) => a.time - b.time)
}

/** The record after which an operation's whole fate is known. A result may only later turn out to be wrong. */
export const knownAt = ({ end, restsOn = [] }: Operation): number => Math.max(end, ...restsOn)

export interface Instant {
  readonly prefix: number
  /** Whether nothing new happens from here on, so that what is so at the end of the run is so already. */
  readonly isSettled: boolean
}

function fateAt(
  { work }: LessonModel,
  operation: Operation,
  { prefix, isSettled }: Instant,
): Omit<OperationRow, 'label'> {
  const { start, end, state, result, isWrong, harm, waits, isUnderWay, revision } = operation
  if (revision && revision.at < prefix) return { state: revision.state, words: revision.words }
  if (start >= prefix) {
    const isBehind = work().operations.some(
      (each) => each.host === operation.host && each.start < start && each.end >= prefix,
    )
    return { state: 'waiting', words: isBehind ? QUEUED : 'asked' }
  }
  if (end !== NONE && end < prefix) {
    const isHarmful = isWrong && knownAt(operation) < prefix
    const { words = result } = operation
    if (!isHarmful)
      return { state: operation.isUnconfirmed ? 'unconfirmed' : state, words: words || state }
    return { state: 'failed', words: harm ? `${words} (${harm})` : words }
  }
  const final = state === 'waiting' && isSettled && !isUnderWay ? result : undefined
  return {
    state: 'waiting',
    words: waits?.findLast(({ at }) => at < prefix)?.words ?? final ?? 'in progress',
  }
}

export function rowOf(
  model: LessonModel,
  { call, operation }: Asked,
  instant: Instant,
  isMissed: boolean,
): OperationRow {
  if (operation)
    return {
      label: `${machineName(model, operation.host)}: ${operation.label}`,
      ...fateAt(model, operation, instant),
    }
  const label = `${machineNamer(model)(call?.target ?? '')}: ${call?.text}`
  return isMissed
    ? { label, state: 'failed', words: 'not carried out' }
    : { label, state: 'waiting', words: 'asked' }
}

/** Whether the operation is in a wait that outlasts a round of messages, or that never ends in this run. */
export function isBlockedAt(
  { trace }: LessonModel,
  { start, end, waits = [], isUnderWay }: Operation,
  { prefix, isSettled }: Instant,
): boolean {
  if (start >= prefix || (end !== NONE && end < prefix)) return false
  const since = waits.findLast(({ at }) => at < prefix)?.at
  const until = waits.find(({ at }) => at >= prefix)?.at ?? end
  if (until === NONE) return !isUnderWay && (since !== undefined || isSettled)
  return since !== undefined && trace.time(until) - trace.time(since) >= LONG_WAIT_NS
}
