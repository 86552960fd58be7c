/** A node during a run, with its timers. */

import { nearest } from '../../base/nearest.ts'
import type { RandomStream } from '../engine/random.ts'
import type { EventHandle } from '../engine/simulation.ts'
import { canonical } from '../python/canonical.ts'
import { PythonError } from '../python/errors.ts'
import { deepCopy } from '../python/operations.ts'
import type { Instance, Keywords, PyFunction, Value } from '../python/values.ts'
import type { Watchers } from '../python/watch.ts'
import type { Clock, NodeClass, NodeId } from './model.ts'

export interface Machine {
  readonly id: NodeId
  /** The variables; of a crashed machine, as they were. */
  state: Instance
  isRunning: boolean
  /** The invariants and goals that have read its variables. */
  readonly watchers: Watchers
  /** By `timerKey`. */
  readonly timers: Map<string, Timer>
  readonly sent: Map<string, number>
  random: RandomStream | null
  /** While it is paused: the work that waits for it. */
  backlog: (() => void)[] | null
  clock: Clock
  /** When it last called now(). */
  clockReadNs: number
}

export interface Timer {
  readonly machine: Machine
  readonly name: string
  readonly key: string
  readonly fields: Keywords | null
  readonly setNs: number
  /** The line that has set it. */
  readonly line: number
  dueNs: number
  handle: EventHandle
}

export const machineOf = (state: Instance): Machine => state.host as Machine

export const handlerOf = ({ id }: Machine, name: string): PyFunction =>
  id.kind.handlers.get(name) as PyFunction

/** Fields that hold nothing mutable are returned as they are. */
export function copyFields(fields: Keywords | null): Keywords | null {
  if (!fields) return null
  const { names, values } = fields
  let copies = values
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as Value
    const copy = typeof value === 'object' ? deepCopy(value) : value
    if (copy === value) continue
    if (copies === values) copies = values.slice()
    copies[i] = copy
  }
  return copies === values ? fields : { names, values: copies }
}

/** The name and the fields together identify a timer. */
export function timerKey(name: string, fields: Keywords | null): string {
  if (!fields) return name
  const parts = fields.names.map((field, i) => `${field}=${canonical(fields.values[i] ?? null)}`)
  return `${name}(${parts.sort().join()})`
}

type Trigger = 'message' | 'timer'

/** A handler's first parameters get the node and a message's sender, so no field may have their names. */
function refuseReservedFields(handler: PyFunction, what: Trigger, { names }: Keywords): void {
  const reserved = Math.min(what === 'message' ? 2 : 1, handler.code.positional)
  for (let i = 0; i < reserved; i++) {
    const name = handler.parameters[i]?.name ?? ''
    if (names.includes(name))
      throw new PythonError(
        `A ${what} cannot have the field “${name}”, because ${handler.name} gets that by itself. Leave it out, or rename it.`,
      )
  }
}

export function needHandler(
  { cls, handlers }: NodeClass,
  name: string,
  what: Trigger,
  fields: Keywords | null,
): void {
  const handler = handlers.get(name)
  if (handler && fields) refuseReservedFields(handler, what, fields)
  if (handler) return
  const near = nearest(name, [...handlers.keys()], 'on_')
  const stem = [...handlers.keys()].find((each) => name.startsWith(each))
  const remedy =
    stem && what === 'timer'
      ? ` For several timers with one handler, give them fields, as in set_timer("${stem}", 5, peer=p).`
      : ''
  throw new PythonError(
    `${cls.name} has no handler on_${name} for the ${what} “${name}”${near}.${remedy}`,
  )
}
