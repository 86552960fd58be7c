import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const [NONE, ONE, K, ALL] = [
  is('class', '0'),
  is('class', '1'),
  is('class', 'k'),
  is('class', 'all'),
]
const ANSWERED = isNot('class', '0')
const COUNTED = [ANSWERED, isNot('class', '1')]
const THREE = { members: 3, k: 3, lossPercent: 0 }
const R1_MISSES = {
  overrides: THREE,
  interventions: [fault(0, 'lose', 'A.client/send1/SEND.1@R1')],
}
const R1_CRASHES = { overrides: THREE, interventions: [fault(1, 'crash', 'R1')] }
const RESULT = { kind: 'change:text', entity: 'A.client/outcome' }
const START = { kind: 'sendOpen' }
const ONCE = 'Count each replica only once, however often it answers.'
const AGAIN = 'multicast the update again, with the same number and a new deadline. Keep your count'
const DEADLINE = ', and set a deadline for its **ACK**s'
const SEND = `Work on one update at a time. Give it the next number, multicast it as **UPDATE**${DEADLINE}.`

const client: Rule[] = [
  rule('send', SEND, {
    evidence: [{ kind: 'change:value', entity: 'A.client/query' }],
    sends: ['UPDATE *'],
    changes: [
      reworded(ONE, DEADLINE, ', and wait'),
      reworded(NONE, SEND, 'Multicast the new x once, as **STATE**, and wait for no reply.'),
    ],
  }),
  rule(
    'retransmit',
    'Each try is one call of Send, which blocks until its first **ACK**. Meanwhile the client’s kernel retransmits it every 100\u00a0ms, up to five times, even past the deadline.',
    {
      part: 'simulation',
      when: [ANSWERED],
      evidence: [decision('resends UPDATE *')],
      changes: [reworded(ONE, ', even past the deadline')],
      example: { overrides: THREE, interventions: [fault(0, 'lose', 'A.client/send1/SEND.1')] },
    },
  ),
  rule('count', `Count the **ACK**s for this update, starting from zero. ${ONCE}`, {
    when: COUNTED,
    evidence: [
      { kind: 'sendClose', where: { result: 'replied' } },
      { kind: 'gotReply', where: { replier: 'R*' } },
    ],
    changes: [struck([K, is('counts', 'replies')], ONCE)],
    need: {
      ...R1_CRASHES,
      without: { counts: 'replies' },
      scene:
        'A needs k\u00a0=\u00a03 copies of its update, but R1, one of the three replicas, crashes before A sends it.',
      harm: {
        title: 'A reports three copies, but there are two',
        text: 'R1 is down, so A gets only two ACKs, and multicasts the update again. It counts R3’s second ACK as the third copy, and reports OK.',
        from: { ms: 0 },
        at: RESULT,
        highlight: ['A: Counted'],
      },
      otherwise: {
        title: 'A reports that it has too few copies',
        text: 'R2 and R3 answer all three Sends, but each counts only once. Two replicas are fewer than k\u00a0=\u00a03, so A reports failure.',
        from: { ms: 0 },
        at: RESULT,
        highlight: ['A: Counted'],
      },
    },
  }),
  rule('succeed', 'Once the count reaches k\u00a0=\u00a0{switch:k}, report OK.', {
    when: [ANSWERED],
    evidence: [decision('reports OK')],
    changes: [
      reworded(
        ONE,
        'Once the count reaches k\u00a0=\u00a0{switch:k}',
        'On the first **ACK** for this update',
      ),
      reworded(
        ALL,
        'the count reaches k\u00a0=\u00a0{switch:k}',
        'you have counted every replica on your list of members',
      ),
    ],
  }),
  rule('repeat', `If the count is too low at the deadline, ${AGAIN}.`, {
    when: COUNTED,
    evidence: [decision('multicasts again'), decision('retries by unicast')],
    sends: ['UPDATE *'],
    changes: [reworded(ALL, AGAIN, 'send the same update to each missing replica in turn')],
    example: R1_MISSES,
  }),
  rule(
    'fail',
    'If it is still too low after several tries, report failure. Replicas that have applied the update keep it.',
    {
      when: [ANSWERED],
      evidence: [decision('reports failure'), { ...RESULT, where: { after: 'no-answer' } }],
      changes: [
        reworded(ONE, 'it is still too low after several tries', 'none comes in time'),
        reworded(
          ALL,
          'it is still too low after several tries',
          'one of them still sends no **ACK** in time',
        ),
      ],
      example: R1_CRASHES,
    },
  ),
  rule('stop', 'A client that restarts sends nothing more.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    example: { overrides: THREE, interventions: [fault(20, 'reboot', 'A')] },
  }),
]

