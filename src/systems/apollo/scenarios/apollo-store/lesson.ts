import { answer, atMost, is, type Lesson, outcome, step } from '../../../../document/shorthand.ts'

const FIXED = { residentPages: 64, readersPerObject: 1, access: 'sequential', home: 'c' }
const SCANNED = { kind: 'mappingClosed', entity: 'A.*' }
const LAST = { kind: 'mappingClosed', nth: -1 }
const when = [is('locking', 'on'), is('updates', 'on'), is('home', 'c')]

export const lesson: Lesson = {
  story: [
    step('problem', 'A single-level store', {
      at: { ms: 0 },
      text: 'Each object is stored on the disk of one machine, its home node. In a **single-level store** there is no read call: A maps the object into memory and uses ordinary loads and stores.',
      highlight: ['A', '*: Object'],
    }),
    step('map', 'Mapping moves no data', {
      at: { kind: 'mappedFault', entity: 'A.*' },
      when: [is('home', 'c')],
      text: 'MAP returns the object’s 64-bit unique identifier (UID). A takes a read lock, but no page is resident yet, so its first load causes a **page fault**.',
      highlight: ['MAP', 'UID', 'page fault'],
    }),
    step('fault', 'The fault is served over the ring', {
      at: { kind: 'mappedPageIn', entity: 'A.*' },
      when: [is('home', 'c')],
      text: 'The fault becomes a PAGE IN request, a disk read at C and a 1 KB reply. The program sees only a slow load: **{metric:remoteFaultMs}** on average.',
      highlight: ['PAGE*', 'disk read', 'A: Resident'],
    }),
    step('local', 'A local object faults in the same way', {
      at: { kind: 'mappedPageIn', entity: 'A.*' },
      when: [is('home', 'a')],
      text: 'The object is on A’s own disk, so the page fault needs a disk read but not the ring. The program is the same wherever the object lives.',
      highlight: ['disk read', 'A: Resident'],
    }),
    step('hit', 'The second reference is a hit', {
      at: SCANNED,
      when: [atMost('pages', 4)],
      text: 'A scans the object again. A load from a resident page needs no message.',
      highlight: ['hit*', 'A: Resident'],
    }),
    step('ask-faults', 'How many faults?', {
      at: SCANNED,
      text: 'When memory is full, the least recently used page is evicted.',
      ask: 'faults',
    }),
    step('lock', 'One writer at a time', {
      at: { kind: 'homeUpdated' },
      when,
      text: 'A adds 1 to a counter under a write lock. B wants to add 10, but is told IN USE and must retry.\n\nC accepts A’s PAGE OUT because it was based on the current version, and raises that to v2.',
      highlight: ['IN USE', 'PAGE OUT', 'C: Object', 'C: Locks'],
    }),
    step('validate', 'Locking validates the cache', {
      at: { kind: 'mappedLoad', entity: 'A.*', nth: -1 },
      when,
      text: 'B has since written v3. When A locks the object again, the GRANT carries that version, so A discards its stale pages and faults again.',
      highlight: ['GRANT v3', 'discard stale', 'C: Object'],
    }),
    step('ask-clash', 'What if nobody locks?', {
      at: LAST,
      text: 'The home node still checks the version of every page written back.',
      ask: 'clash',
    }),
  ],
  predictions: [
    {
      id: 'faults',
      question:
        'A scans a 64 KB object twice, with room for 64 pages of 1 KB. How many page faults occur?',
      overrides: { ...FIXED, pages: 64, updates: 'off' },
      premise: [is('pages', 64)],
      metric: 'pageFaults',
      choices: [answer('One', '=', 1), answer('64', '=', 64), answer('128', '=', 128)],
      because:
        'Each page faults once, and the second scan only hits. With one page less of memory, each would be evicted just before it is needed.',
      reveal: {
        from: { kind: 'mappedFault', nth: -1 },
        to: SCANNED,
        highlight: ['hit*', 'A: Faults'],
      },
    },
    {
      id: 'clash',
      question:
        'Without locks, A and B both load 0. A writes back 1, then B writes back 10. What is on disk?',
      overrides: { ...FIXED, locking: 'off', updates: 'on', pages: 3 },
      premise: [{ occurs: { kind: 'mappedStore', where: { value: 10 } } }],
      metric: 'storedCounter',
      choices: [
        answer('1, and B is told of a clash', '=', 1),
        answer('10: the last writer wins', '=', 10),
        answer('11: both updates', '=', 11),
      ],
      because:
        'B’s page is based on v1, but the object is at v2. C reports a CLASH and merges nothing; recovery is left to the program.',
      reveal: {
        from: { kind: 'mappedStore' },
        to: { kind: 'mappingClosed', entity: 'B.*' },
        highlight: ['CLASH', 'C: Object'],
      },
    },
  ],
  invariants: ['one-writer', 'locked-page-current'],
  suggestions: [
    {
      label: 'Cut the ring',
      action: 'cut',
      target: 'cable',
      amount: 100,
      at: { kind: 'mappedLoad' },
    },
    { label: 'Make A the home node', set: { home: 'a' } },
    {
      label: 'Crash A while it updates',
      action: 'crash',
      target: 'A',
      at: { kind: 'mappedStore' },
      when,
    },
  ],
  outcomes: [
    outcome('Memory can fail like a network', {
      when: [{ occurs: { kind: 'mappingClosed', where: { outcome: 'unreachable' } } }],
      text: 'The home node did not answer, so using the mapped object ends in an error.',
    }),
    outcome('The lock is not released', {
      when: [{ occurs: { kind: 'mappingClosed', where: { outcome: 'still locked' } } }],
      text: 'These locks do not expire. Another client retried for 20 s and then reported an error.',
    }),
  ],
  takeaway: {
    text: 'Demand paging makes a remote object look like memory. Locks and version stamps keep cached pages current; without locks, conflicts are only detected.',
    today: 'mmap over network file systems, and conditional writes with ETags.',
    omits:
      'Read-ahead, naming, locating objects and recovery of the home node. The protocol is recalled and the times are ours.',
    next: 'stale-cache',
  },
}
