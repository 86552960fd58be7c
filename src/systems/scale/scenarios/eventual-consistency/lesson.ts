import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  call,
  fault,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { figuresWithoutCards } from '../shared.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const NS_PER_MS = 1e6
const BEFORE_WRITES = { ms: 34 }
const WRITTEN = { ms: 38 }
const MERGED = { ms: 66 }
const STATES = figuresWithoutCards('versions')
const STAGE = { figures: ['topology'] }
const LWW = { merge: 'lww', removal: 'off' }
/** With this seed A sends its cart to B, and then B sends its own to A. */
const PLAIN_SETS = { seed: 4, overrides: { tombstones: 'off', removal: 'off' } }
const UNTIL_EMPTY_CART = { from: { ms: 9 }, at: { ms: 27 }, highlight: ['CART(empty)'] }

export const lesson: Lesson = {
  runs: [
    run('lww', 'Last writer wins', { overrides: LWW }),
    run('vectors', 'Version vectors', { overrides: { merge: 'vectors', removal: 'off' } }),
    run('removal', 'Version vectors', { overrides: { merge: 'vectors' } }),
    run('removed', 'Run 1: B removes the milk', {
      ...PLAIN_SETS,
      interventions: [call(15, 'B', 'remove milk')],
    }),
    run('never-added', 'Run 2: a CART is lost; A sees the same', {
      ...PLAIN_SETS,
      interventions: [fault(0, 'lose', 'A/push.1')],
    }),
    run('crdt', 'A CRDT'),
    run('added-again', 'A CRDT, where C adds milk again', {
      // With this seed the milk reaches B and C before they write, and then they exchange carts.
      seed: 2,
      overrides: { removal: 'off' },
      interventions: [call(26, 'C', 'add milk'), call(27, 'B', 'remove milk')],
    }),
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
      text: 'Three replicas store a shopping cart. A adds milk without asking the others, so for a while they differ.\n\nIn **anti-entropy**, each replica regularly sends its CART to a random peer, which answers if it has newer writes. If writes stop, all converge: **eventual consistency**.',
      note: 'Sending each write once to every replica would be quicker, but a replica that missed the message would stay wrong. Anti-entropy compares states again and again, so a later exchange makes up for a lost one. An update spreads like an epidemic: each replica that has it passes it on. With n replicas, it typically reaches all in about log n rounds.',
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
      text: 'Each box is a version of the cart. A adds tea, and C adds eggs. The replicas settle conflicts by timestamp, under the rule **last writer wins**.',
      suggestions: [],
      ask: 'conflict',
    }),
    step('vectors', 'Version vectors detect the conflict', {
      run: 'vectors',
      from: WRITTEN,
      at: MERGED,
      ...STATES,
      assumes: [is('merge', 'vectors')],
      text: 'A **version vector** counts the writes at A, B and C. [2,0,0] includes every write of [1,0,0], and replaces it.\n\nBut [2,0,0] and [1,0,1] each have a write that the other lacks. Both stay as **siblings**, and on a read the application takes their union.',
      note: 'The three entries count the writes at A, B and C that a version includes. A writer starts from the highest entries that it has seen, and adds 1 to its own. If one vector is nowhere greater than another, the second version was written with knowledge of the first, and can safely replace it. If this holds in neither direction, the writes were concurrent.',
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
      note: 'The siblings hold only the resulting carts, and not the operations that made them. Taking the intersection instead would keep the milk out, but lose both the tea and the eggs. The state must record the removal itself.',
      highlight: ['B: −milk'],
      suggestions: [],
      ask: 'removal',
    }),
    step('crdt', 'A CRDT remembers the removal', {
      run: 'crdt',
      from: WRITTEN,
      at: MERGED,
      ...STATES,
      text: 'We repeat the three writes with an observed-remove set, one kind of conflict-free replicated data type (**CRDT**). Each addition gets a unique tag: A’s second addition is A2. Removing an item leaves a **tombstone** for the tags seen so far. Merging keeps all tags and tombstones, so the milk stays removed.',
      note: 'The merge is a union of sets, whose result depends on neither order, grouping nor repetition. Replicas that have received the same updates therefore have the same state.',
      ties: [{ sentence: 'Merging', at: handled('A', 'push', 2) }],
      keywords: { Merging: 'tea, eggs' },
      suggestions: [{ label: 'Delete without a tombstone', set: { tombstones: 'off' } }],
      invariants: ['removals_stay'],
    }),
    step.withoutButtons('absent', 'Removed, or never received?', {
      run: 'removed',
      ...UNTIL_EMPTY_CART,
      show: { cards: false, machines: ['A', 'B'], axis: 'time' },
      compare: { run: 'never-added', ...UNTIL_EMPTY_CART, place: 'below' },
      text: 'Why must a removal leave a record? Suppose that a cart is only a set of items. In run 1, B gets A’s CART and removes the milk. In run 2, that CART is lost.\n\nA receives the same empty CART in both runs. It keeps the milk and sends it back, which is wrong in run 1. Dropping the milk would be wrong in run 2.',
      note: 'A union is wrong in run 1, an intersection is wrong in run 2, and any other rule fails in one of them too. B has to send more than its items.\n\nA version vector would tell these two runs apart. But between siblings, it does not say which items were added or removed.',
      keywords: { CART: 'CART' },
      invariants: [],
    }),
    step.withoutButtons('added-again', 'An addition wins over a concurrent removal', {
      run: 'added-again',
      from: { ms: 25 },
      at: BEFORE_WRITES,
      ...STATES,
      text: 'Why are the tags needed? In a new run, C adds milk again, with the tag C1, while B removes the milk. B’s tombstone covers only A1, the addition that B has seen.\n\nWhen B and C merge their carts, C1 has no tombstone, so the milk stays.',
      note: 'If a tombstone named only the item, it would cancel every addition of milk, and the customer could never buy milk again. With tags, a removal cancels exactly the additions that its replica has observed, which gives the set its name.',
      ties: [{ sentence: 'When B and C', at: handled('C', 'reply') }],
    }),
    step('diverged', 'During a partition, the carts diverge', {
      run: 'partition',
      from: { ms: 34.5 },
      at: { ms: 55 },
      ...STAGE,
      highlight: ['A: CART', 'B: CART'],
      text: 'Now the three earlier writes happen while C is cut off. Each is accepted at once: A adds tea, B removes the milk, and C adds eggs. A and B merge their carts, but nothing reaches C, so the two sides differ.',
      ties: [
        { sentence: 'Each is', at: handled('C', 'write') },
        { sentence: 'A and B', at: handled('B', 'reply') },
      ],
      keywords: { 'cut off': 'partition' },
      suggestions: [],
      invariants: ['converged'],
    }),
    step.withoutButtons('healed', 'After the partition, the carts merge', {
      run: 'partition',
      from: { ms: 55.5 },
      at: handled('C', 'reply'),
      ...STAGE,
      highlight: ['CART'],
      text: 'The partition heals. C sends its CART to B, which takes the eggs. B’s tombstone keeps the milk from coming back. B answers with the result, so C drops the milk too.',
      ties: [
        { sentence: 'C sends', at: handled('B', 'push', 2) },
        { sentence: 'B answers', at: handled('C', 'reply') },
      ],
      keywords: { CART: 'CART' },
    }),
    step('partition', 'A partition only delays convergence', {
      run: 'partition',
      from: { ms: 69 },
      at: { ms: 76 },
      ...STAGE,
      highlight: ['CART'],
      text: 'A still lacks the eggs when it next sends its CART to B. B answers with the merged one, so all three carts converge.',
      ties: [{ sentence: 'B answers', at: handled('A', 'reply') }],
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
        answer(
          'Milk, tea and eggs',
          '=',
          'milk, tea, eggs',
          'The timestamp belongs to the whole cart, so a merge chooses one cart and does not combine their items.',
        ),
        answer(
          'Milk and tea',
          '=',
          'milk, tea',
          'A wrote at 35 ms and C at 37 ms, and the rule keeps the later write, not the earlier one.',
        ),
        answer('Milk and eggs', '=', 'milk, eggs'),
      ],
      reveal: {
        from: WRITTEN,
        to: MERGED,
        ties: [{ sentence: 'The replicas', at: handled('B', 'reply') }],
        keywords: { 'C’s cart': 'milk, eggs' },
      },
      because:
        'C’s cart has the later timestamp, so it replaces A’s whole cart. The replicas converge, but the tea is a **lost update**. A timestamp cannot show that C had not seen A’s write.',
    },
    {
      id: 'removal',
      question: 'What does a read return after anti-entropy?',
      run: 'removal',
      metric: 'final_cart',
      choices: [
        answer('Milk, tea and eggs', '=', 'milk, tea, eggs'),
        answer(
          'Tea and eggs',
          '=',
          'tea, eggs',
          'That is what the customer meant, but a union sees only the carts, and not the operations that made them.',
        ),
        answer(
          'An empty cart',
          '=',
          'empty',
          'B’s empty cart is concurrent with the other two, so it cannot replace them.',
        ),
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
  suggestions: [{ label: 'Isolate C for good', action: 'isolate', target: 'C', at: BEFORE_WRITES }],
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
  notes,
  takeaway: {
    title: 'Converging is easy; keeping every write is not',
    picture: {
      run: 'removal',
      at: MERGED,
      ...figuresWithoutCards('result'),
      compare: { run: 'crdt', at: MERGED, place: 'below' },
    },
    text: 'Anti-entropy makes replicas converge, and the merge rule decides the result. **Last writer wins** keeps only one concurrent write. **Version vectors** keep them all as siblings, but a union undoes the removal. This **CRDT** keeps all three writes, but an addition wins over a concurrent removal of the same item.',
    today: 'Riak offers all three of these merge rules.',
    omits:
      'Whole states are sent, where real stores compare Merkle trees first. Tombstones are never collected. Clocks are exact; with skew, even a later write can lose. Clients are not simulated.',
    sources:
      'Push-pull anti-entropy follows Demers et al. (1987), version vectors Parker et al. (1983), the cart and its returning items Dynamo (DeCandia et al. 2007), and the observed-remove set Shapiro et al. (2011). All are written from memory of the papers.',
  },
}
