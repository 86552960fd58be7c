import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson, StoryStep } from '../../../../scenario/document/document.ts'
import { notes } from './notes.ts'

const OPENING = { kind: 'sampleOpening' }
const READ = { kind: 'sampleRead' }
const READ_AGAIN = { kind: 'sampleRead', nth: 2 }
const EDITING = { ms: 199_000 }
const CLOSED = { kind: 'sampleEdited', where: { isClosed: true } }
const PAGES = 'Page transfer'
const WHOLE = 'Whole-file transfer'
const PART = { fileKB: 64, readPercent: 1, opens: 1 }
const withServer = (server: string): NonNullable<StoryStep['show']> => ({
  machines: ['C', server],
})
const CRASH = [
  { label: 'Crash C before it closes', action: 'crash', target: 'C', at: { ms: 220_000 } },
] as const
const NO_FAULT = { never: { kind: 'intervention' } }
const found = (state: string, path: string) => ({ kind: 'sampleFound', where: { state, path } })
const fetched = (nth: number) => ({ kind: 'fileServerCalled', where: { call: 'read' }, nth })
const HALF_WRITTEN = { kind: 'sampleEdited' }
const CROSSOVER = { figures: ['plot:crossover'], show: { cards: false } }
const BOTH = { machines: ['C', 'P', 'A'], lanes: ['C', 'P', 'A'] }

