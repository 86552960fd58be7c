/**
 * The sending side of a move. Full-size packets are read straight from memory and given to the interface one at a time.
 * The blast protocol has only the last packet acknowledged. Stop-and-wait and sliding window have every packet
 * acknowledged.
 */
import { frameBits } from '../../hardware/ethernet/network-presets.ts'
import { Kind } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import { SEGMENT_BYTES_MAX, type Stage } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import { dropStaleHint } from '../migration/rebinding.ts'
import type { Pid } from '../process/pid.ts'
import { isReceived, packetsOf } from './arrival.ts'
import type { Exchange } from './exchange.ts'
import { Timeout } from './timeout.ts'
import { transmit } from './transmit.ts'

export interface Load {
  readonly kernel: Kernel
  readonly exchange: Exchange
  /** The move's entity, and the caller's number for it. */
  readonly entity: EntityId
  readonly move: number
  readonly isFetch: boolean
  /** The sequence number of the Send that granted the segment, and its Forwards up to the move's caller. */
  readonly sequence: number
  readonly hops: number
  readonly from: Pid
  readonly to: Pid
  /** The boot number of `to`. */
  readonly boundTo: number
  readonly total: number
  /** The start address in the granted segment. */
  readonly address: number
  /** The per-byte processor cost off the critical path. */
  readonly after: Stage
  /** Reads the source memory at the time of transmission. */
  readonly bytes: (offset: number, count: number) => Uint8Array
  /** Whether the transfer waits for a final acknowledgement. If not, a blast ends with its last packet. */
  readonly acknowledged: boolean
  /** Called once, on success or when the retries run out. */
  readonly done: (arrived: boolean) => void
}

export class Train {
  readonly load: Load
  private readonly packets: number
  private readonly window: number
  private readonly timeout: Timeout
  /** Indexes of the packets still to send. */
  private queue: number[]
  /** The first unacknowledged packet. */
  private base = 0
  private bitmap: Uint8Array | null = null
  /** The highest `base` so far, because a full retransmission resets `base`. */
  private furthest = 0
  private sentUpTo = 0
  private inInterface = false
  private over = false
  private retries = 0

  constructor(load: Load) {
    this.load = load
    const { bulk, windowPackets } = load.kernel.options
    this.packets = packetsOf(load.total)
    this.window = bulk === 'blast' ? this.packets : bulk === 'window' ? windowPackets : 1
    this.queue = range(0, this.packets)
    this.timeout = new Timeout(load.kernel, load.exchange, () => this.timedOut())
  }

  private get blast(): boolean {
    return this.load.kernel.options.bulk === 'blast'
  }

  start(): void {
    this.pump()
  }

  /** Continues a transfer that was sent in full but arrived with gaps. */
  resume(missing: number, bitmap: Uint8Array | null): void {
    this.sentUpTo = this.packets
    this.base = missing
    this.furthest = missing
    this.bitmap = bitmap
    this.retransmit()
  }

  /** The receiver is frozen, so the retry count and the timer start again. */
  keepWaiting(): void {
    if (this.over) return
    this.retries = 0
    this.timeout.start()
  }

  get running(): boolean {
    return !this.over
  }

  /** Aborts the transfer without calling `done`. */
  stop(): void {
    this.over = true
    this.queue = []
    this.timeout.stop()
  }

  /** Handles an acknowledgement: the first missing packet, and a bitmap of those received after it. */
  onAck(missing: number, bitmap: Uint8Array | null): void {
    if (this.over) return
    if (missing >= this.packets) return this.finish(true)
    const further = missing > this.furthest
    if (further) {
      this.furthest = missing
      this.retries = 0
    }
    if (this.blast) {
      // An acknowledgement that arrives during a blast belongs to the previous round.
      if (this.queue.length > 0 || this.inInterface) return
      // A round without progress counts as a retry. Otherwise a slow receiver would cause endless retransmission.
      if (!further && ++this.retries > this.load.kernel.options.retriesMax)
        return this.finish(false)
      this.timeout.stop()
      this.base = missing
      this.bitmap = bitmap
      return this.retransmit()
    }
    if (missing > this.base) {
      this.base = missing
      this.queue = this.queue.filter((packet) => packet >= missing)
      this.timeout.start()
    }
    if (missing === this.base) this.bitmap = bitmap
    this.pump()
  }

