import {
  answer,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const PAIR = is('servers', 2)
const UP = is('partner', 'there')
const CALM = is('crashAtMs', 0)
const CRASH = atLeast('crashAtMs', 1)
const SEVERAL = atLeast('editors', 2)
const COMPARES = is('comparison', 'on')
const BLIND = is('comparison', 'off')
const DOWN = is('partner', 'dies')
const PARTITIONED = is('partner', 'cut-off')

export const lesson: Lesson = {
  story: [
    step('problem', 'Only the name can change', {
      at: { ms: 0 },
      text: 'Files are immutable, so an editor stores a new file and asks a **directory server** to point the name at it.\n\nThis update must be **atomic**, despite crashes and concurrent editors.',
      highlight: ['D*: Name', 'F*: Files'],
    }),
    step('named', 'The name refers to version 1', {
      at: { kind: 'saveEnded' },
      when: [CALM],
      text: 'E1 commits the first version, v1, on a file server. Its SWAP then makes the directory map the name to v1.',
      highlight: ['COMMIT v1', 'SWAP', 'D1: Name', 'F1: Files'],
    }),
    step('race', 'Editors work without locks', {
      at: { kind: 'basedOn', nth: 3 },
      when: [CALM, UP, SEVERAL],
      text: 'Each editor has read v1 and commits its own edit as a new file. The name still refers to v1, so readers see neither edit.',
      highlight: ['E*: COMMIT *', 'E*: Edit'],
    }),
    step('swap', 'Compare-and-swap the name', {
      at: { kind: 'intentionKept', where: { updates: 2 } },
      when: [UP, CALM],
      text: 'SWAP carries the version that the editor started from, and its new one. It means: “if the name still refers to v1, point it at my file.”\n\nThe server compares and updates in one atomic step: **compare-and-swap**.',
      highlight: ['SWAP v1*'],
    }),
    step('partner-first', 'The partner stores the update first', {
      at: { kind: 'intentionKept', where: { updates: 2, isOwn: false } },
      when: [PAIR, UP, CALM],
      text: 'The directory has two replicas. Before a server commits a swap, it sends this **intention** to its partner, which writes it to disk.\n\nIf two intentions cross, D1’s wins and D2’s is REFUSED.',
      highlight: ['INTENTION', 'D2: Name'],
    }),
    step('both-know', 'One disk write commits the update', {
      at: {
        kind: 'saveEnded',
        after: { kind: 'intentionKept', where: { updates: 2, isOwn: true } },
      },
      when: [UP, CALM],
      text: 'The server writes the intention to a single **commit block** and replies OK. The name now refers to the new version. The directory’s other blocks are updated later.',
      highlight: ['commit block', 'D*: OK', 'D*: Name'],
      look: ['D1.names'],
    }),
    step('refused', 'The second swap fails', {
      at: { kind: 'saveEnded', where: { version: 0 } },
      when: [COMPARES, SEVERAL, UP, CALM],
      text: 'The other editor also expected v1, but the name has changed. It gets a CONFLICT instead of overwriting the first edit.',
      highlight: ['CONFLICT', 'not saved'],
    }),
    step('retried', 'The loser retries on the new version', {
      at: { kind: 'intentionKept', where: { updates: 3, isOwn: true } },
      when: [COMPARES, SEVERAL, UP, CALM],
      text: 'It reads the current version, repeats its edit and swaps again. The result builds on both edits. This is **optimistic concurrency control**.',
      highlight: ['D*: Name'],
      figure: 'versions',
    }),
    step('written-over', 'The second swap replaces the first', {
      at: { kind: 'intentionKept', where: { updates: 3, isOwn: true } },
      when: [BLIND, SEVERAL, UP, CALM],
      text: 'Without the comparison both swaps succeed. The current version was made from v1, so the first edit is a **lost update**.',
      highlight: ['D*: Name'],
      figure: 'versions',
    }),
    step('alone', 'D1 continues alone', {
      at: { kind: 'directoryMode', entity: 'D1.names', where: { mode: 'oneCopy' } },
      when: [DOWN, PAIR],
      text: 'D2 has not answered for {switch:partnerTimeoutSeconds}. D1 assumes that it crashed and commits alone. D2 must catch up before it serves again.',
      highlight: ['serves alone'],
    }),
    step('fork', 'Split brain', {
      at: { kind: 'directoryMode', where: { mode: 'oneCopy' }, nth: 2 },
      when: [PARTITIONED, PAIR, SEVERAL],
      text: 'Each server mistakes the **partition** for a crash and serves alone. The name now refers to a different version on each side.',
      highlight: ['serves alone', 'D*: Name'],
      figure: 'versions',
    }),
    step('one-again', 'One side’s update is lost', {
      at: { kind: 'directoryMode', where: { mode: 'twoCopies' }, nth: 4 },
      when: [PARTITIONED, PAIR, SEVERAL],
      text: 'After the partition heals, one server adopts the other’s directory and discards its own update. A majority of three servers would have prevented this.',
      highlight: ['D*: Name'],
      figure: 'versions',
    }),
    step('crash', 'D1 crashes', {
      at: { kind: 'crash', entity: 'D1' },
      when: [CRASH],
      text: 'D1 writes two commit blocks in turn. If the crash tears one, the previous one is still intact.',
      highlight: ['D1'],
    }),
    step('back', 'D1 recovers', {
      at: { kind: 'directoryMode', entity: 'D1.names#*' },
      when: [CRASH],
      text: 'D1 has redone any intention in its commit block. If it has a partner, it compares directories with it before serving.',
      highlight: ['D1'],
    }),
    step('compare', 'Is the comparison necessary?', {
      at: { kind: 'runEnd' },
      text: 'Swaps rejected with a CONFLICT in this run: **{metric:swapsRefused}**.',
      highlight: ['D*: Name'],
      figure: 'versions',
      ask: 'lost',
    }),
    step('end', 'What if the server crashes?', {
      at: { kind: 'runEnd' },
      text: 'After the commit block, the server still has to apply the update to the directory itself.',
      highlight: ['D1'],
      figure: 'versions',
      ask: 'after-crash',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question:
        'Two editors start from v1, and the server swaps without comparing. What happens to their edits?',
      overrides: { comparison: 'off', editors: 2, partner: 'there', crashAtMs: 0 },
      premise: [
        { occurs: { kind: 'basedOn', entity: 'E2.editor' } },
        { never: { kind: 'swapRefused' } },
      ],
      metric: 'lostUpdates',
      choices: [
        answer('Both are kept', '=', 0),
        answer('One is silently lost', '=', 1),
        answer('Both are lost', '>', 1),
      ],
      because:
        'Both editors get OK, but the current version was made from v1 and lacks the other edit. An atomic swap alone does not prevent this **lost update**.',
      reveal: {
        from: { kind: 'basedOn', nth: 2 },
        to: { kind: 'saveEnded', nth: 3 },
        highlight: ['D*: Name'],
        figure: 'versions',
      },
    },
    {
      id: 'after-crash',
      question:
        'D1 is the only server. It writes the commit block for v2 and crashes before applying it. What does the name refer to after the restart?',
      overrides: { editors: 1, servers: 1, partner: 'there', crashAtMs: 0, crashAgainMs: 0 },
      interventions: [
        { time: 4140000000, action: 'crash', target: 'D1' },
        { time: 4640000000, action: 'reboot', target: 'D1' },
      ],
      premise: [
        {
          occurs: {
            kind: 'crash',
            entity: 'D1',
            after: { kind: 'intentionKept', where: { updates: 2 } },
          },
        },
        { never: { kind: 'rolledForward', where: { updates: 2, isRecovery: false } } },
      ],
      metric: 'recoveredState',
      choices: [
        answer('The old version, v1', '=', 'old'),
        answer('The new version, v2', '=', 'new'),
        answer('Nothing: the entry is damaged', '=', 'nothing'),
      ],
      because:
        'Recovery finds the intention in the commit block and **redoes** it. Redo is idempotent, so another crash during recovery would do no harm.',
      reveal: {
        from: { kind: 'basedOn', nth: 2 },
        to: { kind: 'directoryMode', entity: 'D1.names#*' },
        highlight: ['commit block', 'redo', 'D1: Name'],
        figure: 'sequence',
      },
    },
  ],
  invariants: ['no-lost-update', 'replicas-agree', 'version-operations-finish'],
  suggestions: [
    {
      label: 'Crash and restart D1 during the swap',
      action: 'crash',
      target: 'D1',
      at: { kind: 'intentionKept', where: { updates: 2 } },
      restartMs: 500,
    },
    { label: 'Crash D2 permanently', set: { partner: 'dies', servers: 2 } },
    { label: 'Partition the directory servers', set: { partner: 'cut-off', servers: 2 } },
  ],
  outcomes: [
    outcome('Split brain', {
      when: [metricIs('namesForked', '>', 0)],
      text: 'Both directory servers served alone, and the name referred to a different version at each. Two servers cannot tell a partition from a crash.',
      lesson: 'price-of-consistency',
    }),
    outcome('The directory was lost', {
      when: [metricIs('lostUpdates', '>', 0), metricIs('recoveredState', '=', 'nothing')],
      text: 'No directory server has a disk that holds the name. The files may survive, but nothing refers to them.',
    }),
    outcome('An update was lost', {
      when: [metricIs('lostUpdates', '>', 0)],
      text: 'The name once referred to an edit that the final version does not build on.',
    }),
    outcome('The restarted server is not serving', {
      when: [metricIs('recoveredState', '=', 'waits')],
      text: 'It must read its disk and hear from its partner first, because the partner may have accepted updates alone.',
    }),
    outcome('One server continued alone', {
      when: [
        { occurs: { kind: 'partnerSilent' } },
        { occurs: { kind: 'directoryMode', where: { mode: 'oneCopy' } } },
      ],
      text: 'Updates waited until the silent partner timed out, and then committed on one disk. No committed edit was lost.',
    }),
    outcome('No committed edit was lost', {
      when: [metricIs('lostUpdates', '=', 0)],
      text: 'The final version builds on every edit that the name ever referred to.',
      lesson: 'intentions-list',
    }),
  ],
  takeaway: {
    text: 'Write the new version first, then switch the name with one atomic compare-and-swap. Readers see the old or the new version, and a concurrent editor must retry.',
    today:
      'Git updates branches this way, and Apache Iceberg commits tables by swapping one pointer.',
    omits:
      'Nested directories and access rights. Two servers tolerate a crash, but not a partition.',
    next: 'two-phase-commit',
  },
}
