import {
  answer,
  answerBetween,
  atMost,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const QUORUM = is('scheme', 'quorum')
const AVAILABLE = is('scheme', 'available-copies')
const LAZY = is('scheme', 'lazy')
const WRITES = atMost('readPercent', 80)
const MIXED = is('readPercent', 80)
const CALM = is('happens', 'nothing')
const FIVE = is('replicas', 5)
const R3 = is('r', 3)
const W3 = is('w', 3)
const PARTITIONED = is('happens', 'partition')
const ONE = is('happens', 'one-crashes')
const TWO = is('happens', 'two-crash')
const BACK = is('happens', 'comes-back')
const EMPTY = is('happens', 'comes-back-empty')
const CATCH_UP = is('catchUp', 'on')

export const lesson: Lesson = {
  story: [
    step('one-file', 'One file, several replicas', {
      at: { ms: 0 },
      text: 'Each of N = {switch:replicas} **replicas** stores the file with a version number, now v0. Client A contacts them starting at S1, client B from the other end.\n\nHow many must a read or a write contact, so that a read finds the latest write?',
      highlight: ['S*: Disk'],
    }),
    step('numbers', 'A write first finds the latest version', {
      at: { ms: 208 },
      when: [QUORUM, WRITES, R3],
      text: 'All writes pass through one writer on A. It asks R = {switch:r} replicas for their version numbers and picks the next higher one.',
      highlight: ['VERSION?'],
    }),
    step('down', 'S1 crashes', {
      at: { kind: 'crash', entity: 'S1' },
      when: [ONE],
      text: 'Requests to S1 now time out. An operation succeeds only if enough other replicas answer.',
      highlight: ['S1'],
    }),
    step('two-down', 'Two replicas crash', {
      at: { kind: 'crash', entity: 'S2' },
      when: [TWO, FIVE],
      text: 'Three replicas remain. Any operation that needs more than three will fail.',
      highlight: ['S1', 'S2'],
    }),
    step('cut', 'The network is partitioned', {
      at: { kind: 'cableCut' },
      when: [PARTITIONED, FIVE],
      text: 'A can reach S1, S2 and S3; B only S4 and S5. Neither can tell the **partition** from crashes.',
      highlight: ['partition'],
    }),
    step('committed', 'A write quorum stores the version', {
      at: { kind: 'copyWriteCommitted' },
      when: [QUORUM, WRITES],
      text: 'The write **commits** once W = {switch:w} replicas have stored v1 on disk and sent an ACK. They are its **write quorum**. A read that overlaps the write may still return v0.',
      highlight: ['WRITE v1', 'ACK', 'wrote v1'],
    }),
    step('all-up', 'Available copies: write to all that answer', {
      at: { kind: 'copyWriteCommitted' },
      when: [AVAILABLE, WRITES],
      text: 'The writer sends v1 to every replica, so a read needs only one. A replica that is merely unreachable misses the write and serves stale data.',
      highlight: ['WRITE v1'],
    }),
    step('one-is-enough', 'Lazy replication: write to one', {
      at: { kind: 'copyWriteCommitted' },
      when: [LAZY, WRITES],
      text: 'The write commits at one replica, which propagates it later. Until then a read at another replica is **stale**.',
      highlight: ['WRITE v1'],
    }),
    step('they-meet', 'A read takes the highest version', {
      at: { kind: 'copyReadEnded', entity: 'B/file', where: { version: 1 } },
      when: [QUORUM, MIXED, CALM, FIVE, R3, W3],
      text: 'B reads from a **read quorum** of R = 3. S5 and S4 reply v0, but S3 replies v1, so B returns v1.',
      highlight: ['READ', 'S3: v1', 'read v1'],
      look: ['B.far', 'S3.copy'],
    }),
    step('overlap', 'R + W > N: the quorums overlap', {
      at: { kind: 'copyReadEnded', entity: 'A/file', where: { version: 1 } },
      when: [QUORUM, MIXED, CALM, FIVE, R3, W3],
      text: '3 + 3 > 5, so every read quorum shares at least one replica with every write quorum. For B that replica is S3.\n\nA smaller R makes reads cheaper, but then W must grow.',
      highlight: ['S3', 'stored v1', '* B: v1'],
      figure: 'quorums',
    }),
    step('refused', 'The minority side is unavailable', {
      at: { kind: 'copyReadRefused', entity: 'B/file' },
      when: [QUORUM, PARTITIONED, FIVE, R3, W3],
      text: 'B reaches two replicas but needs three. Its read fails instead of returning data that may be stale.',
      highlight: ['read failed'],
    }),
    step('back', 'S1 restarts with its old disk', {
      at: { kind: 'copyFound', entity: 'S1/copy', nth: 2 },
      when: [BACK],
      text: 'S1 cannot tell from its disk which writes it has missed. In a quorum its version number exposes it; read alone, it looks current.',
      highlight: ['S1: Disk'],
    }),
    step('empty', 'S3 restarts with an empty disk', {
      at: { kind: 'copyFound', entity: 'S3/copy', where: { state: 'forgotten' } },
      when: [EMPTY, FIVE],
      text: 'S3 has lost versions that it acknowledged. If it answers before catching up, overlapping quorums no longer guarantee a current read.',
      highlight: ['S3: Disk'],
    }),
    step('caught-up', 'S1 catches up', {
      at: { kind: 'copyCaughtUp', entity: 'S1/copy', nth: 2 },
      when: [AVAILABLE, BACK, CATCH_UP, WRITES],
      text: 'S1 has asked the writer for the latest committed version and fetched it. Only now does it serve reads.',
      highlight: ['LATEST?', 'S1: Disk'],
    }),
    step('smaller', 'Can the quorums be smaller?', {
      at: { kind: 'runEnd' },
      text: 'Reads in this run that missed a committed write: **{metric:staleReads}**.',
      highlight: ['Replicas*'],
      figure: 'quorums',
      ask: 'miss',
    }),
    step('partial', 'A write can fail halfway', {
      at: { kind: 'runEnd' },
      text: 'A write that misses its quorum is not rolled back, so its **outcome is unknown**.',
      highlight: ['S1'],
      figure: 'quorums',
      ask: 'inversion',
    }),
    step('write-back', 'Read write-back', {
      at: { kind: 'runEnd' },
      text: 'With **read write-back**, a reader stores its result at W replicas before it returns.',
      highlight: ['Replicas*'],
      figure: 'quorums',
      ask: 'write-back',
    }),
  ],
  predictions: [
    {
      id: 'miss',
      question: 'N = 5, R = 3 and W = 2. Writes go to S1 and S2. Which reads are stale?',
      overrides: {
        scheme: 'quorum',
        replicas: 5,
        r: 3,
        w: 2,
        happens: 'nothing',
        readPercent: 80,
        fanOut: 'sequential',
        writeBack: 'off',
      },
      premise: [
        { occurs: { kind: 'copyWriteCommitted', where: { copies: 2 } } },
        {
          occurs: {
            kind: 'copyReadEnded',
            entity: 'B/file',
            after: { kind: 'copyWriteCommitted' },
          },
        },
      ],
      metric: 'staleReads',
      choices: [
        answer('None', '=', 0),
        answerBetween('Nearly all of B’s, none of A’s', 1, 8),
        answerBetween('Most reads of both clients', 9, 16),
      ],
      because:
        'R + W = N, so the quorums need not overlap. S1 and S2 store v1, while B reads S5, S4 and S3 and returns v0.',
      reveal: {
        from: { kind: 'copyWriteBegun' },
        to: { kind: 'copyReadEnded', entity: 'B/file', after: { kind: 'copyWriteCommitted' } },
        highlight: ['stored v1', 'read stale v0'],
        figure: 'quorums',
      },
    },
    {
      id: 'inversion',
      question:
        'R = W = 3. During a partition v1 reaches only S1. After it heals, A reads v1. What can B read next?',
      overrides: {
        scheme: 'quorum',
        replicas: 5,
        r: 3,
        w: 3,
        happens: 'nothing',
        readPercent: 80,
        fanOut: 'sequential',
        writeBack: 'off',
      },
      interventions: [
        { time: 215000000, action: 'cut', target: 'cable', amount: 125 },
        { time: 1050000000, action: 'heal', target: 'cable' },
      ],
      premise: [
        { occurs: { kind: 'copyWriteRefused', entity: 'A/file' } },
        {
          occurs: {
            kind: 'copyReadEnded',
            entity: 'A/file',
            where: { version: 1 },
            after: { kind: 'copyWriteRefused', entity: 'A/file' },
          },
        },
      ],
      metric: 'readInversions',
      choices: [answer('Only v1 or newer', '=', 0), answer('The older v0', '>', 0)],
      because:
        'B’s quorum does not include S1, so B reads v0 after A has read v1. That violates **linearizability**. R + W > N protects only writes that reached a full quorum.',
      reveal: {
        from: { kind: 'copyWriteRefused', entity: 'A/file' },
        to: {
          kind: 'copyReadEnded',
          entity: 'B/file',
          after: { kind: 'copyReadEnded', entity: 'A/file', where: { version: 1 } },
        },
        highlight: ['stored v1', 'read v1', 'read older v0'],
        figure: 'quorums',
      },
    },
    {
      id: 'write-back',
      question:
        'The same write fails, but now with write-back. Once A’s read has returned v1, what can a new read return?',
      overrides: {
        scheme: 'quorum',
        replicas: 5,
        r: 3,
        w: 3,
        happens: 'nothing',
        readPercent: 80,
        fanOut: 'sequential',
        writeBack: 'on',
      },
      interventions: [
        { time: 215000000, action: 'cut', target: 'cable', amount: 125 },
        { time: 1050000000, action: 'heal', target: 'cable' },
      ],
      premise: [
        { occurs: { kind: 'copyWriteRefused', entity: 'A/file' } },
        {
          occurs: {
            kind: 'copyReadEnded',
            entity: 'A/file',
            where: { version: 1 },
            after: { kind: 'copyWriteRefused', entity: 'A/file' },
          },
        },
      ],
      metric: 'readInversions',
      choices: [answer('Only v1 or newer', '=', 0), answer('The older v0', '>', 0)],
      because:
        'A’s read write-back completes the failed write. Three replicas have v1 before A returns it, so every later read quorum finds it. The price is a second round in such reads.',
      reveal: {
        from: { kind: 'copyWriteRefused', entity: 'A/file' },
        to: { kind: 'copyReadEnded', entity: 'A/file', where: { version: 1 } },
        highlight: ['WRITE-BACK v1', 'read v1'],
        figure: 'sequence',
      },
    },
  ],
  invariants: ['reads-latest', 'linearizable', 'replica-operations-finish'],
  suggestions: [
    { label: 'Crash S1', action: 'crash', target: 'S1', at: { ms: 300 } },
    { label: 'Partition the network', set: { happens: 'partition' } },
    { label: 'Use lazy replication', set: { scheme: 'lazy' } },
  ],
  outcomes: [
    outcome('A read missed a committed write', {
      when: [metricIs('staleReads', '>', 0)],
      text: 'None of the replicas that answered had the latest committed version. Stale reads: {metric:staleReads}.',
    }),
    outcome('Reads went back in time', {
      when: [metricIs('readInversions', '>', 0)],
      text: 'One read saw a version that had not reached a write quorum, and a later read missed it. Read write-back makes a version reach a quorum before it is returned.',
    }),
    outcome('A write failed with an unknown outcome', {
      when: [metricIs('writesRefused', '>', 0)],
      text: 'The writer or too many replicas did not answer. Replicas that stored the version keep it, so a later read may still return it. Undoing it would take atomic commit.',
      lesson: 'two-phase-commit',
    }),
    outcome('A read failed', {
      when: [{ occurs: { kind: 'copyReadRefused' } }],
      text: 'Too few replicas answered, so the read failed instead of returning data that might be stale.',
    }),
    outcome('No read was stale', {
      when: [metricIs('staleReads', '=', 0)],
      text: 'Every operation that finished reached enough replicas, and no read missed a committed write.',
    }),
  ],
  takeaway: {
    text: 'With R + W > N every read sees the last committed write. Linearizability needs more: a read must write its result back to a quorum.',
    today: 'Cassandra and other Dynamo-style stores let you choose R and W, and use read repair.',
    omits: 'Concurrent writers and weighted votes. One writer orders all writes.',
    next: 'immutable-versions',
  },
  challenges: [
    {
      id: 'stale-read',
      goal: 'Make a read return stale data with one network partition.',
      hint: 'Available copies takes an unreachable replica for a crashed one. Separate a reader from the writer, and leave each a replica.',
      set: { scheme: 'available-copies' },
      budget: { faults: 1, actions: ['cut', 'heal'] },
      metWhen: [metricIs('staleReads', '>', 0)],
    },
  ],
}
