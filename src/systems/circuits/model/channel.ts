/**
 * Runs one link at a time over an interface, inside the calling process, which must Listen for `circuit` frames.
 * Use the blocking calls, or `handle`, `flush` and `link.deadline` from an event loop.
 */

import type { Pid, ReceivedFrame, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetTime,
  IfLost,
  NEVER,
  Random,
  ReceiveFrame,
  SendFrame,
} from '../../../simulation/kernel/api.ts'
import { Circuit } from './circuit.ts'
import { CIRCUIT_FORMAT } from './extension.ts'
import { EMPTY, type Link, type LinkOptions, type LinkPacket } from './link.ts'
import { MessageLink } from './message-link.ts'

export interface ChannelOptions extends LinkOptions {
  readonly kind: Link['kind']
  readonly interface: number
  readonly self: Pid
  /** The process that accepts links. */
  readonly port: Pid
}

export class Channel {
  link: Link | null = null
  private readonly options: ChannelOptions
  private address: number | undefined
  private links = 0
  private recorded = { state: '', peer: 0, buffersHeld: 0, bytesCopied: 0, timeouts: 0 }
  private highestSent = 0

  constructor(options: ChannelOptions) {
    this.options = options
  }

  /** Starts a new link without waiting for the peer. */
  *open(): Step<Link> {
    const id = 1 + (yield* Random(0x7ffffffe))
    const { options } = this
    this.link = options.kind === 'circuit' ? new Circuit(id, options) : new MessageLink(id, options)
    if (this.links++ === 0)
      yield* IfLost(
        () =>
          !this.link?.ended && [
            'forgets the connection',
            'its sequence numbers and buffers were only in memory',
          ],
      )
    this.highestSent = 0
    this.recorded = { state: '', peer: 0, buffersHeld: 0, bytesCopied: 0, timeouts: 0 }
    yield* Emit('linkCreated', { endpoint: id, service: options.kind })
    return this.link
  }

  *accept(): Step<Link> {
    while (!this.link || this.link.ended) yield* this.handle(yield* ReceiveFrame())
    return this.link
  }

  /** Blocks while a window's worth of data is waiting to be sent. */
  *write(bytes: Uint8Array): Step {
    const { link, options } = this
    link?.write(bytes)
    yield* this.until(() => (link?.unsentBytes ?? 0) < options.windowPackets * options.dataBytes)
  }

  /** Null at the end of the stream, or if the link is broken. */
  *read(max: number): Step<Uint8Array | null> {
    let bytes: Uint8Array | null = null
    yield* this.until((link) => {
      bytes = link.read(max)
      return bytes !== null || link.atEnd
    })
    return bytes
  }

  *close(): Step {
    this.link?.close()
    yield* this.until(() => false)
  }

  /** Runs the protocol until the condition holds, the time is up or the link ends. */
  *until(done: (link: Link) => boolean, timeoutNs: number = NEVER): Step {
    const { link } = this
    const endNs = (yield* GetTime()) + timeoutNs
    while (link && !link.ended && !done(link)) {
      yield* this.flush()
      const now = yield* GetTime()
      if (link.ended || now >= endNs || done(link)) break
      yield* this.handle(yield* ReceiveFrame(Math.min(link.deadline, endNs) - now))
    }
    yield* this.record()
  }

  *handle(received: ReceivedFrame | null): Step {
    if (received?.protocol !== CIRCUIT_FORMAT.name) return
    const packet = received.payload as LinkPacket & { readonly port: Pid }
    const { port, self, kind } = this.options
    if (packet.port !== port) return
    if (!this.link?.owns(packet)) {
      const { type, source, destination } = packet
      if (type === 'RESET' || type === 'ACK') return
      if (destination !== 0) {
        yield* Because(
          'answers RESET',
          'the packet belongs to a connection that it no longer knows',
        )
        return yield* this.send(
          { ...packet, type: 'RESET', source: destination, destination: source, data: EMPTY },
          received.frame.from,
        )
      }
      const isBusy = this.link !== null && !this.link.ended
      if (self !== port || isBusy || type !== (kind === 'circuit' ? 'OPEN' : 'DATA')) return
      yield* this.open()
    }
    this.address = received.frame.from
    this.link?.receive(packet, yield* GetTime())
    yield* this.record()
  }

  /** Sends everything that is due. */
  *flush(): Step {
    for (;;) {
      const packet = this.link?.poll(yield* GetTime())
      yield* this.record()
      if (!packet) return
      if (packet.type === 'DATA' && packet.sequence > this.highestSent) {
        this.highestSent = packet.sequence
        yield* Emit('packetFilled', { sequence: packet.sequence, bytes: packet.data.length })
      }
      yield* this.send(packet, this.address)
    }
  }

  private *send(packet: LinkPacket, to: number | undefined): Step {
    const { port, self } = this.options
    const payload = { ...packet, port, last: packet.endsMessage ? 1 : 0 }
    yield* SendFrame(this.options.interface, {
      ...CIRCUIT_FORMAT.content(packet.type, payload, packet.data),
      ...(to === undefined ? {} : { to }),
      type: packet.type,
      payload,
      about: { of: self, what: 'link', number: Math.max(1, this.links) },
    })
  }

  private *record(): Step {
    if (!this.link) return
    const { state, peer, buffersHeld, bytesCopied, timeouts } = this.link
    const before = this.recorded
    this.recorded = { state, peer, buffersHeld, bytesCopied, timeouts }
    if (timeouts > before.timeouts) yield* Emit('linkTimeout', {})
    if (buffersHeld !== before.buffersHeld || bytesCopied > before.bytesCopied)
      yield* Emit('linkBuffers', {
        buffers: buffersHeld,
        copiedBytes: bytesCopied - before.bytesCopied,
      })
    if (state !== before.state || peer !== before.peer) yield* Emit('linkState', { peer, state })
    if (this.link.decision) yield* Because(...this.link.decision).waitsFor(this.options.port)
    this.link.decision = undefined
  }
}
