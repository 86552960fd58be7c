import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { figuresWithoutCards } from '../shared.ts'
import { whatIf } from './cases.ts'

const NS_PER_MS = 1e6
const BEFORE_WRITES = { ms: 34 }
const WRITTEN = { ms: 38 }
const MERGED = { ms: 66 }
const STATES = figuresWithoutCards('versions')
const STAGE = { figures: ['topology'] }
const LWW = { merge: 'lww', removal: 'off' }

export const lesson: Lesson = {
  runs: [
    run('lww', 'Last writer wins', { overrides: LWW }),
    run('vectors', 'Version vectors', { overrides: { merge: 'vectors', removal: 'off' } }),
    run('removal', 'Version vectors', { overrides: { merge: 'vectors' } }),
    run('crdt', 'A CRDT'),
    run('partition', 'A CRDT, with C cut off', {
      seed: 1,
      interventions: [
        { time: 34 * NS_PER_MS, action: 'isolate', target: 'C' },
        { time: 56 * NS_PER_MS, action: 'heal', target: 'cable' },
      ],
    }),
  ],
  story: [
    step('spread', 'Write at one replica, and spread it later', {
      run: 'lww',
      ...STAGE,
      highlight: ['CART'],
      from: { ms: 0 },
      at: { ms: 25 },
      text: 'Three replicas store a shopping cart. A adds milk without asking the others, so for a while they differ.\n\nIn **anti-entropy**, each replica regularly sends its CART to a random peer. If writes stop, all converge: **eventual consistency**.',
      ties: [
        { sentence: 'A adds', at: handled('A', 'write') },
        { sentence: 'In', at: { ms: 10.5 } },
        { sentence: 'If writes', at: handled('C', 'push') },
      ],
      keywords: { CART: 'CART' },
    }),
    step('conflict', 'Two replicas accept a write at once', {
      from: BEFORE_WRITES,
      at: WRITTEN,
      ...STATES,
      text: 'Each box is a version of the cart. A adds tea, and C adds eggs. Under **last writer wins**, a merge keeps the cart with the later timestamp.',
      suggestions: [],
      ask: 'conflict',
    }),
    step('vectors', 'Version vectors detect the conflict', {
      run: 'vectors',
      from: WRITTEN,
      at: MERGED,
      ...STATES,
      text: 'A **version vector** counts each replica’s writes. [1,0,0] is nowhere greater than [2,0,0], so it is older, and is replaced.\n\nBut [2,0,0] and [1,0,1] each have a write that the other lacks. Both stay as **siblings**, and on a read the application takes their union.',
      ties: [{ sentence: 'Both stay', at: handled('C', 'push', 2) }],
      keywords: { '[1,0,0]': 'milk', '[2,0,0]': 'milk, tea', '[1,0,1]': 'milk, eggs' },
      suggestions: [{ label: 'Let the last writer win', set: { merge: 'lww' } }],
      invariants: ['adds_survive'],
    }),
    step('removal', 'Now B also removes the milk', {
      from: BEFORE_WRITES,
      at: WRITTEN,
      ...STATES,
      text: 'A adds tea, B removes the milk, and C adds eggs. None of them has seen the others’ writes.',
      highlight: ['B: −milk'],
      suggestions: [],
      ask: 'removal',
    }),
    step('crdt', 'A CRDT remembers the removal', {
      run: 'crdt',
      from: WRITTEN,
      at: MERGED,
      ...STATES,
      text: 'This observed-remove set is a conflict-free replicated data type (**CRDT**). Each addition gets a unique tag: A2 is the second one at A. A removal leaves a **tombstone** for the tags that it has seen. A merge keeps all tags and tombstones, so the milk stays removed.',
      ties: [{ sentence: 'A merge', at: handled('A', 'push', 2) }],
      keywords: { 'A merge': 'tea, eggs' },
      suggestions: [{ label: 'Delete without a tombstone', set: { tombstones: 'off' } }],
      invariants: ['removals_stay'],
    }),
    step('diverged', 'During a partition, the carts diverge', {
      run: 'partition',
      from: { ms: 34.5 },
      at: { ms: 55 },
      ...STAGE,
      highlight: ['A: CART', 'B: CART'],
      text: 'The same three writes happen while C is cut off. Each is accepted at once: A adds tea, B removes the milk, and C adds eggs. A and B merge their carts, but nothing reaches C, so the two sides differ.',
      ties: [
        { sentence: 'Each is', at: handled('C', 'write') },
        { sentence: 'A and B', at: handled('B', 'reply') },
      ],
      keywords: { 'cut off': 'partition' },
      suggestions: [],
      invariants: ['converged'],
    }),
    step('partition', 'A partition only delays the CRDT', {
      run: 'partition',
      from: { ms: 56 },
      at: { ms: 76 },
      ...STAGE,
      highlight: ['B: CART', 'C: CART'],
      text: 'The partition heals. C sends its CART to B, which takes the eggs. The tombstone keeps the milk from coming back. B passes the result on, and all three carts converge.',
      ties: [
        { sentence: 'C sends', at: handled('B', 'push', 2) },
        { sentence: 'B passes', at: handled('A', 'reply') },
      ],
      keywords: { CART: 'CART', converge: 'tea, eggs' },
      suggestions: [{ label: 'Send each write only once', set: { gossip: 'once' } }],
      invariants: ['converged'],
    }),
  ],
  predictions: [
    {
      id: 'conflict',
      question: 'What is in the cart after anti-entropy?',
      run: 'lww',
      metric: 'final_cart',
      choices: [
        answer('Milk, tea and eggs', '=', 'milk, tea, eggs'),
        answer('Milk and tea', '=', 'milk, tea'),
        answer('Milk and eggs', '=', 'milk, eggs'),
      ],
      reveal: {
        from: WRITTEN,
        to: MERGED,
        ties: [{ sentence: 'The replicas', at: handled('B', 'reply') }],
        keywords: { 'C’s cart': 'milk, eggs' },
      },
      because:
        'C’s cart has the later timestamp, so it replaces A’s. The replicas converge, but the tea is a **lost update**. A timestamp cannot show that C had not seen A’s write.',
    },
    {
      id: 'removal',
      question: 'What does a read return after anti-entropy?',
      run: 'removal',
      metric: 'final_cart',
      choices: [
        answer('Milk, tea and eggs', '=', 'milk, tea, eggs'),
        answer('Tea and eggs', '=', 'tea, eggs'),
        answer('An empty cart', '=', 'empty'),
      ],
      reveal: {
        from: WRITTEN,
        to: MERGED,
        ties: [{ sentence: 'Two of', at: handled('B', 'reply') }],
        keywords: { 'their union': 'milk, tea, eggs' },
      },
      because:
        'The three versions stay as siblings. Two of them still hold the milk, so their union brings it back. Version vectors detect a conflict, but do not say how to resolve it.',
    },
  ],
  invariants: ['adds_survive', 'removals_stay', 'converged'],
  suggestions: [{ label: 'Cut C off for good', action: 'isolate', target: 'C', at: BEFORE_WRITES }],
  outcomes: [
    outcome('The partition heals, but the carts still differ', {
      when: [metricIs('distinct_states', '>', 1), is('gossip', 'once')],
      witness: { kind: 'runEnd', after: { kind: 'isolationEnded' } },
      ...STATES,
      text: 'Each write was sent only once, and nothing repeats a lost one. Anti-entropy works because it never stops.',
    }),
    outcome('The replicas never converge', {
      when: [metricIs('distinct_states', '>', 1)],
      text: 'Some write never reaches every replica. They converge only if they can keep exchanging their states. A quorum system would refuse operations instead of diverging.',
      lesson: 'price-of-consistency',
    }),
    outcome('The milk comes back', {
      when: [metricIs('items_returned', '>', 0), metricIs('items_lost', '=', 0)],
      witness: { kind: 'violation', entity: 'removals_stay' },
      ...STATES,
      text: 'A merge cannot tell an item that was removed from one that was never seen, unless the removal leaves a trace.',
    }),
    outcome('An added item is overwritten', {
      when: [is('merge', 'lww')],
      witness: { kind: 'violation', entity: 'adds_survive' },
      ...STATES,
      text: 'The cart with the later timestamp replaces the other one, although its writer had not seen that write.',
    }),
  ],
  whatIf,
  takeaway: {
    title: 'Converging is easy; keeping every write is not',
    picture: {
      run: 'removal',
      at: MERGED,
      ...figuresWithoutCards('result'),
      compare: { run: 'crdt', at: MERGED, place: 'below' },
    },
    text: 'Anti-entropy makes replicas converge, and the merge rule decides the result. **Last writer wins** keeps only one concurrent write. **Version vectors** keep them all as siblings, but a union undoes the removal. This **CRDT** keeps all three writes, but an addition wins over a concurrent removal of the same item.',
    today:
      'Cassandra lets the last writer win. Riak offers siblings and CRDTs, and collaborative editors use CRDTs for text.',
    omits:
      'Whole states are sent, where real stores compare Merkle trees first. Tombstones are never collected. Clocks are exact; with skew, even a later write can lose. Clients are not simulated.',
    sources:
      'Push-pull anti-entropy follows Demers et al. (1987), version vectors Parker et al. (1983), the cart and its returning items Dynamo (DeCandia et al. 2007), and the observed-remove set Shapiro et al. (2011). All are written from memory of the papers.',
    next: 'consistent-hashing',
  },
}
