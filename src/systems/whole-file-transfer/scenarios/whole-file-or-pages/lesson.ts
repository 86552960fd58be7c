import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  assuming,
  atLeast,
  atMost,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const ALL = is('service', 'all')
const READ = { kind: 'sampleRead', nth: -1 }
const END = { kind: 'runEnd' }
const USUAL = { service: 'all', sizes: 'fixed', opens: 1, serverMemoryMB: 8 }

/** A service's step, whether it runs alone or with the others. */
function firstRead(
  service: string,
  step: Pick<StoryStep, 'title' | 'text' | 'highlight'>,
): StoryStep[] {
  const at = { kind: 'sampleRead', where: { path: `${service}*` } }
  return [
    { ...step, at, id: service, when: [ALL] },
    { ...step, at, id: `${service}-alone`, when: [is('service', service)] },
  ]
}

export const lesson: Lesson = {
  story: [
    step('problem', 'The unit of transfer', {
      at: { ms: 0 },
      text: 'A program on C opens, reads and closes a file. Three servers offer that same interface, but they move the data differently.',
      highlight: ['P', 'A', 'B'],
    }),
    step('too-large', 'The file is too large for B', {
      at: { kind: 'note', entity: 'O.owner' },
      when: [ALL, is('sizes', 'fixed'), atLeast('fileKB', 466)],
      text: 'This model of the Bullet server holds files of up to 465 KB, so only P and A are compared.',
      highlight: ['B'],
    }),
    ...firstRead('pages', {
      title: 'Pages on demand',
      text: 'In the **remote access model** the file stays on P. C sends one READ for each 4 KB page that the program needs.',
      highlight: ['READ*', 'DATA*'],
    }),
    ...firstRead('whole-file', {
      title: 'The whole file at open',
      text: 'In the **upload/download model**, C finds the file in its directory and fetches all of it from A. Reads then use the copy in C’s cache.',
      highlight: ['FILE', 'C: Cache'],
    }),
    ...firstRead('immutable', {
      title: 'An immutable file',
      text: 'A file on B never changes, so B can store it contiguously and send it in one transfer. C looks up the name and reads the whole file.',
      highlight: ['READ FILE*', 'B: FILE*'],
    }),
    step('times', 'Each request has a fixed cost', {
      at: READ,
      text: 'Page transfer pays that cost for every page, at every open. A cached whole file is read again without any request.',
      figure: 'times',
      highlight: ['*again'],
    }),
    step('part', 'Reading part of a file', {
      at: { ms: 199_000 },
      text: 'Some programs need only a few bytes.',
      figure: 'times',
      ask: 'part',
    }),
    step('edit', 'Writing', {
      at: { ms: 229_000 },
      text: 'C rewrites half of the file: pages go to the server at once, whole files only at close.',
      highlight: ['half written'],
      ask: 'crash',
    }),
    step('close', 'Close publishes the changes', {
      at: END,
      when: [ALL, is('happens', 'nothing'), atMost('fileKB', 465)],
      text: 'C writes the rest and closes. Only now does A get the file, in one Store, and B a new file, which LINK gives the old name. Others see all changes at once: **session semantics**.',
      highlight: ['file is *', 'Store', 'LINK'],
    }),
    step('closed', 'Close publishes the changes', {
      at: END,
      when: [isNot('service', 'all'), is('happens', 'nothing')],
      text: 'C writes the rest and closes. With whole-file transfer the server sees the changes only now, all together: **session semantics**.',
      highlight: ['file is *'],
    }),
    step('crashed', 'C crashed before closing', {
      at: END,
      when: [is('happens', 'client-crashes')],
      text: 'Pages that were already written stay on the server. Changes to a local copy are lost together.',
      highlight: ['file is *'],
    }),
  ],
  predictions: [
    {
      id: 'part',
      question: 'C reads the first 1% of a 256 KB file, once. Which is faster?',
      ...assuming({ ...USUAL, fileKB: 256, readPercent: 1 }),
      reveal: {
        from: { ms: 60_000 },
        to: READ,
        figure: 'times',
        highlight: ['Pages', '*: Data read'],
      },
      metric: 'pagesToWholeRatio',
      choices: [
        answer('Pages on demand', '<', 0.8),
        answerBetween('They take about the same time', 0.8, 1.25),
        answer('Fetching the whole file', '>', 1.25),
      ],
      because: 'P sends one page. A and B send all 256 KB before the program sees its first byte.',
    },
    {
      id: 'crash',
      question:
        'C has rewritten half of the file through each service, and crashes before closing. What do the servers hold?',
      overrides: { ...USUAL, fileKB: 12, happens: 'client-crashes' },
      premise: [
        {
          occurs: {
            kind: 'crash',
            entity: 'C',
            after: { kind: 'sampleEdited', where: { path: 'immutable*' } },
          },
        },
        { never: { kind: 'sampleEdited', where: { isClosed: true } } },
      ],
      reveal: { from: { ms: 199_000 }, to: END, highlight: ['WRITE', 'file is *'] },
      metric: 'recoveredState',
      choices: [
        answer('The old file, on all three', '=', 'old-old-old'),
        answer('A mixture on P, the old file on A and B', '=', 'mixed-old-old'),
        answer('The new file, on all three', '=', 'new-new-new'),
      ],
      because:
        'Each WRITE changed P’s file at once. A and B never received the changes, so their files are intact.',
    },
  ],
  invariants: ['services-agree', 'atomic-close', 'cached-open-is-local'],
  suggestions: [
    { label: 'Crash C before it closes', action: 'crash', target: 'C', at: { ms: 220_000 } },
    { label: 'Read a 256 KB file', set: { fileKB: 256, sizes: 'fixed' } },
  ],
  outcomes: [
    outcome('P holds a half-written file', {
      when: [{ occurs: { kind: 'sampleFound', where: { state: 'mixed', path: 'pages*' } } }],
      text: 'Only some of the new pages are on P. Page-by-page writes are not atomic.',
      lesson: 'half-done-work',
    }),
    outcome('The edit still completes', {
      when: [metricIs('recoveredState', '=', 'new-new-new')],
      text: 'All three servers hold the new file.',
    }),
    outcome('A file call fails', {
      when: [{ occurs: { kind: 'fileCallEnded', where: { isSuccess: false } } }],
      text: 'The program gets an error. Each file has only one server.',
      lesson: 'price-of-consistency',
    }),
    outcome('The old file remains', {
      when: [{ occurs: { kind: 'sampleFound', where: { state: 'old' } } }],
      text: 'The edit did not reach every server.',
    }),
  ],
  takeaway: {
    text: 'Whole-file transfer suits small files that are read completely, and makes updates atomic. Pages suit large files that are read in part.',
    today: 'Object stores such as S3 replace whole objects; NFS and SMB transfer blocks.',
    omits:
      'Read-ahead, a client page cache and the local cost of a cache hit. The 10 ms per call on P and A is our estimate.',
    next: 'immutable-versions',
  },
}
