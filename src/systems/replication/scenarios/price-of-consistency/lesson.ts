import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const PARALLEL = { fanOut: 'parallel' }
const COMMITTED = { kind: 'copyWriteCommitted' }
/** B's first read overlaps the first write, and its second follows it. */
const B_READS = { kind: 'copyReadEnded', entity: 'B/file', nth: 2 }
/** A's first read fails during the partition. */
const A_BEGINS = { kind: 'copyReadBegun', entity: 'A/file', nth: 2 }
const A_READS = { kind: 'copyReadEnded', entity: 'A/file' }
const QUORUMS = { figures: ['topology'] }
/** The stage, with these messages and quorums. */
const onStage = (...messages: string[]) => ({ ...QUORUMS, show: { messages } })
const WRITES = onStage('WRITE *', 'write of*')
const WRITE_AND_READ = onStage('WRITE *', 'B: READ', 'write of*', 'B reads*', 'B’s read*')
const WRITE_BEGINS = { kind: 'copyWriteBegun' }
const B_BEGINS = { kind: 'copyReadBegun', entity: 'B/file', nth: 2 }
const B_FAILS = { kind: 'copyReadRefused', entity: 'B/file' }
const B_READS_AFTER_A = { kind: 'copyReadEnded', entity: 'B/file', after: A_READS }
/** Other quorums bring other replies, and the stage keeps only the arrows that are highlighted. */
const REPLIES = 'reply to READ'
const OLD_REPLIES = ['S4: v0', 'S5: v0', REPLIES]
const NO_WRITE_BACK = { label: 'Turn write-back off', set: { writeBack: 'off' } }
const STALE_READ = { kind: 'violation', entity: 'reads-latest' }
const LAST_READ = { kind: 'copyReadEnded', entity: 'B/file', nth: -1 }
const NONE_STALE = metricIs('staleReads', '=', 0)
const NO_INVERSION = metricIs('readInversions', '=', 0)
const CRASH = { kind: 'crash', entity: 'S*' }
/** The partition begins between the two rounds of the first write. */
const S1_ALONE = [
  { time: 206_200_000, action: 'cut', target: 'cable', amount: 125 },
  { time: 1_050_000_000, action: 'heal', target: 'cable' },
] as const

