import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { arrival, SLOW, seed } from './shared.ts'

const SLOW_QUESTION = {
  seed,
  interventions: SLOW,
  scene:
    'P1 multicasts a question and P2 multicasts a reply, which reaches P3 before the slow question does.',
}
const REPLY_SENT = { historyFrom: { ms: 0 }, from: { ms: 8 } }
const BOTH_ARRIVED = {
  ...REPLY_SENT,
  at: arrival('P3', 2),
  show: { axis: 'time' },
  highlight: ['P3: delivered'],
} as const
const RUN_ENDS = {
  ...REPLY_SENT,
  at: { kind: 'runEnd' },
  figures: ['consequences'],
  show: { cards: false },
}
const RECHECK =
  'apply rule {rule:deliver} to the messages in your queue, and remove any that you deliver'
const FORGETS = 'has a clock of zeros and an empty queue, which can break causal order'
const KEEPS_COPIES = [is('copies', 'on')]
const RESENT = {
  overrides: { copies: 'on' },
  seed,
  interventions: [fault(0, 'lose', 'P1/post.1@P3'), call(15, 'P1', 'resend')],
}

const everyProcess: Rule[] = [
  rule(
    'multicast',
    'Your clock starts with a 0 for each process. To multicast, add 1 to your own entry, and stamp the message with your clock. Send it to the others, and deliver it to yourself at once.',
    { evidence: [sending('post')], sends: ['question*', 'reply*', 'notice*', 'news*'] },
  ),
  rule(
    'deliver',
    'Deliver an arriving message if its stamp is exactly one ahead of your clock in the sender’s entry, and is ahead in no other. As you deliver it, raise your entry for the sender to match.',
    {
      evidence: [
        { ...handling('on_post'), unless: { kind: 'nodeMarked', where: { label: 'holds *' } } },
      ],
      changes: [
        struck(is('fifo', 'off'), 'is exactly one ahead of your clock', 'has any number'),
        struck(is('causes', 'off'), ', and is ahead in no other'),
      ],
      need: {
        ...SLOW_QUESTION,
        without: { causes: 'off' },
        harm: {
          title: 'P3 delivers the reply before the question',
          text: 'P1’s question is slow to reach P3, and P2’s reply arrives first. Its stamp, [1,1,0], counts the question, but P3 checks only P2’s entry, and delivers the reply.',
          ...BOTH_ARRIVED,
        },
        otherwise: {
          title: 'P3 delivers the question first',
          text: 'The reply’s stamp, [1,1,0], is ahead of P3’s clock in P1’s entry. So P3 holds the reply back until it has delivered the question.',
          ...BOTH_ARRIVED,
        },
      },
    },
  ),
  rule('hold', 'Otherwise, put the message in your hold-back queue.', {
    evidence: [decision('holds back *')],
  }),
  rule('recheck', `After each delivery, ${RECHECK}.`, {
    evidence: [decision('delivers “*”'), decision('still holds back *')],
    changes: [struck(is('recheck', 'off'), RECHECK, 'leave your queue as it is')],
    need: {
      ...SLOW_QUESTION,
      without: { recheck: 'off' },
      harm: {
        title: 'The reply stays in P3’s queue for ever',
        text: 'P3 holds P2’s reply back, and does not test it again when the slow question arrives. P1’s later notice depends on the reply, so it is held back too.',
        ...RUN_ENDS,
      },
      otherwise: {
        title: 'P3 delivers the reply, and later the notice',
        text: 'Once P3 has delivered the slow question, it tests the reply again, and delivers it. P1’s later notice then has nothing to wait for.',
        ...RUN_ENDS,
      },
    },
  }),
  rule('restart', `A process that restarts ${FORGETS}.`, {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    changes: [
      reworded(is('saved', 'on'), FORGETS, 'still has its clock and its queue, which are on disk'),
    ],
    example: { seed, interventions: [fault(20, 'reboot', 'P3')] },
  }),
  rule('resend', 'When the user asks, a process resends all its own messages.', {
    part: 'simulation',
    when: KEEPS_COPIES,
    evidence: [sending('copies')],
    example: RESENT,
  }),
  rule(
    'resent',
    'A process ignores a resent message that it has delivered or is holding back. It treats any other as new.',
    { part: 'simulation', when: KEEPS_COPIES, evidence: [handling('on_copies')], example: RESENT },
  ),
]

export const rules: ProtocolRules = {
  roles: [{ name: 'Every process', machines: ['P*'], rules: everyProcess }],
  details: [
    {
      text: 'If several messages in a queue can be delivered, the one that arrived first goes first.',
    },
  ],
}
