import {
  answer,
  atMost,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { failedSends, OTHER_OUTCOMES } from '../shared.ts'

const ANSWERED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const EXECUTED_AGAIN = { kind: 'executed', entity: 'A.client/send1', where: { executions: 2 } }
const FILTERED = isNot('duplicateTable', 'off')
const ONE_ADD = { operation: 'not', lossPercent: 0, requests: 1 }
const EXECUTED = { kind: 'executed', entity: 'A.client/send1' }
const LOST = { kind: 'lost', entity: 'A.client/send1/REPLY.1' }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }

export const lesson: Lesson = {
  story: [
    step('problem', 'How many times does a call execute?', {
      at: { ms: 0 },
      text: 'A local call executes once. In a **remote procedure call** (RPC), the request or the reply can be lost.\n\nClient A wants to raise the balance on server S from 100 to 105.',
      highlight: ['A', 'S: Balance'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('bound', 'The client finds the server', {
      at: { kind: 'sendClose', entity: 'A.client/getpid1', where: { result: 'replied' } },
      text: 'A broadcasts a LOOKUP for the account service, and S answers FOUND. This is **binding**: A now knows where to send its request.',
      highlight: ['LOOKUP', 'FOUND'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('executed', 'The server executes the request', {
      at: { kind: 'executed', entity: 'A.client/send1' },
      text: 'A sends its request, with **sequence number** #1, and blocks. S executes it, and the balance becomes 105.\n\nA will not know that until the reply arrives.',
      highlight: ['* (#1)', 'execute', 'S: Balance'],
      look: ['S.server'],
      layer: 'message',
    }),
    step('lost', 'The reply is lost', {
      at: { kind: 'lost', entity: 'A.client/send1/REPLY.1', where: { reason: 'intervention' } },
      text: 'The REPLY never reaches A, which stays blocked.\n\nTo A, a lost reply looks the same as a lost request or a crashed server. It cannot tell whether S executed the request.',
      highlight: ['lost', 'blocked in Send'],
      look: ['A.client/send1/REPLY.1', 'A.client'],
      layer: 'frame',
    }),
    step('again', 'The client times out and retransmits', {
      at: { kind: 'packetOut', entity: 'A.client/send1/SEND.2' },
      text: 'After a **timeout** of {switch:retransmitMs}, A sends request #1 again.',
      highlight: ['timeout', '* (#1)'],
      look: ['A.client/send1/timer1', 'A.client'],
      layer: 'message',
      ask: 'unfiltered',
    }),
    step('duplicate', 'The server filters the duplicate', {
      at: { kind: 'duplicate', entity: 'A.client/send1/SEND.2' },
      when: [FILTERED],
      text: 'In this run S has a **duplicate filter**, which holds each client’s latest sequence number and reply. (V calls an entry an alien.)\n\nS finds #1 there, so it resends the saved reply and executes nothing.',
      highlight: ['duplicate', 'S: Duplicate filter'],
      look: ['S.server', 'A.client/send1/SEND.2'],
      layer: 'packet',
    }),
    step('duplicate-forgotten', 'The server executes the request again', {
      at: EXECUTED_AGAIN,
      when: [is('duplicateTable', 'off')],
      text: 'Without a duplicate filter, S cannot tell a retransmission from a new request. Retrying until a reply arrives gives **at-least-once** semantics.',
      highlight: ['execute again', 'S: Balance'],
      look: ['S.server', 'A.client/send1/SEND.2'],
      layer: 'packet',
    }),
    step('expired', 'The filter entry expired too soon', {
      at: EXECUTED_AGAIN,
      when: [FILTERED, atMost('alienRetentionMs', 90)],
      text: 'S kept its entry for only {switch:alienRetentionMs}, so it executes the retransmission as a new request. An entry must outlive the client’s last retry.',
      highlight: ['execute again', 'S: Balance'],
      look: ['S.server'],
      layer: 'packet',
    }),
    step('answered', 'The reply gets through', {
      at: ANSWERED,
      when: [is('operation', 'not')],
      text: 'A receives a REPLY, and its call returns. Executions of the request: **{metric:executions}**.\n\nA server that answers every duplicate with the saved reply provides **at-most-once** semantics.',
      highlight: ['REPLY*', 'A: Result', 'S: Balance'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('answered-idempotent', 'An idempotent request is safe to repeat', {
      at: ANSWERED,
      when: [is('operation', 'idempotent')],
      text: 'Executions of the request: **{metric:executions}**. The balance is 105 however many there are, because SET is **idempotent**. It needs no duplicate filter.',
      highlight: ['REPLY*', 'A: Result', 'S: Balance'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('crash', 'What if the server crashes?', {
      at: ANSWERED,
      text: 'A crash erases everything that S holds in memory.',
      highlight: ['S'],
      look: ['S.server'],
      layer: 'transaction',
      ask: 'rebooted',
    }),
  ],
  predictions: [
    {
      id: 'unfiltered',
      question:
        'Suppose S kept no record of earlier requests. What would the second ADD 5 do to the balance?',
      overrides: { ...ONE_ADD, duplicateTable: 'off' },
      premise: [{ occurs: { ...LOST, after: EXECUTED } }, is('duplicateTable', 'off')],
      reveal: { from: LOST, to: RETURNED, highlight: ['execute again', 'S: Balance'] },
      metric: 'executions',
      choices: [
        answer('Nothing: it stays at 105', '=', 1),
        answer('It rises to 110', '=', 2),
        answer('It keeps rising', '>', 2),
      ],
      because:
        'S takes the retransmission for a new request and executes it again. Retransmission alone gives **at-least-once** semantics. That is safe only for an **idempotent** request, such as SET 105, which has the same effect when repeated.',
    },
    {
      id: 'rebooted',
      question:
        'The duplicate filter is in memory. S executes ADD 5, the reply is lost, and S reboots before A retransmits. How many times is the request executed?',
      overrides: { ...ONE_ADD, duplicateTable: 'volatile', binding: 'unchecked' },
      interventions: [{ time: 12_000_000, action: 'reboot', target: 'S' }],
      premise: [
        { occurs: { kind: 'reboot', after: LOST } },
        {
          occurs: { kind: 'packetOut', entity: 'A.client/send1/SEND.2', after: { kind: 'reboot' } },
        },
      ],
      reveal: { from: EXECUTED, to: RETURNED, highlight: ['execute', 'restart', 'execute again'] },
      metric: 'executions',
      choices: [
        answer('Never', '=', 0),
        answer('Once: S recognises the duplicate', '=', 1),
        answer('Twice: the retransmission looks new', '=', 2),
      ],
      because:
        'The crash erased the filter, so S executes #1 again. The balance reads 105 only because the crash also reset it to 100; on disk it would reach 110.',
    },
  ],
  invariants: ['executed-at-most-once', 'requests-finish'],
  suggestions: [
    {
      label: 'Turn the duplicate filter off',
      set: { duplicateTable: 'off' },
      when: [isNot('duplicateTable', 'off')],
    },
    {
      label: 'Make the request idempotent',
      set: { operation: 'idempotent' },
      when: [is('duplicateTable', 'off'), is('operation', 'not')],
    },
    { label: 'Crash S after it executes', action: 'crash', target: 'S', at: LOST },
  ],
  outcomes: [
    outcome('A request is executed more than once', {
      when: [metricIs('executions', '>', 1)],
      text: 'A copy arrives when S has no filter entry for it, so S executes it again. Only an **idempotent** operation is safe in this case.',
    }),
    ...failedSends('A.client/send*'),
    ...OTHER_OUTCOMES.map(({ when, title, text }) => ({ when, title, text })),
  ],
  takeaway: {
    text: 'Retransmission gives **at-least-once** semantics, which suits idempotent requests. A duplicate filter gives **at-most-once**, as long as it remembers. **Exactly-once** needs the filter entry and the update stored in one atomic step.',
    today:
      'Idempotency keys in payment APIs, the NFS reply cache, and Kafka’s idempotent producer.',
    omits: 'Stubs, marshalling, and the cost of writing the filter to disk.',
    next: 'slow-or-dead',
  },
  challenges: [
    {
      id: 'execute-twice',
      goal: 'Execute the request twice by dropping one message.',
      hint: 'The first reply is already lost. The server keeps its duplicate-filter entry for 150 ms, and the client retransmits every 100 ms.',
      set: { alienRetentionMs: 150 },
      budget: { faults: 1, actions: ['lose'] },
      metWhen: [metricIs('executions', '>=', 2)],
    },
  ],
}
