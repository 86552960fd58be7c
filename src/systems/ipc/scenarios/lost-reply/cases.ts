import {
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
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  Domain,
  WhatIf,
  WrittenCase,
} from '../../../../scenario/document/schema/case-schema.ts'

const FILTERED = is('duplicateTable', 'kept')
const UNFILTERED = is('duplicateTable', 'off')
const NEVER_EXECUTED = metricIs('executions', '=', 0)
const EXECUTED = metricIs('executions', '>', 0)
const FAILS = every('A: *', { state: 'failed' })
const EXECUTES = begins('execute')
const LAST_REPLY = sends('REPLY*', -1)

const notFound = (id: string, situation: string, ...domains: Domain[]): WrittenCase => ({
  id,
  situation,
  label: 'never sent',
  effect: 'fails',
  title: 'A cannot find the server',
  text: 'A resends LOOKUP, hears nothing, and gives up. It has never sent ADD 5, so it knows that nothing was executed.',
  domains,
  when: [FAILS, NEVER_EXECUTED, decides('A gives up on LOOKUP*')],
})

const failsUnexecuted = (id: string, situation: string, ...domains: Domain[]): WrittenCase => ({
  id,
  situation,
  label: 'fails, not executed',
  effect: 'fails',
  title: 'The call fails, and is never executed',
  text: 'A resends, hears nothing, and gives up. S has executed nothing, but A sees only silence, as it would if S had executed the request and then failed.',
  domains,
  when: [FAILS, NEVER_EXECUTED, decides('A gives up on ADD*')],
})

const failsExecuted = (id: string, situation: string, ...domains: Domain[]): WrittenCase => ({
  id,
  situation,
  label: 'fails, but executed',
  effect: 'fails',
  title: 'The call fails, although S has executed it',
  text: 'A resends, hears nothing, and gives up. It cannot tell this from a request that never arrived. A failed call does not mean that nothing happened.',
  domains,
  when: [FAILS, EXECUTED, decides('A gives up on ADD*')],
  highlight: ['execute'],
})

