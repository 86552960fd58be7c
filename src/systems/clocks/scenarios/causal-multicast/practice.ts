import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import {
  byHand,
  changes,
  delay,
  gets,
  lose,
  ON_ARRIVAL,
} from '../../../coordination/scenarios/practice-parts.ts'

const ofThree = byHand()
const ofFour = byHand({ processes: '4' })
/** These processes multicast m1, m2 and so on. Each message arrives before the next is sent, unless it is delayed. */
const inTurn = (...senders: string[]): Intervention[] =>
  senders.map((sender, i) => call(1 + 6 * i, sender, `multicast m${i + 1}`))

const ALIKE = {
  ...ON_ARRIVAL,
  given:
    'The entries of a vector are for P1, P2 and so on. The label (2.1) marks P2’s first message.',
}
const HOLDS_BACK = { text: 'It holds the message back', rule: 'deliver', when: [follows('hold')] }

const withEmptyQueue: ActionQuestion = {
  ...ALIKE,
  choices: [{ text: 'It delivers the message', when: [follows('deliver')] }, HOLDS_BACK],
  situations: [
    {
      id: 'cause-is-delivered',
      ...gets('P3', 'm2*'),
      ...ofThree(...inTurn('P1', 'P2')),
      because:
        'P3 delivers m2. It is the next message from P2, and P3 has already delivered m1, on which it depends.',
    },
    {
      id: 'second-cause-is-missing',
      ...gets('P3', 'm3*'),
      ...ofThree(...inTurn('P1', 'P1', 'P2'), delay('P1/post.2@P3', 20)),
      because: 'P2 had delivered two of P1’s messages, and P3 has delivered only one.',
    },
    {
      id: 'overtakes-its-predecessor',
      ...gets('P3', 'm2*'),
      ...ofThree(...inTurn('P1', 'P1'), delay('P1/post.1@P3', 14)),
      because: 'The stamp is two ahead in the sender’s entry, so m2 has overtaken m1.',
    },
    {
      id: 'earlier-but-concurrent',
      ...gets('P3', 'm2*'),
      ...ofThree(...inTurn('P1', 'P2'), delay('P1/post.1', 14)),
      because:
        'P3 delivers m2. Although m1 was sent earlier, P2 had not delivered it. The two are **concurrent**, so either may come first.',
    },
    {
      id: 'stamp-is-behind',
      ...gets('P3', 'm3*'),
      ...ofThree(...inTurn('P1', 'P1', 'P2'), delay('P1/post.2@P2', 20)),
      because:
        'P3 delivers m3. The stamp is behind P3’s clock in P1’s entry, which does no harm: P3 has delivered all that P2 had, and more.',
    },
    {
      id: 'crosses-own-message',
      ...gets('P3', 'm2*'),
      ...ofThree(...inTurn('P3', 'P2'), delay('P3/post.1@P2', 14)),
      because:
        'P3 delivers m2, which is **concurrent** with its own m1. P2 will deliver the two in the opposite order, and causal order allows that.',
    },
    {
      id: 'clock-has-larger-sum',
      ...gets('P3', 'm5*'),
      ...ofThree(
        ...inTurn('P3', 'P3', 'P1', 'P3', 'P2'),
        delay('P1/post.1@P3', 25),
        delay('P3/post.3@P2', 20),
      ),
      picture: { from: { ms: 12.5 } },
      because:
        'Vectors are compared entry by entry. P3’s lead in its own entry does not make up for the missing m3.',
    },
    {
      id: 'one-of-two-causes',
      ...gets('P4', 'm3*'),
      ...ofFour(...inTurn('P1', 'P2', 'P3'), delay('P2/post.1@P4', 20)),
      because: 'P3 had delivered both m1 and m2, and P4 has only m1.',
    },
    {
      id: 'missing-message-is-no-cause',
      ...gets('P4', 'm3*'),
      ...ofFour(...inTurn('P1', 'P2', 'P3'), delay('P2/post.1@P3', 20), delay('P2/post.1@P4', 20)),
      because:
        'P4 delivers m3. It still lacks m2, but so did P3, and the stamp therefore asks only for m1.',
    },
  ],
}

const deliversFirst = (message: string, stamp: string): string =>
  `P3 **delivers ${message}**, because the stamp ${stamp} is one ahead of its clock [0, 0, 0] in the sender’s entry, and ahead in no other.`
const EMPTIES_QUEUE = changes('queue', '[]')

