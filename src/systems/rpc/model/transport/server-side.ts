/** The server's kernel: filters duplicates by sequence number, and keeps each reply until it is acknowledged. */

import { concatenate } from '../../../../base/concatenate.ts'
import { type EventHandle, NO_EVENT } from '../../../../simulation/engine/simulation.ts'
import type { Frame } from '../../../../simulation/hardware/ethernet/frame.ts'
import type { Pid } from '../../../../simulation/kernel/api.ts'
import type { Kernel } from '../../../../simulation/kernel/kernel.ts'
import { acceptRequest, type Responder } from '../../../../simulation/kernel/network/transport.ts'
import type { Process } from '../../../../simulation/kernel/process/process.ts'
import { resume, wake } from '../../../../simulation/kernel/process/run-process.ts'
import type { SavedReply } from '../../../../simulation/kernel/v/aliens.ts'
import { hex48 } from '../../../../simulation/trace/one-way.ts'
import {
  type Body,
  type CallId,
  type Dialect,
  type PacketContent,
  RETRIES_MAX,
  type RpcPacket,
} from './dialect.ts'
import { fragmentOf, Reassembly } from './fragments.ts'
import { pendingWrites, type Write } from './moves.ts'
import { listenerOn } from './ports.ts'
import { type Transmit, transmitter } from './wire.ts'

/** The latest call of one client. */
interface Entry {
  readonly id: CallId
  readonly station: number
  readonly request: Reassembly
  state: 'receiving' | 'executing' | 'replying' | 'refused' | 'over'
  reply: Body | null
  offset: number
  retries: number
  timer: EventHandle
  blocked: Process | null
}

function bodyOf({ message, segment }: SavedReply, moved: readonly Write[]): Body {
  const writes = segment ? [...moved, segment] : moved
  const ranges = writes.map(({ address, data }) => ({ address, length: data.length }))
  const data = concatenate(writes.map((write) => write.data))
  return { message, data, ranges }
}

export class ServerSide {
  private readonly kernel: Kernel
  private readonly dialect: Dialect
  private readonly transmit: Transmit
  private readonly entries = new Map<Pid, Entry>()

  constructor(kernel: Kernel, dialect: Dialect) {
    this.kernel = kernel
    this.dialect = dialect
    this.transmit = transmitter(kernel, dialect, false)
  }

  locate({ id }: RpcPacket, frame: Frame): void {
    const { kernel } = this
    const server = id.port === 0 ? kernel.process(id.server) : listenerOn(kernel, id.port)
    if (server)
      this.transmit({ ...id, server: server.pid, serverBoot: kernel.incarnation }, frame.from, {
        role: 'hereIs',
      })
    else kernel.sim.record('ignored', frame.entity, { receiver: kernel.host, reason: 'notMine' })
  }

  receive(packet: RpcPacket, frame: Frame): void {
    const { sim, host, incarnation, options } = this.kernel
    const { id, role, offset = 0 } = packet
    const last = this.entries.get(id.client)
    const newer = last ? id.clientBoot - last.id.clientBoot || id.sequence - last.id.sequence : 1
    if (id.serverBoot !== 0 && id.serverBoot !== incarnation) {
      if (role !== 'ack') this.transmit(id, frame.from, { role: 'stale' })
    } else if (
      role === 'request' &&
      offset === 0 &&
      (newer > 0 || options.duplicateTable === 'off')
    ) {
      if (last) this.release(last, 'next call')
      const entry: Entry = {
        id,
        station: frame.from,
        request: new Reassembly(),
        state: 'receiving',
        reply: null,
        offset: 0,
        retries: 0,
        timer: NO_EVENT,
        blocked: null,
      }
      this.entries.set(id.client, entry)
      this.collect(entry, packet)
    } else if (last && newer === 0) {
      if (role === 'request' && last.state !== 'receiving')
        sim.record('duplicate', frame.entity, { receiver: host })
      this.continueCall(last, packet)
    } else if (newer < 0 || role === 'ack')
      sim.record('ignored', frame.entity, { receiver: host, reason: 'oldSequence' })
    // Unless the client is asking after a lost request, a reboot has erased the call.
    else this.transmit(id, frame.from, { role: this.dialect.asksFirst ? 'nak' : 'fail' })
  }

