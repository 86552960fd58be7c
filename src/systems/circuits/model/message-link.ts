/** Reliable messages without set-up: the first packet creates the state, and a timer discards it. */

import { concatenate } from '../../../base/concatenate.ts'
import { Link, type LinkOptions, type Payload } from './link.ts'

export class MessageLink extends Link {
  readonly kind = 'message'
  private readonly fragments: Payload[] = []
  /** Reassembly happens in the reader's buffer, so a message may exceed the window. */
  private readonly partial: Uint8Array[] = []
  private queued = 0
  private closing = false

  constructor(id: number, options: LinkOptions) {
    super(id, options)
    this.credit = options.windowPackets
  }

  get unsentBytes(): number {
    return this.queued
  }

  get buffersHeld(): number {
    return this.ended ? 0 : this.unacknowledged.size + this.readable.length + this.outOfOrder.size
  }

  get atEnd(): boolean {
    return this.ended
  }

  write(bytes: Uint8Array): void {
    const { dataBytes, omit } = this.options
    for (let at = 0; at < bytes.length; at += dataBytes) {
      const endsMessage = at + dataBytes >= bytes.length || omit === 'reassembly'
      this.fragments.push({ type: 'DATA', data: bytes.subarray(at, at + dataBytes), endsMessage })
    }
    this.queued += bytes.length
  }

  read(): Uint8Array | null {
    while (this.readable[0]) {
      const { data, endsMessage } = this.readable[0]
      this.partial.push(data)
      this.bytesCopied += data.length
      this.consume()
      if (endsMessage) return concatenate(this.partial.splice(0))
    }
    return null
  }

  close(): void {
    this.closing = true
  }

  protected get isComplete(): boolean {
    return this.closing && this.allAcknowledged
  }

  protected nextPayload(): Payload | null {
    const fragment = this.next <= this.credit ? this.fragments.shift() : undefined
    if (!fragment) return null
    this.queued -= fragment.data.length
    this.bytesCopied += fragment.data.length
    return { ...fragment, data: fragment.data.slice() }
  }

  protected deliver(payload: Payload): void {
    this.readable.push(payload)
  }

  protected idle(): void {
    if (this.buffersHeld + this.partial.length + this.queued === 0) this.state = 'closed'
    else this.abort('the link has been silent for too long, with data still undelivered')
  }
}