export const lesson: Lesson = {
  runs: [
    run('single', 'R = 1, W = 1', { overrides: { ...PARALLEL, r: 1, w: 1 } }),
    run('majority', 'Majorities: R = 3, W = 3', { overrides: PARALLEL }),
    run('small', 'R = 3, W = 2', { overrides: { ...PARALLEL, w: 2 } }),
    run('all', 'Read one, write all: R = 1, W = 5', { overrides: { ...PARALLEL, r: 1, w: 5 } }),
    run('partition', 'A partition', { overrides: { ...PARALLEL, happens: 'partition' } }),
    run('partial', 'Without write-back', { overrides: PARALLEL, interventions: S1_ALONE }),
    run('write-back', 'With write-back', {
      overrides: { ...PARALLEL, writeBack: 'on' },
      interventions: S1_ALONE,
    }),
  ],
  story: [
    step('one-file', 'A read can miss a write', {
      aliases: ['one-is-enough'],
      run: 'single',
      from: WRITE_BEGINS,
      at: B_READS,
      ...WRITE_AND_READ,
      assumes: [is('scheme', 'quorum'), is('r', 1), is('w', 1)],
      slider: { switch: 'w', metric: 'staleReads', max: 5 },
      text: 'N = 5 **replicas** store a file with a version number. Client A writes v1 to S1 alone. Client B then reads S5 alone, and gets the **stale** v0.\n\nHow many replicas must a write (W) and a read (R) use?',
      highlight: ['WRITE v1', 'READ', 'S5: v0', REPLIES],
      ties: [
        { sentence: 'Client A', at: COMMITTED },
        { sentence: 'Client B', at: B_READS },
      ],
      keywords: { writes: 'WRITE v1', stale: 'read stale*' },
      invariants: ['reads-latest'],
      suggestions: [{ label: 'Write to all five', set: { w: 5 } }],
    }),
    step('committed', 'A write goes to a write quorum', {
      aliases: ['numbers', 'on-disk', 'all-up', 'carried'],
      run: 'majority',
      historyFrom: WRITE_BEGINS,
      from: { ms: 206 },
      at: COMMITTED,
      ...onStage(...WRITES.show.messages, 'ACK'),
      text: 'A has looked up the current version, v0, and sends a WRITE of v1. Three replicas store it on their disks, and each acknowledges it. With W = 3, the write now **commits**. These three are its **write quorum**, while S4 and S5 keep v0.',
      note: 'A writer first asks a read quorum for its versions, and takes the highest plus one. So its version is higher than that of any committed write.\n\nThis is the price of quorums, compared with one server: five disks hold the file, a write takes two rounds of messages, and each round waits for the slowest replica that its quorum needs.',
      highlight: ['WRITE v1', 'ACK'],
      ties: [
        { sentence: 'Three replicas', at: { kind: 'copyStored' } },
        { sentence: 'With W', at: COMMITTED },
      ],
      keywords: { WRITE: 'WRITE v1', acknowledges: 'ACK' },
      suggestions: [{ label: 'Crash S3', action: 'crash', target: 'S3' }],
    }),
    step('they-meet', 'The read quorum overlaps the write quorum', {
      aliases: ['down', 'back', 'empty', 'caught-up'],
      run: 'majority',
      from: B_BEGINS,
      at: B_READS,
      ...WRITE_AND_READ,
      assumes: [is('scheme', 'quorum'), atLeast('r', 3), atLeast('w', 3)],
      text: 'B asks a **read quorum** of R = 3 replicas and takes the highest version. Of these three, only S3 has v1, but one is enough.\n\nBecause **R + W > N**, every read quorum shares a replica with every write quorum.',
      note: 'B does not know which replicas A used, and a replica with v0 does not know that it is out of date. So B must ask more replicas than the write can have missed. A write to three of five misses two. If B asked only two, they could be S4 and S5, but any three include one that has v1. That is why this read must reach a majority.\n\nIn general, a write misses N − W replicas, so R must be greater than N − W.',
      highlight: ['S3: v1', ...OLD_REPLIES],
      ties: [{ sentence: 'Of these', at: B_READS }],
      keywords: { 'every read quorum': 'B: read v1', 'every write quorum': 'WRITE v1' },
      invariants: ['reads-latest'],
    }),
    step('smaller', 'Can the write quorum be smaller?', {
      historyFrom: WRITE_BEGINS,
      from: { ms: 206 },
      at: COMMITTED,
      ...WRITES,
      highlight: ['WRITE v1'],
      text: 'Now W = 2, and R is still 3. Client A always picks its replicas from the left, and client B from the right.',
      suggestions: [{ label: 'Read four replicas', set: { r: 4 } }],
      ask: 'miss',
    }),
    step('overlap', 'Cheaper reads need a larger write quorum', {
      aliases: ['end', 'returns'],
      run: 'all',
      historyFrom: WRITE_BEGINS,
      from: { ms: 205 },
      at: B_READS,
      ...WRITE_AND_READ,
      assumes: [is('scheme', 'quorum')],
      text: 'The rule R + W > N also allows W = 5 and R = 1. A writes to all five replicas. B then reads just one, instead of three.\n\nBut now a single crash stops all writes. With R = W = 3, any two replicas may crash.',
      note: 'A read can do without N − R replicas, and a write quorum without N − W. Because R + W > N, making one quorum smaller forces the other to grow. Majorities are the choice that keeps both reads and writes going through the most crashes: 2f + 1 replicas tolerate f. Reading one and writing all suits data that is read often and seldom changed.',
      highlight: ['WRITE v1', 'S5: v1', REPLIES],
      ties: [
        { sentence: 'A writes', at: COMMITTED },
        { sentence: 'B then', at: B_READS },
      ],
      keywords: { 'A writes': 'WRITE v1', reads: 'B: read v1' },
      suggestions: [{ label: 'Crash S1 while W = 5', action: 'crash', target: 'S1' }],
    }),
    step('refused', 'At most one side has a majority', {
      aliases: ['not-written', 'cut', 'two-down'],
      run: 'partition',
      historyFrom: B_BEGINS,
      from: { ms: 560 },
      at: B_FAILS,
      ...WRITE_AND_READ,
      assumes: [atLeast('w', 3)],
      text: 'Again R = W = 3, and the network splits. A reaches three replicas and writes v2. B reaches only two, so its read fails instead of returning stale data.\n\nA second rule, **W > N/2**, makes any two write quorums overlap, so the two sides cannot both write.',
      note: 'S4 and S5 agree on v0, but that proves nothing. B cannot tell whether the other three have crashed, or are running and accepting writes, as they are here. It must either refuse or risk a stale answer, and a quorum protocol refuses. The **CAP theorem** says that no protocol escapes this choice: during a partition, a service cannot be both linearizable and available on every side.\n\nTwo groups without a common member cannot both have more than half of the replicas. So at most one side has a majority, and after a split into three parts there may be none.',
      highlight: ['WRITE v2', ...OLD_REPLIES],
      ties: [
        { sentence: 'A reaches', at: { ...COMMITTED, nth: 2 } },
        { sentence: 'B reaches', at: B_FAILS },
      ],
      keywords: { 'writes v2': 'WRITE v2', fails: 'read failed' },
      suggestions: [{ label: 'Use available copies', set: { scheme: 'available-copies' } }],
    }),
    step('partial', 'A write can fail halfway', {
      from: A_BEGINS,
      at: A_READS,
      ...onStage('A: READ', 'write fails*', 'A reads*'),
      text: 'R and W are still 3. This time a partition let the write of v1 reach only S1. The write failed, but S1 keeps v1. After the partition has healed, A reads v1. Client A still picks its replicas from the left, and B from the right.',
      note: 'Linearizability means that the replicas behave like a single copy: once any read has returned v1, no read that begins later may return v0. The two read quorums do overlap, but only at S3, which never received v1.\n\nThe writer cannot be relied on to undo a failed write, because it may have crashed or be cut off. The same anomaly can occur while a slow write is still on its way.',
      highlight: ['S1: v1', 'S2: v0', 'S3: v0', REPLIES],
      suggestions: [],
      ask: 'inversion',
    }),
    step('write-back', 'A reader completes the write', {
      run: 'write-back',
      from: A_BEGINS,
      at: A_READS,
      ...onStage('A: READ', 'A: WRITE-BACK *', 'A reads*'),
      text: 'Again A finds v1 at S1 alone. With **read write-back**, it copies v1 to the three replicas that it has read, before it returns. These are also a full write quorum.\n\nThe price is a second round of messages whenever the replies differ.',
      note: 'Why does A not simply ignore a version that only one replica reports? Because a committed write can look just the same: after the write that committed, B also saw one v1 and two v0. A reader cannot tell the two cases apart, so it completes the write. A write that was reported as failed may therefore still take effect.',
      highlight: ['WRITE-BACK v1'],
      ties: [
        { sentence: 'With', at: { ms: 1149 } },
        { sentence: 'These are', at: A_READS },
      ],
      keywords: { copies: 'WRITE-BACK v1' },
      suggestions: [NO_WRITE_BACK],
    }),
    step('next-read', 'The next read finds v1', {
      run: 'write-back',
      from: { ms: 1199 },
      at: B_READS_AFTER_A,
      ...onStage('B: READ', 'B: WRITE-BACK *', 'A reads*', 'B reads v1*'),
      text: 'B’s quorum overlaps A’s at S3, which now has v1. S4 and S5 still reply v0, so B writes v1 back too, and then returns it.\n\nOnce a read has returned v1, no later read can return v0.',
      highlight: ['S3: v1', ...OLD_REPLIES, 'WRITE-BACK v1'],
      ties: [
        { sentence: 'B’s quorum', at: { ms: 1203 } },
        { sentence: 'S4 and', at: B_READS_AFTER_A },
      ],
      keywords: { writes: 'WRITE-BACK v1' },
      suggestions: [NO_WRITE_BACK],
      invariants: ['linearizable'],
    }),
  ],
  predictions: [
    {
      id: 'miss',
      question: 'How many of B’s later reads are stale?',
      run: 'small',
      metric: 'staleReads',
      choices: [
        answer(
          'None of them',
          '=',
          0,
          'A majority is sure to overlap another majority, but this write reached only two of the five replicas.',
        ),
        answer(
          'Only the first',
          '=',
          1,
          'Nothing copies a write in the background here, so a replica outside the write quorum keeps its old version.',
        ),
        answer('All of them', '>', 1),
      ],
      because:
        'R + W = 5 is not greater than N, so the quorums need not overlap. Every write goes to S1 and S2, while B reads S3, S4 and S5.',
      reveal: {
        from: B_BEGINS,
        to: B_READS,
        ...WRITE_AND_READ,
        highlight: ['S3: v0', ...OLD_REPLIES],
        ties: [{ sentence: 'Every write', at: B_READS }],
        invariants: ['reads-latest'],
      },
    },
    {
      id: 'inversion',
      question: 'Which of the next reads return the older v0?',
      run: 'partial',
      metric: 'readInversions',
      choices: [
        answerBetween('B’s read, but none of A’s', 1, 2),
        answer(
          'None, because R + W > N',
          '=',
          0,
          'That rule assumes that the write reached W replicas, and this one reached only S1.',
        ),
        answer(
          'The reads of both clients',
          '>',
          2,
          'A picks its replicas from the left, so its read quorum includes S1 each time.',
        ),
      ],
      because:
        'B’s quorum does not include S1, so B reads v0 after A has read v1. That violates **linearizability**. R + W > N protects only writes that reached a full quorum.',
      reveal: {
        from: { ms: 1199 },
        to: B_READS_AFTER_A,
        ...onStage('B: READ', '* reads*'),
        highlight: ['S3: v0', ...OLD_REPLIES],
        ties: [{ sentence: 'B’s quorum', at: B_READS_AFTER_A }],
      },
    },
  ],
  invariants: ['reads-latest', 'linearizable', 'replica-operations-finish'],
  suggestions: [
    { label: 'Crash two replicas', set: { happens: 'two-crash' } },
    { label: 'Partition the network', set: { happens: 'partition' } },
    { label: 'Use lazy replication', set: { scheme: 'lazy' } },
  ],
  outcomes: [
    outcome('Lazy replication serves stale data', {
      when: [is('scheme', 'lazy'), metricIs('staleReads', '>', 0)],
      witness: STALE_READ,
      ...QUORUMS,
      text: 'A write commits at one replica, which propagates it later. Until then a read at another replica is **stale**. In the whole run, that happens to {metric:staleReads} of the reads.',
      lesson: 'eventual-consistency',
    }),
    outcome('Available copies serves stale data', {
      when: [is('scheme', 'available-copies'), metricIs('staleReads', '>', 0)],
      witness: STALE_READ,
      ...QUORUMS,
      text: 'This protocol writes to all replicas that answer, and reads one. A replica that has missed a write but still serves reads returns **stale** data.',
      lesson: 'primary-backup',
    }),
    outcome('The other replicas still form quorums', {
      when: [
        NONE_STALE,
        NO_INVERSION,
        is('scheme', 'quorum'),
        { occurs: CRASH },
        ...['copyReadRefused', 'copyWriteRefused'].map((kind) => ({
          never: { kind, after: CRASH },
        })),
      ],
      witness: LAST_READ,
      ...QUORUMS,
      text: 'A client that gets no answer from a replica times out and asks the next. From then on no operation fails, and no read is stale.',
    }),
    outcome('Reads go back in time', {
      when: [metricIs('readInversions', '>', 0)],
      witness: { kind: 'violation', entity: 'linearizable' },
      ...onStage('READ', '* reads*'),
      text: 'One read sees a version that has not reached a write quorum, and a later read misses it. Read write-back makes a version reach a quorum before it is returned.',
    }),
    outcome('Only the side with a quorum goes on', {
      when: [is('happens', 'partition'), { occurs: { ...COMMITTED, where: { version: 2 } } }],
      witness: B_FAILS,
      ...QUORUMS,
      text: 'A reaches enough replicas, and writes v2. B reaches too few, so its read fails instead of returning stale data.',
    }),
    outcome('A write fails without its quorum', {
      witness: { kind: 'copyWriteRefused' },
      ...QUORUMS,
      text: 'Too few replicas answer. Nothing is undone: a replica that has stored the new version keeps it, so the client cannot know whether a later read will return it.',
      lesson: 'two-phase-commit',
    }),
    outcome('No read is stale', {
      when: [NONE_STALE],
      witness: LAST_READ,
      ...QUORUMS,
      text: 'Every read asks at least one replica that has the latest committed version.',
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'Quorums must overlap',
    picture: {
      run: 'majority',
      historyFrom: WRITE_BEGINS,
      from: { ms: 206 },
      at: B_READS,
      ...WRITE_AND_READ,
      highlight: ['WRITE v1', 'S3: v1', ...OLD_REPLIES],
    },
    text: 'With **R + W > N**, every read finds the last committed write. With **W > N/2**, any two writes share a replica. Without locks, linearizability also needs reads to write their result back.',
    slider: {
      question: 'With W = 1, how large must R be for no read to be stale?',
      switch: 'r',
      step: 'one-file',
    },
    today:
      'Cassandra also lets you choose R and W. Its read repair updates stale replicas, but does not make it linearizable.',
    omits:
      'Every replica has one vote. A writer here first asks a read quorum for the version, and different writers use different numbers. The rule W > N/2 matters for protocols that lack these precautions, in which two writes could get the same version.',
    sources:
      'The rule R + W > N is from Gifford, “Weighted Voting for Replicated Data” (1979), and read write-back is from Attiya, Bar-Noy and Dolev (1995). Dynamo is described by DeCandia et al. (2007). The costs are counted in the simulation, not compared with published measurements.',
  },
  challenges: [
    {
      id: 'stale-read',
      goal: 'Make a read return stale data with one network partition.',
      hint: 'Available copies takes an unreachable replica for a crashed one. Separate a reader from the writer, and leave each a replica.',
      set: { scheme: 'available-copies' },
      budget: { faults: 1, actions: ['cut', 'heal'] },
      metWhen: [{ ...metricIs('staleReads', '>', 0), says: 'A read returns stale data.' }],
      explanation:
        'The writer took a replica that it could not reach for a crashed one, and wrote without it. But that replica was running, and answered a read with its old value. Available copies tolerates crashes, but not partitions.',
    },
  ],
}