  private continueCall(entry: Entry, packet: RpcPacket): void {
    const { role, offset = 0 } = packet
    if (role === 'ack') this.release(entry, 'acknowledged')
    else if (entry.state === 'executing') this.send(entry, { role: 'alive' })
    else if (entry.state === 'refused') this.send(entry, { role: 'notHere' })
    else if (entry.state === 'over') this.send(entry, { role: 'fail' })
    else if (entry.state === 'receiving') {
      if (role === 'request') this.collect(entry, packet)
      else this.send(entry, { role: 'nak', offset: entry.request.received })
    } else if ((role === 'more' || role === 'nak') && offset > entry.offset) {
      entry.offset = offset
      entry.retries = 0
      this.sendReply(entry)
    } else if (role !== 'more') this.sendReply(entry)
  }

  private collect(entry: Entry, packet: RpcPacket): void {
    const { kernel } = this
    const { client, clientBoot, exchange, sequence, port } = entry.id
    const server = kernel.process(entry.id.server)
    if (!server || (port !== 0 && listenerOn(kernel, port) !== server))
      return this.serverEnded(entry, false)
    const body = entry.request.add(packet)
    if (!body) return this.send(entry, { role: 'more', offset: entry.request.received })
    entry.state = 'executing'
    if (port !== 0)
      kernel.sim.record('portDelivery', exchange.entity, {
        recipient: server.entity,
        port: hex48(port),
      })
    const request = {
      from: client,
      boot: clientBoot,
      exchange,
      sequence,
      message: body.message,
      firstPart: body.data,
    }
    const responder: Responder = {
      reply: (reply, thread) =>
        this.reply(entry, bodyOf(reply, pendingWrites(kernel, responder)), thread),
      serverEnded: (received) => this.serverEnded(entry, received),
    }
    acceptRequest(kernel, server, request, responder)
  }

  private serverEnded(entry: Entry, received: boolean): void {
    entry.state = received ? 'over' : 'refused'
    this.send(entry, { role: received ? 'fail' : 'notHere' })
  }

  private reply(entry: Entry, body: Body, server: Process): 'sent' | 'blocked' {
    if (entry.state !== 'executing') return 'sent'
    entry.state = 'replying'
    entry.reply = body
    entry.blocked = this.dialect.acknowledgesReplies ? server : null
    this.kernel.sim.record('replyHeld', entry.id.exchange.entity, { machine: this.kernel.host })
    this.sendReply(entry)
    return entry.blocked ? 'blocked' : 'sent'
  }

  private sendReply(entry: Entry): void {
    this.send(entry, fragmentOf(this.dialect, 'reply', entry.reply as Body, entry.offset))
  }

  private send(entry: Entry, content: PacketContent): void {
    const { kernel } = this
    kernel.sim.cancel(entry.timer)
    this.transmit(entry.id, entry.station, content, () => {
      if (!entry.reply || kernel.config.transportOptions.replyTimer === 'off') return
      kernel.sim.cancel(entry.timer)
      entry.timer = kernel.after(this.dialect.retryNs, () => this.timedOut(entry))
    })
  }

  private timedOut(entry: Entry): void {
    if (++entry.retries > RETRIES_MAX) this.release(entry, 'client silent')
    else if (this.dialect.asksFirst) this.send(entry, { role: 'probe' })
    else this.sendReply(entry)
  }

  private release(entry: Entry, why: string): void {
    const { sim, host } = this.kernel
    entry.state = 'over'
    if (!entry.reply) return
    entry.reply = null
    sim.cancel(entry.timer)
    sim.record('replyReleased', entry.id.exchange.entity, { machine: host, reason: why })
    if (entry.blocked) this.unblock(entry.blocked)
  }

  /** Receive charges the server's one context switch per call; another is due only if something else has run. */
  private unblock(server: Process): void {
    const { kernel } = this
    if (
      server.dead ||
      server.suspended ||
      kernel.lastScheduled !== server ||
      kernel.cpu.enforcesTurns
    )
      return wake(kernel, server, true)
    server.become('ready')
    server.become('running')
    resume(kernel, server, true)
  }
}
