import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const READ = { kind: 'versionRead', entity: 'R1.reader' }
const SAVED = { kind: 'saveEnded', where: { save: 2 } }
const READING = { ms: 4000 }
/** The lanes stay the same, whichever messages a step is about. */
const showing = (...messages: string[]) => ({ lanes: ['F1', 'W', 'R1'], messages })
const F2_FAILS = [
  { kind: 'crash', entity: 'F2' },
  { kind: 'isolated', where: { machines: 'F2' } },
]

export const lesson: Lesson = {
  runs: [
    run('immutable', 'Immutable versions'),
    run('in-place', 'Overwriting in place', { overrides: { files: 'in-place' } }),
    run('crash', 'F1 crashes', {
      overrides: { replyAfterDisk: 'off', replicas: 1 },
      interventions: [
        { time: 6000e6, action: 'crash', target: 'F1' },
        { time: 6500e6, action: 'reboot', target: 'F1' },
      ],
    }),
  ],
  story: [
    step('problem', 'Overwriting a file tears a read', {
      aliases: ['half-way', 'overwritten', 'two-colours'],
      run: 'in-place',
      from: READING,
      at: READ,
      show: showing('R1: READ *', 'WRITE *', 'torn read'),
      text: 'R1 reads a file from F1 in three parts. Meanwhile W overwrites the file, on F1 and on its replica F2. R1 ends up with one old part and two new ones. This **torn read** returns a file that nobody ever wrote.',
      note: 'The usual remedy is a lock, which keeps the writer out until the reader has finished. But then a slow reader delays the writer, and a crashed reader leaves a lock that somebody must break. With replicas, the writer must also keep readers away from each copy until it has updated that copy.\n\nIn the diagrams, a ring marks a request that waits while the server handles another, which may not be drawn.',
      ties: [
        { sentence: 'Meanwhile', at: { ms: 4547 }, highlight: ['F1: Parts of v1'] },
        { sentence: 'R1 ends', at: READ, highlight: ['Parts read'] },
      ],
      keywords: { new: 'R1: Parts read' },
      suggestions: [{ label: 'Make the files immutable', set: { files: 'immutable' } }],
    }),
    step('name', 'An update creates a new version', {
      aliases: ['committed', 'beside'],
      run: 'immutable',
      from: { kind: 'saveBegun', where: { save: 2 } },
      at: SAVED,
      show: showing('WRITE *', 'COMMIT *', 'LINK *', 'name → *'),
      text: 'In Amoeba’s Bullet server, a committed file is **immutable**: it never changes. So W writes a new file, v2, instead of overwriting v1. LINK then points the name at v2.',
      ties: [
        { sentence: 'So W', at: { ms: 4797 }, highlight: ['F1: Parts of v2'] },
        { sentence: 'LINK then', at: SAVED, highlight: ['F1: Name'] },
      ],
      keywords: { new: 'F1: Parts of v2', LINK: 'LINK *' },
      suggestions: [
        {
          label: 'Crash F1 during the save',
          action: 'crash',
          target: 'F1',
          at: {
            kind: 'versionPart',
            entity: 'F1.*',
            nth: 2,
            after: { kind: 'saveBegun', where: { save: 2 } },
          },
        },
      ],
    }),
    step.withoutButtons('parts', 'An update arrives during a read', {
      aliases: ['one-colour', 'reading'],
      historyFrom: READING,
      from: SAVED,
      at: { ms: 4870 },
      show: showing('R1: LOOKUP', 'LINK *', 'name → *'),
      text: 'R1 opened the file before this update. It already holds two of the three parts when W’s LINK points the name at v2.',
      note: 'R1 finishes with a version that is no longer the newest. That is still a correct result: the read began before the update, and returns exactly what it would have returned if it had been instantaneous. Databases use the same idea under the name **multiversion concurrency control**. Readers need no locks, and the price is the space for old versions.',
      highlight: ['F1: Name'],
      ask: 'mixed',
    }),
    step('copied', 'Replication is just copying', {
      run: 'immutable',
      from: SAVED,
      at: { ms: 5600 },
      show: { lanes: ['F1', 'F2'], messages: ['COPY *', 'COMMIT *'] },
      assumes: [atLeast('replicas', 2)],
      text: 'Meanwhile F1 copies v2 to F2, part by part. A copy of a version can never go stale, so a reader may use any server that has it.',
      note: 'Replicas of a file that can change must apply the same updates in the same order, and a reader must know whether a replica is up to date. An immutable file has no updates to order. A server either has v2 or does not, and can tell which. So the copy can be made in the background, and an interrupted one can simply be made again.',
      ties: [{ sentence: 'A copy', at: { ms: 5400 }, highlight: ['F2: Parts of v2'] }],
      keywords: { copies: 'COPY *' },
    }),
    step('own-copy', 'A cached version needs no validation', {
      aliases: ['again'],
      run: 'immutable',
      from: { ms: 14_000 },
      at: { ...READ, where: { outcome: 'ownCopy' } },
      show: showing('R1: LOOKUP', 'R1: READ *', 'cache hit *'),
      assumes: [is('files', 'immutable')],
      text: 'R1 opens the file again. It reads v2, and keeps it in its **cache**. Later, LOOKUP still returns v2, so R1 uses its copy. Only the name is checked, never the contents.',
      note: 'The consistency problem has become smaller, but it has not gone. The name can change, so R1 must still ask what it refers to, and a cached answer could be stale. But that answer is a few bytes, however large the file is. The method also requires that a version’s identifier is never used again for other contents.',
      ties: [
        { sentence: 'It reads', at: { ...READ, nth: 2 }, highlight: ['R1: Cache'] },
        {
          sentence: 'Later',
          at: { ...READ, where: { outcome: 'ownCopy' } },
          highlight: ['cache hit *'],
        },
      ],
      keywords: { LOOKUP: 'LOOKUP' },
      suggestions: [
        {
          label: 'Crash F1 before the last lookup',
          action: 'crash',
          target: 'F1',
          at: { ms: 20_000 },
        },
      ],
    }),
    step('end', 'Is an immutable file durable?', {
      aliases: ['cut', 'crash'],
      from: { kind: 'saveBegun', where: { save: 2 } },
      at: { ms: 5990 },
      show: { ...showing('COMMIT *', 'LINK *', 'name → *'), cards: false },
      text: 'In a new run, R1 has not yet read v2, and F1 has no replica. To reply sooner, F1 keeps new files only in RAM for up to a minute. Names go to disk at once.',
      note: 'The result is a **dangling reference**: a name that leads to no file. In this run v1 was only in RAM too, so it is lost as well. The general rule is to make an object durable before anything durable points to it. A crash between the two writes then leaves only a file without a name, which wastes space but misleads nobody.',
      highlight: ['name → v2'],
      suggestions: [{ label: 'Reply only after the disk write', set: { replyAfterDisk: 'on' } }],
      ask: 'survives',
    }),
  ],
  predictions: [
    {
      id: 'mixed',
      question: 'What does R1 get when it asks for the third part?',
      run: 'immutable',
      reveal: {
        to: READ,
        show: showing('R1: READ *', 'R1: LOOKUP', 'LINK *', 'name → *'),
        highlight: [],
        ties: [{ sentence: 'R1 gets', at: READ, highlight: ['Parts read'] }],
      },
      metric: 'versionsMixed',
      choices: [
        answer('The old part, from v1', '=', 1),
        answer(
          'The new part, from v2',
          '=',
          2,
          'R1 looked up the name once, when it opened the file, and does not look it up again for each part.',
        ),
        answer(
          'An error: v1 is out of date',
          '=',
          0,
          'Pointing the name elsewhere neither deletes v1 nor changes it.',
        ),
      ],
      because:
        'R1 asks for each part by its version, not by the name, and v1 is untouched. R1 gets a consistent **snapshot** without any lock.',
    },
    {
      id: 'survives',
      question: 'F1 now crashes and restarts. What does R1’s next read return?',
      run: 'crash',
      metric: 'recoveredState',
      choices: [
        answer(
          'The new version, v2',
          '=',
          'new',
          'Immutable means that a file never changes, not that it has reached the disk.',
        ),
        answer(
          'The old version, v1',
          '=',
          'old',
          'The name went to disk at once, so it still refers to v2, and v1 was only in RAM too.',
        ),
        answer('An error: no such file', '=', 'lost'),
      ],
      because:
        'The name survived and refers to v2, but v2 was only in RAM. A file must be on disk, or on another server, before a name refers to it.',
      reveal: {
        from: { kind: 'crash' },
        to: { ...READ, where: { outcome: 'failed' } },
        historyFrom: { kind: 'crash' },
        show: { ...showing('R1: LOOKUP', 'R1: READ *', 'restart', 'read failed'), cards: true },
        ties: [{ sentence: 'The name', at: { ms: 14003 } }],
        highlight: ['NOT FOUND', 'F1: Name'],
      },
    },
  ],
  invariants: ['one-version-a-read', 'saved-survives', 'version-operations-finish'],
  suggestions: [{ label: 'Crash F2', action: 'crash', target: 'F2', at: { ms: 4500 } }],
  outcomes: [
    outcome('The save fails, but no version is damaged', {
      when: [is('files', 'immutable')],
      witness: { kind: 'saveEnded', where: { version: 0 } },
      show: { lanes: ['F1', 'W'] },
      text: 'W is told that its save failed. A name refers only to a committed version, so no reader can see a partly written file.',
      lesson: 'swap-the-name',
    }),
    outcome('The name cannot be looked up', {
      witness: { kind: 'note', entity: 'R*', where: { line: 'The name cannot be looked up*' } },
      text: 'Only F1 stores the name. Without its answer a reader cannot tell which version is current, even if it has a copy.',
      lesson: 'swap-the-name',
    }),
    ...F2_FAILS.map((after) =>
      outcome('R2 reads from F1 instead', {
        when: [is('replicas', 2), is('files', 'immutable')],
        witness: { kind: 'versionRead', entity: 'R2.reader', where: { outcome: 'whole' }, after },
        show: { machines: ['F1', 'F2', 'R2'], messages: ['READ *', 'has read *'] },
        text: 'F2 does not answer. Every copy of a version has the same bytes, so R2 can ask any other server, even in the middle of a read.',
      }),
    ),
    outcome('The new version survives the crash', {
      when: [
        is('replyAfterDisk', 'on'),
        { occurs: { kind: 'crash', entity: 'F1', after: SAVED } },
        { occurs: { kind: 'reboot', entity: 'F1' } },
        metricIs('recoveredState', '=', 'new'),
      ],
      witness: { ...READ, nth: 2 },
      show: { machines: ['F1', 'R1'] },
      highlight: ['F1: Files'],
      text: 'F1 wrote the file to disk before the name referred to it, and finds both after its restart.',
    }),
    outcome('Every read gets one whole version', {
      when: [is('files', 'immutable'), metricIs('versionsMixed', '=', 1)],
      witness: { ...READ, where: { outcome: 'whole' } },
      show: { machines: ['F1', 'W', 'R1'], messages: ['READ *', 'LINK *', 'name → *'] },
      highlight: ['Parts read'],
      text: 'A save writes a new version and leaves the old one untouched, so all the parts that R1 reads belong together.',
    }),
  ],
  notes,
  takeaway: {
    title: 'An update points the name at a new version',
    picture: {
      run: 'immutable',
      waits: [],
      from: READING,
      at: READ,
      show: showing('R1: READ *', 'name → *'),
      highlight: ['F1: Name'],
    },
    text: 'Immutable files can be replicated and cached without a consistency protocol. All change moves into the mapping from names to versions.',
    sources:
      'The file server follows Amoeba’s Bullet server. The size of a request, the sweep that writes files to disk and the lifetime of unnamed files come from the Amoeba 5 sources.',
    today:
      'Git never changes a stored file or commit either. A branch is a name that moves from one version to the next.',
    omits:
      'The model has no access rights and does not use Amoeba’s own transport. F1 stores the names, which in Amoeba belong to the directory server of the next lesson.',
  },
}
