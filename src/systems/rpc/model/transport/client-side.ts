/** The client's kernel: locates the server, sends the request, probes, and collects the reply. */

import { logicalHostOf, type Message, type Pid } from '../../../../simulation/kernel/api.ts'
import type { Kernel } from '../../../../simulation/kernel/kernel.ts'
import type { Awaiting, Process } from '../../../../simulation/kernel/process/process.ts'
import { finishSend } from '../../../../simulation/kernel/v/awaiting.ts'
import { placeSegment } from '../../../../simulation/kernel/v/grants.ts'
import { segmentCarried } from '../../../../simulation/kernel/v/packets.ts'
import { Timeout } from '../../../../simulation/kernel/v/timeout.ts'
import type { SendResultName } from '../../../../simulation/trace/kinds.ts'
import {
  type Body,
  type CallId,
  type Dialect,
  NO_BYTES,
  type PacketContent,
  RETRIES_MAX,
  type RpcPacket,
} from './dialect.ts'
import { fragmentOf, Reassembly } from './fragments.ts'
import { portOf } from './ports.ts'
import { type Transmit, transmitter } from './wire.ts'

const LOCATE_INTERVAL_NS = 100e6
const LOCATES_MAX = 50

interface Location {
  readonly station: number
  readonly server: Pid
  readonly serverBoot: number
}

interface Call {
  readonly process: Process
  readonly awaiting: Awaiting
  readonly request: Body
  readonly reply: Reassembly
  id: CallId
  /** Null while locating. */
  station: number | null
  offset: number
  probesAnswered: number
  relocated: boolean
}

export class ClientSide {
  private readonly kernel: Kernel
  private readonly dialect: Dialect
  private readonly transmit: Transmit
  private readonly calls = new WeakMap<Awaiting, Call>()
  private readonly portCache = new Map<Pid, Location>()

  constructor(kernel: Kernel, dialect: Dialect) {
    this.kernel = kernel
    this.dialect = dialect
    this.transmit = transmitter(kernel, dialect, true)
  }

  request(process: Process, awaiting: Awaiting): void {
    const { kernel } = this
    const { exchange, sequence, to } = awaiting
    const message = awaiting.message as Message
    const { grant } = message
    const readable =
      grant && grant.rights !== 'write' ? process.memory.view(grant.start, grant.length) : null
    const call: Call = {
      process,
      awaiting,
      request: { message, data: readable?.slice() ?? NO_BYTES, ranges: [] },
      reply: new Reassembly(),
      id: {
        exchange,
        sequence,
        client: process.pid,
        clientBoot: kernel.incarnation,
        server: to,
        serverBoot: 0,
        port: portOf(kernel, to),
      },
      station: null,
      offset: 0,
      probesAnswered: 0,
      relocated: false,
    }
    this.calls.set(awaiting, call)
    if (kernel.config.transportOptions.callTimer !== 'off')
      awaiting.timeout = new Timeout(kernel, exchange, () => this.timedOut(call))
    const host = logicalHostOf(to)
    const location = this.dialect.locates
      ? this.portCache.get(to)
      : { station: kernel.addressOf(host), server: to, serverBoot: kernel.bindings.get(host) ?? 0 }
    if (location) this.start(call, location)
    else this.locate(call)
  }

  receive(packet: RpcPacket, station: number): void {
    const { id, role } = packet
    const awaiting = this.kernel.process(id.client)?.awaiting
    const call = awaiting && this.calls.get(awaiting)
    if (!call || call.id.sequence !== id.sequence || call.id.clientBoot !== id.clientBoot) {
      if (role === 'reply' || role === 'probe') this.transmit(id, station, { role: 'ack' })
    } else if (call.station === null) {
      if (role === 'hereIs')
        this.located(call, { station, server: id.server, serverBoot: id.serverBoot })
    } else if (id.server === call.id.server) {
      call.station = station
      this.kernel.addresses.set(logicalHostOf(id.server), station)
      this.answered(call, packet)
    }
  }

