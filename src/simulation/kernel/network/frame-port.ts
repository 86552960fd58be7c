/** Numbered packets between programs on one network, for protocols that model the size of their data but not its bytes. */
import type { Step } from '../../engine/program.ts'
import { logicalHostOf, type Pid } from '../process/pid.ts'
import { Delay, GetTime } from '../process/system-calls.ts'
import {
  type InterfaceInfo,
  Interfaces,
  Listen,
  type NewFrame,
  ReceiveFrame,
  SendFrame,
} from './frame-calls.ts'
import { type PacketFormat, packetFormat } from './packet-format.ts'

type PortFormat = PacketFormat<'sequence' | 'offset'>

export function portFormat(protocol: string, types: readonly string[]): PortFormat {
  return packetFormat(protocol, types, { sequence: 4, offset: 2 })
}

export interface PortPacket {
  readonly type: string
  readonly from: Pid
  /** The interface that it arrived on. */
  readonly on: number
  readonly sequence: number
  readonly offset: number
  readonly value: number
  readonly bytes: number
}
type PortOptions = Partial<Pick<PortPacket, 'on' | 'offset' | 'value' | 'bytes'>> &
  Pick<NewFrame, 'wait' | 'synchronous' | 'queueMax'> & {
    /** The process that the packet is named after; by default its sender. */
    readonly owner?: Pid
  }

export interface FramePort {
  readonly interfaces: readonly InterfaceInfo[]
  send(to: Pid, type: string, sequence: number, options?: PortOptions): Step
  /** The next packet, or null once the clock reaches `deadlineNs`. */
  receive(deadlineNs?: number): Step<PortPacket | null>
}

const FILLER = new Uint8Array(65_535)

/** `unit` names what a sequence number counts, as in `A.camera/frame3/DATA.1`. */
export function* openPort(format: PortFormat, self: Pid, unit: string): Step<FramePort> {
  const interfaces = yield* Interfaces()
  yield* Listen({ protocols: [format.name], queueMax: 1024 })
  return {
    interfaces,
    *send(
      to,
      type,
      sequence,
      { on = 1, offset = 0, value = 0, bytes = 0, owner = self, ...options } = {},
    ) {
      const own = interfaces[on - 1]?.address ?? 0
      // Stations are numbered like logical hosts, which saves an address resolution protocol.
      const address = own + (logicalHostOf(to) - logicalHostOf(self)) / (own < 256 ? 256 : 1)
      yield* SendFrame(on, {
        ...format.content(type, { sequence, offset }, FILLER.subarray(0, bytes)),
        ...options,
        type,
        to: address,
        about: { of: owner, what: unit, number: sequence },
        payload: { type, from: self, to, sequence, offset, value, bytes },
      })
    },
    *receive(deadlineNs = Infinity) {
      for (;;) {
        const frame = yield* ReceiveFrame(deadlineNs - (yield* GetTime()))
        if (!frame) return null
        const packet = frame.payload as PortPacket & { to: Pid }
        if (packet.to === self) return { ...packet, on: frame.interface }
      }
    },
  }
}

export function* sleepUntil(timeNs: number): Step {
  const remaining = Math.round(timeNs) - (yield* GetTime())
  if (remaining > 0) yield* Delay(remaining)
}

/** Waits for an appointment. False if it has been missed, as after a restart. */
export function* awaitTime(timeNs: number): Step<boolean> {
  const now = yield* GetTime()
  if (now <= timeNs) yield* Delay(timeNs - now)
  return now <= timeNs
}
