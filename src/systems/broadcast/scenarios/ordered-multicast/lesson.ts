import {
  answer,
  atLeast,
  atMost,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const OFF = is('ordering', 'off')
const ORDERED = isNot('ordering', 'off')
const NOT_BB = isNot('ordering', 'bb')
const BB = is('ordering', 'bb')
const SHORT = atMost('messageBytes', 1396)
const LONG = atLeast('messageBytes', 1400)
const AUTO = is('ordering', 'auto')
const TWO = is('senders', 2)
const CALM = is('happens', 'nothing')
const CRASH = is('happens', 'sequencer-crashes')
const LOSS = atLeast('lossPercent', 5)
const R0 = is('resilience', 0)
const RESILIENT = atLeast('resilience', 1)
const AWAITED = is('acks', 'awaited')

export const lesson: Lesson = {
  story: [
    step('problem', 'Replicas need a total order', {
      at: { ms: 0 },
      text: 'Each member of this group applies updates in the order in which it **delivers** them. “Add 100” then “double” differs from “double” then “add 100”.\n\n**Totally ordered multicast** makes all members deliver the same messages in the same order.',
      highlight: ['R*: Delivered'],
    }),
    step('own-first', 'Without ordering, delivery is immediate', {
      at: { kind: 'logged', entity: 'R2.member' },
      when: [OFF],
      text: 'R2 delivers its own message A1 at once, before any other member has received it. Nothing tells it whether another message should come first.',
      highlight: ['R2: Delivered'],
    }),
    step('swapped', 'The logs diverge', {
      at: { kind: 'logged', entity: 'R3.member', where: { message: 'A1' } },
      when: [OFF, TWO],
      text: 'R3 delivered B1 before A1, but R2 started with A1. Neither can detect that their replicas now differ.',
      highlight: ['R2', 'R3'],
      figure: 'delivery-logs',
    }),
    step('request', 'Senders go through the sequencer', {
      at: { kind: 'numbered' },
      when: [ORDERED, NOT_BB, SHORT],
      text: 'A sender does not multicast its message itself. It sends a REQUEST to R1, the **sequencer**, and retransmits it if it is lost (a cross). The order of arrival at R1 becomes the total order. Amoeba calls this method PB.\n\nA1 is R2’s first message, and B1 is R3’s.',
      highlight: ['REQUEST *', 'sequencer'],
      look: ['R1.member'],
    }),
    step('to-all', 'BB: the sender multicasts the data', {
      at: { kind: 'numbered' },
      when: [BB],
      text: 'The sender multicasts DATA itself. R1, the **sequencer**, only has to announce its sequence number, so the payload crosses the network once.',
      highlight: ['DATA *', 'sequencer'],
    }),
    step('by-size', 'Long messages use BB', {
      at: { kind: 'numbered' },
      when: [AUTO, LONG],
      text: 'Amoeba chooses by size. This message is long, so its sender multicasts DATA itself and the **sequencer** R1 only announces its sequence number.',
      highlight: ['DATA *', 'sequencer'],
    }),
    step('delivered', 'The sequencer assigns a number', {
      at: { kind: 'logged', where: { position: 1 }, nth: -1 },
      when: [ORDERED, R0],
      text: 'R1 multicasts **sequence number** #1. Members deliver messages strictly in the order of these numbers; a box on a lane is a delivery. Even the sender waits for the number before it delivers its own message.',
      highlight: ['R1: * #1*', 'R*: Delivered'],
    }),
    step('accepted', 'Store first, then deliver', {
      at: { kind: 'logged', where: { position: 1 }, nth: 3 },
      when: [ORDERED, RESILIENT, AWAITED],
      text: 'R1 multicasts sequence number #1 as TENTATIVE and waits for ACKs from r = {switch:resilience} of the members. Only its ACCEPT allows delivery.',
      highlight: ['TENTATIVE #1 *', 'ACK *', 'ACCEPT *'],
    }),
    step('gap', 'A gap reveals a lost message', {
      at: { kind: 'gapSeen' },
      when: [ORDERED, CALM, LOSS],
      text: 'A multicast was lost at one member. A later sequence number shows it the **gap**. Anything that arrives out of order waits in its **hold-back queue**.',
      highlight: ['gap at *', 'lost', '#*'],
    }),
    step('repaired', 'A NACK fills the gap', {
      at: { kind: 'logged', nth: -1, after: { kind: 'gapSeen' } },
      when: [ORDERED, CALM, LOSS, R0],
      text: 'A member that sees a gap sends a **negative acknowledgement** (NACK). R1 retransmits the DATA from its history buffer, and the member delivers in order. Without loss, nobody needs to acknowledge.',
      highlight: ['NACK *', 'DATA #*'],
    }),
    step('crash', 'R1 crashes', {
      at: { kind: 'crash', entity: 'R1' },
      when: [CRASH],
      text: 'R1 crashes just after sending its own message C1. Compare its delivery log with the others.',
      highlight: ['R1'],
      figure: 'delivery-logs',
    }),
    step('elected', 'The survivors elect a sequencer', {
      at: { kind: 'installed', nth: 2 },
      when: [CRASH, ORDERED],
      text: 'After ten retries a member suspects R1 and sends INVITE. With the VOTEs of a majority it fetches the longest history, becomes sequencer and announces a NEW VIEW. Senders then resend their pending messages.',
      highlight: ['INVITE', 'VOTE', 'NEW VIEW'],
    }),
    step('logs', 'Compare the delivery logs', {
      at: { kind: 'runEnd' },
      text: 'Each row is one member’s log. Positions at which running members disagree: **{metric:orderViolations}**.',
      highlight: ['R*'],
      figure: 'delivery-logs',
      ask: 'unordered',
    }),
    step('failure', 'What if the sequencer crashes?', {
      at: { kind: 'runEnd' },
      text: 'The other members notice its silence and elect a new one.',
      highlight: ['R1'],
      figure: 'delivery-logs',
      ask: 'survives',
    }),
    step('resilience', 'Surviving a sequencer crash', {
      at: { kind: 'runEnd' },
      text: 'With **resilience degree** r, nobody delivers a message until r other members have stored and acknowledged it.',
      highlight: ['R1'],
      figure: 'delivery-logs',
      ask: 'resilient',
    }),
  ],
  predictions: [
    {
      id: 'unordered',
      question:
        'Without a sequencer, R2 and R3 multicast at the same moment, and each delivers its own message at once. Nothing is lost. Do the logs agree?',
      overrides: {
        ordering: 'off',
        happens: 'nothing',
        senders: 2,
        lossPercent: 0,
        messageBytes: 64,
        letters: 3,
      },
      premise: [{ never: { kind: 'numbered' } }, { never: { kind: 'lost' } }, TWO],
      metric: 'orderViolations',
      choices: [
        answer('Yes: the cable carries one frame at a time', '=', 0),
        answer('No: the order differs', '>', 0),
      ],
      because:
        'R2 delivers A1 before B1, and R3 delivers B1 before A1. Every member gets every message, yet the replicas diverge: reliable delivery does not imply total order.',
      reveal: { to: { kind: 'runEnd' }, highlight: ['R2', 'R3'], figure: 'delivery-logs' },
    },
    {
      id: 'survives',
      question:
        'Suppose R1 numbers its own message C1 and delivers it. The multicast is lost, and R1 crashes. What do the survivors deliver?',
      overrides: {
        ordering: 'pb',
        happens: 'sequencer-crashes',
        resilience: 0,
        lossPercent: 0,
        messageBytes: 64,
        letters: 3,
      },
      premise: [
        { occurs: { kind: 'logged', entity: 'R1.member', where: { message: 'C1' } } },
        { occurs: { kind: 'crash', entity: 'R1' } },
        { occurs: { kind: 'lost', entity: 'R1.member/letter1/ORDERED.1' } },
      ],
      metric: 'messagesLost',
      choices: [
        answer('Everything, including C1', '=', 0),
        answer('Everything except C1', '=', 1),
        answer('Nothing that R1 numbered', '>=', 2),
      ],
      because:
        'The survivors elect a new sequencer and carry on. None of them has C1, so its number goes to another message. They agree with each other, but not with what R1 delivered.',
      reveal: {
        from: { kind: 'broadcast', entity: 'R1.member/letter1' },
        to: { kind: 'runEnd' },
        highlight: ['C1*'],
        figure: 'delivery-logs',
      },
    },
    {
      id: 'resilient',
      question:
        'Now r = 1. Again R1 delivers C1 and crashes before the others learn that they may deliver it. What happens to C1?',
      overrides: {
        ordering: 'pb',
        happens: 'sequencer-crashes',
        resilience: 1,
        acks: 'awaited',
        lossPercent: 0,
        messageBytes: 64,
        letters: 3,
      },
      premise: [
        { occurs: { kind: 'logged', entity: 'R1.member', where: { message: 'C1' } } },
        {
          occurs: {
            kind: 'logged',
            entity: 'R2.member',
            where: { message: 'C1' },
            after: { kind: 'crash', entity: 'R1' },
          },
        },
      ],
      metric: 'messagesLost',
      choices: [answer('It is lost with R1', '>=', 1), answer('All survivors deliver it', '=', 0)],
      because:
        'R1 had multicast C1 as TENTATIVE and waited for an ACK. The survivors elect a sequencer, which finds C1 and announces a NEW VIEW. The price is 3 + r frames per multicast instead of 2.',
      reveal: {
        from: { kind: 'broadcast', entity: 'R1.member/letter1' },
        to: { kind: 'logged', where: { message: 'C1' }, nth: -1 },
        highlight: ['TENTATIVE * C1', 'ACK #3', 'NEW VIEW', 'C1'],
        figure: 'sequence',
      },
    },
  ],
  invariants: ['prefix-logs', 'survivors-agree', 'multicasts-delivered'],
  suggestions: [
    { label: 'Turn ordering off', set: { ordering: 'off' }, when: [isNot('ordering', 'off')] },
    { label: 'Crash R1', action: 'crash', target: 'R1', at: { ms: 40 } },
    {
      label: 'Partition R1 and R2 from the rest',
      action: 'cut',
      target: 'cable',
      amount: 115,
      at: { ms: 40 },
    },
  ],
  outcomes: [
    outcome('The logs diverged', {
      when: [metricIs('orderViolations', '>', 0)],
      text: 'Running members delivered different messages at the same position, so their replicas no longer agree.',
    }),
    outcome('Delivery was not atomic', {
      when: [metricIs('messagesLost', '>', 0)],
      text: 'A message that one member delivered never reached a member that is still running. With resilience r, a message is certain to survive only r failures, and a member that stays disconnected cannot catch up.',
    }),
    outcome('A member could not rejoin', {
      when: [{ occurs: { kind: 'memberStopped', where: { reason: 'diverged' } } }],
      text: 'While disconnected, it delivered a message that the majority does not have at that position. A delivery cannot be undone, so it left the group.',
    }),
    outcome('The minority stopped', {
      when: [{ occurs: { kind: 'memberStopped', where: { reason: 'noMajority' } } }],
      text: 'A member that cannot reach a majority must not order messages: the others may be doing so too. After repeated attempts it left the group.',
      lesson: 'price-of-consistency',
    }),
    outcome('The group has failed', {
      when: [metricIs('messagesLost', '=', 'none')],
      text: 'No running member has delivered a message, so there are no logs to compare.',
    }),
    outcome('The group formed a new view', {
      when: [{ occurs: { kind: 'installed' } }, metricIs('messagesLost', '=', 0)],
      text: 'After repeated timeouts the members agreed on a new membership and continued from the most complete history. Every running member has all the messages that were delivered.',
    }),
    outcome('No delivered message was lost', {
      when: [{ never: { kind: 'installed' } }, metricIs('messagesLost', '=', 0)],
      text: 'Every running member has all the messages that were delivered, and no new view was installed.',
    }),
  ],
  takeaway: {
    text: 'A sequencer gives all messages one order, and gaps in its numbers reveal losses. A delivered message survives r crashes only if r other members store it first.',
    today: 'The leader in Raft, ZooKeeper and Kafka is a sequencer.',
    omits:
      'Rejoining after a crash, and adaptive timeouts. The default timeouts are shortened for teaching: 50 ms instead of Amoeba’s 1 s.',
    next: 'token-site',
  },
}