  private pump(): void {
    if (this.over || this.inInterface) return
    const packet = this.queue[0]
    if (packet === undefined || packet >= this.base + this.window) return
    this.queue.shift()
    this.send(packet)
  }

  private send(packet: number): void {
    const { load } = this
    const { kernel } = load
    const { costs } = kernel
    const offset = packet * SEGMENT_BYTES_MAX
    const count = Math.min(SEGMENT_BYTES_MAX, load.total - offset)
    const last = this.queue.length === 0
    const wantsAck = load.acknowledged ? last || !this.blast : !this.blast
    this.sentUpTo = Math.max(this.sentUpTo, packet + 1)
    this.inInterface = true
    transmit(kernel, {
      type: 'DATA',
      sequence: load.sequence,
      hops: load.hops,
      from: load.from,
      to: load.to,
      boundTo: load.boundTo,
      message: null,
      carried: {
        move: load.move,
        isFetch: load.isFetch,
        offset,
        total: load.total,
        address: load.address,
        wantsAck,
        bitmap: null,
        data: load.bytes(offset, count).slice(),
        entity: load.entity,
      },
      exchange: load.exchange,
      protocol: costs.movePacket,
      afterData: { stage: load.after, bytes: count },
      handedOver: () => {
        if (!this.over && wantsAck) this.timeout.start()
        if (costs.busyWaits) busyWait(kernel, count)
      },
      left: () => this.hasLeft(),
    })
  }

  private hasLeft(): void {
    this.inInterface = false
    if (this.over) return
    if (this.queue.length === 0 && this.blast && !this.load.acknowledged) return this.finish(true)
    this.pump()
  }

  private timedOut(): void {
    if (this.over) return
    if (this.retries >= this.load.kernel.options.retriesMax) return this.finish(false)
    this.retries++
    dropStaleHint(this.load.kernel, this.load.to, this.retries)
    if (!this.blast) return this.retransmit()
    // Resend only the last packet, to prompt a new acknowledgement.
    this.queue = [this.packets - 1]
    this.traceRetransmission()
    this.pump()
  }

  /** Chooses what to retransmit: everything, everything from the first gap (go-back-n), or only the gaps. */
  private retransmit(): void {
    const { onError, bulk } = this.load.kernel.options
    if (bulk === 'stop-and-wait') this.queue = range(this.base, this.packets)
    else if (onError === 'whole') {
      this.base = 0
      this.queue = range(0, this.packets)
    } else if (onError === 'go-back-n') this.queue = range(this.base, this.packets)
    else {
      const missing = (packet: number) =>
        packet >= this.sentUpTo || !isReceived(this.bitmap, packet - this.base)
      this.queue = range(this.base, this.packets).filter(missing)
    }
    this.traceRetransmission()
    this.pump()
  }

  private traceRetransmission(): void {
    const again = this.queue.filter((packet) => packet < this.sentUpTo).length
    this.load.kernel.sim.emit(Kind.resumed, this.load.entity, this.queue[0] ?? 0, again)
  }

  private finish(arrived: boolean): void {
    this.stop()
    this.load.done(arrived)
  }
}

/** The processor busy-waits while the packet is on the cable. */
function busyWait({ cpu, network, costs }: Kernel, data: number): void {
  const bits = frameBits(network.preset, costs.packetBytes + data)
  cpu.kernel(Math.round(bits * network.preset.bitNs), 'stand by', () => {}, undefined)
}

function range(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i)
}
