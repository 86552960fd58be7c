import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const ALONE = { servers: 1, editors: 1 }
const BOTH_EDITED = { kind: 'basedOn', nth: 3 }
const BOTH_ANSWERED = { kind: 'saveEnded', nth: 3 }
const EDITED = { kind: 'basedOn', nth: 2 }
const SAVED = { kind: 'saveEnded', nth: 2 }
const END = { kind: 'runEnd' }
const SWAPS = {
  figures: ['sequence', 'versions'],
  show: {
    cards: false,
    machines: ['D1', 'E*'],
    messages: ['SWAP *', 'SET *', 'CONFLICT', 'name → *'],
  },
}
const BLOCKS = {
  figures: ['sequence', 'directory'],
  show: {
    cards: false,
    machines: ['D1', 'E1'],
    messages: ['SWAP *', '* block', 'restart', 'redo'],
  },
}
const REFUSED = { kind: 'swapRefused' }

export const lesson: Lesson = {
  runs: [
    run('one-editor', 'One editor', { overrides: ALONE }),
    run('compared', 'Compare-and-swap', { overrides: { servers: 1 } }),
    run('unconditional', 'Without the comparison', {
      overrides: { servers: 1, comparison: 'off' },
    }),
    run('crash', 'D1 crashes', {
      overrides: ALONE,
      interventions: [
        { time: 4140e6, action: 'crash', target: 'D1' },
        { time: 4640e6, action: 'reboot', target: 'D1' },
      ],
    }),
  ],
  story: [
    step('problem', 'Only the name can change', {
      aliases: ['named'],
      run: 'one-editor',
      from: { kind: 'saveBegun', nth: 2 },
      at: SAVED,
      text: 'Files are immutable, so the editor E1 commits its edit of v1 to the file server F1 as a new file, v2. Its SWAP then asks the **directory server** D1 to point the name at v2.\n\nA reader gets all of v1 or all of v2, so the update is **atomic**.',
      ...SWAPS,
      show: {
        cards: false,
        machines: ['D1', 'F1', 'E1'],
        messages: ['COMMIT *', 'SWAP *', 'name → *'],
      },
      highlight: ['name', 'name → v2'],
      suggestions: [
        { label: 'Crash E1 before its SWAP', action: 'crash', target: 'E1', at: EDITED },
      ],
    }),
    step('race', 'Two editors work at once', {
      aliases: ['written-over', 'compare'],
      at: BOTH_EDITED,
      text: 'E1 and E2 have both read v1, and each has stored its edit as a new file.',
      figures: ['versions'],
      show: { cards: false },
      ask: 'lost',
      suggestions: [{ label: 'Compare before setting the name', set: { comparison: 'on' } }],
    }),
    step('refused', 'Compare-and-swap detects the conflict', {
      aliases: ['swap'],
      run: 'compared',
      from: EDITED,
      at: BOTH_ANSWERED,
      text: 'SWAP v1→v2 means: “if the name still refers to v1, point it at v2.” D1 does this **compare-and-swap** in one atomic step.\n\nE1 also expects v1, but the name has changed. It gets a CONFLICT, and E2’s edit is safe.',
      ...SWAPS,
      highlight: ['CONFLICT'],
      suggestions: [{ label: 'Set the name without comparing', set: { comparison: 'off' } }],
    }),
    step('retried', 'The loser retries on the new version', {
      run: 'compared',
      from: BOTH_ANSWERED,
      at: { kind: 'saveEnded', nth: 4 },
      text: 'E1 discards v3, looks up the name again and repeats its edit on v2. This time the swap succeeds, and v4 contains both edits.\n\nNobody held a lock: this is **optimistic concurrency control**.',
      ...SWAPS,
      show: { cards: false, machines: ['D1', 'E1'], messages: ['LOOKUP', 'SWAP *', 'name → *'] },
      highlight: ['SWAP v2→v4', 'v4'],
      invariants: ['no-lost-update'],
    }),
    step.withoutButtons('both-know', 'One disk write commits the swap', {
      aliases: ['partner-first', 'commit-point', 'rolled'],
      run: 'one-editor',
      from: EDITED,
      at: SAVED,
      text: 'The swap must also be atomic on disk. Here one editor works alone. D1 records its swap in a single **commit block** and replies OK.\n\nThe directory block, where the name is normally kept, is updated afterwards.',
      ...BLOCKS,
      highlight: ['commit block', 'Commit block'],
    }),
    step('end', 'D1 crashes between the two writes', {
      aliases: ['silent', 'alone', 'fork', 'one-again', 'crash', 'back', 'last-look'],
      from: EDITED,
      at: { ms: 4600 },
      text: 'D1 has lost its memory, and the two blocks on its disk disagree.',
      ...BLOCKS,
      highlight: ['crashed'],
      suggestions: [],
      ask: 'after-crash',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question:
        'Suppose that D1 simply sets the name for each editor in turn. Which edits does the named file contain in the end?',
      run: 'unconditional',
      metric: 'lostUpdates',
      choices: [
        answer('Only one of the two edits', '=', 1),
        answer('Both of the edits', '=', 0),
        answer('Neither of the edits', '>', 1),
      ],
      because:
        'Both editors get OK. But v3 was made from v1, so it lacks E2’s edit. Setting the name atomically does not prevent this **lost update**.',
      reveal: { from: EDITED, to: BOTH_ANSWERED, ...SWAPS, highlight: ['v2'] },
    },
    {
      id: 'after-crash',
      question: 'What does the name refer to after D1 restarts?',
      run: 'crash',
      metric: 'recoveredState',
      choices: [
        answer('The old version, v1', '=', 'old'),
        answer('Nothing: it is damaged', '=', 'nothing'),
        answer('The new version, v2', '=', 'new'),
      ],
      because:
        'Recovery finds the swap in the commit block and **redoes** it in the directory block. It then empties the commit block. The OK that E1 received stays true.',
      reveal: {
        to: { kind: 'directoryMode', entity: 'D1.names#*' },
        highlight: ['redo', 'Directory block'],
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
      figures: ['versions'],
      show: { machines: ['D*', 'E*'] },
      text: 'D1 refuses a swap that expects an old version. The editor discards its file and repeats the edit on the newest one.',
    }),
  ],
  takeaway: {
    title: 'Write a new version, then compare-and-swap',
    picture: {
      run: 'unconditional',
      at: END,
      figures: ['versions'],
      show: { cards: false },
      compare: { run: 'compared', at: END, place: 'right' },
    },
    sources:
      'The directory follows Amoeba’s directory server, SOAP, and the files follow its Bullet server. The steps use one directory server. By default the model has two, and each stores an update before the other commits it. Their timeout of 30 s comes from the Amoeba 5 sources.',
    text: 'Write the new version first, then switch the name with one atomic compare-and-swap. Readers see the old or the new version, and a concurrent editor must retry.',
    today:
      'Git updates branches this way, and Apache Iceberg commits tables by swapping one pointer.',
    omits:
      'The model has no nested directories or access rights. Its two servers tolerate a crash, but not a partition.',
    next: 'two-phase-commit',
  },
}
