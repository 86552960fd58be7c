import {
  answer,
  atLeast,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const UP = isNot('happens', 'token-site-crashes')
const CRASH = is('happens', 'token-site-crashes')
const CALM = is('happens', 'nothing')
const PARTITIONED = is('happens', 'partition')
const ACK_LOST = is('happens', 'ack-lost')
const GUARDED = is('tokenGuard', 'complete')
const RESILIENT = is('delivery', 'resilient')
const MAJORITY = is('majority', 'required')
const SPLIT = is('majority', 'not-required')
const LOSS = atLeast('lossPercent', 5)

export const lesson: Lesson = {
  story: [
    step('problem', 'Reliable broadcast without an ACK from everyone', {
      at: { ms: 0 },
      text: 'If every receiver acknowledged every broadcast, the cost would grow with the group. In the **Chang–Maxemchuk** protocol only one site acknowledges: the **token site**, at first R1.',
      highlight: ['R1: has the token'],
    }),
    step('crash', 'The token site crashes', {
      at: { kind: 'crash', entity: 'R1' },
      when: [CRASH],
      text: 'R1 broadcast X1 and acknowledged it, but both frames were lost. The token and the only copy of X1 are gone with R1.',
      highlight: ['R1', 'DATA X1'],
    }),
    step('data', 'Senders broadcast their data', {
      at: { kind: 'packetIn', where: { receiver: 'R1' } },
      when: [UP],
      text: 'A sender broadcasts DATA to all sites. Any of them may lose it, so nobody delivers it yet. The sender will retransmit until a token site acknowledges it.\n\nThe letter names the sender: B1 is R2’s first message, and C1 is R3’s.',
      highlight: ['DATA *'],
    }),
    step('one-packet', 'One ACK does three jobs', {
      at: { kind: 'tokenAccepted', entity: 'R2.site', where: { timestamp: 1 } },
      when: [UP],
      text: 'R1 broadcasts one ACK. It acknowledges the first message that R1 received, gives it **sequence number** #1 (the paper’s timestamp), and passes the token to R2.',
      highlight: ['ACK #1 *', 'R2: token'],
      look: ['R1.site', 'R2.site'],
    }),
    step('delivered', 'Taking the token proves receipt', {
      at: { kind: 'logged', where: { position: 1 }, nth: 3 },
      when: [UP, GUARDED, RESILIENT],
      text: 'A site accepts the token only if it has every numbered message, so each pass proves one more copy.\n\nA message is held back for L\u00a0=\u00a0{switch:resilience} of these passes. Then L\u00a0+\u00a01 sites have it, and it is **delivered** (a box on the lane).',
      highlight: ['token', 'R*: Delivered'],
    }),
    step('gap', 'Only a site with a gap sends a NACK', {
      at: {
        kind: 'logged',
        where: { position: 1 },
        nth: -1,
        after: { kind: 'gapSeen', where: { first: 1 } },
      },
      when: [CALM, GUARDED, LOSS],
      text: 'An ACK for a message that it never received shows a site its **gap**. It sends a NACK to the site that acknowledged, which retransmits the DATA.',
      highlight: ['gap at #1', 'NACK #1', 'DATA #1 *'],
    }),
    step('not-heard', 'A lost ACK leaves a gap', {
      at: { kind: 'gapSeen', where: { first: 1 } },
      when: [ACK_LOST],
      text: 'R1 retransmitted its ACK only to R2. The other sites see #2, detect the gap at #1 and will ask for it.',
      highlight: ['gap at #1'],
    }),
    step('partition', 'A partition isolates R1', {
      at: { kind: 'cableCut' },
      when: [PARTITIONED],
      text: 'The token cannot cross the **partition**, so it will stop circulating.',
      highlight: ['partition', 'R1'],
    }),
    step('new-list', 'Reformation creates a new token', {
      at: { kind: 'installed', nth: 2 },
      when: [CRASH],
      text: 'After ten retries a site broadcasts REFORM, and the others JOIN. The site with the longest history gets the token of the NEW-LIST.',
      highlight: ['REFORM', 'JOIN', 'NEW-LIST'],
    }),
    step('majority', 'Only a majority may continue', {
      at: { kind: 'installed', nth: 2 },
      when: [PARTITIONED, MAJORITY],
      text: 'The other sites form a new token list. R1 alone is no **majority**, so its messages must wait.',
      highlight: ['NEW-LIST'],
    }),
    step('two-lists', 'Split brain', {
      at: { kind: 'installed', entity: 'R1.site', where: { members: 1 } },
      when: [PARTITIONED, SPLIT],
      text: 'Without the majority rule R1 forms a list alone. Two tokens can now give the same number to different messages.',
      highlight: ['R1: 1 member'],
    }),
    step('back', 'R1 rejoins', {
      at: { kind: 'installed', entity: 'R1.site' },
      when: [PARTITIONED, MAJORITY],
      text: 'The partition has healed. R1 joins a new list and will fetch the history that it missed.',
      highlight: ['R1: * member*'],
    }),
    step('logs', 'The token orders all messages', {
      at: { kind: 'runEnd' },
      text: 'These are the delivery logs after the token has gone round.',
      highlight: ['R*'],
      figure: 'delivery-logs',
      ask: 'frames',
    }),
    step('failure', 'What if the token site crashes?', {
      at: { kind: 'runEnd' },
      text: 'A majority forms a new token list and continues from its longest history.',
      highlight: ['R1'],
      figure: 'delivery-logs',
      ask: 'survives',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'Five sites broadcast steadily, and nothing is lost. Which frames does each broadcast need?',
      overrides: {
        lossPercent: 0,
        happens: 'nothing',
        sites: 5,
        resilience: 1,
        letters: 20,
        broadcastsPerSecond: 100,
      },
      premise: [{ never: { kind: 'lost' } }, is('broadcastsPerSecond', 100)],
      metric: 'framesPerBroadcast',
      choices: [
        answer('Two: DATA and one ACK', '=', 2),
        answer('Three: DATA, ACK and a token frame', '=', 3),
        answer('Five: DATA and four ACKs', '>', 3),
      ],
      because:
        'The ACK carries the token, and the next ACK confirms that the token arrived. That is two frames for any number of sites. Only an idle token site needs a third, CONFIRM.',
      reveal: {
        from: { ms: 0 },
        to: { kind: 'tokenAccepted', where: { timestamp: 2 } },
        highlight: ['DATA *', 'ACK *'],
        figure: 'sequence',
      },
    },
    {
      id: 'survives',
      question:
        'L = 2. R1 acknowledges its own message X1, but both frames are lost and R1 crashes. Who delivers X1?',
      overrides: {
        happens: 'token-site-crashes',
        resilience: 2,
        lossPercent: 0,
        sites: 5,
        delivery: 'resilient',
      },
      premise: [
        { occurs: { kind: 'numbered', entity: 'R1.site/letter1' } },
        { occurs: { kind: 'crash', entity: 'R1' } },
        { never: { kind: 'held', entity: 'R2.site', where: { message: 'X1' } } },
      ],
      metric: 'messagesLost',
      choices: [answer('Only R1', '>=', 1), answer('Nobody, not even R1', '=', 0)],
      because:
        'R1 held X1 back, because the token had not been passed twice. The survivors REFORM and start a NEW-LIST without X1. No site delivered it, so all logs agree.',
      reveal: {
        from: { ms: 0 },
        to: { kind: 'installed', nth: 4 },
        highlight: ['DATA X1', 'REFORM', 'NEW-LIST'],
        figure: 'sequence',
      },
    },
  ],
  invariants: ['prefix-logs', 'held-by-resilience', 'multicasts-delivered'],
  suggestions: [
    { label: 'Crash R3', action: 'crash', target: 'R3', at: { ms: 36 } },
    { label: 'Partition R1, then reconnect it', set: { happens: 'partition' } },
    {
      label: 'Partition without the majority rule',
      set: { happens: 'partition', majority: 'not-required' },
    },
  ],
  outcomes: [
    outcome('Delivery was not atomic', {
      when: [metricIs('messagesLost', '>', 0)],
      text: 'A message that one member delivered never reached a member that is still running. With resilience L, a message is certain to survive only L failures, and a member that stays disconnected cannot catch up.',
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
    text: 'Rotating the sequencer role lets one ACK confirm a message, order it and prove that another site holds the history. More resilience delays delivery but adds no frames under load.',
    today: 'Totem, used in Corosync clusters, also orders messages with a rotating token.',
    omits: 'Rejoining after a crash. Reformation is simplified, and the timeouts are our own.',
    next: 'price-of-consistency',
  },
}
