import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atMost,
  fault,
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const ANSWERED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const EXECUTED_AGAIN = { kind: 'executed', entity: 'A.client/send1', where: { executions: 2 } }
const FILTERED = isNot('duplicateTable', 'off')
const CALLED = { kind: 'sendOpen', entity: 'A.client/send1' }
const REBOOT = [{ time: 12e6, action: 'reboot', target: 'S' }] as const
const BALANCE_ON_DISK = { duplicateTable: 'volatile', storage: 'disk' }
const S_REBOOTS = { kind: 'reboot', entity: 'S' }
const LOST = { kind: 'lost', entity: 'A.client/send1/REPLY.1' }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }
const EXECUTED = { kind: 'executed', entity: 'A.client/send1' }
const SENT = { kind: 'packetOut', entity: 'A.client/send1/SEND.1' }
const REPLIED = { kind: 'packetOut', entity: 'A.client/send1/REPLY.1' }
const SENT_AGAIN = { kind: 'packetOut', entity: 'A.client/send1/SEND.2' }
const TIMED_OUT = { kind: 'timerEnd', where: { outcome: 'fired' } }
const RECOGNIZED = { kind: 'duplicate', entity: 'A.client/send1/SEND.2' }
const ARRIVED_AGAIN = { kind: 'packetIn', entity: 'A.client/send1/SEND.2' }

