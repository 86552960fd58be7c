import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const BY_HAND = is('byHand', 'on')
const NO_FILTER = is('duplicates', 'off')
const FILTERS = is('duplicates', 'volatile')
const ANY_ACK = is('lateReplies', 'accepted')
const PAIR = { lossPercent: 0, members: 2 }
const lost = (frame: string) => fault(0, 'lose', `A.client/${frame}`)
const BOTH_ACKS_LOST = {
  overrides: PAIR,
  interventions: [lost('send1/REPLY.1'), lost('send1/REPLY.2')],
}
/** S1 answers UPDATE #1 only after A has sent UPDATE #2, which is lost. */
const LATE_ACK = {
  overrides: { ...PAIR, serviceSpreadMs: 50, nextSendMs: 5 },
  interventions: [lost('send2/SEND.1')],
}
const reportsOk = (nth: number) => ({
  kind: 'change:text',
  entity: 'A.client/outcome',
  where: { after: 'one-heard' },
  nth,
})

const START = { kind: 'sendOpen' }

const client: Rule[] = [
  rule(
    'send',
    'Number your updates from 1. Multicast one **UPDATE** at a time, and wait until you can report its result.',
    {
      evidence: [{ kind: 'sendOpen' }],
      sends: ['UPDATE *'],
    },
  ),
  rule(
    'retransmit',
    'Whenever {switch:retransmitMs} pass without an **ACK**, multicast it again with the same number.',
    {
      evidence: [decision('resends UPDATE *')],
      example: BOTH_ACKS_LOST,
    },
  ),
  rule('succeed', 'On the first **ACK**, report OK. Do not wait for the other replicas.', {
    evidence: [{ kind: 'sendClose', where: { result: 'replied' } }],
  }),
  rule(
    'discard',
    'An **ACK** counts only if it has the number of the current update. Discard any other.',
    {
      standing: true,
      evidence: [
        { kind: 'ignored', entity: '*/REPLY.*', where: { reason: 'oldSequence' }, by: 'receiver' },
      ],
      changes: [struck.whole(ANY_ACK, 'Take any **ACK** for an answer to the current update.')],
      example: LATE_ACK,
      need: {
        ...LATE_ACK,
        without: { lateReplies: 'accepted' },
        scene:
          'S1 is still working on UPDATE #1 when A multicasts UPDATE #2, which is lost at both replicas.',
        harm: {
          title: 'A reports OK for an update that no replica has',
          text: 'UPDATE #2 is lost at both replicas. A takes S1’s late ACK to #1 for an answer to #2, so it reports OK and never resends #2.',
          historyFrom: START,
          from: { ...START, nth: 2 },
          at: reportsOk(2),
        },
        otherwise: {
          title: 'A reports OK only when a replica has the update',
          text: 'A discards S1’s late ACK to #1, and goes on waiting. After the timeout it multicasts #2 again, and reports OK once S1 has applied it.',
          historyFrom: START,
          from: { ...START, nth: 2 },
          at: reportsOk(2),
        },
      },
    },
  ),
  rule(
    'fail',
    'If several tries get no answer, report failure. Replicas may still have applied the update.',
    {
      evidence: [{ kind: 'sendClose', where: { result: 'noAnswer' } }],
      example: { overrides: PAIR, interventions: [fault(0, 'isolate', 'A')] },
    },
  ),
  rule('stop', 'A client that restarts sends nothing more.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [
      reworded(BY_HAND, 'sends nothing more', 'counts as a new client, and numbers from 1 again'),
    ],
    example: { overrides: PAIR, interventions: [fault(20, 'reboot', 'A')] },
  }),
]

const replica: Rule[] = [
  rule(
    'filter',
    'Discard an **UPDATE** if you have seen its number, or a higher one, from this client. But if it repeats the highest number, and you have answered it, resend your **ACK**.',
    {
      evidence: [
        { kind: 'duplicate', by: 'receiver' },
        { kind: 'ignored', entity: '*/SEND.*', where: { reason: 'oldSequence' }, by: 'receiver' },
      ],
      sends: ['ACK'],
      changes: [struck.whole(NO_FILTER)],
      example: BOTH_ACKS_LOST,
      need: {
        ...BOTH_ACKS_LOST,
        without: { duplicates: 'off' },
        scene: 'Both replicas apply UPDATE #1, which adds 1 to x, but both of their ACKs are lost.',
        harm: {
          title: 'One update adds 1 twice',
          text: 'Both ACKs are lost, so A multicasts UPDATE #1 again. Each replica takes the copy for a new update, and its x becomes 2.',
          from: START,
          highlight: ['x = 2'],
          at: { kind: 'executed', entity: 'A.client/send1', nth: 4 },
        },
        otherwise: {
          title: 'The update adds 1 once',
          text: 'Each replica recognises the number of the retransmitted UPDATE #1, and only resends its ACK. Its x stays at 1.',
          from: START,
          at: reportsOk(1),
        },
      },
    },
  ),
  rule(
    'take',
    'Take every **UPDATE** that you do not discard, even if you have missed earlier ones.',
    {
      evidence: [{ kind: 'received', entity: 'A.*', by: 'receiver' }],
    },
  ),
  rule('apply', 'For each update that you take, add 1 to x. Then send **ACK** with its number.', {
    evidence: [{ kind: 'updateApplied' }],
    sends: ['ACK'],
  }),
  rule('restart', 'Nothing is on disk. A replica that restarts stays out of the group.', {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [
      reworded(
        [BY_HAND, is('restart', 'on')],
        'stays out of the group',
        'has forgotten all updates, and joins again with x\u00a0=\u00a00',
      ),
    ],
    example: { overrides: PAIR, interventions: [fault(20, 'reboot', 'S2')] },
  }),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'The client', machines: ['A'], rules: client },
    { name: 'A replica', machines: ['S*'], rules: replica },
  ],
  details: [
    {
      text: 'The client gives up after five retransmissions in a row get no answer. A replica takes a random time of up to {switch:serviceSpreadMs} for each update.',
    },
    {
      text: 'A replica that is still at work answers a retransmission by asking the client to wait. It remembers the number for 5\u00a0s after its **ACK**.',
      when: [FILTERS],
    },
    {
      text: 'A replica omits its **ACK** if a newer update has already arrived.',
      when: [FILTERS, is('lateReplies', 'discarded')],
    },
  ],
  tones: { UPDATE: 'group', ACK: 'reply' },
}