  private answered(call: Call, packet: RpcPacket): void {
    const { role, offset = 0 } = packet
    if (role === 'reply') this.collect(call, packet)
    else if (role === 'probe') this.send(call, { role: 'nak', offset: call.reply.received })
    else if (role === 'stale') this.fail(call, 'staleBinding')
    else if (role === 'fail') this.fail(call, 'serverLost')
    else if (role === 'notHere') this.refused(call)
    else if (role === 'alive' && this.kernel.options.liveness !== 'bare-timeout') {
      call.awaiting.retries = 0
      call.awaiting.timeout?.start(this.dialect.probeNs(++call.probesAnswered))
    } else if (role === 'nak' || (role === 'more' && offset > call.offset)) {
      if (offset > call.offset) call.awaiting.retries = 0
      call.offset = offset
      this.sendFragment(call)
    }
  }

  private locate(call: Call): void {
    call.station = null
    this.send(call, { role: 'locate' }, LOCATE_INTERVAL_NS)
  }

  private located(call: Call, location: Location): void {
    const { config, sim, host, observer } = this.kernel
    if (config.transportOptions.portCache !== 'off') {
      this.portCache.set(call.awaiting.to, location)
      sim.record('portCached', host, { server: observer.get(location.server) ?? -1 })
    }
    this.start(call, location)
  }

  private start(call: Call, { station, server, serverBoot }: Location): void {
    call.id = { ...call.id, server, serverBoot }
    call.station = station
    call.offset = 0
    call.probesAnswered = 0
    call.awaiting.retries = 0
    this.sendFragment(call)
  }

  private collect(call: Call, packet: RpcPacket): void {
    const { process, id, reply } = call
    const body = reply.add(packet)
    call.awaiting.retries = 0
    if (!body) return this.send(call, { role: 'more', offset: reply.received })
    const { entity } = id.exchange
    let at = 0
    for (const { address, length } of body.ranges) {
      placeSegment(
        this.kernel,
        process,
        entity,
        segmentCarried(entity, address, body.data.subarray(at, at + length)),
      )
      at += length
    }
    finishSend(this.kernel, process, 'replied', body.message, id.server)
    if (this.dialect.acknowledgesReplies) this.send(call, { role: 'ack' })
  }

  /** The old host will never execute this call, so another may. */
  private refused(call: Call): void {
    if (call.id.port === 0 || call.relocated) return this.fail(call, 'noSuchProcess')
    call.relocated = true
    this.forget(call)
    this.locate(call)
  }

  private timedOut(call: Call): void {
    const retries = ++call.awaiting.retries
    if (call.station === null) {
      if (retries < LOCATES_MAX) this.locate(call)
      else this.fail(call, 'noSuchProcess')
    } else if (retries > RETRIES_MAX) this.fail(call, 'noAnswer')
    else if (call.probesAnswered > 0) this.send(call, { role: 'probe' }, this.dialect.reprobeNs)
    else if (this.dialect.asksFirst) this.send(call, { role: 'probe' })
    else this.sendFragment(call)
  }

  private fail(call: Call, result: SendResultName): void {
    this.forget(call)
    finishSend(this.kernel, call.process, result, null)
  }

  private forget({ awaiting }: Call): void {
    if (this.portCache.delete(awaiting.to))
      this.kernel.sim.record('portCached', this.kernel.host, { server: -1 })
  }

  private sendFragment(call: Call): void {
    this.send(call, fragmentOf(this.dialect, 'request', call.request, call.offset))
  }

  private send(
    { id, station, process, awaiting }: Call,
    content: PacketContent,
    timeoutNs = this.dialect.retryNs,
  ): void {
    this.transmit(id, station ?? this.kernel.network.preset.broadcast, content, () => {
      if (process.awaiting === awaiting) awaiting.timeout?.start(timeoutNs)
    })
  }
}
