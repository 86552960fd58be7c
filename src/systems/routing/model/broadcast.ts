/** Four ways to broadcast across gateways. None remembers a broadcast. */

import type { About, InterfaceInfo, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  Fork,
  fromMs,
  GetTime,
  Interfaces,
  logicalHostOf,
  machineOf,
} from '../../../simulation/kernel/api.ts'
import type { Incoming } from './encapsulation.ts'
import { GATEWAY_ARGS, Gateway, gatewayOptions } from './gateway.ts'
import { type Pup, PupType } from './pup.ts'

const DATA_BYTES = 32
const INTERVAL_NS = 1e9

const ACCEPTANCES: Readonly<Record<string, string>> = {
  flood: 'plain flooding does not remember which packets it has seen',
  separate: 'the source has addressed a separate packet to it',
}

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

function* receive(
  gateway: Gateway,
  { algorithm, members }: Options,
  { from, about }: Incoming,
  pup: Pup,
): Step {
  const hop = gateway.table.routes.get(pup.from.network)?.hop
  const next = machineOf(...members.filter((each) => logicalHostOf(each) === hop?.host))
  if (algorithm === 'separate') {
    if (pup.to.network !== gateway.options.network) return yield* gateway.route(pup, about)
  } else if (algorithm !== 'flood' && hop?.on !== from.on) {
    const line = hop ? `which is ${next}` : 'and has none'
    const isSource = pup.from.network === gateway.options.network
    return yield* gateway.discard(
      about,
      'wrong line',
      isSource
        ? 'it is the source itself'
        : `it accepts a copy only from its own next hop towards the source, ${line}`,
    )
  }
  yield* Emit('pupDelivered', { recipient: gateway.self, bytes: pup.data.length }, about)
  yield* Because(
    'accepts a copy of the broadcast',
    ACCEPTANCES[algorithm] ?? `the copy comes from ${next}, its next hop towards the source`,
  )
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
  yield* gateway.run((incoming, pup) => receive(gateway, options, incoming, pup))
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
