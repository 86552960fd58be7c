import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  fault,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { answered, BOTH_CRASH, CRASH, HEALED, SPLIT, seed } from './shared.ts'

const sent = (entity: string) => ({ kind: 'messageSent', entity })

const STAGE = { figures: ['topology'] }
const onStage = (...messages: string[]) => ({ ...STAGE, show: { messages } })
const WRITE = ['WRITE*', 'FORWARD', 'ACK', 'OK']
const READS = onStage('READ', 'FORWARD', 'ACK', 'REJECT', 'x = *')
const entersView2 = (machine: string) => ({
  kind: 'change:text',
  entity: `${machine}/view`,
  where: { after: '(2*' },
})
const INSTALLED = handled('S2', 'installed')
const ACKNOWLEDGED = { kind: 'change:text', entity: 'V/acked', where: { after: '2' } }
/** It begins well before the fault, so that S1 is seen as a primary whose PING arrives. */
const UNTIL_VIEW_2 = { from: { ms: 0 }, at: { ms: 80 } }

export const lesson: Lesson = {
  runs: [
    run('clean', 'No faults', { seed }),
    run('crash', 'S1 crashes', {
      seed,
      interventions: [CRASH, fault(25, 'lose', 'C1/ping.1')],
    }),
    run('blocked', 'S2 crashes too', { seed, interventions: BOTH_CRASH }),
    run('split', 'Reads are forwarded', { seed, interventions: [SPLIT] }),
    run('local', 'Reads are local', {
      seed,
      interventions: [SPLIT],
      overrides: { reads: 'local' },
    }),
    run('fenced', 'With fencing', { seed, interventions: HEALED }),
    run('unfenced', 'Without fencing', {
      seed,
      interventions: HEALED,
      overrides: { fencing: 'off' },
    }),
    run('rules', 'One write, rule by rule', { seed }),
    run('rules-after-failure', 'A view change, rule by rule', { seed, interventions: [CRASH] }),
    run('crashed', 'Run 1: S1 crashes', { seed, interventions: [CRASH] }),
    run('cut-off', 'Run 2: S1 is only cut off; V sees the same', { seed, interventions: [SPLIT] }),
  ],
  story: [
    step('write', 'The primary forwards every operation', {
      run: 'clean',
      from: sent('C1/request.1'),
      at: answered('C1'),
      ...onStage(...WRITE),
      highlight: WRITE,
      text: 'The **view server** V names a primary and a backup. Each such choice is a numbered **view**. The primary S1 forwards the WRITE to its backup S2. S1 answers OK only after the ACK. So whatever a client has seen is on both servers.',
      note: 'Answering first and forwarding later would be faster, and is called asynchronous replication. But if the primary crashed in between, the backup would take over without a write that the client had seen succeed. The wait costs one more round trip for each operation. The primary also chooses the order of the operations, so both copies go through the same states.',
      ties: [
        { sentence: 'The primary S1', at: handled('S1', 'request') },
        { sentence: 'S1 answers', at: handled('S1', 'ack') },
      ],
      keywords: { forwards: 'FORWARD', WRITE: 'WRITE*', OK: 'OK', ACK: 'ACK' },
    }),
    step('failover', 'Missing pings change the view', {
      run: 'crash',
      from: { ms: 24.2 },
      at: entersView2('S3'),
      ...onStage('PING', 'VIEW *'),
      highlight: ['PING', 'VIEW 2'],
      text: 'Every server pings V, which replies with the current view. S1 crashes, and falls silent. After a whole 30 ms period without its ping, V starts view 2. Only S2 can supply the data, so it becomes primary, with S3 as backup.',
      note: 'A PING carries the number of the last view for which its sender is ready. A server is ready only when the state transfer of that view is complete, so a server that has just heard of view 2 still sends PING(1).\n\nMeanwhile C1’s next WRITE goes to the crashed S1, and gets no answer. In this run, C1’s first request to V for the new view is lost too, which prolongs its wait.',
      ties: [
        { sentence: 'S1 crashes', at: { kind: 'crash', entity: 'S1' } },
        { sentence: 'After a whole', at: entersView2('V') },
        { sentence: 'Only S2', at: entersView2('S3') },
      ],
      keywords: { pings: 'PING', 'view 2': 'VIEW 2', backup: 'S3: backup' },
      suggestions: [{ label: 'Never change the view', set: { failover: 'off' } }],
    }),
    step.withoutButtons('transfer', 'The new backup gets the data', {
      run: 'crash',
      from: entersView2('S3'),
      at: INSTALLED,
      ...onStage('STATE', 'INSTALLED'),
      highlight: ['STATE', 'INSTALLED'],
      text: 'The new backup starts without the data. So S2 copies its STATE to S3 before it serves any client. This is **state transfer**. S3 answers INSTALLED.',
      ties: [
        { sentence: 'So S2', at: handled('S3', 'state'), highlight: ['S3: x'] },
        { sentence: 'S3 answers', at: INSTALLED },
      ],
      keywords: { STATE: 'STATE', INSTALLED: 'INSTALLED' },
    }),
    step.withoutButtons('acknowledged', 'The primary acknowledges the view', {
      run: 'crash',
      from: INSTALLED,
      at: ACKNOWLEDGED,
      ...onStage('S2: PING(2)'),
      highlight: ['S2: PING(2)'],
      text: 'Only now does S2’s PING carry the number 2. That **acknowledges** the view: V knows that S3 is up to date.',
      ties: [{ sentence: 'That', at: ACKNOWLEDGED, highlight: ['acknowledged'] }],
      keywords: { PING: 'PING' },
    }),
    step('blocked', 'The new primary crashes too', {
      from: { ms: 59 },
      at: { ms: 71 },
      ...onStage('PING', 'VIEW *'),
      highlight: ['S3: PING'],
      text: 'Suppose that S2 crashes just after V has started view 2. Only S3 still pings.',
      note: 'V goes only by the primary’s acknowledgement, which can be missing for two reasons. S2 may have crashed before it sent its STATE. Or S3 has the data, and only S2’s PING is missing. V waits in both cases: it gives up availability rather than risk losing a completed write. Two copies survive a second crash only if the first has been repaired by then.',
      keywords: { pings: 'PING' },
      suggestions: [],
      ask: 'blocked',
    }),
    step.withoutButtons('silence', 'V cannot tell a crash from a partition', {
      run: 'crashed',
      ...UNTIL_VIEW_2,
      show: {
        cards: false,
        machines: ['S1', 'V'],
        messages: ['S1: PING', 'view *:*', 'primary*'],
        axis: 'time',
      },
      highlight: ['view 2:*'],
      compare: { run: 'cut-off', ...UNTIL_VIEW_2, highlight: ['view 2:*'], place: 'below' },
      text: 'We go back to when S1 fell silent. In run 1, it crashes. In run 2, a partition stops its PING.\n\nV checks every 30 ms. In both runs, it hears nothing from S1 between 30 ms and 60 ms, so it starts view 2. In run 2, it replaces a primary that is still running.',
      note: 'V can act only on what it has received, so no rule can replace S1 in run 1 and keep it in run 2. A longer timeout does not help, because a partition may last longer still. If V never replaced a silent primary, one crash would stop the service. The protocol must therefore stay correct when V’s suspicion is wrong.',
      keywords: { PING: 'PING' },
    }),
    step.withoutButtons('split', 'Two servers claim to be the primary', {
      run: 'split',
      from: { ms: 59 },
      at: { ms: 85 },
      ...onStage(...WRITE, 'STATE'),
      highlight: WRITE,
      text: 'We follow the run in which S1 is only cut off, together with C2. S2 takes over in view 2, and completes a WRITE of x = 2. S1 is still the primary of view 1, and C2 trusts it. If both served clients, that would be **split brain**.',
      ties: [
        { sentence: 'S2 takes', at: handled('S2', 'ack') },
        { sentence: 'S1 is still', at: ACKNOWLEDGED, highlight: ['S1: primary', 'S2: primary'] },
      ],
      keywords: { 'cut off': 'partition', WRITE: 'WRITE*' },
    }),
    step('read', 'A client asks the old primary', {
      from: { ms: 91.5 },
      at: { ms: 92.7 },
      ...READS,
      text: 'C2 sends a READ to S1, which handles it like any other operation.',
      highlight: ['READ'],
      keywords: { READ: 'READ' },
      suggestions: [],
      ask: 'read',
    }),
    step('local', 'A local read would be stale', {
      run: 'local',
      from: sent('C2/request.1'),
      at: answered('C2'),
      ...READS,
      text: 'Suppose that S1 answers a READ from its own copy. C2 gets the stale x = 1, although C1 wrote x = 2 before C2 asked.\n\nNo single server could do that: the clients’ history is not **linearizable**.',
      note: 'A history is linearizable if each operation seems to take effect at one instant between its call and its reply. A read that begins after a write has completed must therefore see that write, or a later one.\n\nA read changes nothing, so forwarding it looks wasteful. Its purpose is to confirm that the primary has not been replaced.',
      highlight: ['READ', 'x = 1'],
      ties: [{ sentence: 'C2 gets', at: answered('C2') }],
      keywords: { READ: 'READ', stale: 'C2: call' },
      suggestions: [{ label: 'Forward reads', set: { reads: 'forwarded' } }],
    }),
    step.withoutButtons('unfenced', 'The partition heals', {
      run: 'unfenced',
      from: sent('C2/request.1'),
      at: answered('C2'),
      ...READS,
      text: 'Reads are forwarded again, and the partition has healed before S1 hears of view 2. Its FORWARD reaches S2. Suppose that S2 sends an ACK without checking the view. Then C2 again reads the stale x = 1.',
      highlight: ['READ', 'FORWARD', 'ACK', 'x = 1'],
      ties: [
        { sentence: 'Its FORWARD', at: handled('S2', 'forward', 2) },
        { sentence: 'Then C2', at: answered('C2') },
      ],
      keywords: { FORWARD: 'FORWARD', ACK: 'ACK', stale: 'C2: call' },
    }),
    step('fencing', 'The view number fences off the old primary', {
      run: 'fenced',
      historyFrom: sent('C2/request.1'),
      from: handled('S1', 'request', 2),
      at: handled('S1', 'reject'),
      ...READS,
      text: 'So a backup must check the view of each FORWARD. S2 is in view 2, and answers REJECT. This is **fencing**. S1 learns of view 2, and steps down without answering. C2 will ask V for the new primary.',
      note: 'V promotes only the backup of the previous view. So the server that replaces S1 is the very server whose ACK S1 needs. Before S2 learns of view 2, it still acknowledges S1’s operations, and has them in its copy. Afterwards it rejects them. S1 therefore cannot complete an operation that the new primary has not seen.',
      highlight: ['READ', 'FORWARD', 'REJECT'],
      ties: [
        { sentence: 'S2 is in', at: handled('S2', 'forward', 2) },
        { sentence: 'S1 learns', at: handled('S1', 'reject'), highlight: ['S1'] },
      ],
      keywords: { FORWARD: 'FORWARD', REJECT: 'REJECT' },
      suggestions: [],
      invariants: ['one_copy'],
    }),
    step.withoutButtons('rules', 'The rules of a request', {
      run: 'rules',
      from: sent('C1/request.1'),
      at: answered('C1'),
      // Beside the stage, the rules would have too small a type on a slide.
      figures: ['protocol-rules'],
      show: { cards: false, rules: 'normal' },
      text: 'The view server V names the views. Each has a number, a primary and at most one backup. All machines begin in view 1, and both copies of the data are equal.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules of a view change', {
      run: 'rules-after-failure',
      from: { ms: 59 },
      at: INSTALLED,
      figures: ['protocol-rules'],
      show: { cards: false, rules: 'failure' },
      text: 'The clients see what looks like a single server, as long as disks survive crashes and no client restarts.\n\nAn answer is not guaranteed. The service can stop while V is down, while a link is broken, or if a server fails before the last failure has been repaired.',
    }),
  ],
  predictions: [
    {
      id: 'blocked',
      question: 'What does V do when S2’s pings stop?',
      run: 'blocked',
      metric: 'last_view',
      choices: [
        answer('It stays in view 2 and waits', '=', 2),
        answer(
          'It makes S3 primary in view 3',
          '>',
          2,
          'S3 is running, but nothing has told V that it has received the data.',
        ),
        answer(
          'It goes back to view 1',
          '=',
          1,
          'Both servers of view 1 are down, and view numbers only rise, so that old views can be recognized.',
        ),
      ],
      reveal: {
        from: { ms: 71 },
        to: { ms: 130 },
        highlight: ['not acknowledged', 'S3: x', 'S3: PING'],
        ties: [{ sentence: 'In fact', at: handled('V', 'tick', 3) }],
      },
      because:
        'S2 never acknowledged view 2, so V may not assume that S3 has the data. In fact S3 has x = 0, and promoting it would lose C1’s first write. The service stops until S2 is back with its data.',
    },
    {
      id: 'read',
      question: 'What does C2 get while the partition lasts?',
      run: 'split',
      metric: 'first_read',
      choices: [
        answer(
          'The old value, 1',
          '=',
          1,
          'S1 does not answer from its own copy alone: it forwards a READ to its backup, just like a WRITE.',
        ),
        answer(
          'The new value, 2',
          '>=',
          2,
          'The new value exists only on the other side of the partition, which neither S1 nor C2 can reach.',
        ),
        answer('No answer at all', '=', 'none'),
      ],
      reveal: {
        from: { ms: 92.7 },
        to: { ms: 100 },
        highlight: ['READ', 'FORWARD'],
        ties: [{ sentence: 'S1 may', at: { kind: 'lost', entity: 'S1/forward*' } }],
        keywords: { FORWARD: 'FORWARD' },
      },
      because:
        'S1 may reply only after an ACK from its backup S2, but the partition stops its FORWARD. Two servers believe that they are the primary, but only one can complete an operation.',
    },
  ],
  invariants: ['one_copy', 'answered'],
  suggestions: [
    { label: 'Crash S1 now', action: 'crash', target: 'S1' },
    { label: 'Crash the backup S2', action: 'crash', target: 'S2' },
    { label: 'Crash the view server', action: 'crash', target: 'V' },
  ],
  outcomes: [
    outcome('Nobody replaces a failed server', {
      when: [
        is('failover', 'off'),
        metricIs('waiting', '>', 0),
        { occurs: { kind: 'crash', entity: 'S*' } },
      ],
      witness: { kind: 'lost', entity: '*/request*', nth: 3 },
      ...STAGE,
      text: 'Every operation needs both the primary and the backup. Without view changes, the clients keep calling in vain.',
    }),
    outcome('Operations go on without the view server', {
      when: [{ never: { kind: 'reboot', entity: 'V' } }],
      witness: { ...answered('C*'), after: { kind: 'crash', entity: 'V' } },
      ...STAGE,
      text: 'They do not pass through V. But no server can be replaced now, and a client that times out later is stuck, because it must ask V for the view.',
      lesson: 'paxos',
    }),
    outcome('The old primary cannot answer', {
      when: [
        is('replication', 'synchronous'),
        metricIs('waiting', '>', 0),
        metricIs('last_view', '>', 1),
        { occurs: { kind: 'isolated', where: { machines: '*S1*' } } },
        { never: { kind: 'isolationEnded' } },
      ],
      witness: {
        kind: 'lost',
        entity: 'S1/forward*',
        after: { kind: 'change:text', entity: 'V/acked' },
      },
      ...STAGE,
      text: 'S1 may reply only after an ACK, and it cannot reach its backup. Its client waits, but reads nothing stale.',
    }),
    outcome('A new view replaces the silent server', {
      when: [metricIs('last_view', '>', 1)],
      witness: {
        kind: 'handlerRan',
        where: { handler: 'on_reply' },
        after: { kind: 'handlerRan', where: { handler: 'on_installed' } },
      },
      ...STAGE,
      text: 'V misses its pings and starts a new view. The survivor copies its state to the new backup, and serves the clients again. The run ends in view {metric:last_view}, without a stale read.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Two primaries, but only one can act',
    picture: {
      run: 'fenced',
      from: sent('C2/request.1'),
      at: { ms: 96 },
      ...READS,
      highlight: ['READ', 'FORWARD', 'REJECT'],
    },
    text: 'A timeout cannot tell a crash from a partition, so an old primary may live on. It is harmless if every operation needs its backup, and the backup **checks the view number**. The view server remains a single point of failure.',
    today:
      'HDFS also numbers its primaries, and its log servers refuse a write that carries an old number.',
    omits:
      'The data is one variable, and the primary handles one operation at a time. Servers keep their state on disk, so a reboot loses nothing. There are no leases, which would allow local reads. Clients are assumed not to fail, and the view server always comes back.',
    sources:
      'The rules follow the primary-backup labs of MIT 6.824 and of DSLabs (University of Washington), and were checked against the latter’s course notes. The timers, the restarts and the fixed first view are ours.',
  },
}
