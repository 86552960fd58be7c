import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const add = (ms: number): Intervention => call(ms, 'A', 'add 5')
const lose = (frame: string): Intervention => fault(0, 'lose', `A.client/${frame}`)
const delay = (ms: number, frame: string): Intervention => ({
  ...fault(0, 'delay', `A.client/${frame}`),
  amount: ms * 1000,
})

const ON_DISK = 'S keeps the balance on disk, and its filter too.'
const IN_MEMORY = 'S keeps the balance on disk, but its filter only in memory.'
const run = (given: string, parameters: object, ...interventions: Intervention[]) => ({
  given,
  overrides: { storage: 'disk', ...parameters },
  interventions,
})
/** In the lesson's workload, the first reply is always lost. By hand, it is not. */
const BY_HAND = { byHand: 'on' }
const VOLATILE = { duplicateTable: 'volatile' }
const CHECKED = { ...VOLATILE, binding: 'checked' }
const CHECKS = `${IN_MEMORY} It checks the boot number of each request.`
const ANSWERS = 'S answers a request unless it knows that the call is over.'
const LATEST_ONLY = `The filter holds the client’s highest sequence number, and the reply to that request. ${ANSWERS}`
const ALIKE = { given: ON_DISK, picture: { from: { kind: 'sendOpen', entity: '*/send1' } } }
const ARRIVES = '{message} from {sender} is about to reach {machine}'
const request = (nth: number) => ({ machine: 'S', at: { receives: 'ADD*', nth } })

const onRequest: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: ARRIVES,
  question: 'What does S do?',
  withinMs: 2,
  choices: [
    { text: 'It executes the request', when: [{ kind: 'executed', by: 'server' }] },
    { text: 'It only resends a saved reply', when: [decision('resends its stored reply')] },
    { text: 'It refuses with a NACK', when: [{ message: 'NACK*' }] },
    { text: 'It drops the request, and sends nothing', when: [decision('drops *')] },
  ],
  situations: [
    {
      id: 'first-copy-lost',
      ...request(1),
      ...run(ON_DISK, {}, lose('send1/SEND.1')),
      because: 'For A this is a retransmission, but it is the first copy that S sees.',
    },
    {
      id: 'same-amount-again',
      ...request(3),
      ...run(ON_DISK, { requests: 2 }),
      because: 'The filter compares sequence numbers, not contents, and #2 is new.',
    },
    {
      id: 'copy-after-return',
      ...request(3),
      ...run(`${ON_DISK} A does not acknowledge replies.`, {}, delay(130, 'send1/SEND.2')),
      because: 'A’s call has returned, but S cannot know that.',
    },
    {
      id: 'copy-after-next-call',
      rule: 'filter',
      ...request(4),
      ...run(LATEST_ONLY, { requests: 2 }, delay(130, 'send1/SEND.2')),
      reason: 'S **drops ADD 5 (#1)**, because its filter already has a higher number.',
      because: 'A has sent #2, so it no longer waits for a reply to #1.',
    },
    {
      id: 'filter-survives',
      ...request(2),
      ...run(ON_DISK, {}, fault(50, 'reboot', 'S')),
      because: 'The filter is on disk, so the restart has not erased #1 and its reply.',
    },
    {
      id: 'no-reply-saved',
      ...request(2),
      ...run(
        `${ON_DISK} It promises at-most-once semantics. ${ANSWERS}`,
        {},
        fault(3.4, 'reboot', 'S'),
      ),
      because:
        'The filter has #1, but no reply. S cannot tell whether it executed #1 before the crash, and must not risk a second execution.',
    },
    {
      id: 'entry-expired',
      ...request(2),
      ...run('S keeps a filter entry for 50 ms, and A retransmits after 100 ms.', {
        alienRetentionMs: 50,
      }),
      because: 'The entry for #1 has expired. It should outlive the client’s last retry.',
    },
    {
      id: 'client-restarted',
      rule: 'start-over',
      ...request(2),
      ...run(
        `${ON_DISK} A client gets a new identifier whenever it restarts.`,
        BY_HAND,
        ...[add(1), fault(20, 'reboot', 'A'), add(40)],
      ),
      reason:
        'S **executes ADD 5 (#1)**, because its filter has no entry for this client identifier.',
      because: 'The filter’s #1 belongs to A’s old identifier, so this is a new request.',
    },
    {
      id: 'old-boot-number',
      ...request(1),
      ...run(`${CHECKS} ${ANSWERS}`, CHECKED, lose('send1/SEND.1'), fault(50, 'reboot', 'S')),
      because:
        'The request is for boot 1, and S is in boot 2. S has never executed it, but cannot know that after its restart.',
    },
  ],
}

const RETURNS = { kind: 'sendClose', where: { result: 'replied' } }
const NUMBERED = 'A reply carries the sequence number of the request that it answers.'

