import { process } from '../../../../scenario/document/authoring/machine-parts.ts'
import {
  atLeast,
  is,
  metric,
  NOT_BY_HAND,
  parameter,
  referenceValue,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, ProcessSpec } from '../../../../scenario/document/document.ts'
import { scenarioDocument } from '../../../../scenario/document/document.ts'
import { host } from '../shared.ts'
import { effects } from './effects.ts'
import { lesson } from './lesson.ts'
import { parameters } from './parameters.ts'
import { byHand } from './sandbox.ts'
import { stage } from './stage.ts'

const HOPS = [1, 2, 3, 4, 5, 6, 7, 8]
const INNER = HOPS.slice(0, -1)
const hasLine = (n: number): Condition[] => [atLeast('hops', n)]
/** The gateway at the far end of line n. */
const endOf = (n: number) =>
  parameter('hops', Object.fromEntries(HOPS.map((hops) => [hops, hops > n ? `G${n}` : 'GB'])))
const line = (name: string, from: string, to: ProcessSpec['host']) => ({
  name,
  preset: 'wan',
  options: { kbps: parameter('lineKbps'), delayMs: 1 },
  attach: [{ host: from }, { host: to }],
})
const router = (name: string, args: ProcessSpec['args'] = {}): ProcessSpec =>
  process.restarting(`${name}.router`, 'pup-gateway', {
    args,
  })

export const storeAndForward = scenarioDocument({
  id: 'store-and-forward',
  revision: 2,
  title: 'Store-and-forward internetworks: Pup',
  subtitle: 'Datagrams or virtual circuits',
  section: 'Wide area and future',
  minutes: 6,
  asks: 'How does a packet find its way across many networks, and what happens when a gateway fails?',
  from: 'Boggs, Shoch, Taft and Metcalfe, Pup: An Internetwork Architecture (1980).',
  switches: parameters,
  effects,
  byHand,
  network: { preset: 'eth3', metres: 100 },
  networks: [
    { name: 'net-2', preset: 'eth3' },
    ...HOPS.map((n) => ({
      ...line(`line-${n}`, n === 1 ? 'GA' : `G${n - 1}`, endOf(n)),
      when: hasLine(n),
    })),
    line('detour-1', 'GA', 'D1'),
    line('detour-2', 'D1', 'D2'),
    line('detour-3', 'D2', endOf(2)),
  ],
  hosts: [
    host('A', 'workstation', 'cable'),
    host('B', 'workstation', 'net-2', 100),
    host('GA', 'gateway', 'cable', 100),
    ...INNER.map((n) => ({ ...host(`G${n}`, 'gateway', 'none'), when: hasLine(n + 1) })),
    host('GB', 'gateway', 'net-2'),
    host('D1', 'gateway', 'none'),
    host('D2', 'gateway', 'none'),
  ],
  processes: [
    process('A.sender', 'pup-sender', {
      startMs: 2200,
      args: {
        service: parameter('service'),
        receiver: { process: 'receiver' },
        network: 1,
        gateway: 3,
        toNetwork: 2,
        toHost: 2,
        messages: parameter('messagesPerCall'),
        packetBytes: parameter('packetBytes'),
        byHand: parameter('byHand'),
      },
    }),
    process.restarting('B.receiver', 'pup-receiver'),
    process('B.other-socket', 'pup-receiver', { when: [is('service', 'datagram'), NOT_BY_HAND] }),
    router('GA', { network: 1 }),
    ...INNER.map((n) => ({
      ...router(
        `G${n}`,
        n === 1 ? { staticInterface: parameter('routes', { correct: 0, loop: 1 }) } : {},
      ),
      when: hasLine(n + 1),
    })),
    router('GB', { network: 2 }),
    router('D1'),
    router('D2'),
  ],
  until: { timeMs: { sum: [11_900, { product: [1000, parameter('messagesPerCall')] }] } },
  checks: ['hop-limit', 'never-misdelivered', 'in-order-or-broken', 'packets-arrive'],
  tolerates: [{ fault: 'duplicate' }, { fault: 'delay' }],
  metrics: [
    metric('deliveryMs', 'Mean delay of a message', 'ms'),
    metric('setupMs', 'Call set-up time', 'ms'),
    metric('bytesDelivered', 'Data delivered', 'bytes'),
    metric('deliveryErrors', 'Packets missing or duplicated', ''),
    metric('packetsDiscarded', 'Packets discarded', ''),
    metric('reroutes', 'Changes of next hop', ''),
    metric('headerOverheadPercent', 'Header and set-up overhead', '%'),
  ],
  figures: [
    referenceValue('deliveryMs', 324, 'ms', {
      source: 'Four lines, each with 560 bytes at 56 kb/s and 1 ms of propagation',
      tag: 'D',
      tolerancePercent: 6,
      note: 'The simulation adds the Ethernets and processing.',
    }),
  ],
  view: { stage },
  ...lesson,
})
