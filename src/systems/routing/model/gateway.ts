/** A store-and-forward gateway: it exchanges routes, and forwards datagrams and circuits. */

import type {
  About,
  Arguments,
  InterfaceInfo,
  Pid,
  Program,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  defineProgram,
  Emit,
  GetTime,
  IfLost,
  Interfaces,
  Listen,
  NEVER,
  ReceiveFrame,
} from '../../../simulation/kernel/api.ts'
import { CircuitTable } from './circuit-table.ts'
import { type Hop, hostNumber, type Incoming, PROTOCOLS, sendPup, unpack } from './encapsulation.ts'
import { ADDRESS_MAX, HOPS_MAX, type Pup, PupType } from './pup.ts'
import { RoutingTable } from './routing-table.ts'

const UPDATE_NS = 1e9
/** Changes within this time share one triggered update. */
const TRIGGER_NS = 30e6
const ROUTING_SOCKET = 2
const HIGH_COST = 4

const DISCARDS: Readonly<Record<string, string>> = {
  'no route': 'its table has no route to the destination',
  'hop limit': 'the packet has reached the hop limit',
  'bad checksum': 'the packet’s checksum is wrong',
}

export const GATEWAY_ARGS = {
  network: arg.whole(0, ADDRESS_MAX, 'the number of its local network, up to 255; 0: none', 0),
  freezeMs: arg.number('when its table stops changing; 0: never', 0),
  staticInterface: arg.number('a static route for all traffic; 0: none', 0),
  costlyInterface: arg.number('an interface whose outgoing cost is 4; 0: none', 0),
  hopLimit: arg.number('the highest hop count that it sends', HOPS_MAX),
}

export function gatewayOptions(args: Arguments<typeof GATEWAY_ARGS>): GatewayOptions {
  return {
    network: args.network,
    freezeNs: args.freezeMs * 1e6 || NEVER,
    staticInterface: args.staticInterface,
    costlyInterface: args.costlyInterface,
    hopLimit: args.hopLimit,
  }
}
type GatewayOptions = Readonly<
  Record<'network' | 'freezeNs' | 'staticInterface' | 'costlyInterface' | 'hopLimit', number>
>

export class Gateway {
  readonly self: Pid
  readonly host: number
  readonly options: GatewayOptions
  readonly table: RoutingTable
  readonly lines: readonly InterfaceInfo[]
  private readonly interfaces: readonly InterfaceInfo[]
  private readonly circuits: CircuitTable
  private updateAt = 0
  private updates = 0

  constructor(self: Pid, options: GatewayOptions, interfaces: readonly InterfaceInfo[]) {
    this.self = self
    this.options = options
    this.interfaces = interfaces
    this.lines = interfaces.filter(({ kind }) => kind === 'line')
    this.host = hostNumber(interfaces[0]?.address ?? 0)
    this.table = new RoutingTable(this.host, options.network)
    this.circuits = new CircuitTable(self)
  }

  *run(onBroadcast?: (incoming: Incoming, pup: Pup) => Step): Program {
    const { table } = this
    yield* Listen({ protocols: PROTOCOLS })
    yield* IfLost(() =>
      this.circuits.isEmpty
        ? ['loses its routes', 'its table was only in memory']
        : ['loses its circuit labels', 'the labels were only in memory'],
    )
    yield* table.recompute()
    for (;;) {
      const received = yield* ReceiveFrame(
        Math.min(this.updateAt, table.deadline) - (yield* GetTime()),
      )
      const now = yield* GetTime()
      if (received) {
        const incoming = unpack(received, this.interfaces)
        table.heard(incoming.from, now)
        if (onBroadcast && incoming.pup?.type === PupType.BROADCAST)
          yield* onBroadcast(incoming, incoming.pup)
        else yield* this.handle(incoming, now)
      }
      for (const number of now >= table.deadline ? table.expire(now) : []) {
        const line = this.interfaces.find((each) => each.number === number)
        yield* Because(
          `stops using ${line?.network}`,
          'its neighbour there has been silent for more than two routing updates',
          'stops using a line',
        )
        yield* this.circuits.lineFailed(number)
        yield* this.recompute(now)
      }
      if (now >= this.updateAt) yield* this.advertise(now)
    }
  }

  private *handle(incoming: Incoming, now: number): Step {
    const { from, pup, call, about } = incoming
    if (call && pup) {
      const next = pup.hops < this.options.hopLimit ? this.nextHop(pup) : null
      yield* this.circuits.setUp(incoming, call, { ...pup, hops: pup.hops + 1 }, next)
    } else if (call) yield* this.circuits.forward(incoming, call)
    else if (!pup) yield* this.discard(about, 'bad checksum')
    else if (pup.type === PupType.ROUTES) {
      this.table.learn(
        from,
        pup.data,
        from.on.number === this.options.costlyInterface ? HIGH_COST : 1,
        now,
      )
      yield* this.recompute(now)
    } else yield* this.route(pup, about)
  }

  *route(pup: Pup, about: About): Step {
    const next = this.nextHop(pup)
    yield* next ? this.forward([next], pup, about) : this.discard(about, 'no route')
  }

  *forward(hops: readonly Hop[], pup: Pup, about: About): Step {
    if (hops.length > 0 && pup.hops >= this.options.hopLimit)
      return yield* this.discard(about, 'hop limit')
    for (const hop of hops) {
      yield* Emit('pupForwarded', { gateway: this.self, hops: pup.hops + 1 }, about)
      yield* sendPup(hop, { ...pup, hops: pup.hops + 1 }, about)
    }
  }

  *discard(about: About, reason: string, why = DISCARDS[reason] ?? reason): Step {
    yield* Emit('pupDiscarded', { node: this.self, reason }, about)
    yield* Because('discards the packet', why, reason)
  }

  private nextHop({ to }: Pup): Hop | null {
    const { network, staticInterface } = this.options
    if (staticInterface) return this.table.neighbourOn(staticInterface)
    const local = to.network === network && this.interfaces.find(({ kind }) => kind !== 'line')
    return local ? { on: local, host: to.host } : (this.table.routes.get(to.network)?.hop ?? null)
  }

  private *recompute(now: number): Step {
    if (now < this.options.freezeNs && (yield* this.table.recompute()))
      this.updateAt = Math.min(this.updateAt, now + TRIGGER_NS)
  }

  private *advertise(now: number): Step {
    this.updateAt = now - (now % UPDATE_NS) + UPDATE_NS
    const to = { network: 0, host: 0, socket: ROUTING_SOCKET }
    const pup = {
      type: PupType.ROUTES,
      hops: 0,
      id: ++this.updates,
      to,
      from: { ...to, host: this.host },
      data: this.table.advertisement(),
    }
    for (const on of this.lines)
      yield* sendPup({ on, host: 0 }, pup, { of: this.self, what: 'update', number: pup.id })
  }
}

function* run(self: Pid, options: GatewayOptions): Program {
  yield* new Gateway(self, options, yield* Interfaces()).run()
}

export const pupGateway = defineProgram({
  name: 'pup-gateway',
  args: GATEWAY_ARGS,
  create: (args, self) => run(self, gatewayOptions(args)),
})
