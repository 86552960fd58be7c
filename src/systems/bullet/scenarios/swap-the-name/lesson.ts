import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const ALONE = { servers: 1, editors: 1 }
const BOTH_EDITED = { kind: 'basedOn', nth: 3 }
const BOTH_ANSWERED = { kind: 'saveEnded', nth: 3 }
const EDITED = { kind: 'basedOn', nth: 2 }
const SAVED = { kind: 'saveEnded', nth: 2 }
const END = { kind: 'runEnd' }
const SWAPS = { figures: ['edits'] }
const BLOCKS = { show: { lanes: ['D1', 'E1'], messages: ['SWAP *', '* block', 'restart', 'redo'] } }
const REFUSED = { kind: 'swapRefused' }

export const lesson: Lesson = {
  runs: [
    run('one-editor', 'One editor', { overrides: ALONE }),
    run('compared', 'Compare-and-swap', { overrides: { servers: 1 } }),
    run('unconditional', 'Without the comparison', {
      overrides: { servers: 1, comparison: 'off' },
    }),
    run('slow-reader', 'R1 stalls after its LOOKUP', {
      overrides: ALONE,
      interventions: [{ time: 3501.6e6, action: 'pause', target: 'R1', amount: 650_000 }],
    }),
    run('torn', 'D1 crashes while it writes the directory block', {
      overrides: ALONE,
      interventions: [
        { time: 4120e6, action: 'interrupt', target: 'D1/disk' },
        { time: 4640e6, action: 'reboot', target: 'D1' },
      ],
    }),
  ],
  story: [
    step('problem', 'An update points the name at a new file', {
      aliases: ['named'],
      run: 'one-editor',
      from: { ms: 4040 },
      at: { ms: 4400 },
      ...SWAPS,
      text: 'Files are immutable, and a **directory server** says which one a name refers to. E1 stores its edit of v1 as a new file, v2. Its SWAP then moves the name from v1 to v2.',
      note: 'The order matters. E1 need not hurry to write v2, and may even crash halfway, because no reader can find a file that has no name. Only when v2 is complete and on disk does E1 make the one small change that publishes it. Programs on Unix do the same when they write a temporary file and rename it over the original.',
      ties: [
        { sentence: 'E1 stores', at: EDITED, highlight: ['v2'] },
        { sentence: 'Its SWAP', at: { ms: 4118 }, highlight: ['Memory'] },
      ],
      keywords: { SWAP: 'SWAP *' },
      highlight: ['SWAP v1→v2'],
      suggestions: [
        { label: 'Crash E1 before its SWAP', action: 'crash', target: 'E1', at: EDITED },
      ],
    }),
    step.withoutButtons('reader', 'A reader gets one whole version', {
      run: 'slow-reader',
      from: { ms: 3490 },
      at: { kind: 'versionRead', entity: 'R1.reader', nth: 2 },
      show: {
        machines: ['D1', 'F1', 'E1', 'R1'],
        messages: ['R1: LOOKUP', 'R1: READ *', 'SWAP *'],
        cards: false,
      },
      text: 'The reader R1 asks D1 which version has the name, and reads that from the file server F1. Here the SWAP comes between these two requests, but R1 still gets all of v1. Afterwards it gets all of v2. The update is **atomic**: a reader never gets a mixture of the two.',
      ties: [{ sentence: 'Afterwards', at: { kind: 'versionRead', entity: 'R1.reader', nth: 2 } }],
      keywords: { SWAP: 'SWAP *' },
      highlight: ['SWAP *'],
    }),
    step.withoutButtons('both-know', 'A swap writes two disk blocks', {
      aliases: ['partner-first', 'commit-point', 'rolled'],
      run: 'one-editor',
      from: EDITED,
      at: SAVED,
      ...BLOCKS,
      text: 'A crash can tear a block while it is being overwritten, so D1 does not yet touch the directory block that holds the name. It first records the swap in a separate **commit block**. Then it replies OK. It will update the directory block afterwards.',
      note: 'If D1 overwrote the directory block directly, a crash could destroy the only record of the name, and leave neither v1 nor v2. With two writes, one of the blocks is intact at every instant. If the first write is torn, the directory block still says v1, and E1 has had no OK. The commit block is a small intentions list.',
      ties: [
        { sentence: 'It first', at: { ms: 4118 }, highlight: ['Commit block'] },
        { sentence: 'Then it', at: SAVED, highlight: ['Commit block'] },
      ],
      keywords: { OK: 'OK' },
    }),
    step('end', 'D1 crashes during the second write', {
      aliases: ['silent', 'alone', 'fork', 'one-again', 'crash', 'back', 'last-look'],
      historyFrom: EDITED,
      from: SAVED,
      at: { ms: 4600 },
      // The disk would show the answer.
      show: { ...BLOCKS.show, cards: false },
      text: 'D1 crashes while it overwrites the directory block. That block is torn, and D1’s memory is lost.',
      keywords: { crashes: 'crashed' },
      suggestions: [],
      ask: 'after-crash',
    }),
    step('race', 'Two editors work at once', {
      aliases: ['written-over', 'compare'],
      from: { ms: 4040 },
      at: BOTH_EDITED,
      ...SWAPS,
      text: 'Start again from v1, with two editors. E2 stores its edit as v2, and E1 stores a different edit as v3.',
      note: 'Each request was atomic, and that was not enough. An edit consists of three actions: read the name, make a new version, and set the name. The other editor’s change came between the first and the last. To prevent a lost update, the system must either keep others out for that whole time, with a lock, or notice at the end that somebody came between.',
      suggestions: [{ label: 'Compare before setting the name', set: { comparison: 'on' } }],
      ask: 'lost',
    }),
    step('refused', 'Compare-and-swap detects the conflict', {
      aliases: ['swap'],
      run: 'compared',
      from: BOTH_EDITED,
      at: { ms: 4153 },
      ...SWAPS,
      text: 'SWAP v1→v2 is a **compare-and-swap**: “if the name still refers to v1, point it at v2.” E2 is first, and gets OK. E1 also expects v1, so it gets a CONFLICT, and E2’s edit is safe.',
      note: 'D1 must compare and set in one indivisible step. If E1 looked up the name itself and then set it, E2 could still come between the two requests.\n\nThe comparison is enough because files are immutable: if the name still refers to v1, the contents are exactly those that the editor read.',
      ties: [
        { sentence: 'E2 is', at: SAVED },
        { sentence: 'E1 also', at: { ms: 4152.9 } },
      ],
      keywords: { OK: 'OK', CONFLICT: 'CONFLICT' },
      highlight: ['SWAP v*', 'D1: OK', 'CONFLICT'],
      suggestions: [{ label: 'Set the name without comparing', set: { comparison: 'off' } }],
    }),
    step('retried', 'The loser retries on the new version', {
      run: 'compared',
      from: BOTH_ANSWERED,
      at: { ms: 5600 },
      ...SWAPS,
      text: 'E1 discards v3. It repeats its edit on v2, which gives v4. This time the swap succeeds, and both edits count. Nobody held a lock, so this concurrency control is **optimistic**.',
      ties: [
        { sentence: 'It repeats', at: { kind: 'basedOn', nth: 4 } },
        { sentence: 'This time', at: { kind: 'saveEnded', nth: 4 } },
      ],
      keywords: { swap: 'SWAP *' },
      highlight: ['SWAP v2→v4', 'D1: OK'],
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question:
        'Instead of SWAP, each sends a plain SET, which checks nothing. E2’s arrives first. Whose edit is in the named file in the end?',
      run: 'unconditional',
      reveal: {
        from: BOTH_EDITED,
        to: { ms: 4400 },
        highlight: ['SET v2', 'SET v3', 'D1: OK'],
        ties: [{ sentence: 'Both', at: BOTH_ANSWERED }],
        keywords: { OK: 'OK' },
      },
      metric: 'editsKept',
      choices: [
        answer('Only E1’s edit', '=', 'E1'),
        answer(
          'Both of the edits',
          '=',
          'E1, E2',
          'D1 only changes which file the name refers to, and nothing merges the contents of two files.',
        ),
        answer(
          'Only E2’s edit',
          '=',
          'E2',
          'A file never changes, but a name can, and nothing tells D1 to refuse the second SET.',
        ),
      ],
      because:
        'Both get OK, and E1 is last. Its v3 was made from v1, so it lacks E2’s edit: a **lost update**.',
    },
    {
      id: 'after-crash',
      question: 'What does the name refer to after D1 restarts?',
      run: 'torn',
      metric: 'recoveredState',
      choices: [
        answer(
          'The old version, v1',
          '=',
          'old',
          'The torn block no longer says v1, and going back would undo a swap for which E1 has had its OK.',
        ),
        answer(
          'Nothing: it is damaged',
          '=',
          'nothing',
          'The directory block is unreadable, but the commit block was complete before that write began.',
        ),
        answer('The new version, v2', '=', 'new'),
      ],
      because:
        'At the restart, the commit block still holds the swap. Recovery **redoes** it in the directory block, and then empties the commit block. The first write committed the swap, so E1’s OK stays true.',
      reveal: {
        show: { ...BLOCKS.show, cards: true },
        to: { kind: 'directoryMode', entity: 'D1.names#*' },
        ties: [
          { sentence: 'At the restart', at: { kind: 'reboot' }, highlight: ['Commit block'] },
          {
            sentence: 'Recovery',
            at: { kind: 'rolledForward', where: { isRecovery: true } },
            highlight: ['redo', 'Directory block'],
          },
        ],
      },
    },
  ],
  invariants: ['no-lost-update', 'replicas-agree', 'version-operations-finish'],
  suggestions: [{ label: 'Add a third editor', set: { editors: 3 } }],
  outcomes: [
    outcome('An update is lost', {
      when: [is('comparison', 'off'), metricIs('lostUpdates', '>', 0)],
      witness: BOTH_ANSWERED,
      ...SWAPS,
      text: 'D1 sets the name for each editor in turn, whatever it referred to before.',
    }),
    outcome('Readers still get the old version', {
      when: [is('editors', 1), metricIs('recoveredState', '=', 'old')],
      witness: { kind: 'versionRead', entity: 'R*', after: { kind: 'crash', entity: 'E1' } },
      figures: ['sequence', 'versions'],
      text: 'E1 crashed before the name was swapped. No name refers to what it wrote, so there is nothing to undo.',
    }),
    outcome('A loser retries, and no update is lost', {
      when: [
        metricIs('lostUpdates', '=', 0),
        { occurs: { kind: 'intentionKept', after: REFUSED } },
      ],
      witness: { kind: 'nameLinked', nth: -1, after: REFUSED },
      ...SWAPS,
      text: 'D1 refuses a swap that expects an old version. The editor discards its file and repeats the edit on the newest one.',
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'Write a new version, then compare-and-swap',
    picture: {
      run: 'unconditional',
      at: END,
      figures: ['versions'],
      show: { cards: false },
      compare: { run: 'compared', at: END, place: 'right' },
    },
    text: 'Write the new version first, then switch the name with one atomic compare-and-swap. Readers see the old or the new version, and a concurrent editor must retry.',
    sources:
      'The directory follows Amoeba’s directory server, SOAP, and the files follow its Bullet server. The steps use one directory server. By default the model has two, and each stores an update before the other commits it. Their timeout of 30 s comes from the Amoeba 5 sources.',
    today:
      'Apache Iceberg also updates a table by writing new files and then swapping one pointer. A writer that loses the race retries.',
    omits:
      'The model has no nested directories or access rights. Its two servers tolerate a crash, but not a partition.',
  },
}