const SKIPS_REPEATS =
  'Remember the numbers of all updates that you have applied, and never apply one again.'
const APPLY = `Apply an **UPDATE** by adding 1 to x. ${SKIPS_REPEATS}`

const replica: Rule[] = [
  rule('apply', APPLY, {
    evidence: [{ kind: 'executed', by: 'server' }],
    changes: [
      reworded(NONE, APPLY, 'On **STATE**, set x to its value, and do not answer.'),
      struck(is('resend', 'not'), SKIPS_REPEATS),
    ],
    need: {
      ...R1_MISSES,
      without: { resend: 'not' },
      scene:
        'A needs ACKs from all three replicas for UPDATE #1, which adds 1 to x, but its first multicast is lost at R1.',
      harm: {
        title: 'Two replicas apply one update twice',
        text: 'R1 misses UPDATE #1, so A multicasts it again as a new Send. R2 and R3 add 1 a second time, and their x becomes 2 while R1’s is 1.',
        from: START,
        at: { ms: 90 },
        highlight: ['x = 2'],
      },
      otherwise: {
        title: 'Every replica applies the update once',
        text: 'R2 and R3 have already applied #1, so they only acknowledge A’s second Send. R1 applies it, and all three have x\u00a0=\u00a01.',
        from: START,
        at: { ms: 90 },
      },
    },
  }),
  rule(
    'acknowledge',
    'Then send an **ACK** that identifies the update. Do so for a repeat too, because your first **ACK** may have been lost.',
    {
      when: [ANSWERED],
      evidence: [{ kind: 'replied', by: 'replier' }],
      sends: ['ACK'],
    },
  ),
  rule(
    'filter',
    'If the same Send arrives again, the replica’s kernel repeats the **ACK**, or asks the client to wait for it. Once a newer Send has arrived, it answers no older one.',
    {
      part: 'simulation',
      when: [ANSWERED],
      evidence: [
        { kind: 'duplicate', by: 'receiver' },
        { kind: 'ignored', entity: '*/SEND.*', where: { reason: 'oldSequence' }, by: 'receiver' },
      ],
      sends: ['ACK'],
      example: {
        overrides: THREE,
        interventions: [1, 2, 3].map((n) => fault(0, 'lose', `A.client/send1/REPLY.${n}`)),
      },
    },
  ),
  rule('restart', 'Nothing is on disk. A replica that restarts stays out of the group.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [
      reworded(ALL, 'the group', 'the group, and its kernel answers a Send to it with **NACK**'),
    ],
    example: { overrides: THREE, interventions: [fault(20, 'reboot', 'R1')] },
  }),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The client', machines: ['A'], rules: client },
    { name: 'A replica', machines: ['R*'], rules: replica },
  ],
  details: [
    {
      text: 'The deadline is {switch:deadlineMs} after the multicast. After it, an **ACK** counts only if no replica has yet answered the current Send.',
      when: COUNTED,
    },
    { text: 'The client makes at most three tries for each update.', when: [K] },
  ],
  tones: { UPDATE: 'group', ACK: 'reply' },
  except: [is('about', 'time')],
}
