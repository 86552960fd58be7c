/** Raw network access for gateways and user-level protocols. Interfaces are numbered from 1. */
import { SystemCall } from '../../engine/program.ts'
import type { Frame } from '../../hardware/ethernet/frame.ts'
import type { NetworkKind } from '../../trace/networks.ts'
import type { About } from '../v/exchange-names.ts'
import type { FrameContent, FrameOptions, SendFrameResult } from './frames.ts'

export interface InterfaceInfo {
  readonly number: number
  readonly network: string
  readonly kind: NetworkKind
  readonly address: number
  readonly broadcast: number
  readonly bitNs: number
  readonly payloadMaxBytes: number
  /** Frames in the transmit queue. */
  readonly queued: number
}

export interface FrameFilter {
  /** The default is every protocol. */
  readonly protocols?: readonly string[]
  /** The default is every interface. */
  readonly interfaces?: readonly number[]
  /** Also accept frames that are addressed to other stations. */
  readonly promiscuous?: boolean
  /** The receive queue's capacity; the default is 64. */
  readonly queueMax?: number
}

export interface ReceivedFrame {
  readonly interface: number
  readonly protocol: string
  readonly type: string
  /** What SendFrame was given, or a transport's whole packet. */
  readonly payload: unknown
  /** Addresses and size. */
  readonly frame: Frame
}

export interface NewFrame extends FrameOptions, FrameContent {
  readonly type: string
  /** Shared with the receivers: never modify it. */
  readonly payload: unknown
  /** Groups frames in the trace; by default each is on its own. */
  readonly about?: About
  /** Block until the frame has left the interface. */
  readonly wait?: boolean
}

export interface RelayOptions extends FrameOptions {
  /** Replaces the payload, for example to decrement a hop count. */
  readonly payload?: unknown
  readonly encoded?: NonNullable<FrameContent['encoded']>
}

export class InterfacesCall extends SystemCall<readonly InterfaceInfo[]> {}
/** Lists the host's interfaces. */
export function Interfaces(): InterfacesCall {
  return new InterfacesCall()
}

export class ListenCall extends SystemCall<void, { filter: FrameFilter }> {}
/** Queues matching frames for the caller until it ends. Replaces an earlier filter. */
export function Listen(filter: FrameFilter): ListenCall {
  return new ListenCall({ filter })
}

export class ReceiveFrameCall extends SystemCall<ReceivedFrame | null, { timeoutNs: number }> {}
/** The next frame, or null on timeout. */
export function ReceiveFrame(timeoutNs: number = Number.POSITIVE_INFINITY): ReceiveFrameCall {
  return new ReceiveFrameCall({ timeoutNs })
}

export class SendFrameCall extends SystemCall<SendFrameResult, { on: number; frame: NewFrame }> {}
/** Sends a frame on an interface. */
export function SendFrame(on: number, frame: NewFrame): SendFrameCall {
  return new SendFrameCall({ on, frame })
}

export class RelayFrameCall extends SystemCall<
  SendFrameResult,
  { on: number; received: ReceivedFrame; options: RelayOptions }
> {}
/** Forwards a frame of any protocol, V's included. By default both addresses are kept, as a bridge does. */
export function RelayFrame(
  on: number,
  received: ReceivedFrame,
  options: RelayOptions = {},
): RelayFrameCall {
  return new RelayFrameCall({ on, received, options })
}
