/** The receiving side of a move, which tracks the packets that have arrived. */
import { SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import type { KernelOptions } from '../options.ts'
import type { Pid } from '../process/pid.ts'
import { BITMAP_BYTES } from './packets.ts'

export function packetsOf(bytes: number): number {
  return Math.ceil(bytes / SEGMENT_BYTES_MAX)
}

/** How many packets one acknowledgement's bitmap covers. */
const BITMAP_PACKETS = BITMAP_BYTES * 8

export class Arrival {
  readonly from: Pid
  readonly boot: number
  readonly move: number
  readonly packets: number
  /** The first packet that is missing. */
  next = 0
  private readonly received: Uint8Array
  private readonly onError: KernelOptions['onError']

  constructor(
    from: Pid,
    boot: number,
    move: number,
    total: number,
    onError: KernelOptions['onError'],
  ) {
    this.from = from
    this.boot = boot
    this.move = move
    this.packets = packetsOf(total)
    this.received = new Uint8Array(this.packets)
    this.onError = onError
  }

  is(from: Pid, boot: number, move: number): boolean {
    return this.from === from && this.boot === boot && this.move === move
  }

  /** Whether this is a later move by the same process. */
  isAfter(from: Pid, boot: number, move: number): boolean {
    return this.from === from && this.boot === boot && this.move > move
  }

  get complete(): boolean {
    return this.next === this.packets
  }

  /** Only selective retransmission keeps packets that arrive out of order. */
  take(packet: number): 'new' | 'duplicate' | 'out-of-order' {
    if (this.received[packet] === 1) return 'duplicate'
    if (packet !== this.next && this.onError !== 'selective') return 'out-of-order'
    this.received[packet] = 1
    while (this.received[this.next] === 1) this.next++
    return 'new'
  }

  /** Discards all progress, for a full retransmission. */
  forget(): void {
    this.received.fill(0)
    this.next = 0
  }

  /** Returns a bitmap of the packets received, starting at the first missing one. */
  bitmap(): Uint8Array {
    const bits = new Uint8Array(BITMAP_BYTES)
    const until = Math.min(this.packets - this.next, BITMAP_PACKETS)
    for (let i = 0; i < until; i++) {
      if (this.received[this.next + i] === 1)
        bits[i >> 3] = (bits[i >> 3] as number) | (1 << (i & 7))
    }
    return bits
  }
}

/** Tests a packet's bit in an acknowledgement's bitmap. */
export function isReceived(bitmap: Uint8Array | null, fromMissing: number): boolean {
  if (!bitmap || fromMissing < 0 || fromMissing >= BITMAP_PACKETS) return false
  return (((bitmap[fromMissing >> 3] as number) >> (fromMissing & 7)) & 1) === 1
}
