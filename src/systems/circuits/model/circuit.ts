/** A virtual circuit: a full-duplex byte stream with set-up, keepalive and an orderly close. */

import { concatenate } from '../../../base/concatenate.ts'
import { EMPTY, Link, type LinkOptions, type Payload } from './link.ts'

export class Circuit extends Link {
  readonly kind = 'circuit'
  private readonly unsent: Uint8Array[] = []
  private queued = 0
  private readOffset = 0
  private closing = false
  private closeSent = false
  private peerClosed = false

  /** It sends OPEN, unless it is given the peer's OPEN before the first `poll`. */
  constructor(id: number, options: LinkOptions) {
    super(id, options)
    this.state = 'opening'
    this.next = 0
    this.expected = 0
  }

  get unsentBytes(): number {
    return this.queued
  }

  /** The receive window is reserved for the life of the circuit. */
  get buffersHeld(): number {
    const { windowPackets, dataBytes, omit } = this.options
    if (this.ended && omit !== 'release') return 0
    return windowPackets + this.unacknowledged.size + Math.ceil(this.queued / dataBytes)
  }

  get atEnd(): boolean {
    return this.peerClosed && this.readable.length === 0
  }

  write(bytes: Uint8Array): void {
    if (this.closing) throw new Error('The circuit is closed for writing.')
    this.unsent.push(bytes.slice())
    this.queued += bytes.length
    this.bytesCopied += bytes.length
  }

  read(max: number): Uint8Array | null {
    const parts: Uint8Array[] = []
    for (let room = max; room > 0 && this.readable[0];) {
      const { data } = this.readable[0]
      const part = data.subarray(this.readOffset, this.readOffset + room)
      parts.push(part)
      room -= part.length
      this.bytesCopied += part.length
      this.readOffset = (this.readOffset + part.length) % data.length
      if (this.readOffset === 0) this.consume()
    }
    return parts.length > 0 ? concatenate(parts) : null
  }

  close(): void {
    this.closing = true
  }

  protected get isComplete(): boolean {
    return this.closeSent && this.atEnd && this.unacknowledged.size === 0
  }

  protected nextPayload(): Payload | null {
    if (this.next === 0) return { type: this.peer === 0 ? 'OPEN' : 'ACCEPT', data: EMPTY }
    if (this.state === 'opening' || this.closeSent) return null
    if (this.queued > 0)
      return this.next <= this.credit ? { type: 'DATA', data: this.fillPacket() } : null
    this.closeSent = this.closing
    return this.closing ? { type: 'CLOSE', data: EMPTY } : null
  }

  protected deliver(payload: Payload): void {
    if (payload.type === 'DATA') this.readable.push(payload)
    else if (payload.type === 'CLOSE') this.peerClosed = true
    else this.state = 'open'
  }

  protected idle(): void {
    this.probing = true
  }

  /** Losing the acknowledgement of the last CLOSE is not an error. */
  protected override abort(reason: string): void {
    if (this.closeSent && this.atEnd && this.unacknowledged.size <= 1) this.state = 'closed'
    else super.abort(reason)
  }

  private fillPacket(): Uint8Array {
    const data = new Uint8Array(Math.min(this.queued, this.options.dataBytes))
    for (let at = 0; at < data.length;) {
      const first = this.unsent[0] as Uint8Array
      const count = Math.min(first.length, data.length - at)
      data.set(first.subarray(0, count), at)
      at += count
      if (count === first.length) this.unsent.shift()
      else this.unsent[0] = first.subarray(count)
    }
    this.queued -= data.length
    this.bytesCopied += data.length
    return data
  }
}
