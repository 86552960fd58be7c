import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { figuresWithoutCards } from '../shared.ts'
import { notes } from './notes.ts'

const answered = (nth: number) => handled('client', 'answer', nth)
const CRASH_ROOT = {
  label: 'Crash the root after this lookup',
  action: 'crash',
  target: 'root',
  at: answered(1),
} as const
const ALL_ANSWERED = metricIs('answered', '=', 8)
const TREE = figuresWithoutCards('resolution')
const TIMELINE = figuresWithoutCards('timeline')

export const lesson: Lesson = {
  runs: [
    run('iterative', 'Iterative resolution'),
    run('recursive', 'Recursive resolution', { overrides: { resolution: 'recursive' } }),
    run('short', 'Time to live: 0', { overrides: { ttl: '0' } }),
    run('cached', 'Time to live: 60 ms'),
  ],
  story: [
    step.withoutButtons('tree', 'No server knows every name', {
      run: 'iterative',
      at: { ms: 0.5 },
      ...TREE,
      text: 'A client wants the address of www.uni.edu. No server could hold all the names in the world. The names form a tree, which can be divided.\n\nHere each server manages one part of it, a **zone**. The root **delegates** edu to a second server, which delegates uni.edu to a third.',
      note: 'Delegation divides authority as well as load. The university can add or change a name in its zone without asking anyone, and the name cannot clash with one elsewhere, because it ends in uni.edu. The parent stores only which server to ask. A domain is a whole subtree of names, and a zone is the part of it that has not been delegated further.',
      highlight: ['www.uni.edu'],
    }),
    step('iterative', 'Follow the referrals down the tree', {
      run: 'iterative',
      from: { ms: 0 },
      at: answered(1),
      ...TREE,
      assumes: [is('resolution', 'iterative'), isNot('ttl', '0')],
      text: 'The client asks its **resolver**, which knows only the root. Each server answers with a **referral** to the next, until uni returns the address.\n\nThis is **iterative resolution**. The resolver caches everything that it learns.',
      ties: [
        { sentence: 'Each server', at: handled('resolver', 'referral') },
        { sentence: 'This is', at: handled('resolver', 'answer') },
      ],
      keywords: { asks: 'QUERY', referral: 'REFERRAL', address: 'ANSWER' },
    }),
    step('recursive', 'Or let each server ask the next', {
      run: 'recursive',
      from: { ms: 0 },
      at: answered(1),
      ...TREE,
      text: 'In **recursive resolution**, the query travels down the tree. The answer comes back up the same way.\n\nBut the root must remember every open query, and the resolver learns no referrals. So real root servers do not recurse: they send a referral.',
      note: 'Both methods take eight messages here, but they put the work in different places. An iterative server answers from its own zone, and can forget the query at once. A recursive one must wait for servers that it does not control. The root serves the whole world, so the waiting is left to the resolvers, each of which serves only its own clients.',
      ties: [
        { sentence: 'The answer', at: handled('edu', 'answer') },
        { sentence: 'But the', at: handled('resolver', 'answer') },
      ],
      keywords: { query: 'QUERY', answer: 'ANSWER' },
      suggestions: [CRASH_ROOT],
    }),
    step('second', 'A name in another zone', {
      from: { ms: 19 },
      at: { kind: 'messageSent', entity: 'client/query.2' },
      ...TREE,
      text: 'After the iterative lookup of www.uni.edu, the client asks for www.tech.edu.',
      highlight: ['www.tech.edu'],
      suggestions: [],
      ask: 'second',
    }),
    step('move', 'The web server moves', {
      from: { ms: 45 },
      at: { ms: 59 },
      ...figuresWithoutCards('timeline-without-expiry'),
      text: 'The resolver keeps an address only for its **time to live** (TTL), scaled down here to 60 ms. At 50 ms, uni changes the address of www.uni.edu.',
      note: 'To invalidate cached copies, uni would have to remember every resolver that had asked, and reach them all at each change. Some would be unreachable. With a TTL, the server keeps no state about its readers, and an old entry disappears without any message. This suits names, which are read often and changed seldom.',
      suggestions: [],
      ask: 'move',
    }),
    step('ttl', 'The old entry expires', {
      run: 'cached',
      from: { ms: 70 },
      at: { ms: 99 },
      ...TIMELINE,
      assumes: [is('expiry', 'on')],
      text: 'The TTL bounds how long an old address is used. At the first lookup after the entry has expired, the resolver asks uni again, and gets the new address.',
      ties: [{ sentence: 'At the first', at: answered(5) }],
      keywords: { 'old address': '10.0.1.1, until*', 'new address': '10.0.1.9' },
      suggestions: [
        { label: 'Never expire an entry', set: { expiry: 'off' } },
        { label: 'Raise the TTL to 200 ms', set: { ttl: '200' } },
      ],
    }),
    step.withoutButtons('no-caching', 'The TTL trades freshness for load', {
      run: 'short',
      from: { ms: 35 },
      at: { ms: 99 },
      ...TIMELINE,
      text: 'With a TTL of 0, no address stays in the cache. The lookup at 60 ms now gets the new address. But every lookup of this name must ask uni. Operators therefore use a short TTL only for an address that may change soon.',
      note: 'With a TTL of one hour, a busy resolver asks uni for this name about once an hour, however many clients it has. To plan a move, an operator first lowers the TTL, and waits for one old TTL to pass. Only then is the address changed. Lowering the TTL at the moment of the move is too late for the copies that are already cached.',
      ties: [
        { sentence: 'The lookup', at: answered(4) },
        { sentence: 'But every', at: answered(5), highlight: ['uni is asked'] },
      ],
      keywords: { 'new address': '10.0.1.9' },
    }),
  ],
  predictions: [
    {
      id: 'second',
      question: 'Apart from the resolver, how many servers does this lookup visit?',
      run: 'iterative',
      metric: 'second_lookup_servers',
      choices: [
        answer(
          'One',
          '=',
          1,
          'A name does not reveal which server manages it, and the resolver has not yet had a referral to tech.',
        ),
        answer('Two', '=', 2),
        answer(
          'Three',
          '=',
          3,
          'The first lookup left the referral to edu in the cache, so the root has nothing new to tell the resolver.',
        ),
      ],
      reveal: {
        from: { ms: 20 },
        to: answered(2),
        ties: [
          { sentence: 'It knows', at: handled('edu', 'query', 2) },
          { sentence: 'Cached', at: answered(2) },
        ],
        keywords: { referrals: 'REFERRAL' },
      },
      because:
        'The resolver starts at the longest suffix that it has cached. It knows the server for edu, but not yet the one for tech.edu, so it asks edu and then tech. Cached referrals keep almost all queries away from the top of the tree.',
    },
    {
      id: 'move',
      question: 'The client asks again at 60 ms and at 80 ms. Which lookups get the old address?',
      run: 'cached',
      metric: 'stale_answers',
      choices: [
        answer(
          'Neither of them',
          '=',
          0,
          'A change of address sends no message to any cache, so the resolver goes on using its entry.',
        ),
        answer('Only the one at 60 ms', '=', 1),
        answer(
          'Both of them',
          '>',
          1,
          'The TTL runs from when the resolver stored the address. Neither the move nor a later use restarts it.',
        ),
      ],
      reveal: {
        ...TIMELINE,
        from: { ms: 59 },
        to: { ms: 70 },
        highlight: ['stale*'],
        ties: [{ sentence: 'The lookup', at: answered(4) }],
      },
      because:
        'The server keeps no list of caches, so it cannot invalidate them. The lookup at 60 ms gets the old address. But the TTL began when the resolver stored it, and runs out before 80 ms.',
    },
  ],
  invariants: ['staleness_bounded', 'all_resolved'],
  suggestions: [
    CRASH_ROOT,
    { label: 'Crash uni after this lookup', action: 'crash', target: 'uni', at: answered(1) },
  ],
  outcomes: [
    outcome('A name cannot be resolved', {
      when: [metricIs('answered', '<', 8)],
      witness: { kind: 'lost', entity: '*/query*', nth: 2 },
      ...TREE,
      text: 'A lookup needs the resolver and, unless the address is cached, each server from the closest cached referral down. That is why DNS has several servers for each zone.',
      lesson: 'eventual-consistency',
    }),
    outcome('The old address is used for ever', {
      when: [is('expiry', 'off')],
      witness: { kind: 'violation', entity: 'staleness_bounded' },
      ...TIMELINE,
      text: 'Nothing else removes a cache entry, so {metric:stale_answers} answers in the whole run are stale. On one network, a cached name can instead be a hint that is checked on use.',
      lesson: 'name-lookup',
    }),
    outcome('The old address is used for longer', {
      when: [metricIs('stale_answers', '>', 1)],
      witness: answered(-1),
      ...TIMELINE,
      text: 'The client receives the old address {metric:stale_answers} times after the move. The entry stays until its TTL has passed, counted from when the resolver stored it.',
      lesson: 'stale-cache',
    }),
    outcome('The next lookup does not need the root', {
      when: [
        ALL_ANSWERED,
        { occurs: { kind: 'crash', entity: 'root' } },
        { never: { kind: 'reboot' } },
      ],
      witness: answered(2),
      ...TREE,
      text: 'The resolver has cached the referral to edu, and starts there. All 8 lookups are answered.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Delegate the names, and cache the answers',
    picture: 'iterative',
    text: '**Delegation** spreads a worldwide name space over many owners, and **caching** spares its root. The price is that an answer may be stale, for up to about one TTL.',
    today:
      'DNS works in this way, which is why an owner lowers a name’s TTL before moving its server.',
    omits:
      'Each zone has one server, and a referral names it without an address (glue). There are no aliases, missing names or signatures, and only the resolver caches. It does not match answers to queries, so it also caches a late one. RFC 1034 calls the resolver’s service to the client recursive too. Real TTLs range from seconds to days.',
    sources:
      'Zones, referrals and the TTL follow RFC 1034 (Mockapetris 1987), from memory. Mullender’s survey predicts a global addressing scheme and a name space for services and objects, but gives no mechanism. This lesson extends the one-network name lookup to that scale.',
  },
  challenges: [
    {
      id: 'stale-twice',
      goal: 'Make the client receive the old address twice after the move, by losing one message.',
      hint: 'The TTL begins when the resolver stores the address. Can you make that happen later?',
      budget: { faults: 1, actions: ['lose'] },
      metWhen: [
        {
          ...metricIs('stale_answers', '>', 1),
          says: 'The client receives the old address at least twice after the move.',
        },
      ],
      explanation:
        'The resolver stored the old address shortly before the move. It answers from its cache until the TTL has run out, and nobody tells it of a change. The later it stores the old address, the longer it goes on giving it out.',
    },
  ],
}
