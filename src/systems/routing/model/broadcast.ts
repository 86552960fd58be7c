/** Four ways to broadcast across gateways. None remembers a broadcast. */
import type { About, InterfaceInfo, Pid, Program, Step } from '../../../kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  Emit,
  Fork,
  fromMs,
  GetTime,
  Interfaces,
} from '../../../kernel/api.ts'
import type { Incoming } from './encapsulation.ts'
import { GATEWAY_ARGS, Gateway, gatewayOptions } from './gateway.ts'
import { type Pup, PupType } from './pup.ts'

const DATA_BYTES = 32
const INTERVAL_NS = 1e9

interface Options {
  readonly algorithm: 'extended' | 'flood' | 'separate' | 'basic'
  readonly members: readonly Pid[]
  readonly broadcasts: number
  readonly firstNs: number
}

function* spread(
  gateway: Gateway,
  algorithm: string,
  pup: Pup,
  about: About,
  arrivedOn?: InterfaceInfo,
): Step {
  const lines = gateway.lines.filter(
    (on) =>
      on !== arrivedOn && (algorithm !== 'extended' || gateway.table.isChild(on, pup.from.network)),
  )
  yield* gateway.forward(
    lines.map((on) => ({ on, host: 0 })),
    pup,
    about,
  )
}

function* receive(gateway: Gateway, algorithm: string, { from, about }: Incoming, pup: Pup): Step {
  if (algorithm === 'separate') {
    if (pup.to.network !== gateway.options.network) return yield* gateway.route(pup, about)
  } else if (
    algorithm !== 'flood' &&
    gateway.table.routes.get(pup.from.network)?.hop?.on !== from.on
  )
    return yield* gateway.discard(about, 'wrong line')
  yield* Emit('pupDelivered', { recipient: gateway.self, bytes: pup.data.length }, about)
  if (algorithm !== 'separate') yield* spread(gateway, algorithm, pup, about, from.on)
}

function* originate(
  gateway: Gateway,
  { algorithm, members, broadcasts, firstNs }: Options,
): Program {
  const { self, options } = gateway
  const from = { network: options.network, host: gateway.host, socket: self }
  // After a reboot the source does not repeat earlier broadcasts.
  const first = 1 + Math.max(0, Math.floor(((yield* GetTime()) - firstNs) / INTERVAL_NS) + 1)
  for (let id = first; id <= broadcasts; id++) {
    yield* Delay(Math.max(0, firstNs + (id - 1) * INTERVAL_NS - (yield* GetTime())))
    const about = { of: self, what: 'broadcast', number: id }
    const pup = {
      type: PupType.BROADCAST,
      hops: 0,
      id,
      from,
      to: { ...from, network: 0, host: 0 },
      data: new Uint8Array(DATA_BYTES),
    }
    yield* Emit('pupMessage', { message: id, packets: 1 })
    for (const process of members)
      if (process !== self) yield* Emit('pupSent', { recipient: process, bytes: DATA_BYTES }, about)
    if (algorithm !== 'separate') yield* spread(gateway, algorithm, pup, about)
    else
      for (const [network, { hop }] of gateway.table.routes)
        if (hop) yield* gateway.route({ ...pup, to: { ...pup.to, network } }, about)
  }
}

function* run(self: Pid, base: Gateway['options'], options: Options): Program {
  const gateway = new Gateway(self, base, yield* Interfaces())
  if (options.broadcasts > 0) yield* Fork('source', () => originate(gateway, options))
  yield* gateway.run((incoming, pup) => receive(gateway, options.algorithm, incoming, pup))
}

export const broadcastGateway = defineProgram({
  name: 'broadcast-gateway',
  args: {
    ...GATEWAY_ARGS,
    algorithm: arg.oneOf(
      ['flood', 'separate', 'basic', 'extended'],
      'how broadcasts are forwarded',
      'basic',
    ),
    broadcasts: arg.number('how many it originates, one per second', 0),
    firstMs: arg.number('the time of the first', 4200),
  },
  create: (args, self) =>
    run(self, gatewayOptions(args), {
      algorithm: args.algorithm,
      members: args.running('broadcast-gateway'),
      broadcasts: args.broadcasts,
      firstNs: fromMs(args.firstMs),
    }),
})
