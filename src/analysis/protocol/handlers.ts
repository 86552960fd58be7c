/** A protocol's run as the handlers that ran, with what each received, changed and sent. */

import { cached } from '../../base/cached.ts'
import { countBelow, countWhile } from '../../base/search.ts'
import { isCallHandler } from '../../simulation/trace/calls.ts'
import type { Write } from '../../simulation/trace/dependencies.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { indexesOf } from '../lesson/records.ts'

export interface Handler {
  readonly at: RecordIndex
  /** The record that closes its code. Its changes follow at once. */
  end: RecordIndex
  readonly host: EntityId
  readonly node: string
  /** Such as `on_vote` or `start`, or a user's call in quotation marks. */
  readonly name: string
  /** The frame that it handles, or NONE. */
  readonly message: EntityId
  /** In the order in which they were first reached, with commas between them. */
  lines: string
  /** The `repr` of each variable that it changed, or null for one that no longer exists, as after a restart. */
  values: Readonly<Record<string, string | null>>
  readonly writes: Write[]
  readonly sends: RecordIndex[]
}

/** The name of the timer that a handler serves. Other handlers serve a start, a message or a user's call. */
export const timerOf = ({ name, message }: Handler): string | undefined =>
  message === NONE && name !== 'start' && !isCallHandler(name)
    ? name.slice('on_'.length)
    : undefined

const lastAt = (all: readonly Handler[], record: RecordIndex): Handler | undefined =>
  all[countWhile(all, ({ at }) => at <= record) - 1]

/** The trace must be complete. */
export const handlersOf = cached((trace: Trace): readonly Handler[] => {
  const all = indexesOf(trace, 'handlerRan').map((at): Handler => {
    const { handler: name, message, entity: host } = trace.read(at, 'handlerRan')
    return {
      ...{ at, end: at, host, node: trace.nameOf(host), name },
      ...{ message: message < 0 ? NONE : message, lines: '', values: {}, writes: [], sends: [] },
    }
  })
  for (const end of indexesOf(trace, 'linesExecuted')) {
    const { lines, values } = trace.read(end, 'linesExecuted')
    Object.assign(lastAt(all, end) ?? {}, { end, lines, values: JSON.parse(values) })
  }
  for (const send of indexesOf(trace, 'messageSent')) lastAt(all, send)?.sends.push(send)
  for (const write of trace.notes?.dependencies?.writes ?? [])
    if (write.record !== NONE) lastAt(all, write.record)?.writes.push(write)
  return all
})

/** The handler that emitted a record, or else the last one before it. */
export const handlerAt = (trace: Trace, record: RecordIndex): Handler | undefined =>
  lastAt(handlersOf(trace), record)

/** The last record that belongs to a handler, such as the violation that it causes. A fault at its instant does not. */
export function lastRecordOf(trace: Trace, { at, end }: Handler): RecordIndex {
  const all = handlersOf(trace)
  const next = all[countWhile(all, (each) => each.at <= at)]
  const faults = (['crash', 'intervention'] as const).flatMap((kind) => {
    const records = indexesOf(trace, kind)
    return records[countBelow(records, end)] ?? []
  })
  const limit = Math.min(trace.firstAt(trace.time(at) + 1), ...faults)
  if (!next || next.at >= limit) return limit - 1
  return (next.message === NONE ? next.at : Math.max(at + 1, trace.cause(next.at))) - 1
}

/** For each host and each of its variables, the handlers that changed it. The first gave it its first value. */
export const changesOf = cached((trace: Trace) => {
  const hosts = new Map<EntityId, Map<string, Handler[]>>()
  for (const handler of handlersOf(trace)) {
    const variables = hosts.get(handler.host) ?? new Map<string, Handler[]>()
    hosts.set(handler.host, variables)
    for (const name of Object.keys(handler.values)) {
      const changes = variables.get(name) ?? []
      changes.push(handler)
      variables.set(name, changes)
    }
  }
  return hosts
})

/** The latest handler before `prefix` that changed a variable. */
export const lastChange = (
  trace: Trace,
  host: EntityId,
  name: string,
  prefix: number,
): Handler | undefined => lastAt(changesOf(trace).get(host)?.get(name) ?? [], prefix - 1)

export const valueAt = (
  trace: Trace,
  host: EntityId,
  name: string,
  prefix: number,
): string | undefined => lastChange(trace, host, name, prefix)?.values[name] ?? undefined
