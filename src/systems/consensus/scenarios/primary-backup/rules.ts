import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { answered, BOTH_CRASH, CRASH, HEALED, SPLIT, seed } from './shared.ts'

const FAILOVER = { seed, interventions: [CRASH] }
const NO_FAILOVER = is('failover', 'off')
const NO_TRANSFER = is('transfer', 'off')
const READY = ': any backup must have your data'
const LOCAL_READS = is('reads', 'local')

const SECOND_CRASH = {
  historyFrom: { ms: 0 },
  from: { ms: 60.5 },
  show: {
    cards: false,
    messages: ['view *:*', 'WRITE x = 1', 'OK', 'READ', 'x = *'],
  },
  waits: [],
}
/** C1’s write at the new primary, and then C2’s read at the old one. */
const lateRead = (...highlight: string[]) => ({
  historyFrom: { ms: 68 },
  from: { ms: 91.5 },
  show: { lanes: ['C1', 'C2', 'S1', 'S2'], messages: ['WRITE*', 'OK', 'READ', ...highlight] },
  highlight,
})

const client: Rule[] = [
  rule(
    'request',
    'Send the primary one request at a time, numbered in order, and wait for the answer with that number. On each timeout, ask V for the **VIEW**, and resend to its primary.',
    {
      evidence: [sending('request'), sending('ping')],
      sends: ['WRITE *', 'READ', 'GET VIEW'],
      changes: [reworded(is('retry', 'off'), 'On each timeout', 'When the user fires your timer')],
    },
  ),
]

const viewServer: Rule[] = [
  rule(
    'tell',
    'Tell the current **VIEW** to all who ping or ask. It is acknowledged if it is view 1, or once its primary’s **PING** names it.',
    { part: 'failure', evidence: [sending('view')], sends: ['VIEW *'], quiet: true },
  ),
  rule(
    'change-view',
    'Start the next view to promote the backup if the primary stops pinging. Also do so to drop a silent backup, or to replace a missing one with an idle server that pings.',
    {
      part: 'failure',
      evidence: [decision('makes * the *'), decision('drops the backup')],
      changes: [struck.whole(NO_FAILOVER)],
      example: FAILOVER,
    },
  ),
  rule(
    'keep-view',
    'But do not leave a view while all its servers are silent, or before it is acknowledged.',
    {
      part: 'failure',
      evidence: [decision('does not replace *')],
      changes: [
        struck.whole(NO_FAILOVER, 'Always keep the view.'),
        struck(is('acknowledge', 'off'), ', or before it is acknowledged'),
      ],
      example: { seed, interventions: BOTH_CRASH },
      need: {
        // With this seed C2’s read reaches S3 before C1’s next write, which the early crash keeps from S2.
        seed: 7,
        interventions: [fault(22, 'crash', 'S1'), fault(61, 'crash', 'S2')],
        without: { acknowledge: 'off' },
        scene:
          'S1 crashes between C1’s write of x = 1 and its next write, and the successor S2 crashes before it has sent its STATE to S3; then C2 asks to read x.',
        harm: {
          ...SECOND_CRASH,
          highlight: ['WRITE x = 1', 'view 2: still not acknowledged', 'x = 0'],
          title: 'A completed write is lost',
          text: 'C1 writes x = 1, but S1 crashes, and so does its successor S2, before it has sent its STATE. V promotes S3 although view 2 is not acknowledged, so C2 reads x = 0.',
          at: { kind: 'violation', entity: 'one_copy' },
        },
        otherwise: {
          ...SECOND_CRASH,
          title: 'The clients wait, and read nothing wrong',
          text: 'The crashed S2 has not acknowledged view 2, so V does not promote S3, which lacks the data. The service stops until S2 returns.',
          at: { ms: 150 },
        },
      },
    },
  ),
]

const primary: Rule[] = [
  rule(
    'serve',
    `Serve clients only as your view’s primary, and only when ready${READY}. All start ready in view 1.`,
    {
      standing: true,
      evidence: [decision('ignores the request')],
      changes: [reworded(NO_TRANSFER, READY)],
      example: { seed, interventions: [CRASH, fault(25, 'lose', 'S3/installed.1')] },
    },
  ),
  rule(
    'transfer',
    'Bring each new view’s backup up to date. Repeat **STATE**, with the view, your data and saved results, until **INSTALLED** comes for that view. Then you are ready; without a backup, you are ready at once.',
    {
      part: 'failure',
      evidence: [sending('state'), handling('on_installed'), decision('sends no state to *')],
      sends: ['STATE'],
      changes: [struck.whole(NO_TRANSFER, 'In a new view, you are ready at once.')],
      example: FAILOVER,
    },
  ),
  rule(
    'forward',
    '**FORWARD** each request to the backup, even a **READ**, with your view’s number. While a **FORWARD** awaits its **ACK**, drop any new request, and repeat that **FORWARD**.',
    {
      evidence: [sending('forward')],
      sends: ['FORWARD'],
      changes: [struck(LOCAL_READS, 'even', 'except')],
      need: {
        seed,
        interventions: [SPLIT],
        without: { reads: 'local' },
        scene:
          'The old primary S1 is cut off with C2, which sends it a READ after C1 has written x = 2 at the new primary S2.',
        harm: {
          ...lateRead('x = 1'),
          title: 'C2 reads a stale value',
          text: 'S1 is cut off with C2, and does not know that S2 has taken over and written x = 2. It answers C2’s READ from its own copy, with x = 1.',
          at: answered('C2'),
        },
        otherwise: {
          ...lateRead('S1: FORWARD'),
          title: 'C2 waits, and reads nothing stale',
          text: 'S1 forwards the READ, but the partition stops it. Without an ACK from S2, S1 does not answer.',
          at: { kind: 'lost', entity: 'S1/forward*' },
        },
      },
    },
  ),
  rule(
    'answer',
    'Execute and answer after the **ACK** for that request and view, or at once if you have no backup.',
    {
      evidence: [sending('reply')],
      sends: ['OK', 'x = *'],
      changes: [
        struck(LOCAL_READS, 'if you have no backup', 'for a **READ** or without a backup'),
        struck(
          is('replication', 'asynchronous'),
          'after',
          'a **WRITE** as you forward it, and anything else after',
        ),
      ],
    },
  ),
]

