import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { figuresWithoutCards } from '../shared.ts'

const NS_PER_MS = 1e6
const BEFORE_WRITES = { ms: 34 }
const WRITTEN = { ms: 38 }
const MERGED = { ms: 66 }
const STATES = figuresWithoutCards('versions')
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
      ...figuresWithoutCards('sequence'),
      from: { ms: 0 },
      at: BEFORE_WRITES,
      text: 'Three replicas store a shopping cart. A adds milk without asking the others, so for a while they differ.\n\nIn **anti-entropy**, each replica regularly sends its state to a random peer. If writes stop, all converge: **eventual consistency**.',
    }),
    step('conflict', 'Two replicas accept a write at once', {
      at: WRITTEN,
      ...STATES,
      text: 'A adds tea and C adds eggs; under **last writer wins**, a merge keeps the cart with the later timestamp.',
      suggestions: [],
      ask: 'conflict',
    }),
    step('vectors', 'Version vectors detect the conflict', {
      run: 'vectors',
      from: BEFORE_WRITES,
      at: MERGED,
      ...STATES,
      text: 'A **version vector** counts each replica’s writes. [1,0,0] is nowhere greater than [2,0,0], so it is older, and is replaced.\n\nBut [2,0,0] and [1,0,1] each have a write that the other lacks. Both stay as **siblings**, and on a read the application takes their union.',
      suggestions: [{ label: 'Let the last writer win', set: { merge: 'lww' } }],
      invariants: ['adds_survive'],
    }),
    step('removal', 'Now B also removes the milk', {
      at: WRITTEN,
      ...STATES,
      text: 'A adds tea, B removes the milk, and C adds eggs. None of them has seen the others’ writes.',
      highlight: ['B: −milk'],
      suggestions: [],
      ask: 'removal',
    }),
    step('crdt', 'A CRDT remembers the removal', {
      run: 'crdt',
      from: BEFORE_WRITES,
      at: MERGED,
      ...STATES,
      text: 'The observed-remove set is a conflict-free replicated data type (**CRDT**). It gives each addition a unique tag: tea is A2, the second addition at A.\n\nA removal leaves a **tombstone** for the tags it has seen. Merging is set union, so order and repetition do not matter.',
      suggestions: [{ label: 'Delete without a tombstone', set: { tombstones: 'off' } }],
      invariants: ['adds_survive', 'removals_stay'],
    }),
    step('diverged', 'During a partition, the carts diverge', {
      run: 'partition',
      from: { ms: 33 },
      at: { ms: 55 },
      figures: ['sequence'],
      text: 'The cart is still a CRDT, and holds milk. A partition cuts C off from A and B, but C adds eggs. Meanwhile, A adds tea and B removes the milk.\n\nEvery write is accepted, so the carts on the two sides differ.',
      suggestions: [],
      invariants: ['converged'],
    }),
    step('partition', 'A partition only delays the CRDT', {
      run: 'partition',
      from: { ms: 49 },
      at: { ms: 76 },
      figures: ['sequence'],
      text: 'The partition heals. Anti-entropy brings C the tea and the removal of the milk, and brings A and B the eggs.\n\nAll three carts converge. The tombstone keeps C’s milk from coming back.',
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
      reveal: { to: MERGED },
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
      reveal: { to: MERGED },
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
      figures: ['sequence'],
      text: 'A merge cannot tell an item that was removed from one that was never seen, unless the removal leaves a trace.',
    }),
    outcome('An added item is overwritten', {
      when: [is('merge', 'lww')],
      witness: { kind: 'violation', entity: 'adds_survive' },
      ...STATES,
      text: 'The cart with the later timestamp replaces the other one, although its writer had not seen that write.',
    }),
  ],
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
