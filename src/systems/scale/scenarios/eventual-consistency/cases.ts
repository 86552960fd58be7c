import {
  begins,
  crashOf,
  every,
  isolationOf,
  lossOf,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const CONVERGES = every('*: agreement on the cart', { state: 'done', result: 'tea, eggs' })
const OTHERS_AGREE = [
  every('*: agreement on the cart', { state: 'waiting', result: 'the restart of {machine}' }),
  metricIs('distinct_states', '=', 1),
]
const ADDS_MILK = begins('adds milk*')
const SENDS_MILK = sends('CART(milk)')
const ADDS_TEA = begins('adds tea*')
const SENDS_TEA = sends('CART(milk, tea)')
const REMOVES_MILK = begins('removes milk*')
const SENDS_TOMBSTONE = sends('CART(empty*')
const ADDS_EGGS = begins('adds eggs*')
const SENDS_EGGS = sends('CART(milk, tea, eggs)')
const HAS_ALL = begins('tea, eggs')
const LAST_CHANGE = { kind: 'change:text', entity: '*/cart', nth: -1 }

export const whatIf: WhatIf = {
  rounds: [{ to: { ms: 76 } }],
  cases: [
    {
      id: 'write-stranded',
      situation: 'A replica, with a write that it has not sent',
      label: 'write stranded',
      effect: 'harms',
      title: 'Only the crashed {machine} has its last write',
      text: '{machine} accepted the write without asking anyone, and has sent no CART since. The other two agree on a cart without that write. It stays on {machine}’s disk, and can spread only after a restart.',
      domains: [
        crashOf('A', { after: ADDS_MILK, before: SENDS_MILK }),
        crashOf('A', { after: ADDS_TEA, before: SENDS_TEA }),
        crashOf('B', { after: REMOVES_MILK, before: SENDS_TOMBSTONE }),
        crashOf('C', { after: ADDS_EGGS, before: SENDS_EGGS }),
      ],
      when: [...OTHERS_AGREE],
      until: LAST_CHANGE,
    },
    {
      id: 'falls-behind',
      situation: 'A replica, with writes to learn but none to send',
      label: 'others converge',
      effect: 'succeeds',
      title: 'The other two replicas converge',
      text: 'The crash strands no write, because {machine} has none left to send. The other two go on with **anti-entropy**, and end with equal carts. {machine} can catch up only after a restart.',
      domains: [
        crashOf('A', { before: ADDS_MILK }),
        crashOf('A', { after: SENDS_MILK, before: ADDS_TEA }),
        crashOf('A', { after: SENDS_TEA, before: HAS_ALL }),
        crashOf('B', { before: REMOVES_MILK }),
        crashOf('B', { after: SENDS_TOMBSTONE, before: HAS_ALL }),
        crashOf('C', { before: ADDS_EGGS }),
        crashOf('C', { after: SENDS_EGGS, before: HAS_ALL }),
      ],
      when: [...OTHERS_AGREE],
      until: LAST_CHANGE,
    },
    {
      id: 'cut-off',
      situation: 'A replica, before it has all four writes',
      label: 'carts diverge',
      effect: 'harms',
      title: 'The carts differ while the partition lasts',
      text: 'Both sides stay available, because a write waits for no other replica. But no CART crosses the partition, so the two sides differ. **Eventual consistency** promises equal carts only if the replicas can communicate again.',
      domains: [isolationOf('*', { before: HAS_ALL })],
      when: [
        every('*: agreement on the cart', { state: 'waiting' }),
        metricIs('distinct_states', '=', 2),
      ],
      until: LAST_CHANGE,
    },
    {
      id: 'up-to-date',
      situation: 'A replica, once it has all four writes',
      label: 'all converge',
      effect: 'succeeds',
      title: 'All three end with tea and eggs',
      text: '{machine} already has all four writes, and each has also reached another replica. In **anti-entropy** any replica passes on any write, so the other two reach the same cart without {machine}.',
      domains: [silenceOf('*', { after: HAS_ALL })],
      when: [SAME_FATES, CONVERGES],
      until: LAST_CHANGE,
    },
    {
      id: 'restarts',
      situation: 'A replica, at any time',
      label: 'all converge',
      effect: 'succeeds',
      title: '{machine} keeps its cart, and all converge',
      text: '{machine} keeps its cart, with all tags and tombstones, on disk. It needs no recovery protocol: it simply goes on with **anti-entropy**, and all three end with tea and eggs.',
      domains: [restartOf('*')],
      when: [SAME_FATES, CONVERGES],
      until: LAST_CHANGE,
    },
    {
      id: 'first-cart-lost',
      situation: 'A’s first CART',
      label: 'removal fails',
      effect: 'fails',
      title: 'B finds no milk to remove',
      text: 'The milk has not reached B when B tries to remove it. An **observed-remove set** removes only additions that the replica has seen. Later exchanges make up for the loss, and all three end with milk, tea and eggs.',
      domains: [lossOf('CART*', { from: ['A'], before: ADDS_TEA })],
      when: [
        every('B: removal*', { state: 'failed' }),
        every('*: agreement on the cart', { state: 'done', result: 'milk, tea, eggs' }),
      ],
      until: LAST_CHANGE,
    },
    {
      id: 'cart-lost',
      situation: 'Any later CART',
      label: 'all converge',
      effect: 'succeeds',
      title: 'Other exchanges carry the same writes',
      text: 'Nothing resends this CART, and nothing needs to. Every CART holds its sender’s whole state, and **anti-entropy** never stops. So each write reaches every replica anyway, and all three end with tea and eggs.',
      domains: [
        lossOf('CART*', { from: ['A'], after: ADDS_TEA }),
        lossOf('CART*', { from: ['B', 'C'] }),
      ],
      when: [SAME_FATES, CONVERGES],
      until: LAST_CHANGE,
    },
  ],
}