const withQueue: ActionQuestion = {
  ...ALIKE,
  choices: [
    HOLDS_BACK,
    { text: 'It delivers only this message', when: [follows('deliver'), not(changes('queue'))] },
    {
      text: 'It delivers this message and part of its queue',
      rule: 'recheck',
      when: [follows('deliver'), changes('queue'), not(EMPTIES_QUEUE)],
    },
    {
      text: 'It delivers this message and its whole queue',
      rule: 'recheck',
      when: [follows('deliver'), EMPTIES_QUEUE],
    },
  ],
  situations: [
    {
      id: 'releases-a-chain',
      ...gets('P3', 'm1*'),
      ...ofThree(...inTurn('P1', 'P2', 'P1'), delay('P1/post.1@P3', 17)),
      reason: deliversFirst('m1', '[1, 0, 0]'),
      because: 'Each delivery advances the clock, so m1 releases m2, and m2 releases m3.',
    },
    {
      id: 'queue-is-out-of-order',
      ...gets('P3', 'm1*'),
      ...ofThree(...inTurn('P2', 'P2', 'P1'), delay('P2/post.1@P3', 24), delay('P2/post.2@P3', 11)),
      reason: deliversFirst('m1', '[0, 1, 0]'),
      because:
        'That releases m2, stamped [0, 2, 0], and then m3, stamped [1, 2, 0], although m3 arrived first.',
    },
    {
      id: 'gap-remains',
      ...gets('P3', 'm1*'),
      ...ofThree(...inTurn('P1', 'P2', 'P1'), delay('P1/post.1@P3', 17), delay('P2/post.1@P3', 25)),
      reason: deliversFirst('m1', '[1, 0, 0]'),
      because: 'The queued m3 also depends on P2’s m2, which has not arrived.',
    },
    {
      id: 'passes-the-queue',
      ...gets('P3', 'm3*'),
      ...ofThree(...inTurn('P1', 'P1', 'P2'), delay('P1/post.1', 28)),
      reason: deliversFirst('m3', '[0, 1, 0]'),
      because:
        'P2 had delivered neither of P1’s messages, so m3 may pass the queue. The queued m2 still waits for m1.',
    },
    {
      id: 'releases-one-of-two',
      ...gets('P3', 'm1*'),
      ...ofThree(
        ...inTurn('P1', 'P2', 'P1', 'P2'),
        delay('P1/post.1@P3', 23),
        delay('P1/post.2@P3', 25),
      ),
      reason: deliversFirst('m1', '[1, 0, 0]'),
      because:
        'That releases m2, stamped [1, 1, 0]. The queued m4 also depends on P1’s m3, which has not arrived.',
    },
    {
      id: 'releases-the-later-arrival',
      ...gets('P3', 'm1*'),
      ...ofThree(
        ...inTurn('P1', 'P1', 'P2', 'P2'),
        delay('P1/post.1@P3', 30),
        delay('P1/post.2@P3', 18),
        delay('P2/post.1@P3', 32),
      ),
      reason: deliversFirst('m1', '[1, 0, 0]'),
      because:
        'That releases m2, stamped [2, 0, 0]. The queued m4 arrived before m2, but it still waits for P2’s m3.',
    },
    {
      id: 'awaited-message-must-wait',
      ...gets('P3', 'm2*'),
      ...ofThree(...inTurn('P1', 'P2', 'P2'), delay('P1/post.1@P3', 30), delay('P2/post.1@P3', 11)),
      because: 'The queued m3 waits for m2, but m2 itself depends on m1.',
    },
    {
      id: 'cause-is-only-queued',
      ...gets('P3', 'm3*'),
      ...ofThree(...inTurn('P1', 'P2', 'P2'), delay('P1/post.1@P3', 30)),
      because: 'P2’s previous message, m2, has arrived, but a clock counts only what is delivered.',
    },
  ],
}

const stamp = (...entries: number[]) => ({
  text: `[${entries}]`,
  when: [decision(`stamps * with [${entries.join(', ')}]`)],
})
const P3_MULTICASTS = {
  machine: 'P3',
  at: { kind: 'handlerRan', entity: 'P3', where: { handler: '“multicast*' } },
}

/** The stage would show P3's clock, which the student is to work out from the history. */
const onMulticast: ActionQuestion = {
  kind: 'action',
  title: 'P3 is about to multicast its first message',
  question: 'Which stamp does the message get?',
  given: 'Every clock began at [0,0,0]. These clocks count multicasts, and no other events.',
  picture: { show: { cards: false } },
  reveal: { show: {} },
  choices: [stamp(0, 0, 1), stamp(1, 0, 1), stamp(1, 1, 1), stamp(1, 1, 3)],
  situations: [
    {
      id: 'stamp-after-two-deliveries',
      ...P3_MULTICASTS,
      ...ofThree(...inTurn('P2', 'P1', 'P3')),
      because:
        'P3’s own entry counts only its multicasts, so the two deliveries have not raised it.',
    },
    {
      id: 'stamp-beside-a-held-message',
      ...P3_MULTICASTS,
      ...ofThree(...inTurn('P1', 'P2', 'P3'), delay('P1/post.1@P3', 20)),
      because: 'P3 has received m2, but holds it back, so its clock does not count it.',
    },
    {
      id: 'stamp-after-a-loss',
      ...P3_MULTICASTS,
      ...ofThree(...inTurn('P1', 'P2', 'P3'), lose('P2/post.1@P3')),
      because: 'P3 has delivered m1. It knows nothing of m2, which was lost on its way.',
    },
  ],
}

export const practice: Practice = [withEmptyQueue, withQueue, onMulticast]
