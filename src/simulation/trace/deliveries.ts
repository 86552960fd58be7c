/** What the records do not say about the way of a Python protocol's message. This is no part of the run. */
import type { EntityId } from './record.ts'

/** A fault that keeps a message where it is for a time. */
export interface Standstill {
  readonly fromNs: number
  readonly ns: number
  /** A held message outlasts a partition. */
  readonly isHold: boolean
}

/** Only a copy that is late, unfinished or reliable has a note. */
export interface DeliveryNote {
  readonly message: EntityId
  readonly sender: EntityId
  readonly receiver: EntityId
  /** When it would arrive without faults. */
  readonly plannedNs: number
  readonly standstills: readonly Standstill[]
  /** Later messages between the same two machines wait behind it. */
  readonly keepsOrder: boolean
  /** No partition stops it. */
  readonly isReliable: boolean
}
