import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const SCANNED = { kind: 'mappingClosed', entity: 'A.*' }
const UPDATING = { kind: 'mappingOpened', where: { purpose: 'updating' } }
const LANES = { lanes: ['A', 'B', 'C'] }
const FIVE_PAGES = { pages: 5, updates: 'off' }
const UPDATES = {
  messages: [
    'WRITE LOCK',
    'UNLOCK',
    'page fault',
    'PAGE IN*',
    'store *',
    'PAGE OUT *',
    'disk write',
    'error',
  ],
}
const closed = (outcome: string) => ({ kind: 'mappingClosed', where: { outcome } })
const MAPPED = { ms: 3.9 }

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
      from: { ms: 0 },
      at: MAPPED,
      show: LANES,
      text: 'In a **single-level store**, files are used as memory, and are called objects. Node A maps an object, and learns the object’s identifier (UID) from C, the **home node** that stores it. A locks version v1 for reading. No page has moved yet.',
      ties: [
        { sentence: 'Node A', at: { ms: 2.5 }, highlight: ['A: Addresses'] },
        { sentence: 'A locks', at: { ms: 3.85 }, highlight: ['Locks'] },
      ],
      keywords: { maps: 'MAP', UID: 'UID' },
    }),
    step('fault', 'A page fault is served over the network', {
      aliases: ['local'],
      run: 'locks',
      historyFrom: { ms: 0 },
      from: MAPPED,
      at: { kind: 'mappedPageIn' },
      show: LANES,
      text: 'A’s program loads from page 0, which is absent. The **page fault** becomes a PAGE IN request, and a disk read at C. The page arrives, and the program sees only a slow load.',
      note: 'This is ordinary demand paging, except that the disk belongs to another machine. The program has no read call and no buffer of its own, and only the pages that it touches cross the network. Most of the time goes to the disk read, so a remote fault is not much slower than a local one. The memory of each node becomes a cache for the objects of the whole network.',
      ties: [
        { sentence: 'The page fault', at: { ms: 4.9 } },
        {
          sentence: 'The page arrives',
          at: { kind: 'mappedPageIn' },
          highlight: ['page 0: resident'],
        },
      ],
      keywords: { 'PAGE IN': 'PAGE IN*' },
      highlight: ['PAGE IN #0', 'PAGE v1'],
      suggestions: [{ label: 'Make A the home node', set: { home: 'a' } }],
    }),
    step('hit', 'A resident page needs no message', {
      run: 'locks',
      from: { kind: 'mappedFault', nth: 2 },
      at: { kind: 'mappedLoad', nth: 6 },
      show: LANES,
      text: 'The other two pages fault in the same way. All three are now **resident** in A’s memory, so a second scan of the object causes no fault: every load is a **hit**.',
      ties: [
        {
          sentence: 'All three',
          at: { kind: 'mappedPageIn', nth: 3 },
          highlight: ['A: Addresses'],
        },
      ],
      keywords: { fault: 'page fault' },
      highlight: ['hit*'],
    }),
    step('ask-faults', 'How many faults?', {
      from: { ms: 36 },
      at: { kind: 'mappedLoad', nth: 3 },
      figures: ['loads'],
      text: 'Mapped objects may not fit in memory. Now A has room for only four pages, and a fault evicts the least recently used one.',
      note: 'Evicting the **least recently used** (LRU) page assumes that what was used lately will be needed again soon. A repeated scan does the opposite: the page that has gone unused the longest is the very next one. A program that uses a file as memory cannot see this cost in its code, where a hit and a fault are the same instruction.',
      keywords: { fault: 'fault' },
      suggestions: [{ label: 'Read the pages at random', set: { access: 'random' } }],
      ask: 'faults',
    }),
    step('lock', 'One writer at a time', {
      run: 'locks',
      from: UPDATING,
      at: { ms: 685.3 },
      show: UPDATES,
      text: 'Now A and B share an object of three pages. A takes a write lock, to add 1 to a counter in page 0. B wants to add 10, but the object is IN USE. A sends its page back in a PAGE OUT, and C raises the version from v1 to v2.',
      ties: [
        { sentence: 'B wants', at: { ms: 622.9 }, highlight: ['Locks'] },
        { sentence: 'A sends', at: { kind: 'homeUpdated' }, highlight: ['C: Object'] },
      ],
      keywords: { 'IN USE': 'IN USE', 'PAGE OUT': 'PAGE OUT *' },
      highlight: ['IN USE', 'PAGE OUT *'],
      suggestions: [
        {
          label: 'Crash A while it holds the lock',
          action: 'crash',
          target: 'A',
          at: { kind: 'mappedStore' },
        },
      ],
    }),
    step.withoutButtons('stale', 'A’s copy goes stale', {
      run: 'locks',
      from: { ms: 685.3 },
      at: { ms: 940 },
      show: UPDATES,
      text: 'A releases its lock. B retries and gets it. Its page fault fetches page 0 of v2. B adds 10 and writes v3. Nobody tells A, whose copy is still v2, with the counter 1.',
      ties: [
        {
          sentence: 'B retries',
          at: { kind: 'mappedLoad', entity: 'B.*' },
          highlight: ['B: Counter'],
        },
        { sentence: 'B adds', at: { kind: 'homeUpdated', nth: 2 }, highlight: ['C: Object'] },
        { sentence: 'Nobody', at: { ms: 936 }, highlight: ['A: Counter'] },
      ],
    }),
    step('validate', 'Locking validates the cache', {
      run: 'locks',
      from: { kind: 'mappingOpened', nth: -1 },
      at: { kind: 'mappedLoad', nth: -1 },
      show: LANES,
      text: 'A locks the object again. The GRANT says v3, but A’s pages are from v2. The version number covers the whole object, so A discards all three pages. Its next load faults, and fetches the new counter.',
      note: 'Why does C not tell A as soon as the object changes? It would have to remember every node that has a copy, and reach them all. Checking at lock time needs no such list and no extra message, because the version travels in the GRANT. While A holds the lock, nobody else can write, so its pages stay current. A program that reads without a lock has no such guarantee.',
      ties: [
        { sentence: 'The GRANT', at: { ms: 1191.75 }, highlight: ['discard v2'] },
        { sentence: 'Its next', at: { kind: 'mappedLoad', nth: -1 }, highlight: ['A: Counter'] },
      ],
      keywords: { GRANT: 'GRANT *', faults: 'page fault' },
      highlight: ['GRANT v3'],
      suggestions: [
        {
          label: 'Crash B while it holds the lock',
          action: 'crash',
          target: 'B',
          at: { kind: 'mappedStore', entity: 'B.*' },
        },
      ],
    }),
    step('ask-clash', 'What if nobody locks?', {
      from: UPDATING,
      at: { ms: 660 },
      show: { messages: ['PAGE IN*', 'load *', 'store *', 'PAGE OUT *', 'CLASH'] },
      text: 'Without locks, A and B both load the counter 0. C stores a page only if it was copied from the object’s current version.',
      note: 'If C accepted B’s page, A’s addition would silently disappear: a **lost update**. The version check turns that into an error that B can see. B can then fetch the new page and add its 10 again. Checking afterwards and retrying is called **optimistic concurrency control**, and it pays when conflicts are rare.',
      highlight: ['load 0'],
      suggestions: [{ label: 'Turn locking on', set: { locking: 'on' } }],
      ask: 'clash',
    }),
  ],
  predictions: [
    {
      id: 'faults',
      question: 'A scans an object of five pages twice. How many of its ten loads fault?',
      run: 'tight',
      reveal: {
        to: SCANNED,
        ties: [{ sentence: 'Each page', at: { kind: 'mappedLoad', nth: 6 } }],
      },
      metric: 'pageFaults',
      choices: [
        answer(
          'Five',
          '=',
          5,
          'Only the first scan would fault if all five pages stayed in memory, but there is room for just four.',
        ),
        answer(
          'Six',
          '=',
          6,
          'The sixth fault must itself evict a page, and LRU picks the very one that the scan needs next.',
        ),
        answer('All ten', '=', 10),
      ],
      because:
        'Each page is evicted just before it is needed again. With one more page of memory, only {metric:pageFaults@roomy} loads would fault.',
    },
    {
      id: 'clash',
      question:
        'A adds 1 and sends its page to C. Then B adds 10 and sends its page. What is the counter on C’s disk?',
      run: 'no-locks',
      metric: 'storedCounter',
      choices: [
        answer('It is 1', '=', 1),
        answer(
          'It is 10',
          '=',
          10,
          'B’s page was current when B loaded it, but A’s write has raised the version since then.',
        ),
        answer(
          'It is 11',
          '=',
          11,
          'B sends back a whole page that holds 10, not the operation “add 10”, so C has nothing to add.',
        ),
      ],
      because:
        'B’s page is based on v1, but the object is already at v2. C refuses it with CLASH and merges nothing; recovery is left to the program.',
      reveal: {
        to: { kind: 'mappingClosed', entity: 'B.*' },
        highlight: ['CLASH', 'C: Object'],
        ties: [{ sentence: 'B’s page', at: { ms: 717.2 } }],
        keywords: { CLASH: 'CLASH' },
      },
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
      figures: ['loads'],
      text: 'The loads no longer follow the order of eviction, and in the whole run {metric:pageFaults} of them fault.',
    }),
    outcome('Both updates count', {
      when: [metricIs('storedCounter', '=', 11), is('locking', 'on')],
      witness: { kind: 'homeUpdated', nth: 2 },
      show: UPDATES,
      highlight: ['*: Object'],
      text: 'One writer waits for the other’s lock and then loads the new counter, so the disk ends at 11.',
    }),
  ],
  notes,
  takeaway: {
    title: 'A remote file can be used as memory',
    picture: 'fault',
    text: 'Demand paging makes a remote object look like memory. A node discards its stale pages when it takes a lock. Without locks, conflicts are only detected.',
    today: 'With mmap, Linux also fetches a remote file’s pages when a program first touches them.',
    omits: 'The model omits read-ahead, naming, locating objects and recovery of the home node.',
    sources:
      'The protocol was written from memory of the descriptions of Apollo Domain (Leach et al. 1983), and was not checked against them. The times are our own.',
  },
}