export const whatIf: WhatIf = {
  rounds: [{}, { run: 'unfiltered' }],
  cases: [
    {
      id: 'client-before-request',
      situation: 'A, before its request',
      label: 'never executed',
      effect: 'fails',
      title: 'The request is never sent',
      text: 'A crashes before its request leaves. S executes nothing, and the balance stays at 100.',
      domains: [erasureOf('A', { before: sends('ADD*') })],
      when: [FAILS, NEVER_EXECUTED],
    },
    {
      id: 'orphan',
      situation: 'A, after its request',
      label: 'executed anyway',
      effect: 'fails',
      title: 'S executes the request, but A never learns the result',
      text: 'The client’s crash does not take its request back: S executes it, and the balance stays changed. If the caller crashes before S has finished, that work is called an **orphan**.',
      domains: [erasureOf('A', { after: sends('ADD*') })],
      when: [FAILS, EXECUTED],
    },
    notFound(
      'server-down',
      'S, before it answers LOOKUP',
      crashOf('S', { before: sends('FOUND') }),
    ),
    notFound(
      'lookup-cut-off',
      'Either one, during the lookup',
      isolationOf('S', { before: sends('FOUND') }),
      isolationOf('A', { before: receives('FOUND') }),
    ),
    failsUnexecuted(
      'server-crashes-first',
      'S, before it executes the request',
      crashOf('S', { after: sends('FOUND'), before: EXECUTES }),
    ),
    failsUnexecuted(
      'request-cut-off',
      'Either one, before the request gets through',
      isolationOf('S', { after: sends('FOUND'), before: receives('ADD*') }),
      isolationOf('A', { after: receives('FOUND'), before: sends('ADD*') }),
    ),
    {
      ...failsExecuted(
        'server-crashes-later',
        'S, after it executes, before its last reply',
        crashOf('S', { after: EXECUTES, before: LAST_REPLY }),
      ),
      text: 'A resends, hears nothing, and gives up. It cannot tell this from a request that never arrived. Here the crash erases the update, which was only in memory, but A cannot count on that.',
    },
    failsExecuted(
      'reply-cut-off',
      'Either one, before a reply gets through',
      isolationOf('S', { after: receives('ADD*'), before: LAST_REPLY }),
      isolationOf('A', { after: sends('ADD*') }),
    ),
    {
      id: 'server-restarts-early',
      situation: 'S, before the request arrives',
      label: 'no change',
      effect: 'succeeds',
      title: 'The restart changes nothing',
      text: 'S has not seen the request yet, so the restart erases nothing about it. The request reaches the restarted server, and is executed as often as without the restart.',
      domains: [restartOf('S', { before: receives('ADD*') })],
      when: [SAME_FATES],
    },
    {
      id: 'refused',
      situation: 'S, between receiving and executing the request',
      label: 'refused',
      effect: 'fails',
      title: 'S refuses the retransmission',
      text: 'The filter on disk shows that #1 arrived, but holds no reply. S cannot tell whether it executed the request, so it refuses rather than risk a second execution. **At-most-once** semantics allows a request never to be executed.',
      domains: [restartOf('S', { after: receives('ADD*'), before: EXECUTES })],
      when: [FILTERED, FAILS, decides('S refuses*')],
    },
    {
      id: 'unfiltered-restart',
      situation: 'S, before its last reply',
      label: 'executed again',
      effect: 'harms',
      title: 'The request is executed more than once',
      text: 'A resends until a reply arrives. Without a filter, S cannot tell a retransmission from a new request: **at-least-once** semantics. The restart erases any earlier update, so the balance counts only the executions after it.',
      domains: [restartOf('S', { after: receives('ADD*'), before: LAST_REPLY })],
      when: [UNFILTERED, metricIs('executions', '>', 1)],
      highlight: ['S: Executions'],
    },
    {
      id: 'update-lost',
      situation: 'S, after computing the reply that A receives',
      label: 'update lost',
      effect: 'harms',
      title: 'A gets its reply, but the update is lost',
      text: 'The reply reaches A, but the balance was only in memory, so the crash erases the update. **Exactly-once** needs the update and a record of the request written to disk in one atomic step.',
      domains: [restartOf('S', { after: EXECUTES }), crashOf('S', { after: LAST_REPLY })],
      when: [every('A: *', { state: 'done', result: '*the update is lost' })],
      highlight: ['S: Balance'],
    },
    {
      id: 'reply-on-its-way',
      situation: 'S, after the last reply',
      label: 'no change',
      effect: 'succeeds',
      title: 'The partition changes nothing',
      text: 'The reply has already left S, and still reaches A. The call needs nothing more from the network.',
      domains: [isolationOf('S', { after: LAST_REPLY })],
      when: [SAME_FATES],
    },
    lostRequest(lossOf(['LOOKUP', 'ADD*'])),
    { ...lostReply(lossOf('REPLY*')), when: [FILTERED, ...lostReply().when] },
    {
      id: 'executed-again',
      situation: 'A reply, without a filter',
      label: 'executed again',
      effect: 'harms',
      title: 'S executes the request a third time',
      text: 'Without a duplicate filter, each lost reply leads to another retransmission and another execution. **At-least-once** semantics sets no upper limit.',
      domains: [lossOf('REPLY*')],
      when: [UNFILTERED, metricIs('executions', '=', 3)],
    },
    {
      id: 'lookup-answer-lost',
      situation: 'The answer to the lookup',
      label: 'asked again',
      effect: 'succeeds',
      title: 'A looks for the server again',
      text: 'A times out and resends LOOKUP. Looking up a server changes nothing, so it is **idempotent**: S simply answers again, and needs no duplicate filter for it.',
      domains: [lossOf('FOUND')],
      when: [SAME_FATES, decides('A resends LOOKUP*')],
      highlight: ['lost'],
    },
  ],
}
