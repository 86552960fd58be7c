/**
 * System calls for datagrams, which are our addition: V did not have them in 1985. A datagram is sent once, without
 * blocking or a reply, and arrives whole or not at all.
 */
import { SystemCall } from '../../engine/program.ts'
import type { Pid } from '../process/pid.ts'
import type { Datagram } from './datagrams.ts'

export interface Taken {
  /** Null on a timeout. */
  readonly datagram: { readonly from: Pid; readonly content: Datagram } | null
  /** The time at which the call returned, ns. */
  readonly time: number
}

export class TransmitCall extends SystemCall<void, { to: Pid; datagram: Datagram }> {}
export class ReceiveDatagramCall extends SystemCall<Taken, { timeoutNs: number }> {}
export class LogCall extends SystemCall<void, { place: number; text: string }> {}

/** Sends to one process, or to every member of a group except the caller. Returns once the kernel has the datagram. */
export function Transmit(to: Pid, datagram: Datagram): TransmitCall {
  return new TransmitCall({ to, datagram })
}
/** Returns the oldest queued datagram, or waits for one for at most `timeoutNs`, which may be infinite. */
export function ReceiveDatagram(timeoutNs: number): ReceiveDatagramCall {
  return new ReceiveDatagramCall({ timeoutNs })
}
/** Records that the program has delivered `text` at position `place` of its log, counting from 1. */
export function Log(place: number, text: string): LogCall {
  return new LogCall({ place, text })
}
