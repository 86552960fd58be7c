/** Segment grants. A receiver may access the segment that a message grants only between Receive and Reply. */

import { contentHash } from '../../engine/content-hash.ts'
import { ContentSide, Kind, MoveRefusal, type MoveRefusalName } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import { SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { type Grant, RIGHTS } from '../message.ts'
import type { Memory } from '../process/memory.ts'
import type { Pid } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import type { Carried } from './packets.ts'

/** An access to the sender's memory that a receiver requests. */
export interface Wanted {
  readonly right: 'read' | 'write'
  readonly start: number
  readonly count: number
}

/** Returns why the grant forbids the access, or null if it allows it. */
export function outsideGrant(grant: Grant | null, wanted: Wanted): MoveRefusalName | null {
  if (!grant) return 'noGrant'
  if ((RIGHTS[grant.rights] & RIGHTS[wanted.right]) === 0) return 'wrongRight'
  const { start, count } = wanted
  const inside = start >= grant.start && start + count <= grant.start + grant.length
  return inside ? null : 'outsideSegment'
}

/** The unanswered request from `other`. With grant checks off, the last answered one also counts. */
export function granter(kernel: Kernel, process: Process, other: Pid): Pending | null {
  const pending = process.received.get(other)
  if (pending) return pending
  return kernel.options.grantCheck === 'off' ? (process.answered.get(other) ?? null) : null
}

/** The local end of a move. */
export interface Place {
  readonly memory: Memory
  readonly here: number
}

/** Returns why the move is refused, or null if it is allowed. */
export function refusalOf(
  kernel: Kernel,
  pending: Pending | null,
  { memory, here }: Place,
  wanted: Wanted,
): MoveRefusalName | null {
  if (!pending) return 'notBlocked'
  if (!memory.view(here, wanted.count)) return 'outsideMemory'
  return kernel.options.grantCheck === 'off' ? null : outsideGrant(pending.message.grant, wanted)
}

export function refuse(
  kernel: Kernel,
  process: Process,
  other: Pid,
  refusal: MoveRefusalName,
): void {
  const whose = kernel.observer.get(other) ?? -1
  kernel.sim.emit(Kind.moveRefused, process.entity, MoveRefusal[refusal], whose)
}

export function emitGrant(kernel: Kernel, exchange: EntityId, grant: Grant): void {
  kernel.sim.emit(Kind.granted, exchange, grant.start, grant.length * 4 + RIGHTS[grant.rights])
}

/** Records which bytes of the sender's memory a move or a reply segment accesses. */
export function emitRange(kernel: Kernel, entity: EntityId, wanted: Wanted): void {
  const bytes = wanted.count * 2 + (wanted.right === 'write' ? 1 : 0)
  kernel.sim.emit(Kind.moveRange, entity, wanted.start, bytes)
}

export function emitContent(
  kernel: Kernel,
  entity: EntityId,
  side: number,
  bytes: Uint8Array,
): void {
  kernel.sim.emit(Kind.content, entity, contentHash(bytes), side)
}

/** Writes a reply's segment into the client's memory, if the grant allows it. */
export function placeSegment(
  kernel: Kernel,
  process: Process,
  exchange: EntityId,
  segment: Carried,
): void {
  const { address: start, data } = segment
  const place = process.memory.view(start, data.length)
  const wanted = { right: 'write', start, count: data.length } as const
  const checked = kernel.options.grantCheck === 'on'
  const grant = process.awaiting?.message?.grant ?? null
  if (!place || (checked && outsideGrant(grant, wanted))) return
  place.set(data)
  process.memory.touch(start, data.length)
  kernel.sim.emit(Kind.segmentWritten, exchange, start, data.length)
  emitContent(kernel, exchange, ContentSide.destination, place)
}

/** The start of a readable segment, which is piggybacked on the Send. It fills at most one packet. */
export function firstPart(
  kernel: Kernel,
  process: Process,
  grant: Grant | null,
): Uint8Array | null {
  if (kernel.options.segments === 'off') return null
  if (!grant || (RIGHTS[grant.rights] & RIGHTS.read) === 0) return null
  const count = Math.min(grant.length, SEGMENT_BYTES_MAX)
  return process.memory.view(grant.start, count)?.slice() ?? null
}