export const lesson: Lesson = {
  runs: [
    run('pages', PAGES, { overrides: { service: 'pages', fileKB: 16 } }),
    run('whole', WHOLE, { overrides: { service: 'whole-file', fileKB: 16 } }),
    run('part-pages', PAGES, { overrides: { ...PART, service: 'pages' } }),
    run('part-whole', WHOLE, { overrides: { ...PART, service: 'whole-file' } }),
    run('crash', 'C crashes', { overrides: { fileKB: 16, happens: 'client-crashes' } }),
  ],
  story: [
    step('pages', 'Pages on demand', {
      aliases: ['problem', 'pages-alone'],
      run: 'pages',
      from: OPENING,
      at: READ,
      show: withServer('P'),
      text: 'A program on C reads a file of four pages. In the **remote access model**, the file stays on the server P, and the program works on it there. C looks up the name, and then sends one READ for each page. That makes five requests.',
      ties: [
        { sentence: 'C looks', at: fetched(1) },
        { sentence: 'That makes', at: READ },
      ],
      keywords: { READ: 'READ*' },
      suggestions: [
        { label: 'Crash P during the read', action: 'crash', target: 'P', at: fetched(2) },
      ],
    }),
    step('whole-file', 'The whole file at open', {
      aliases: ['too-large', 'whole-file-alone', 'immutable', 'immutable-alone'],
      run: 'whole',
      from: OPENING,
      at: READ,
      show: withServer('A'),
      text: 'In the **upload/download model** of AFS, the program works on a local copy from open to close. C first fetches the DIRECTORY, to look up the name. Then it fetches the whole FILE into its cache. That makes two requests, however large the file is.',
      highlight: ['FILE'],
      ties: [
        { sentence: 'C first', at: { kind: 'fileServerCalled', after: OPENING } },
        { sentence: 'Then it', at: READ, highlight: ['C: Read time'] },
      ],
      keywords: { DIRECTORY: 'DIRECTORY', FILE: 'FILE' },
      suggestions: [{ label: 'Crash A once C has the file', action: 'crash', target: 'A' }],
    }),
    step('times', 'Each request has a fixed cost', {
      run: 'pages',
      from: READ,
      at: READ,
      figure: 'times',
      show: { cards: false },
      compare: { run: 'whole', from: READ, at: READ },
      text: 'A server spends some time on every request, however little it carries. In our invented example, that is 10 ms.\n\nBoth clients move the same four pages. The whole-file client is faster mainly because it pays for two requests instead of five.',
      note: 'Neither client has anything cached yet, so only the unit of transfer differs. Caching is a separate choice: a client of either kind can keep what it has fetched.\n\nThe server’s processor is shared by all its clients, so fewer requests also mean that it can serve more of them. That was a main aim of AFS, the Andrew File System.',
    }),
    step.withoutButtons('one-page', 'Reading part of a file', {
      run: 'part-pages',
      from: OPENING,
      at: READ,
      show: withServer('P'),
      text: 'Now the file has 16 pages, and the program needs only the first. With page transfer, that takes two requests and {metric:readMs}.',
      ties: [{ sentence: 'With page', at: READ, highlight: ['C: Read time'] }],
    }),
    step('part', 'One page from a whole-file server', {
      from: OPENING,
      at: { kind: 'fileServerCalled', after: OPENING },
      show: withServer('A'),
      text: 'Now the program reads that page from A. Earlier, A’s file of four pages took 49 ms, including 20 ms for two requests.',
      note: 'Each page adds about 6 ms. The other 5 ms of the 49 are spent on the directory and on the messages themselves, and do not grow with the file.',
      ask: 'part',
      suggestions: [{ label: 'Read the whole file', set: { readPercent: 100 } }],
    }),
    step.withoutButtons('part-times', 'The curves cross', {
      run: 'part-pages',
      from: READ,
      at: READ,
      ...CROSSOVER,
      text: 'With pages, the time grows with the share that is read, because each page needs its own request. The whole file always takes the same time.\n\nHere it wins if the program reads at least six of the 16 pages, a little over a third. If requests were cheaper than our 10 ms, the curves would cross further to the right.',
      note: 'Let a request cost r, and let moving a page cost d. Reading k of a file’s n pages then takes about k(r + d) with pages, and r + nd as a whole file, apart from the lookup. The curves cross where k = (r + nd) / (r + d). So whole-file transfer suits small files that are read completely, and not a large database from which one record is needed.',
    }),
    step('edit', 'A crash in the middle of an edit', {
      aliases: ['crashed'],
      from: EDITING,
      at: { ms: 200_011.9 },
      figures: ['topology'],
      show: BOTH,
      text: 'P and A each hold a file of four pages. The program opens both, to rewrite them. As before, it uses remote access for P’s file, and upload/download for A’s.',
      note: 'Neither design saves the whole edit. They differ in what they leave: the old file is at least consistent, whereas the mixture may be unusable. A program can get the same protection from a page server by writing a new file and then renaming it to the old name, provided that the rename is atomic.',
      ask: 'crash',
      suggestions: [{ label: 'Let C finish the edit', set: { happens: 'nothing' } }],
    }),
    step('close', 'Every written page is a request', {
      aliases: ['closed'],
      run: 'pages',
      from: EDITING,
      at: CLOSED,
      show: { ...withServer('P'), messages: ['WRITE*', 'half written', 'closed'] },
      text: 'Without the crash, rewriting P’s file takes four WRITEs. Each WRITE changes the only copy, at P. So it takes effect for all clients at once, just as on one machine. This is called **UNIX semantics**.',
      ties: [{ sentence: 'Each WRITE', at: HALF_WRITTEN, highlight: ['P: new'] }],
      keywords: { WRITE: 'WRITE*' },
      suggestions: CRASH,
    }),
    step.withoutButtons('store', 'A whole file is stored at close', {
      run: 'whole',
      from: EDITING,
      at: CLOSED,
      show: { ...withServer('A'), messages: ['half written', 'all written*', 'STORE'] },
      text: 'The same edit of A’s file takes one request. Until the close, only C’s copy changes. Then all the writes take effect at A together, for every later open: **session semantics**. The STORE carries every page, even if only one has changed.',
      note: 'On one UNIX machine, a write is visible to every reader at once. To keep that rule, the server would have to recall or disable the caches whenever a file is shared for writing. Session semantics give it up in exchange for one transfer per edit. If two clients edit the same file at once, each stores its own complete copy, and the one that closes last overwrites the other’s changes.',
      highlight: ['STORE'],
      ties: [
        { sentence: 'Until the', at: HALF_WRITTEN, highlight: ['C: new'] },
        { sentence: 'Then all', at: CLOSED },
      ],
      keywords: { STORE: 'STORE' },
    }),
  ],
  predictions: [
    {
      id: 'part',
      question: 'How long does it take to read the first of 16 pages?',
      run: 'part-whole',
      reveal: {
        historyFrom: OPENING,
        from: { kind: 'fileServerCalled', after: OPENING },
        to: READ,
        waits: [{ lane: 'C', from: OPENING, to: READ }],
        ties: [{ sentence: 'A sends', at: READ, highlight: ['C: Read time', 'C: 1'] }],
      },
      metric: 'readMs',
      unit: 'ms',
      choices: [
        answer(
          'Less than 50 ms',
          '<',
          50,
          'One page alone would take about 30 ms, but A’s reply carries the whole file, however little the program needs.',
        ),
        answerBetween('50 to 150 ms', 50, 150),
        answer(
          'More than 150 ms',
          '>',
          150,
          'The file is four times as large, but only the time for the data grows. There are still just two requests.',
        ),
      ],
      because:
        'A sends all 16 pages, although 15 are never read. The two requests cost no more than before, but there is more data to move. The read takes {metric:readMs}.',
    },
    {
      id: 'crash',
      question:
        'C crashes halfway through both edits. Which file is left damaged, neither old nor new?',
      run: 'crash',
      reveal: {
        figures: ['sequence'],
        show: { ...BOTH, messages: ['WRITE*'] },
        from: { ms: 200_011.9 },
        to: { ms: 240_000 },
        ties: [
          { sentence: 'Each WRITE', at: HALF_WRITTEN },
          { sentence: 'The changes', at: { kind: 'crash' }, highlight: ['C: lost'] },
        ],
        keywords: { WRITE: 'WRITE*', lost: 'C: lost' },
      },
      metric: 'recoveredState',
      choices: [
        answer('Only P’s', '=', 'mixed-old-old'),
        answer(
          'Only A’s',
          '=',
          'old-mixed-old',
          'The half-written copy of A’s file was only in C’s cache, whereas P’s file is changed where it is stored.',
        ),
        answer(
          'Both',
          '=',
          'mixed-mixed-old',
          'For A’s file, the program works on the copy in C’s cache, and C sends nothing until it closes the file.',
        ),
        answer(
          'Neither',
          '=',
          'new-new-new',
          'P does not wait for the close, and it keeps no old version to which it could return.',
        ),
      ],
      because:
        'Each WRITE changes P’s file at once, which leaves it half new. The changes for A are lost with C’s cache, so A’s file is intact.',
    },
  ],
  invariants: ['services-agree', 'atomic-close', 'cached-open-is-local'],
  suggestions: [{ label: 'Use a 128 KB file', set: { fileKB: 128 } }],
  outcomes: [
    outcome('P holds a half-written file', {
      witness: found('mixed', 'pages*'),
      show: withServer('P'),
      text: 'Each WRITE changed the file at once, and the remaining pages never arrive. Page-by-page writes are not atomic.',
      lesson: 'half-done-work',
    }),
    outcome('C can read its cache, but cannot store', {
      when: [is('service', 'whole-file'), { occurs: READ_AGAIN }],
      witness: {
        kind: 'fileCallEnded',
        entity: 'C.*',
        where: { isSuccess: false },
      },
      figures: ['sequence'],
      text: 'The cached file can be read again without A. The error comes only when C closes the rewritten file.',
    }),
    outcome('A file call fails', {
      witness: { kind: 'fileCallEnded', entity: 'C.*', where: { isSuccess: false } },
      text: 'The program gets an error. Each file has only one server.',
    }),
    outcome('Both servers get the whole edit', {
      when: [is('service', 'all'), NO_FAULT, { occurs: found('new', 'pages*') }],
      witness: found('new', 'whole-file*'),
      show: BOTH,
      text: 'P receives the remaining pages, and A the whole file when C closes it.',
    }),
    outcome('The cost of pages grows with the file', {
      when: [is('service', 'pages'), atLeast('fileKB', 32), is('readPercent', 100), NO_FAULT],
      witness: READ_AGAIN,
      figures: ['times'],
      show: { cards: false },
      text: 'Every 4 KB page costs a request, at every read. Opening and reading take {metric:readMs}.',
    }),
    outcome('Fetching the whole file costs the same', {
      when: [is('service', 'whole-file'), is('readPercent', 100), is('opens', 1), NO_FAULT],
      witness: READ,
      show: withServer('A'),
      text: 'A sends every page, however many the program reads. Opening and reading take {metric:readMs}, and now no page is wasted.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Fewer requests, or less data',
    picture: { run: 'pages', at: READ, ...CROSSOVER },
    text: 'Whole-file transfer saves requests, and page transfer saves data. Which is faster depends on how much of the file is read.\n\nOur two clients also differ in when they send their writes: page by page, or all at once at the close.',
    slider: {
      question: 'The whole file takes 120 ms. From what share of it are pages slower?',
      switch: 'readPercent',
      step: 'one-page',
    },
    today:
      'Amazon S3 also replaces a whole object atomically, but lets a client read just a part of it.',
    omits:
      'The model omits read-ahead, the local cost of a cache hit, and a cache in the page client.',
    sources:
      'The page server follows NFS, and the whole-file server follows AFS (Howard et al. 1988). Their cost of 10 ms per request is invented. The third server, B, which no step discusses, is Amoeba’s Bullet server. It follows van Renesse, Tanenbaum and Wilschut (1989), and its speed is fitted to Amoeba’s published RPC rate.',
  },
}
