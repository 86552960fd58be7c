/** One end of a reliable link: a sliding window with receiver credit. It does no I/O; see channel.ts. */
import type { Words } from '../../../simulation/kernel/api.ts'
import { NEVER } from '../../../simulation/kernel/api.ts'

export const PACKET_TYPES = ['OPEN', 'ACCEPT', 'DATA', 'CLOSE', 'ACK', 'PROBE', 'RESET'] as const
export const EMPTY = new Uint8Array(0)

export interface Payload {
  readonly type: (typeof PACKET_TYPES)[number]
  readonly data: Uint8Array
  readonly endsMessage?: boolean
}

export interface LinkPacket extends Payload {
  /** Endpoint ids, new for each link; the destination is 0 until it is known. */
  readonly source: number
  readonly destination: number
  readonly sequence: number
  /** The next sequence number expected, and the highest for which there is a buffer. */
  readonly expected: number
  readonly credit: number
}

export interface LinkOptions {
  /** Data bytes per packet. */
  readonly dataBytes: number
  readonly windowPackets: number
  readonly retransmitNs: number
  readonly retriesMax: number
  /** How long an acknowledgement waits for data to ride on. */
  readonly ackDelayNs: number
  /** Silence after which a circuit probes its peer and a message link expires; may be NEVER. */
  readonly idleNs: number
  /** For mutation tests. */
  readonly omit?: 'nothing' | 'reordering' | 'reassembly' | 'release' | 'keepalive'
}

export type LinkState = 'opening' | 'open' | 'closed' | 'broken'

export abstract class Link {
  abstract readonly kind: 'circuit' | 'message'
  readonly id: number
  peer = 0
  state: LinkState = 'open'
  bytesCopied = 0
  timeouts = 0
  /** The latest decision, until the channel states it. */
  decision: Words | undefined
  protected readonly options: LinkOptions
  protected readonly unacknowledged = new Map<number, Payload>()
  /** Data that is in order and not yet read. */
  protected readonly readable: Payload[] = []
  protected readonly outOfOrder = new Map<number, Payload>()
  protected next = 1
  protected expected = 1
  protected credit = 0
  protected probing = false
  private consumed = 0
  private announced = 0
  private retries = 0
  private retransmitAt = NEVER
  private acknowledgeAt = NEVER
  private idleAt = NEVER

  constructor(id: number, options: LinkOptions) {
    this.id = id
    this.options = options
  }

  abstract write(bytes: Uint8Array): void
  /** Null if nothing can be read yet. */
  abstract read(max: number): Uint8Array | null
  abstract close(): void
  abstract get unsentBytes(): number
  abstract get buffersHeld(): number
  abstract get atEnd(): boolean
  protected abstract nextPayload(): Payload | null
  protected abstract deliver(payload: Payload): void
  protected abstract idle(): void
  protected abstract get isComplete(): boolean

  get ended(): boolean {
    return this.state === 'closed' || this.state === 'broken'
  }

  get allAcknowledged(): boolean {
    return this.unsentBytes === 0 && this.unacknowledged.size === 0
  }

  /** When `poll` must be called next, ns. */
  get deadline(): number {
    return this.ended ? NEVER : Math.min(this.retransmitAt, this.acknowledgeAt, this.idleAt)
  }

  owns({ source, destination }: LinkPacket): boolean {
    if (this.ended) return false
    return this.peer === 0
      ? destination === this.id
      : source === this.peer && (destination === this.id || destination === 0)
  }

  receive(packet: LinkPacket, now: number): void {
    const { type, sequence } = packet
    if (type === 'RESET')
      return this.abort('RESET shows that the other end no longer knows the connection')
    this.peer = packet.source
    this.idleAt = now + this.options.idleNs
    this.probing = false
    this.credit = Math.max(this.credit, packet.credit)
    this.acknowledged(packet.expected, now)
    if (type === 'ACK') return
    const inOrder = type !== 'PROBE' && sequence === this.expected
    this.acknowledgeAt = Math.min(this.acknowledgeAt, inOrder ? now + this.options.ackDelayNs : now)
    if (type === 'PROBE' || sequence < this.expected) return
    this.outOfOrder.set(this.options.omit === 'reordering' ? this.expected : sequence, packet)
    while (this.outOfOrder.has(this.expected)) {
      this.deliver(this.outOfOrder.get(this.expected) as Payload)
      this.outOfOrder.delete(this.expected++)
    }
    if (type === 'DATA' && sequence > this.expected)
      this.decision = [
        `holds back #${sequence}`,
        `#${this.expected} is missing, and it delivers data only in order`,
      ]
  }

  /** Runs the timers and returns the next packet to send. Call it until it returns null. */
  poll(now: number): LinkPacket | null {
    if (!this.ended && now >= this.idleAt) {
      this.idleAt = NEVER
      this.idle()
    }
    if (this.ended) return null
    if (now >= this.retransmitAt) return this.timedOut(now)
    const payload = this.nextPayload()
    // With no credit the timer probes, in case the window update is lost.
    if (payload || this.probing || this.unsentBytes > 0)
      this.retransmitAt = Math.min(this.retransmitAt, now + this.options.retransmitNs)
    if (payload) {
      this.unacknowledged.set(this.next, payload)
      return this.stamp(payload, this.next++)
    }
    const windowOpened = 2 * (this.consumed - this.announced) >= this.options.windowPackets
    if (
      windowOpened ||
      now >= this.acknowledgeAt ||
      (this.isComplete && this.acknowledgeAt !== NEVER)
    )
      return this.stamp({ type: 'ACK', data: EMPTY }, 0)
    if (this.isComplete) this.state = 'closed'
    return null
  }

  protected abort(reason: string): void {
    this.state = 'broken'
    this.decision = ['aborts the connection', reason]
  }

  /** Frees the first receive buffer. */
  protected consume(): void {
    this.readable.shift()
    this.consumed++
  }

  private acknowledged(expected: number, now: number): void {
    const before = this.unacknowledged.size
    for (let n = this.next - before; n < expected; n++) this.unacknowledged.delete(n)
    const { size } = this.unacknowledged
    if (size > 0 && size === before) return
    this.retries = 0
    this.retransmitAt = size > 0 ? now + this.options.retransmitNs : NEVER
  }

  private timedOut(now: number): LinkPacket | null {
    this.timeouts++
    if (this.retries++ >= this.options.retriesMax) {
      this.abort('none of its retransmissions has been acknowledged')
      return null
    }
    this.retransmitAt = now + this.options.retransmitNs
    const oldest = this.next - this.unacknowledged.size
    const payload = this.unacknowledged.get(oldest)
    this.decision = payload
      ? [
          `resends ${payload.type === 'DATA' ? `#${oldest}` : payload.type}`,
          'that packet has not been acknowledged in time',
          `resends ${payload.type}`,
        ]
      : [
          'sends PROBE',
          this.probing
            ? 'silence alone does not show whether its peer is idle or has crashed'
            : 'the update that reopens its window may have been lost',
        ]
    return this.stamp(payload ?? { type: 'PROBE', data: EMPTY }, oldest)
  }

  private stamp(payload: Payload, sequence: number): LinkPacket {
    this.acknowledgeAt = NEVER
    this.announced = this.consumed
    const credit = this.consumed + this.options.windowPackets
    return {
      ...payload,
      source: this.id,
      destination: this.peer,
      sequence,
      expected: this.expected,
      credit,
    }
  }
}
