import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const SCANNED = { kind: 'mappingClosed', entity: 'A.*' }
const UPDATING = { kind: 'mappingOpened', where: { purpose: 'updating' } }
const ON_A = { machines: ['A', 'C'], network: false }
const FIVE_PAGES = { pages: 5, updates: 'off' }
const UPDATES = {
  network: false,
  messages: ['WRITE LOCK', 'store *', 'PAGE OUT', 'disk write', 'error'],
}
const closed = (outcome: string) => ({ kind: 'mappingClosed', where: { outcome } })

export const lesson: Lesson = {
  runs: [
    run('locks', 'With locks'),
    run('no-locks', 'Without locks', { overrides: { locking: 'off' } }),
    run('tight', 'Memory for 4 pages', { overrides: { ...FIVE_PAGES, residentPages: 4 } }),
    run('roomy', 'Memory for 5 pages', { overrides: { ...FIVE_PAGES, residentPages: 5 } }),
  ],
  story: [
    step('problem', 'A single-level store', {
      aliases: ['map'],
      run: 'locks',
      at: { kind: 'diskOpen', after: { kind: 'mappedPageIn' } },
      figure: 'address-space',
      show: { cards: false },
      text: 'In a **single-level store** there is no read call. A maps an object from the disk of C, its **home node**, into its address space, and uses ordinary loads and stores. A’s memory caches the pages that it has touched.',
    }),
    step('fault', 'A page fault is served over the network', {
      aliases: ['local'],
      run: 'locks',
      from: { kind: 'mappingOpened' },
      at: { kind: 'mappedPageIn' },
      show: ON_A,
      text: 'A maps the object, learns its unique identifier (UID) and locks it; no data moves. Its first load causes a **page fault**, which becomes a PAGE IN request and a disk read at C. The program sees only a slow load.',
      highlight: ['page fault', 'PAGE IN*'],
      suggestions: [{ label: 'Make A the home node', set: { home: 'a' } }],
    }),
    step('hit', 'A resident page needs no message', {
      run: 'locks',
      from: { kind: 'mappedFault', nth: 2 },
      at: { kind: 'mappedLoad', nth: 6 },
      show: ON_A,
      text: 'The other two pages fault in the same way. All three are now **resident** in A’s memory, so a second scan of the object only hits.',
      highlight: ['hit*', 'A: Resident'],
    }),
    step('ask-faults', 'How many faults?', {
      at: { kind: 'mappedLoad', nth: 4 },
      figure: 'references',
      show: { cards: false },
      text: 'Now A has memory for only four pages, and has filled it. From now on each fault evicts the least recently used page.',
      ask: 'faults',
      suggestions: [{ label: 'Read the pages at random', set: { access: 'random' } }],
    }),
    step('lock', 'One writer at a time', {
      run: 'locks',
      from: UPDATING,
      at: { kind: 'homeUpdated' },
      show: UPDATES,
      text: 'A takes a write lock and adds 1 to a counter in the object. B wants to add 10, but the object is IN USE, so B must retry. C accepts A’s PAGE OUT because it is based on the current version, and raises the version to v2.',
      highlight: ['IN USE', 'C: Object'],
      suggestions: [
        {
          label: 'Crash A while it holds the lock',
          action: 'crash',
          target: 'A',
          at: { kind: 'mappedStore' },
        },
      ],
      invariants: ['one-writer'],
    }),
    step('validate', 'Locking validates the cache', {
      run: 'locks',
      from: { kind: 'mappingOpened', nth: -1 },
      at: { kind: 'mappedLoad', nth: -1 },
      show: ON_A,
      text: 'B has since had its turn and written v3. When A locks the object again, the GRANT carries that version. A discards its stale pages, and its next load faults and fetches the new counter.',
      highlight: ['GRANT v3', 'discard stale'],
      suggestions: [
        {
          label: 'Crash B while it holds the lock',
          action: 'crash',
          target: 'B',
          at: { kind: 'mappedStore', entity: 'B.*' },
        },
      ],
      invariants: ['locked-page-current'],
    }),
    step('ask-clash', 'What if nobody locks?', {
      from: UPDATING,
      at: { kind: 'mappedStore' },
      show: { network: false, messages: ['PAGE IN*', 'load *', 'store *', 'PAGE OUT', 'CLASH'] },
      text: 'Without locks, A and B have both loaded the counter 0 from version 1.',
      highlight: ['load 0'],
      ask: 'clash',
      suggestions: [{ label: 'Turn locking on', set: { locking: 'on' } }],
    }),
  ],
  predictions: [
    {
      id: 'faults',
      question: 'A scans an object of five pages twice. How many of its ten loads fault?',
      run: 'tight',
      metric: 'pageFaults',
      choices: [answer('Five', '=', 5), answer('Six', '=', 6), answer('All ten', '=', 10)],
      because:
        'Each page is evicted just before it is needed again, so every load crosses the network. With one more page of memory, the second scan only hits.',
      reveal: { to: SCANNED, compare: { run: 'roomy', at: SCANNED, place: 'below' } },
    },
    {
      id: 'clash',
      question: 'A writes back 1, and then B writes back 10. What is the counter on C’s disk?',
      run: 'no-locks',
      metric: 'storedCounter',
      choices: [
        answer('It is 1; the first write wins', '=', 1),
        answer('It is 10; the last write wins', '=', 10),
        answer('It is 11; both writes count', '=', 11),
      ],
      because:
        'B’s page is based on v1, but the object is already at v2. C refuses it with CLASH and merges nothing; recovery is left to the program.',
      reveal: { to: { kind: 'mappingClosed', entity: 'B.*' }, highlight: ['CLASH', 'C: Object'] },
    },
  ],
  invariants: ['one-writer', 'locked-page-current'],
  suggestions: [
    { label: 'Crash the home node', action: 'crash', target: 'C', at: { kind: 'mappedLoad' } },
  ],
  outcomes: [
    outcome('Memory can fail like a network', {
      when: [{ occurs: closed('unreachable') }],
      witness: { kind: 'sendClose', where: { result: 'noAnswer' } },
      text: 'The home node does not answer, so the mapped object cannot be used. A program does not expect that of memory.',
    }),
    outcome('The lock is not released', {
      witness: closed('still locked'),
      show: { network: false },
      highlight: ['*: Locks'],
      text: 'These locks do not expire. Another client finds the object IN USE, retries for 20 s and then reports an error.',
    }),
    outcome('A local object faults in the same way', {
      when: [is('home', 'a')],
      witness: { kind: 'mappedLoad', entity: 'A.*', nth: 3 },
      figures: ['sequence'],
      show: { machines: ['A'], network: false },
      text: 'A’s page faults now need only its own disk, and no message crosses the network. The program is the same wherever the object lives.',
    }),
    outcome('Random loads can hit', {
      when: [is('access', 'random'), is('updates', 'off')],
      witness: SCANNED,
      figures: ['references'],
      show: { cards: false },
      text: 'The loads no longer follow the order of eviction, and {metric:pageFaults} of them fault.',
    }),
    outcome('Both updates count', {
      when: [metricIs('storedCounter', '=', 11), is('locking', 'on')],
      witness: { kind: 'homeUpdated', nth: 2 },
      show: UPDATES,
      highlight: ['*: Object'],
      text: 'One writer waits for the other’s lock and then loads the new counter, so the disk ends at 11.',
    }),
  ],
  takeaway: {
    title: 'A remote file can be memory that faults',
    picture: 'problem',
    text: 'Demand paging makes a remote object look like memory. Locks and version stamps keep cached pages current; without locks, conflicts are only detected.',
    today: 'mmap maps remote files into memory, and conditional writes with ETags detect clashes.',
    omits: 'The model omits read-ahead, naming, locating objects and recovery of the home node.',
    sources:
      'The protocol was written from memory of the descriptions of Apollo Domain (Leach et al. 1983), and was not checked against them. The times are our own.',
    next: 'stale-cache',
  },
}
