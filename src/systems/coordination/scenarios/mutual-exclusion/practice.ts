import { decision, sending } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { handled } from '../instants.ts'
import { byHand, delay, gets, lose, ON_ARRIVAL } from '../practice-parts.ts'

const asks = (ms: number, process: string): Intervention => call(ms, process, 'request')
const peers = byHand()
/** The clocks of P1, P2 and P3 start at these values. */
const withClocks = (start: string) => byHand({ start })
const central = byHand({ algorithm: 'central' })
const ring = byHand({ algorithm: 'ring' })

const PEERS = 'The processes run Ricart–Agrawala. The stamp 2.1 means the time 2 at P1.'
const CENTRAL = 'The central server S grants the lock.'
const RING = 'The processes form a token ring.'

/** The machine's own REQUEST is slow where its rival's answer would give the order away. */
const onRequest: ActionQuestion = {
  ...ON_ARRIVAL,
  given: PEERS,
  choices: [
    { text: 'It replies at once', when: [sending('reply')] },
    { text: 'It defers its REPLY', when: [follows('defer')] },
  ],
  situations: [
    {
      id: 'request-to-idle-process',
      ...gets('P1', 'REQUEST*'),
      ...withClocks('0,0,6')(asks(1, 'P3')),
      because: 'The stamp matters only to a process that has a request of its own.',
    },
    {
      id: 'asked-later-with-lower-stamp',
      ...gets('P2', 'REQUEST*'),
      ...withClocks('4,1,0')(asks(1, 'P1'), asks(2, 'P2')),
      because: 'P1 asked earlier in real time, but only the stamps count.',
    },
    {
      id: 'asked-earlier-with-higher-stamp',
      ...gets('P1', 'REQUEST*'),
      ...withClocks('6,0,3')(asks(1, 'P1'), asks(2, 'P3'), delay('P1/request.1', 3)),
      because:
        'P1 asked first and has the lower number, but the times in the stamps are compared first.',
    },
    {
      id: 'tie-is-won',
      ...gets('P2', 'REQUEST*'),
      ...peers(asks(1, 'P3'), asks(2, 'P2')),
      because: 'P3 asked first, but neither process can know that.',
    },
    {
      id: 'tie-is-lost',
      ...gets('P3', 'REQUEST*'),
      ...withClocks('2,2,2')(asks(1, 'P3'), asks(2, 'P2'), delay('P3/request.1', 3)),
      because: 'It does not matter that P3 asked first.',
    },
    {
      id: 'request-to-process-inside',
      ...gets('P3', 'REQUEST*'),
      ...peers(asks(1, 'P3'), asks(6, 'P1')),
      because: 'P1 gets the REPLY when P3 leaves.',
    },
    {
      id: 'defers-one-and-not-another',
      ...gets('P2', 'REQUEST*', 2),
      ...peers(asks(1, 'P2'), asks(1.5, 'P3'), asks(2, 'P1'), delay('P2/request.1', 3)),
      because: 'P2 compares each request with its own, so it defers P3 and still gives way to P1.',
    },
  ],
}

const onReply: ActionQuestion = {
  ...ON_ARRIVAL,
  given: PEERS,
  choices: [
    { text: 'It enters', when: [follows('enter')] },
    { text: 'It goes on waiting', rule: 'enter', when: [not(follows('enter'))] },
  ],
  situations: [
    {
      id: 'majority-of-replies',
      ...gets('P1', 'REPLY', 2),
      ...byHand({ n: '4' })(asks(1, 'P1'), delay('P3/reply.1', 1), delay('P4/reply.1', 4)),
      because:
        'P1 needs a REPLY from **every** other process, and P4’s has not arrived. A majority is not enough.',
    },
    {
      id: 'last-reply-from-rival',
      ...gets('P1', 'REPLY', 2),
      ...peers(asks(1, 'P1'), asks(2, 'P2'), delay('P2/reply.1', 1)),
      because: 'P2 is waiting too, but cannot enter without the REPLY that P1 has deferred.',
    },
  ],
}

const P1_LEAVES = { machine: 'P1', at: handled('P1', 'leave') }
const repliesTo = (text: string, names: string) => ({
  text,
  when: [decision(`replies to ${names}`)],
})

/** The stage would list the replies that P1 owes, which the student is to work out from the history. */
const onLeaving: ActionQuestion = {
  kind: 'action',
  title: '{machine} is about to leave the critical section',
  question: 'To whom does {machine} send a REPLY?',
  picture: { show: { cards: false } },
  given: PEERS,
  choices: [
    repliesTo('Only to P2', 'P2'),
    repliesTo('Only to P3', 'P3'),
    repliesTo('To P2 and P3', 'P2 and P3'),
  ],
  situations: [
    {
      id: 'leaves-with-two-waiting',
      ...P1_LEAVES,
      ...peers(asks(1, 'P1'), asks(5.5, 'P2'), asks(6, 'P3')),
      because:
        'P1 does not choose its successor. P3 goes on waiting, because P2 has deferred it too.',
    },
    {
      id: 'leaves-after-a-lost-request',
      ...P1_LEAVES,
      ...peers(asks(1, 'P1'), asks(5.5, 'P2'), asks(6, 'P3'), lose('P2/request.1@P1')),
      because:
        'P2 has the lower stamp, but its REQUEST was lost. P1 replies only to those that it has deferred.',
    },
  ],
}