const onReply: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: ARRIVES,
  question: 'What does A do?',
  withinMs: 1,
  choices: [
    { text: 'Its call returns 105', when: [RETURNS] },
    { text: 'It drops the reply, and goes on waiting', when: [decision('drops *'), not(RETURNS)] },
  ],
  situations: [
    {
      id: 'reply-after-timeout',
      machine: 'A',
      at: { receives: 'REPLY*' },
      ...run(NUMBERED, {}, delay(130, 'send1/REPLY.2'), lose('send1/SEND.3')),
      because:
        'A still waits for #1. All copies of a request have the same number, so the reply to any of them will do.',
    },
    {
      id: 'reply-to-earlier-call',
      machine: 'A',
      at: { receives: 'REPLY*', nth: 2 },
      ...run(NUMBERED, { requests: 2 }, delay(140, 'send1/REPLY.2'), lose('send2/SEND.1')),
      because: 'This reply answers #1, and A now waits for #2.',
    },
  ],
}

const timeout = (nth: number) => ({
  machine: 'A',
  at: { kind: 'timerEnd', entity: 'A.client/send1/*', where: { outcome: 'fired' }, nth },
})
const TWO_RETRIES = 'A retransmits a request at most twice.'

const onTimeout: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: 'A’s timer is about to expire',
  question: 'What does A do?',
  withinMs: 1,
  choices: [
    { text: 'It sends ADD 5 again, as #1', when: [follows('retransmit')] },
    { text: 'It sends ADD 5 again, as #2', when: [follows('call')] },
    { text: 'It reports that the call has failed', when: [follows('fail')] },
  ],
  situations: [
    {
      id: 'one-retry-left',
      ...timeout(2),
      ...run(TWO_RETRIES, { retriesMax: 2 }, fault(50, 'crash', 'S')),
      because:
        'A cannot see that S is down, and has one retry left. A retransmission keeps its number, so that S could recognise it.',
    },
    {
      id: 'no-retry-left',
      ...timeout(3),
      ...run(TWO_RETRIES, { retriesMax: 2 }, lose('send1/SEND.2'), lose('send1/REPLY.2')),
      because: 'A has used both retries. S has executed the request, but A cannot know that.',
    },
  ],
}

const executions = (count: number) => metricIs('executions', '=', count)
const RETURNED = { ...RETURNS, entity: '*/send1' }

const ending: EndingQuestion = {
  ...ALIKE,
  kind: 'ending',
  question: 'How does A’s call end?',
  choices: [
    { text: 'It returns, after one execution', when: [{ occurs: RETURNED }, executions(1)] },
    { text: 'It returns, after two executions', when: [{ occurs: RETURNED }, executions(2)] },
    { text: 'It fails, after no execution', when: [{ never: RETURNED }, executions(0)] },
    { text: 'It fails, after one execution', when: [{ never: RETURNED }, executions(1)] },
  ],
  situations: [
    {
      id: 'crash-before-executing',
      rule: 'fail',
      ...run(ON_DISK, {}),
      fault: fault(3.4, 'crash', 'S'),
      because:
        'S has received the request, but crashes before it executes it. A retransmits in vain, and gives up without knowing whether 5 was added.',
    },
    {
      id: 'cut-off-with-request',
      rule: 'fail',
      ...run(ON_DISK, BY_HAND, add(1)),
      fault: fault(4.4, 'isolate', 'S'),
      because:
        'S already has the request, and needs no network to execute it. Its reply cannot reach A, which gives up. A failed call does not mean that nothing happened.',
    },
    {
      id: 'restart-before-executing',
      rule: 'execute',
      ...run(IN_MEMORY, { ...BY_HAND, ...VOLATILE }, add(1)),
      fault: fault(4.4, 'reboot', 'S'),
      because:
        'The restart erases the request before S has executed it. S takes A’s retransmission for a new request, and that is the only execution.',
    },
    {
      id: 'restart-after-executing',
      rule: 'execute',
      ...run(IN_MEMORY, VOLATILE),
      fault: fault(50, 'reboot', 'S'),
      because:
        'The balance of 105 survives the restart, but the filter does not. S takes A’s retransmission for a new request, and the balance becomes 110.',
    },
    {
      id: 'restart-with-boot-number',
      rule: 'boot-number',
      ...run(CHECKS, CHECKED),
      fault: fault(50, 'reboot', 'S'),
      because:
        'S has executed the request in boot 1, and refuses its retransmission in boot 2. The call fails, but 5 is not added twice.',
    },
    {
      id: 'retransmission-lost',
      rule: 'execute',
      ...run('S has no duplicate filter. A retransmits up to five times.', {
        duplicateTable: 'off',
      }),
      fault: fault(102.848126, 'lose', 'A.client/send1/SEND.2'),
      because:
        'A sends three copies, and two of them reach S. Without a filter, S executes each one that arrives, so the balance becomes 110.',
    },
  ],
}

export const practice: Practice = [onRequest, onReply, onTimeout, ending]