export const lesson: Lesson = {
  runs: [
    run('unfiltered', 'Without a filter: at least once', { overrides: { duplicateTable: 'off' } }),
    run('reply-lost', 'Run 1: the reply is lost', { overrides: { duplicateTable: 'off' } }),
    run('request-lost', 'Run 2: the request is lost; A sees the same', {
      overrides: { duplicateTable: 'off' },
      interventions: [fault(0, 'lose', SENT.entity)],
    }),
    run('filtered', 'With a duplicate filter: at most once'),
    run('rebooted', 'The filter is in memory', {
      overrides: { duplicateTable: 'volatile' },
      interventions: REBOOT,
    }),
    run('unchecked', 'Balance on disk; binding not checked', {
      overrides: BALANCE_ON_DISK,
      interventions: REBOOT,
    }),
    run('checked', 'Balance on disk; binding checked', {
      overrides: { ...BALANCE_ON_DISK, binding: 'checked' },
      interventions: REBOOT,
    }),
    run('rules', 'One call, rule by rule'),
  ],
  story: [
    step('problem', 'How many times does a call execute?', {
      aliases: ['bound'],
      from: CALLED,
      at: { kind: 'received', entity: 'A.client/send1' },
      text: 'A local call executes once. In a **remote procedure call** (RPC), the request or the reply can be lost.\n\nClient A asks server S to add 5 to a balance of 100.',
      ties: [{ sentence: 'Client A asks', at: SENT, highlight: ['S: Balance'] }],
      keywords: { request: 'ADD*' },
      run: 'unfiltered',
    }),
    step('executed', 'The server executes the request', {
      from: CALLED,
      at: EXECUTED,
      text: 'The request carries **sequence number** #1. S executes it, and the balance becomes 105.\n\nA will not know that until the reply arrives. The count beside S is only for us to see; S does not keep it.',
      ties: [{ sentence: 'S executes it', at: EXECUTED, highlight: ['execute', 'S: Balance'] }],
      keywords: { request: 'ADD*' },
      run: 'unfiltered',
    }),
    step('lost', 'A cannot tell which message was lost', {
      aliases: ['frames'],
      from: CALLED,
      at: TIMED_OUT,
      text: 'In run 1, S sends its REPLY with the new balance of 105. The reply never reaches A.\n\nIn run 2, the request is lost instead, so the balance is still 100.\n\nA hears nothing in either run, just as if S had crashed. At its timeout, it cannot tell whether S executed the request.',
      note: 'A must do the same in both runs, and also if S has crashed. If it gives up, the request of run 2 is never executed. If it sends the request again, S receives it twice in run 1.\n\nCould acknowledgements make both sides certain? This is the **two generals problem**. Any message between two generals may be lost. Neither may attack alone, and both must attack if nothing is lost. The second general learns of the plan only from a message.\n\nSuppose that a protocol solves this. Of its runs in which both attack, take one with the fewest delivered messages. Now let the last of these be lost, and let nothing arrive later. Its sender sees no difference, and still attacks, so the other general must attack too. But that run has one delivered message fewer, which is a contradiction. So no number of acknowledgements is enough.',
      show: { cards: false },
      compare: {
        run: 'request-lost',
        from: CALLED,
        at: TIMED_OUT,
        highlight: ['timeout'],
        place: 'below',
      },
      ties: [
        { sentence: 'In run 1', at: REPLIED, highlight: ['REPLY*'] },
        { sentence: 'The reply never', at: LOST, highlight: ['lost'] },
        { sentence: 'A hears', at: TIMED_OUT, highlight: ['timeout'] },
      ],
      keywords: { REPLY: 'REPLY*', 'never reaches': 'lost', timeout: 'timeout' },
      run: 'reply-lost',
    }),
    step('again', 'The client times out and retransmits', {
      historyFrom: CALLED,
      from: LOST,
      at: ARRIVED_AGAIN,
      text: 'We follow the run with the lost reply. After {switch:retransmitMs}, the **timeout** expires, and A sends request #1 again. S keeps no record of earlier requests.',
      note: 'An operation is idempotent if executing it twice has the same effect as executing it once. Reading a block is idempotent, and so is writing given data to a given block. Appending to a file and adding to a balance are not.\n\nAt-least-once is a promise only about calls that return. If A finally gives up, its request may have been executed several times, once, or never.',
      keywords: { timeout: 'timeout', 'request #1': 'ADD*' },
      highlight: ['timeout'],
      ask: 'unfiltered',
    }),
    step('duplicate', 'The server filters the duplicate', {
      historyFrom: CALLED,
      from: SENT_AGAIN,
      at: RECOGNIZED,
      when: [FILTERED],
      text: 'Now S keeps a **duplicate filter** on disk. It holds each client’s latest sequence number and reply.\n\nS finds #1 there, so it executes nothing. The balance is unchanged.',
      note: 'S cannot recognize a duplicate by its contents, because A might really want to add 5 twice. So a new request gets a new number, and a retransmission keeps the old one.\n\nS saves the reply as well, because A is still waiting for it. One entry per client is enough: A has only one call outstanding, so request #2 shows that it no longer needs reply #1.',
      ties: [{ sentence: 'S finds #1', at: RECOGNIZED, highlight: ['duplicate'] }],
      keywords: { '#1': 'ADD*' },
      highlight: ['S: Duplicate filter'],
    }),
    step('duplicate-forgotten', 'The server executes the request again', {
      historyFrom: CALLED,
      from: SENT_AGAIN,
      at: EXECUTED_AGAIN,
      when: [is('duplicateTable', 'off')],
      text: 'Without a duplicate filter, S cannot tell a retransmission from a new request. Retrying until a reply arrives gives **at-least-once** semantics.',
      highlight: ['execute again', 'S: Balance'],
    }),
    step('expired', 'The filter entry expired too soon', {
      historyFrom: CALLED,
      from: SENT_AGAIN,
      at: EXECUTED_AGAIN,
      when: [FILTERED, atMost('alienRetentionMs', 90)],
      text: 'S kept its entry for only {switch:alienRetentionMs}, so it executes the retransmission as a new request. An entry must outlive the client’s last retry.',
      highlight: ['execute again', 'S: Balance'],
    }),
    step('answered', 'The reply gets through', {
      from: CALLED,
      at: ANSWERED,
      when: [is('operation', 'not')],
      text: 'S sends another REPLY. A receives it, and its call returns.\n\nA server that answers every duplicate with the saved reply provides **at-most-once** semantics.',
      ties: [{ sentence: 'A receives', at: ANSWERED, highlight: ['A: Result', 'S: Balance'] }],
      keywords: { REPLY: 'REPLY*' },
      invariants: ['executed-at-most-once'],
    }),
    step('answered-idempotent', 'An idempotent request is safe to repeat', {
      from: CALLED,
      at: ANSWERED,
      when: [is('operation', 'idempotent')],
      assumes: [is('opening', 100)],
      text: 'The number of executions is **{metric:executions}**. The balance is 105 however many there are, because SET is **idempotent**. Without a filter, a late copy could still overwrite a newer value.',
      highlight: ['A: Result', 'S: Balance'],
    }),
    step('crash', 'What if the server crashes?', {
      historyFrom: CALLED,
      from: LOST,
      at: TIMED_OUT,
      text: 'This time S keeps its filter in memory, like the balance. It crashes, and restarts with a balance of 100. A times out, and will send #1 again.',
      note: 'The right balance is an accident: the crash erased the first update together with the record of it. An effect that outlives a crash, such as a disk write or a payment, would have happened twice.\n\nWriting the filter to disk separately does not give exactly-once semantics. If S writes it before the update, a crash between the two loses the update. If S writes it afterwards, a crash between them lets the update be repeated.',
      // S’s card would give the answer away.
      show: { cards: false },
      highlight: ['crashed'],
      suggestions: [{ label: 'Keep the filter on disk', set: { duplicateTable: 'kept' } }],
      ask: 'rebooted',
    }),
    step('binding', 'A restarted server can refuse the call', {
      run: 'checked',
      historyFrom: CALLED,
      from: SENT_AGAIN,
      at: RETURNED,
      text: 'Now the balance is on disk, but the filter is in memory. Each restart raises S’s **boot number**. A learns it by **binding** to S, and sends it with each request.\n\nS is in boot 2, so it answers the retransmission with a refusal (NACK).\n\nThe call fails, and A cannot tell whether it ran. But S has added 5 only once. Without the check, it does so twice.',
      show: { cards: false },
      compare: {
        run: 'unchecked',
        from: CALLED,
        at: RETURNED,
        highlight: ['execute again'],
        place: 'below',
      },
      note: 'The boot number counts S’s restarts, so it needs only one disk write for each of them. A request that carries an older number may have been executed before the crash, so S refuses it. This keeps at-most-once semantics without a disk write for each call.\n\nWhy is a failed call better? A now knows that the outcome is uncertain, and can check before it tries again. The deposit has in fact been made, and the balance is 105. Without the refusal, A is told of success after two executions have added 10.',
      ties: [
        { sentence: 'S is in', at: ARRIVED_AGAIN, highlight: ['boot 2'] },
        { sentence: 'The call fails', at: RETURNED, highlight: ['call fails'] },
      ],
      keywords: { retransmission: 'ADD*', 'call fails': 'call fails' },
      suggestions: [],
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: CALLED,
      at: RETURNED,
      figures: ['protocol-rules'],
      text: 'The filter is on disk again, and S checks no binding. A call is executed at most once, despite crashes and lost or repeated messages. This assumes that S checks and updates its filter in one step, and that no copy of a request arrives after its entry has expired. A failed call may have been executed.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'unfiltered',
      question: 'What result does A’s call return?',
      run: 'unfiltered',
      reveal: {
        to: RETURNED,
        ties: [
          { sentence: 'S takes', at: EXECUTED_AGAIN, highlight: ['execute again', 'S: Balance'] },
        ],
        keywords: { retransmission: 'ADD*', 'executes it again': 'execute again' },
      },
      metric: 'returnedBalance',
      choices: [
        answer(
          '105',
          '=',
          105,
          'The sequence number helps only if S remembers which numbers it has already executed.',
        ),
        answer('110', '=', 110),
        answer(
          'An error',
          '=',
          'none',
          'S cannot refuse the copy as a repeat, because it has no record of the first.',
        ),
      ],
      because:
        'S takes the retransmission for a new request and executes it again: **at-least-once** semantics.\n\nThat is safe only for an **idempotent** request, such as “set the balance to 105”.',
    },
    {
      id: 'rebooted',
      question: 'What does S do with this copy?',
      run: 'rebooted',
      reveal: {
        to: RETURNED,
        show: { cards: true },
        ties: [
          {
            sentence: 'The crash erased',
            at: EXECUTED_AGAIN,
            highlight: ['execute again', 'S: Executions'],
          },
        ],
        keywords: { 'executes #1 again': 'execute again' },
      },
      metric: 'lastRequestFate',
      choices: [
        answer('It executes #1 again', '=', 'executed'),
        answer(
          'It resends the saved reply',
          '=',
          'filtered',
          'The saved reply was in the filter, which the crash has erased.',
        ),
        answer(
          'It refuses #1 as too old',
          '=',
          'refused',
          'Nothing in the copy tells S that it was first sent before the crash.',
        ),
      ],
      because:
        'The crash erased the filter, so S executes #1 again.\n\nThe result is 105 only because the crash also reset the balance. A balance on disk would be 110.',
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
      notBefore: 'duplicate',
      set: { operation: 'idempotent' },
      when: [is('duplicateTable', 'off'), is('operation', 'not')],
    },
    { label: 'Crash S after it executes', action: 'crash', target: 'S', at: LOST },
  ],
  outcomes: [
    outcome('Executing the request again does no harm', {
      when: [is('operation', 'idempotent'), metricIs('executions', '>', 1), { occurs: ANSWERED }],
      highlight: ['execute again', 'S: Balance'],
      text: 'S executes the retransmission too, but a second SET 105 leaves the balance at 105. An **idempotent** request is safe to repeat, unless another write comes between the copies.',
    }),
    outcome('A request is executed more than once', {
      when: [metricIs('executions', '>', 1)],
      text: 'A copy arrives when S has no filter entry for it, so S executes it again. Only an **idempotent** operation is safe in this case.',
    }),

    outcome('The filter survives the reboot, but the balance does not', {
      when: [
        is('requests', 1),
        is('storage', 'memory'),
        { occurs: { kind: 'duplicate', after: S_REBOOTS } },
        { never: { kind: 'executed', after: S_REBOOTS } },
        metricIs('executions', '=', 1),
      ],
      witness: { ...ANSWERED, after: S_REBOOTS },
      figures: ['sequence'],
      highlight: ['A: Result', 'S: Balance'],
      text: 'S still finds #1 in its filter, and resends the saved reply. But the balance was only in memory, so A is told of an update that is gone. **Exactly-once** needs both stored in one atomic step.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'At least once, or at most once',
    picture: {
      run: 'unfiltered',
      waits: [],
      from: CALLED,
      at: RETURNED,
      show: { cards: false },
      highlight: ['execute again'],
      invariants: [],
      compare: {
        run: 'filtered',
        from: CALLED,
        at: RETURNED,
        highlight: ['duplicate'],
        place: 'below',
      },
    },
    sources:
      'Retransmission and the duplicate filter follow the V kernel (Cheriton and Zwaenepoel 1983, section 3.2), which calls a filter entry an alien. The timer values are chosen for the lesson.',
    text: 'Retransmission gives **at-least-once** semantics, which suits idempotent requests. A duplicate filter gives **at-most-once**, as long as it remembers. **Exactly-once** needs the filter entry and the update stored in one atomic step.',
    today: 'Stripe’s API also resends the saved reply, if a retry has the same key.',
    omits:
      'The model has no stubs or marshalling, and keeping the filter on disk costs nothing. By default, the balance is in memory, so a reboot resets it to 100. The pictures leave out the lookup with which A first finds S.',
  },
  challenges,
}