const grants = (process: string) => ({
  text: `It grants ${process} the lock`,
  when: [decision(`grants ${process} the lock`)],
})

const atServer: ActionQuestion = {
  ...ON_ARRIVAL,
  given: CENTRAL,
  choices: [
    grants('P2'),
    grants('P3'),
    { text: 'It sends no GRANT', when: [not(sending('grant'))] },
  ],
  situations: [
    {
      id: 'request-before-release',
      rule: 'queue',
      ...gets('S', 'REQUEST', 2),
      ...central(asks(1, 'P1'), asks(10, 'P2')),
      because: 'P1 has left, but S cannot know that yet.',
    },
    {
      id: 'request-overtakes-another',
      ...gets('S', 'REQUEST'),
      ...central(asks(1, 'P3'), asks(2, 'P2'), delay('P3/request.1', 4)),
      because: 'P3 asked first, but S serves the requests in the order of their arrival.',
    },
    {
      id: 'release-with-two-queued',
      ...gets('S', 'RELEASE'),
      ...central(asks(1, 'P1'), asks(4, 'P2'), asks(5.5, 'P3'), delay('P2/request.1', 3)),
      because: 'P3 is first in the queue, because its REQUEST arrived before P2’s.',
    },
    {
      id: 'release-before-request',
      rule: 'grant-next',
      ...gets('S', 'RELEASE'),
      ...central(asks(1, 'P1'), asks(12, 'P2')),
      because:
        'The queue is empty, so the lock becomes free. P2 gets it only when its REQUEST arrives.',
    },
  ],
}

const onToken: ActionQuestion = {
  ...ON_ARRIVAL,
  given: RING,
  choices: [
    { text: 'It enters, and keeps the token', when: [follows('keep-token')] },
    { text: 'It passes the token on at once', when: [sending('token')] },
  ],
  situations: [
    {
      id: 'token-at-idle-process',
      ...gets('P3', 'TOKEN'),
      ...ring(asks(3, 'P2')),
      because:
        'P3 does not want to enter. P2 has just missed the token, and must wait until it comes round again.',
    },
    {
      id: 'token-at-later-request',
      ...gets('P3', 'TOKEN'),
      ...ring(asks(1, 'P1'), asks(3, 'P3')),
      because: 'P1 has waited longer, but the token serves the processes in the order of the ring.',
    },
  ],
}

const P1_ENTERS = { kind: 'change:text', entity: 'P1/state', where: { after: 'inside' } }
const noRecovery = (algorithm: string): string =>
  `${algorithm} Nobody detects a failure, or resends a message.`
const BEHIND_P2 = peers(asks(1, 'P2'), asks(4, 'P1'))
const QUEUED = { ...central(asks(1, 'P2'), asks(2, 'P1')), given: noRecovery(CENTRAL) }

const afterFault: EndingQuestion = {
  kind: 'ending',
  question: 'What becomes of P1’s request?',
  given: noRecovery('The processes run Ricart–Agrawala, and keep their state only in memory.'),
  choices: [
    { text: 'P1 enters', when: [{ occurs: P1_ENTERS }] },
    { text: 'P1 waits for ever', when: [{ never: P1_ENTERS }] },
  ],
  situations: [
    {
      id: 'idle-peer-crashes',
      rule: 'enter',
      ...peers(asks(1, 'P1')),
      fault: fault(2, 'crash', 'P3'),
      because:
        'P3 does not want to enter, but P1 still needs its REPLY. In Ricart–Agrawala, every process is a point of failure.',
    },
    {
      id: 'peer-crashes-after-replying',
      rule: 'enter',
      ...BEHIND_P2,
      fault: fault(10, 'crash', 'P3'),
      because:
        'P1 already has P3’s REPLY, and gets P2’s when P2 leaves. Only a later request would block.',
    },
    {
      id: 'peer-restarts-inside',
      rule: 'restart',
      ...BEHIND_P2,
      fault: fault(9, 'reboot', 'P2'),
      because:
        'The restart erases P2’s list of **deferred replies**. Nobody is inside any more, but P1 never gets P2’s REPLY.',
    },
    {
      id: 'holder-crashes',
      rule: 'grant-next',
      ...QUEUED,
      fault: fault(8, 'crash', 'P2'),
      because:
        'P2 never sends its RELEASE, so S keeps P1 in the queue. To S, a crashed holder looks like a slow one.',
    },
    {
      id: 'idle-client-crashes',
      rule: 'grant-next',
      ...QUEUED,
      fault: fault(10, 'crash', 'P3'),
      because: 'S needs nothing from an idle process. It grants P1 the lock when P2 releases it.',
    },
    {
      id: 'idle-member-crashes',
      rule: 'await-token',
      ...ring(asks(0.5, 'P1')),
      given: noRecovery(RING),
      fault: fault(2, 'crash', 'P3'),
      because:
        'The token must pass through P3, although P3 does not want to enter. It is lost there, and nobody makes a new one.',
    },
  ],
}

export const practice: Practice = [onRequest, onReply, onLeaving, atServer, onToken, afterFault]
