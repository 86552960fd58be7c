/**
 * The identity of a request, which its packets, its alien and its receivers share. A sequence number alone is not
 * enough: every process counts its Sends from 1, and does so again after a reboot.
 */
import type { Pid } from '../process/pid.ts'

export interface RequestId {
  /** The sender. */
  readonly from: Pid
  /** The boot number of the sender's logical host. */
  readonly boot: number
  readonly sequence: number
}

export function isSameRequest(one: RequestId, other: RequestId): boolean {
  return one.sequence === other.sequence && one.from === other.from && one.boot === other.boot
}

/** Compares two requests of one sender. */
export function isEarlier(one: RequestId, other: RequestId): boolean {
  return one.boot === other.boot ? one.sequence < other.sequence : one.boot < other.boot
}
