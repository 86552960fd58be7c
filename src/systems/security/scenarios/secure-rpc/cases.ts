import {
  anyFaultOf,
  begins,
  crashOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  receives,
  restartOf,
  SAME_FATES,
  sends,
  silenceOf,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Domain, WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const UNTIL_REPLAY = { to: { kind: 'attackTried' } }
const END = { kind: 'runEnd' }
const PAID = { kind: 'secureAccepted', entity: 'S.*' }
const NO_REPLAY_PAID = metricIs('replaysExecuted', '=', 0)
const ANSWERED = every('A: *', { state: 'done' })
const NO_ANSWER = some('A: *', { result: 'fails: no answer' })
const KEY = 'KEY + ticket'
const RESPONSE = 'RESPONSE + ticket'
const LAST_RESULT = sends('RESULT', -1)

/** For each call, the last message that S needs before it pays. */
const PAID_AFTER = [RESPONSE, 'CALL #2', 'CALL #3']

const unpaid = PAID_AFTER.flatMap((message, earlier): Domain[] => [
  crashOf('S', {
    ...(earlier > 0 && { after: sends('RESULT', earlier) }),
    before: begins('pay 10', earlier + 1),
  }),
  isolationOf('S', {
    ...(earlier > 0 && { after: sends('RESULT', earlier) }),
    before: receives(message),
  }),
  isolationOf('A', {
    after: earlier > 0 ? receives('RESULT', earlier) : receives(KEY),
    before: sends(message),
  }),
])

const paid = PAID_AFTER.flatMap((message, earlier): Domain[] => [
  crashOf('S', { after: begins('pay 10', earlier + 1), before: sends('RESULT', earlier + 1) }),
  isolationOf('S', { after: receives(message), before: sends('RESULT', earlier + 1) }),
  isolationOf('A', { after: sends(message), before: receives('RESULT', earlier + 1) }),
])

export const whatIf: WhatIf = {
  rounds: [UNTIL_REPLAY, { run: 'secure', ...UNTIL_REPLAY }],
  cases: [
    {
      id: 'no-key',
      situation: 'K, before it sends KEY',
      label: 'no key',
      effect: 'fails',
      title: 'A gets no key, and cannot call',
      text: 'Only K can issue a **conversation key** and a **ticket**. A asks in vain, and sends no call without them. Every new conversation depends on the key service.',
      domains: [silenceOf('K', { before: sends(KEY) })],
      when: [every('A: *', { result: 'fails: no key' })],
    },
    {
      id: 'key-service-restarts',
      situation: 'K, before it sends KEY',
      label: 'calls succeed',
      effect: 'succeeds',
      title: 'K issues the key after its restart',
      text: 'K needs only the secret keys that it shares with A and S, and those survive the restart. A asks until K answers.',
      domains: [restartOf('K', { before: sends(KEY) })],
      when: [SAME_FATES],
    },
    {
      id: 'key-service-not-needed',
      situation: 'K, after it sends KEY',
      label: 'not needed',
      effect: 'succeeds',
      title: 'The calls do not need K',
      text: 'S learns the conversation key from the **ticket** that A brings, and never asks K. Only a new conversation needs the key service.',
      domains: [anyFaultOf('K', { after: sends(KEY) })],
      when: [SAME_FATES],
      until: PAID,
    },
    {
      id: 'key-cut-off',
      situation: 'A, before KEY arrives',
      label: 'no key',
      effect: 'fails',
      title: 'A gets no key, and cannot call',
      text: 'A resends GET-KEY, but no answer from K gets through. Without a **conversation key** and a **ticket** it sends no call, so S pays nothing.',
      domains: [isolationOf('A', { before: receives(KEY) })],
      when: [every('A: *', { result: 'fails: no key' })],
    },
    {
      id: 'client-before-call',
      situation: 'A, before its first CALL',
      label: 'never sent',
      effect: 'fails',
      title: 'No call is sent',
      text: 'A crashes before its first CALL leaves. S pays nothing, and Eve has no call to replay.',
      domains: [erasureOf('A', { before: sends('CALL*') })],
      when: [{ never: PAID }, { never: UNTIL_REPLAY.to }],
    },
    {
      id: 'challenge-unanswered',
      situation: 'A, between its first CALL and RESPONSE',
      label: 'not paid',
      effect: 'fails',
      title: 'S never pays the call',
      text: 'S pays a first call only after a valid RESPONSE, and the crash erases A’s conversation key. Eve replays the CALL, but she has no valid ticket, so S rejects it.',
      domains: [erasureOf('A', { after: sends('CALL*'), before: sends(RESPONSE) })],
      when: [{ never: PAID }, every('Eve: *', { result: 'rejected: bad ticket' })],
      until: END,
    },
    {
      id: 'client-mid-conversation',
      situation: 'A, between RESPONSE and the last RESULT',
      label: 'paid once',
      effect: 'fails',
      title: 'S pays what A has sent, and nothing more',
      text: 'A’s crash ends the conversation, but cancels nothing: S pays once for each call that A has sent. S still remembers the last **sequence number**, so it does not pay for Eve’s replay.',
      domains: [erasureOf('A', { after: sends(RESPONSE), before: receives('RESULT', -1) })],
      when: [{ occurs: PAID }, NO_REPLAY_PAID],
      until: END,
    },
    {
      id: 'client-finished',
      situation: 'A, after the last RESULT',
      label: 'no change',
      effect: 'succeeds',
      title: 'S rejects the replay without A',
      text: 'A’s calls are complete. S remembers the conversation key and the last **sequence number**, so it needs no help from A to reject Eve’s replay.',
      domains: [anyFaultOf('A', { after: receives('RESULT', -1) })],
      when: [SAME_FATES],
      until: END,
    },
    {
      id: 'fails-unpaid',
      situation: 'A or S, too early for S to pay a call',
      label: 'fails, not paid',
      effect: 'fails',
      title: 'The call fails, and is not paid',
      text: 'A resends its CALL, gets no RESULT, and gives up. S has not paid this call, but A cannot know that. Encryption protects what a message says; it cannot make the message arrive.',
      domains: unpaid,
      when: [NO_ANSWER, NO_REPLAY_PAID],
    },
    {
      id: 'fails-paid',
      situation: 'A or S, just before a RESULT gets through',
      label: 'fails, but paid',
      effect: 'fails',
      title: 'The call fails, although S has paid',
      text: 'S pays, but no RESULT reaches A, which resends its CALL and gives up. As with any remote call, A cannot tell this from a call that never arrived.',
      domains: paid,
      when: [NO_ANSWER, { occurs: PAID }, NO_REPLAY_PAID],
    },
    {
      id: 'server-finished',
      situation: 'S, after the last RESULT',
      label: 'calls succeed',
      effect: 'succeeds',
      title: 'A’s calls are already complete',
      text: 'S has paid and answered every call, and the protocol needs no message to close a conversation. Eve’s replay never reaches S.',
      domains: [silenceOf('S', { after: LAST_RESULT })],
      when: [ANSWERED, every('Eve: *', { result: 'no effect' })],
    },
    {
      id: 'nothing-to-forget',
      situation: 'S, before CHALLENGE',
      label: 'calls succeed',
      effect: 'succeeds',
      title: 'S has no conversation to forget',
      text: 'S’s own secret key survives the restart, and it needs nothing else to read A’s ticket. A sends its CALL until S challenges it.',
      domains: [restartOf('S', { before: sends('CHALLENGE*') })],
      when: [SAME_FATES],
    },
    {
      id: 'second-challenge',
      situation: 'S, between CHALLENGE and the last RESULT',
      label: 'one call fails',
      effect: 'fails',
      title: 'A new nonce reveals the restart',
      text: 'S has forgotten the conversation, so it challenges A with a new nonce. A cannot tell whether S paid before the restart. It abandons that call rather than risk a second payment: **at-most-once** semantics.',
      domains: [restartOf('S', { after: sends('CHALLENGE*'), before: LAST_RESULT })],
      when: [decides('A abandons *second challenge*'), NO_REPLAY_PAID],
    },
    {
      id: 'replay-challenged',
      situation: 'S, after the last RESULT',
      label: 'replay rejected',
      effect: 'succeeds',
      title: 'The challenge stops the replay',
      text: 'The restart erases the last sequence number, so S cannot recognise Eve’s replay as old. It sends a CHALLENGE with a new **nonce**. Eve has no key to encrypt it, and S does not pay.',
      domains: [restartOf('S', { after: LAST_RESULT })],
      when: [ANSWERED, every('Eve: *', { result: 'rejected: wrong nonce' })],
      until: END,
    },
    {
      id: 'no-attack',
      situation: 'Eve, before her replay',
      label: 'no attack',
      effect: 'succeeds',
      title: 'No replay reaches S',
      text: 'Eve only listens while A calls, so the calls succeed with or without her. A and S cannot tell whether anyone is listening, and protect every call.',
      domains: [anyFaultOf('Eve')],
      when: [ANSWERED, { never: { kind: 'secureRejected' } }, NO_REPLAY_PAID],
    },
    {
      id: 'key-lost',
      situation: 'GET-KEY or KEY',
      label: 'asked again',
      effect: 'succeeds',
      title: 'A asks K again',
      text: 'No key arrives, so A times out and resends GET-KEY. K’s answer contains A’s **nonce**, which shows that the answer is not a replay.',
      domains: [lossOf(['GET-KEY*', KEY])],
      when: [SAME_FATES, decides('A resends GET-KEY*')],
    },
    {
      id: 'call-lost',
      situation: 'One CALL, CHALLENGE or RESPONSE',
      label: 'sent again',
      effect: 'succeeds',
      title: 'A sends the call again',
      text: 'No RESULT comes, so A times out and resends the CALL with the same **sequence number**. S has not paid this call yet, so it pays now, and only once.',
      domains: [lossOf(['CALL*', 'CHALLENGE*', RESPONSE])],
      when: [SAME_FATES, decides('A resends CALL*'), NO_REPLAY_PAID],
    },
    {
      id: 'result-lost',
      situation: 'One RESULT',
      label: 'paid once',
      effect: 'succeeds',
      title: 'S resends the result, and does not pay again',
      text: 'A resends its CALL. The **sequence number** shows S that it has paid already, so it only resends the stored RESULT. The same check stops both duplicates and replays.',
      domains: [lossOf('RESULT')],
      when: [SAME_FATES, decides('S resends its stored result*')],
    },
  ],
}