const backup: Rule[] = [
  rule(
    'install',
    'Adopt the view, data and results that a **STATE** brings, which makes you ready. Skip that if you have been ready in its view or a later one, but always answer **INSTALLED** for its view.',
    {
      part: 'failure',
      evidence: [sending('installed')],
      sends: ['INSTALLED'],
      example: FAILOVER,
    },
  ),
  rule(
    'confirm',
    'Execute each **FORWARD**, and send **ACK**. But if its view is not yours, only send **REJECT** with your view.',
    {
      evidence: [sending('ack'), sending('reject')],
      sends: ['ACK', 'REJECT'],
      changes: [
        struck(
          is('fencing', 'off'),
          'But if its view is not yours, only send **REJECT** with your view.',
        ),
      ],
      need: {
        seed,
        interventions: HEALED,
        without: { fencing: 'off' },
        scene:
          'S2 has taken over and written x = 2 while S1 was cut off, and C2’s READ reaches S1 just after the partition heals, before S1 hears of view 2.',
        harm: {
          ...lateRead('S1: FORWARD', 'S2: ACK', 'x = 1'),
          title: 'C2 reads a stale value',
          text: 'S2 has taken over and written x = 2, but the old primary S1 does not know that when it forwards C2’s READ. S2 sends an ACK all the same, so S1 answers with its own x = 1.',
          at: answered('C2'),
        },
        otherwise: {
          ...lateRead('S1: FORWARD', 'REJECT', 'x = 2'),
          title: 'C2 reads the current value',
          text: 'S2 rejects the FORWARD of view 1, so S1 steps down without answering. C2 asks V for the view, and reads from the new primary S2.',
          at: answered('C2'),
        },
      },
    },
  ),
]

const server: Rule[] = [
  rule(
    'ping',
    'Keep sending V a **PING**, from the start, with the last view in which you were ready. Adopt any later view from a **VIEW** or **REJECT**. When you do, drop a request that awaits its **ACK**.',
    {
      part: 'failure',
      evidence: [sending('ping'), handling('on_view'), handling('on_reject')],
      sends: ['PING'],
      quiet: true,
    },
  ),
  rule(
    'ignore',
    'Execute no request twice. Save each client’s last number and result, and reuse that result for the same or a lower number.',
    {
      standing: true,
      evidence: [decision('treats * as a duplicate')],
      changes: [struck.whole(is('filter', 'off'), 'Execute every copy of a request.')],
      example: { seed, interventions: [fault(0, 'lose', 'S1/reply.1')] },
    },
  ),
  rule(
    'restart',
    'Save before you send: write your whole state to disk in one step, even a request that awaits its **ACK**. V saves its view, and whether it is acknowledged.',
    {
      standing: true,
      evidence: [{ kind: 'reboot' }],
      example: { seed, interventions: [fault(15, 'reboot', 'S2')] },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'A client', machines: ['C*'], rules: client },
    { name: 'The view server V', machines: ['V'], rules: viewServer },
    { name: 'The primary', machines: ['S*'], rules: primary },
    { name: 'The backup', machines: ['S*'], rules: backup },
    { name: 'Every server', machines: ['S*', 'V'], rules: server },
  ],
  details: [
    {
      text: 'Servers ping every 20 ms, and V looks for silent ones every 30 ms. A primary repeats its **STATE** whenever V answers its **PING**.',
    },
    { text: 'A client’s timeout is 20 ms.', when: [is('retry', 'on')] },
    {
      text: 'A client that restarts reuses its request numbers, so its new requests look like repeated ones.',
      when: [is('serials', 'off')],
    },
  ],
  tones: {
    VIEW: 'timer',
    PING: 'request',
    STATE: 'group',
    INSTALLED: 'reply',
    FORWARD: 'group',
    WRITE: 'request',
    READ: 'request',
    ACK: 'reply',
    REJECT: 'loss',
  },
}
