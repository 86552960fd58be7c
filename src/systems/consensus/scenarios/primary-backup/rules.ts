import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../document/authoring/rule-parts.ts'
import { fault, is } from '../../../../document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../document/schema/rule-schema.ts'
import { answered, BOTH_CRASH, CRASH, HEALED, SPLIT, seed } from './shared.ts'

const FAILOVER = { seed, interventions: [CRASH] }
const NO_FAILOVER = is('failover', 'off')
const LOCAL_READS = is('reads', 'local')

const SECOND_CRASH = {
  historyFrom: { ms: 0 },
  from: { ms: 60.5 },
  show: { messages: ['view *:*', 'WRITE x = 1', 'OK', 'READ', 'x = *'] },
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
    'Number your requests in order, and send one at a time to the primary. Wait for the answer with that number. On each timeout, ask the view server V for the **VIEW**, and send the same request to its primary.',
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
    'Answer every **PING** and every client with the current **VIEW**. View 1 is acknowledged from the start. A later view is acknowledged once its primary’s **PING** names it.',
    { part: 'failure', evidence: [sending('view')], sends: ['VIEW *'], quiet: true },
  ),
  rule(
    'change-view',
    'If the primary stops pinging, start the next view with its backup as the primary. Also change the view to drop a silent backup, or to fill a missing backup’s place with an idle server that pings.',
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
          highlight: ['WRITE x = 1', 'view 3*', 'x = 0'],
          title: 'A completed write is lost',
          text: 'C1 writes x = 1, but S1 crashes, and so does its successor S2, before it has sent its STATE. V promotes S3 all the same, so C2 reads x = 0.',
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
    'Serve clients only while you are the primary of your view, and ready in it. Every server begins ready in view 1.',
    {
      evidence: [decision('ignores the request')],
      example: { seed, interventions: [CRASH, fault(25, 'lose', 'S3/installed.1')] },
    },
  ),
  rule(
    'transfer',
    'In each new view, send the backup a **STATE** with the view, your data and your saved results. Repeat it until **INSTALLED** comes for that view. Then, or at once if you have no backup, you are ready.',
    {
      part: 'failure',
      evidence: [sending('state'), handling('on_installed'), decision('sends no state to *')],
      sends: ['STATE'],
      changes: [struck.whole(is('transfer', 'off'), 'In a new view, you are ready at once.')],
      example: FAILOVER,
    },
  ),
  rule(
    'forward',
    '**FORWARD** each request to the backup, even a **READ**, with your view’s number. If an earlier one still awaits its **ACK**, drop the new request and repeat that **FORWARD**.',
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
    'On the **ACK** for the forwarded request and your view, or at once if you have no backup, execute the request and answer the client.',
    {
      evidence: [sending('reply')],
      sends: ['OK', 'x = *'],
      changes: [struck(LOCAL_READS, 'if you have no backup', 'for a **READ** or without a backup')],
    },
  ),
]

const backup: Rule[] = [
  rule(
    'install',
    'On a **STATE**, unless you have been ready in its view or a later one, replace your view, data and results with those that it brings. That makes you a ready backup. Answer every **STATE** with **INSTALLED** for its view.',
    {
      part: 'failure',
      evidence: [sending('installed')],
      sends: ['INSTALLED'],
      example: FAILOVER,
    },
  ),
  rule(
    'confirm',
    'On a **FORWARD**, execute the request and send **ACK**. But if its view is not yours, only send **REJECT** with your view.',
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
    'From the start, keep sending V a **PING** with the last view in which you were ready. If a **VIEW** or **REJECT** brings a later view than yours, adopt it, and drop any request that awaits an **ACK**.',
    {
      part: 'failure',
      evidence: [sending('ping'), handling('on_view'), handling('on_reject')],
      sends: ['PING'],
      quiet: true,
    },
  ),
  rule(
    'ignore',
    'Save the number and result of each client’s last executed request. If that client sends the same or a lower number, use the saved result instead of executing the request.',
    {
      evidence: [decision('treats * as a duplicate')],
      changes: [struck.whole(is('filter', 'off'), 'Execute every copy of a request.')],
      example: { seed, interventions: [fault(0, 'lose', 'S1/reply.1')] },
    },
  ),
  rule(
    'restart',
    'Before you send anything, save your whole state on disk in one step, including a request that awaits its **ACK**. V likewise saves its view, and whether it is acknowledged.',
    {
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
    READ: 'request',
    ACK: 'reply',
    REJECT: 'loss',
  },
}
