import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { figuresWithoutCards } from '../shared.ts'
import { notes } from './notes.ts'

const BEFORE_LOOKUP = { ms: 4 }
const BEFORE_JOIN = { ms: 29 }
const JOINED = { ms: 40 }
const IN_CHORD = { when: [is('scheme', 'chord')], at: BEFORE_LOOKUP }
const RING = figuresWithoutCards('ring')
const LOOKUP = figuresWithoutCards('lookup')
const NO_VIOLATION = { never: { kind: 'violation' } }
const LAST_MOVE = { kind: 'handlerRan', where: { handler: 'on_stored' }, nth: -1 }
const FOUND = { kind: 'handlerRan', where: { handler: 'on_found' } }

export const lesson: Lesson = {
  runs: [
    run('modulo', 'Hash mod n', { overrides: { scheme: 'modulo' } }),
    run('ring', 'One identifier for each server', { overrides: { scheme: 'ring' } }),
    run('join', 'Consistent hashing', { overrides: { scheme: 'ring' } }),
    run('virtual', 'With virtual nodes', { overrides: { scheme: 'virtual' } }),
    run('successors', 'Successors only', { overrides: { fingers: 'off' } }),
    run('chord', 'Chord’s finger tables'),
  ],
  story: [
    step.withoutButtons('problem', 'One more server moves most keys', {
      run: 'modulo',
      from: BEFORE_JOIN,
      at: JOINED,
      ...figuresWithoutCards('placement'),
      text: 'Each key is hashed to a number, and stored on server number **hash mod n**, where A is number 0. That spreads the keys evenly over A, B and C.\n\nWhen D joins, n changes. Of the 12 keys, {metric:keys_moved@modulo} must move, most of them between the old servers.',
      note: 'A key stays only if its hash leaves the same remainder when divided by 3 and by 4. Among any 12 consecutive numbers, just three do. In general, going from n to n + 1 servers moves about n / (n + 1) of the keys. With 100 servers, that is 99%, although the newcomer needs only about 1% of them.',
      ties: [
        { sentence: 'When D', at: handled('*', 'join') },
        { sentence: 'Of the 12', at: LAST_MOVE },
      ],
      keywords: { 'D joins': 'With D: D' },
      invariants: [],
    }),
    step('ring', 'Put servers and keys on one ring', {
      run: 'ring',
      from: BEFORE_JOIN,
      at: BEFORE_JOIN,
      ...RING,
      text: 'In **consistent hashing**, servers are hashed too. The identifiers, here 0 to 63, form a ring.\n\nA key belongs to its **successor**: the first server at or after it, going clockwise. Each server therefore owns the arc that ends at it. The arc of B holds 7 of the 12 keys.',
      keywords: { 'The arc of B': 'K24' },
      suggestions: [{ label: 'Let D join with virtual nodes', set: { scheme: 'virtual' } }],
    }),
    step('join', 'A fourth server joins the ring', {
      at: BEFORE_JOIN,
      ...figuresWithoutCards('joining'),
      text: 'D’s name hashes to 22, between K19 and K24.',
      note: 'The position of a key or a server does not depend on how many servers there are. A newcomer therefore splits one arc, and leaves the others as they were. A departure is the reverse: the server’s arc joins that of its successor. In both cases, a single neighbour does all the work.',
      highlight: ['D'],
      suggestions: [],
      ask: 'join',
    }),
    step.withoutButtons('virtual', 'Virtual nodes even out the load', {
      run: 'virtual',
      from: BEFORE_JOIN,
      at: JOINED,
      ...figuresWithoutCards('joining'),
      text: 'With one point each, B had 7 keys and C only 2. With **virtual nodes**, each server has several points, which tends to even out the shares. We placed these by hand, so that A, B and C start with 4 keys each. D joins at three points. It takes one key from each of the others.',
      note: 'Random points cut a ring into very unequal arcs. With many points, a server’s share is the sum of many small arcs, so the long and the short ones tend to cancel. Its arcs also border on many different servers, which share the work when it joins or leaves. A machine that is twice as large can be given twice as many points.\n\nWith real hashes, an even load takes about a hundred points for each server.',
      ties: [
        { sentence: 'D joins', at: handled('*', 'join') },
        { sentence: 'It takes', at: LAST_MOVE, highlight: ['K19', 'K34', 'K54'] },
      ],
      keywords: { 'D joins': 'K19' },
    }),
    step.withoutButtons('walk', 'Find a key without knowing every server', {
      run: 'successors',
      from: BEFORE_LOOKUP,
      at: FOUND,
      ...LOOKUP,
      text: 'When servers come and go often, none can keep track of all the others. Here ten servers are named after their identifiers, and each knows only its successor. N8 looks up K54, and the query walks around the ring. After {metric:lookup_hops@successors} hops, N51 sees that its successor N56 has the key, and answers FOUND.',
      ties: [
        { sentence: 'N8 looks', at: handled('N14', 'find_successor'), highlight: ['K54'] },
        { sentence: 'After', at: handled('N51', 'find_successor'), highlight: ['N51'] },
      ],
      keywords: { K54: 'K54', FOUND: 'FOUND*' },
      invariants: [],
    }),
    step('fingers', 'Chord adds shortcuts', {
      run: 'chord',
      at: BEFORE_LOOKUP,
      ...figuresWithoutCards('fingers', 'finger-table'),
      text: 'Each server keeps a **finger table**: the successors of the points that lie 1, 2, 4, 8, 16 and 32 places ahead of it. It knows its neighbourhood well, and the far side roughly.\n\nA lookup goes to the farthest finger that still precedes the key.',
      keywords: { 'the key': 'K54', 'farthest finger': '+32' },
    }),
    step('hops', 'Look up K54 again', {
      at: BEFORE_LOOKUP,
      ...figuresWithoutCards('fingers'),
      text: 'Every server has a finger table like that of N8. The lookup again ends at N51.',
      note: 'Suppose that the key’s predecessor lies 43 ahead, as N51 does from N8. The finger for 32 then covers at least 32 of that distance, without overshooting. Some power of two always covers more than half of the distance in this way. After log₂ n halvings, the remaining arc is 1/n of the ring, which holds about one of the n servers if they are spread at random.',
      highlight: ['K54'],
      suggestions: [],
      ask: 'hops',
    }),
  ],
  predictions: [
    {
      id: 'join',
      question: 'Which keys move to another server?',
      run: 'ring',
      metric: 'keys_moved',
      choices: [
        answer(
          'K24, K29, K34 and K39',
          '=',
          4,
          'These keys lie after D, and a server owns the arc that ends at it, not the one that begins there.',
        ),
        answer('K9, K14 and K19', '=', 3),
        answer(
          'Nine keys, as with hash mod n',
          '=',
          9,
          'On the ring, a key’s place does not depend on the number of servers, so only one arc changes.',
        ),
      ],
      reveal: {
        from: BEFORE_JOIN,
        to: JOINED,
        ties: [{ sentence: 'No other', at: LAST_MOVE }],
        keywords: { 'the keys between A and itself': 'K9' },
        highlight: ['K9', 'K14', 'K19'],
        invariants: ['monotone'],
      },
      because:
        'D becomes the successor of the keys between A and itself, and takes them from B. No other key moves. On average, the nth server takes 1/n of the keys.',
    },
    {
      id: 'hops',
      question: 'How many hops does it take from N8 to N51?',
      run: 'chord',
      metric: 'lookup_hops',
      choices: [
        answer('Two', '=', 2),
        answer(
          'Three',
          '=',
          3,
          'That goes from N42 by way of N48, but N42 has fingers of its own, and one of them skips N48.',
        ),
        answer(
          'Four or more',
          '>',
          3,
          'A lookup does not try the fingers in turn, but jumps straight to the farthest one before the key.',
        ),
      ],
      reveal: {
        from: BEFORE_LOOKUP,
        to: FOUND,
        ...LOOKUP,
        ties: [
          { sentence: 'N8’s', at: handled('N42', 'find_successor'), highlight: ['N42'] },
          {
            sentence: 'From there',
            at: handled('N51', 'find_successor'),
            highlight: ['N42', 'N51'],
          },
        ],
        keywords: { K54: 'K54' },
      },
      because:
        'N8’s farthest finger before K54 is N42. From there, the finger for 42 + 8 leads to N51. Each hop at least halves the distance to the key’s predecessor, so n evenly spread servers need O(log n) hops.',
    },
  ],
  invariants: ['monotone', 'few_hops', 'lookup_succeeds'],
  suggestions: [
    { label: 'Crash N42', action: 'crash', target: 'N42', ...IN_CHORD },
    {
      label: 'Lose the first hop',
      action: 'lose',
      target: 'N8/find_successor.1',
      ...IN_CHORD,
    },
    { label: 'Look up K4', set: { key: '4' } },
  ],
  outcomes: [
    outcome('The lookup gets no answer', {
      when: [is('scheme', 'chord'), metricIs('lookup_hops', '=', 'none')],
      witness: { kind: 'lost', entity: '*/f*', nth: 2 },
      ...LOOKUP,
      text: 'Every attempt takes the same broken path. Real Chord tries another finger after a timeout, and repairs its tables in the background.',
      lesson: 'slow-or-dead',
    }),
    outcome('N8 times out and asks again', {
      when: [{ occurs: { kind: 'lost', entity: '*/f*' } }],
      witness: FOUND,
      ...LOOKUP,
      text: 'A lookup changes nothing, so N8 can safely repeat it when no answer comes.',
    }),
    outcome('The lookup finds the key’s server', {
      when: [is('scheme', 'chord')],
      witness: FOUND,
      ...LOOKUP,
      text: 'Each server passes the lookup to its farthest finger before the key. The last one answers with its successor. N8 does this even for a key of its own.',
    }),
    outcome('D takes one key from each server', {
      when: [is('scheme', 'virtual'), metricIs('keys_moved', '=', 3), NO_VIOLATION],
      witness: LAST_MOVE,
      ...figuresWithoutCards('joining'),
      highlight: ['K19', 'K34', 'K54'],
      text: 'Its three identifiers fall into arcs of A, B and C. So the load stays even: no server has more than {metric:largest_share} keys.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Few keys move, and few hops find them',
    picture: {
      run: 'join',
      at: JOINED,
      ...figuresWithoutCards('joining'),
      highlight: ['K9', 'K14', 'K19'],
      compare: { run: 'chord', at: FOUND, figures: ['lookup'], highlight: [], place: 'right' },
    },
    text: 'On a ring, a new server takes about **1/n** of the keys, and no others move. With finger tables, each server knows only **O(log n)** others and finds any key in O(log n) hops.',
    today:
      'Cassandra also spreads its keys over a ring. Each server knows all the others, so it needs no finger table.',
    omits:
      'Chord’s stabilization and successor lists. Here a newcomer announces itself to all, and fingers are computed from the list of members. Keys are not replicated. The answer to a lookup goes straight to the asker, whereas in the paper’s pseudocode it returns along the path.',
    sources:
      'The idea is from Karger et al. (1997), who give a key to the nearest server on either side. The ring and its clockwise rule are Chord’s. The ten servers, N26 and the lookup of K54 are the example of Stoica et al., “Chord” (2003), from memory. All other identifiers are chosen by hand, not hashed. Three virtual nodes balance these keys exactly; with real hashes, a good balance takes about a hundred.',
  },
}
