/** Sending frames of any protocol, for transports and for the frame system calls. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { frameBits } from '../../hardware/ethernet/network-presets.ts'
import type { NetDevice } from '../../hardware/network/net-device.ts'
import { Kind, PacketType } from '../../trace/kinds.ts'
import { NONE } from '../../trace/record.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import type { Exchange } from '../v/exchange.ts'

export const V_PROTOCOL = 'v'

/** What every protocol's packets have. Receivers share the object, so it must never be modified. */
export interface AnyPacket {
  /** Names the frame in the trace: `LOCATE` gives `LOCATE.1`. */
  readonly type: string
  /** For the trace only. */
  readonly exchange: Exchange
}

export interface FrameOptions {
  /** Station address; the default is broadcast. */
  readonly to?: number
  /** The default is the interface's own address. */
  readonly from?: number
  readonly synchronous?: boolean
  /** Drop the frame if the transmit queue already holds this many. */
  readonly queueMax?: number
}

export interface FrameContent {
  readonly protocol: string
  /** Payload size, protocol headers included. */
  readonly bytes: number
  /** Bytes for the inspector, and the name of a registered format. */
  readonly encoded?: { readonly format: string; readonly data: Uint8Array }
}

export type SendFrameResult = 'queued' | 'too long' | 'queue full'

export interface OutgoingFrame<Packet extends AnyPacket = AnyPacket>
  extends FrameOptions,
    FrameContent {
  readonly packet: Packet
  /** The frame that this one forwards. */
  readonly relays?: Frame
  readonly handedOver?: (result: SendFrameResult) => void
  /** The interface has sent the frame or given up. */
  readonly left?: () => void
}

export function protocolOf(frame: Frame): string {
  return frame.protocol ?? V_PROTOCOL
}

/** Charges the protocol and the copy to the interface, then queues the frame. */
export function sendFrame<Packet extends AnyPacket>(
  kernel: Kernel,
  out: OutgoingFrame<Packet>,
  device: NetDevice = kernel.nic,
): void {
  const { protocolOut, toInterface } = kernel.costs
  const copied = (): void => {
    const result = enqueue(kernel, out, device)
    out.handedOver?.(result)
  }
  kernel.cpu.kernel(costOf(protocolOut), protocolOut.name, () => {}, undefined)
  kernel.cpu.kernel(costOf(toInterface, out.bytes), toInterface.name, copied, undefined)
}

const TYPE_NUMBERS: ReadonlyMap<string, number> = new Map(Object.entries(PacketType))

function enqueue(kernel: Kernel, out: OutgoingFrame, device: NetDevice): SendFrameResult {
  const { sim } = kernel
  const { packet, relays, queueMax = Number.POSITIVE_INFINITY } = out
  const { preset, payloadMaxBytes } = device.channel
  // A relayed frame has its own type, so that it is not counted as a retransmission.
  const type = relays ? `${packet.type}-via-${kernel.name}` : packet.type
  const entity = packet.exchange.frame(type)
  if (out.bytes > payloadMaxBytes || device.queued >= queueMax) {
    const reason = out.bytes > payloadMaxBytes ? 'too long' : 'queue full'
    sim.emit(Kind.frameDropped, entity, kernel.host, sim.string(reason))
    return reason
  }
  const bytes = relays && !out.encoded ? relays.bytes : recordBytes(kernel, out)
  const addressee = device.channel.stations.find((station) =>
    device.channel.kind === 'line' ? station !== device : station.address === out.to,
  )
  sim.emit(Kind.frameAddressed, entity, kernel.host, addressee?.hostEntity ?? -1)
  sim.emit(Kind.packetOut, entity, TYPE_NUMBERS.get(type) ?? PacketType.OTHER, bytes)
  device.send({
    entity,
    to: out.to ?? preset.broadcast,
    from: out.from ?? device.address,
    packet,
    payloadBytes: out.bytes,
    bytes,
    bits: frameBits(preset, out.bytes),
    attempts: 0,
    queuedRecord: NONE,
    protocol: out.protocol,
    synchronous: out.synchronous ?? false,
    ...(out.left ? { left: out.left } : {}),
  })
  return 'queued'
}

function recordBytes(kernel: Kernel, { encoded }: FrameContent): number {
  if (!encoded) return NONE
  const format = kernel.config.formats.get(encoded.format)
  if (format === undefined)
    throw new Error(`The packet format “${encoded.format}” is not registered.`)
  return kernel.sim.keepsBytes ? kernel.sim.bytes(format, encoded.data) : 0
}
