import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const FIVE = { members: 5, k: 3, lossPercent: 0 }
const THREE = { members: 3, k: 3, lossPercent: 0 }
const missedBy = (host: string, update = 1) => [
  { time: 0, action: 'lose' as const, target: `A.client/send${update}/SEND.1@${host}` },
]
const START = { kind: 'sendOpen' }
const RESULT = { kind: 'change:text', entity: 'A.client/outcome' }
const result = (after: string) => ({ ...RESULT, where: { after } })
const END = { kind: 'runEnd' }
const TABLE = { witness: END, figures: ['updates'] }
const TIMEOUT = { kind: 'gotReply', where: { replier: -1 } }
const CRASH_R2 = {
  label: 'Crash R2 at the start',
  action: 'crash',
  target: 'R2',
  at: { ms: 1 },
} as const
const AFTER_RESENDING = {
  idempotent: 'A replica that did receive the update applies it once, and does not undo it.',
  not: 'A replica applies every copy that it receives, and undoes none of them.',
}
/** All replies to the first update have arrived, and the second has not begun. */
const SETTLED = { ms: 40 }

export const lesson: Lesson = {
  runs: [
    run('one', 'A waits for one reply', {
      overrides: { ...FIVE, class: '1' },
      interventions: missedBy('R5'),
    }),
    run('three', 'A waits for k = 3 replies', {
      overrides: FIVE,
      interventions: missedBy('R5'),
    }),
    run('lossy', 'Three updates miss a replica', {
      overrides: FIVE,
      interventions: [...missedBy('R5'), ...missedBy('R1', 2), ...missedBy('R3', 4)],
    }),
    run('resent', 'A multicasts an update twice', {
      overrides: { ...THREE, resend: 'not' },
      interventions: missedBy('R1'),
    }),
    run('all', 'A waits for all replicas', {
      overrides: { ...THREE, class: 'all' },
      interventions: missedBy('R1'),
    }),
    run('crashed', 'R1 has crashed', {
      overrides: { ...THREE, class: 'all' },
      interventions: [{ time: 1_000_000, action: 'crash', target: 'R1' }],
    }),
    run('rules', 'One update, rule by rule', { overrides: FIVE }),
  ],
  story: [
    step('problem', 'One reply proves one copy', {
      aliases: [
        'asked',
        'what-time',
        'time-is',
        'superseded',
        'one-heard',
        'clocks',
        'sent',
        'one',
        'frames',
      ],
      run: 'one',
      from: START,
      at: SETTLED,
      text: 'Client A multicasts an UPDATE that adds 1 to x on five replicas. With the first ACK, A reports OK, although R5 has missed the update. The kernel guarantees only that at least one member receives it: its multicast is **1-reliable**.',
      ties: [{ sentence: 'With the', at: RESULT, highlight: ['A: Counted'] }],
      keywords: { UPDATE: 'UPDATE *', ACK: 'ACK', missed: 'missed *' },
      suggestions: [{ label: 'Wait for no reply', set: { class: '0' } }],
    }),
    step('enough', 'k-reliable: count k replies', {
      aliases: ['first-of-k', 'enough-replies', 'first'],
      run: 'three',
      historyFrom: START,
      from: { kind: 'replied' },
      at: SETTLED,
      assumes: [is('class', 'k')],
      text: 'Now A wants k\u00a0=\u00a03 copies, so it collects further ACKs with the call **GetReply**. It reports OK only when three different replicas have replied. A multicast is **k-reliable** if k members are known to have received it.',
      note: 'An ACK proves that its sender has the update, whereas silence proves nothing, because the ACK itself may have been lost. So k is a lower bound on the number of copies.\n\nA must count replicas, not ACKs. If it has to send the update again, one replica may answer twice, and three ACKs could then stand for only two copies.',
      ties: [{ sentence: 'It reports', at: RESULT, highlight: ['A: Counted'] }],
      keywords: { ACKs: 'ACK' },
    }),
    step('result', 'k replicas, not always the same ones', {
      aliases: [
        'next',
        'next-time',
        'next-told',
        'clocks-told',
        'one-clock',
        'clock-set',
        'clock-error',
      ],
      run: 'lossy',
      from: START,
      at: END,
      assumes: [is('class', 'k')],
      text: 'A sends four updates. Each time, the first three replicas that reply are counted. A ignores later replies, so it knows nothing about the other two. They may have applied the update (+1), or it may be lost. Here R2 and R4 get all four, but only by luck.',
      note: 'Each update has at least three copies, but that does not mean that any one replica has all the updates. A reader must therefore ask several replicas and combine what they know. Any three of the five include at least one of the three that acknowledged a given update, because 3 + 3 is more than 5. Quorum replication builds on this overlap.',
      figures: ['updates'],
      ties: [
        { sentence: 'Each time', at: RESULT },
        { sentence: 'A ignores', at: { ...result('enough'), nth: 2 } },
      ],
      keywords: { counted: '+1 counted', lost: 'lost' },
      suggestions: [CRASH_R2, { label: 'Wait for all replicas', set: { class: 'all' } }],
    }),
    step('resend', 'Is it safe to send again?', {
      from: START,
      at: TIMEOUT,
      text: 'Now there are three replicas. Their kernels filter retransmissions, but their programs filter nothing. A needs three ACKs, but R1 misses the update. After a timeout, A’s program calls Send again with the same update.',
      note: 'An operation is idempotent if doing it twice has the same effect as doing it once. “Set x to 1” is idempotent, and “add 1” is not.\n\nA client that repeats a request must also make the repeat recognisable. The kernel numbers its own retransmissions, but only the application knows that two Sends mean the same update. A replica that skips a repeat must still acknowledge it, since its first ACK may have been lost.',
      keywords: { ACKs: 'ACK', timeout: 'timeout' },
      ask: 'twice',
    }),
    step.withoutButtons('all', 'All-reliable needs a member list', {
      aliases: ['first-of-all', 'any-replies'],
      run: 'all',
      from: START,
      at: RESULT,
      text: 'From now on, the replicas skip repeats. No kernel knows who is in the group, so to wait for **all** replicas A keeps its own list. At the timeout, only R1’s ACK is missing. A repeats the update to R1 alone, and the list is complete.',
      ties: [
        { sentence: 'At the', at: TIMEOUT, highlight: ['A: R1 ?'] },
        { sentence: 'A repeats', at: RESULT, highlight: ['A: Counted'] },
      ],
      keywords: { ACK: 'ACK', timeout: 'timeout' },
    }),
    step('end', 'What if a replica crashes?', {
      aliases: ['deadline'],
      from: { ms: 0 },
      at: { kind: 'packetOut', after: START },
      text: 'A multicasts an update, and waits for the replicas on its list. R1 has crashed and stays down.',
      note: 'A larger k gives more copies of each successful update, but lets fewer replicas be down. With k = 3 of 5, an update survives the loss of two of its copies, and new updates still succeed while two replicas are down.\n\nA reported failure means only that A could not confirm enough copies. To make an update take effect everywhere or nowhere, the replicas would need a protocol such as two-phase commit.',
      keywords: { crashed: 'crashed' },
      ask: 'crashed',
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: START,
      at: SETTLED,
      assumes: [is('class', 'k')],
      figures: ['protocol-rules'],
      text: 'OK means that at least k different replicas have applied the update, and no replica applies it twice. This holds even if messages are lost, repeated or late. We assume one client, and that a crashed machine stays down.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'twice',
      run: 'resent',
      question: 'What is x at R1, R2 and R3 afterwards?',
      metric: 'duplicateUpdates',
      choices: [
        answer(
          '1, 1 and 1',
          '=',
          0,
          'A kernel filters only retransmissions of the same Send, and it does not compare the contents of different Sends.',
        ),
        answer(
          '2, 2 and 2',
          '>',
          2,
          'The first Send ended with the first ACK, so its lost copy is never retransmitted to R1.',
        ),
        answerBetween('1, 2 and 2', 1, 2),
      ],
      because:
        'To the kernels, A’s second Send is a new message. R2 and R3 reach x\u00a0=\u00a02. Updates become **idempotent** if each has a number, and replicas skip repeats.',
      reveal: {
        to: { ms: 90 },
        ties: [
          {
            sentence: 'R2 and',
            at: { kind: 'change:value', entity: 'R*/counter', where: { after: 2 }, nth: 2 },
            highlight: ['x = 2'],
          },
        ],
        keywords: { 'R2 and R3': '* twice' },
      },
    },
    {
      id: 'crashed',
      run: 'crashed',
      question: 'How does the update end?',
      metric: 'outcomeState',
      choices: [
        answer('It fails, but R2 and R3 keep it', '=', 'some-missing'),
        answer(
          'It succeeds, once R1 has timed out',
          '=',
          'all-heard',
          'A timeout does not take R1 off A’s list, because a silent replica may be alive and merely cut off.',
        ),
        answer(
          'It fails, and ends up at no replica',
          '=',
          'no-answer',
          'That would need an atomic commit, whereas these replicas apply an update at once and never hear how it ended.',
        ),
      ],
      because:
        'Nothing tells A about the crash, so it retries R1. A gives up, but nothing undoes the update at R2 and R3. Waiting for all tolerates no crash; waiting for k of n tolerates n\u00a0−\u00a0k.',
      reveal: {
        to: RESULT,
        ties: [{ sentence: 'A gives', at: RESULT, highlight: ['x = 1'] }],
        keywords: { 'gives up': 'failed' },
        show: { messages: ['UPDATE *', 'failed'] },
        waits: [{ lane: 'A', from: START, to: RESULT }],
      },
    },
  ],
  invariants: ['k-distinct', 'counts-each-once', 'queries-finish'],
  suggestions: [
    CRASH_R2,
    {
      label: 'Cut off R3, R4 and R5',
      action: 'cut',
      target: 'cable',
      amount: 90,
      at: { ms: 1 },
      when: [is('members', 5)],
    },
  ],
  outcomes: [
    ...Object.entries(AFTER_RESENDING).map(([resend, effect]) =>
      outcome('Fewer than k replicas reply', {
        when: [is('resend', resend)],
        witness: result('too-few'),
        text: `A needs {switch:k} replies, and gives up after its third attempt. ${effect}`,
        figures: ['sequence'],
        highlight: ['A: failed'],
        lesson: 'price-of-consistency',
      }),
    ),
    outcome('Without replies, A notices no loss', {
      when: [is('class', '0'), is('about', 'counter')],
      witness: END,
      text: 'A 0-reliable multicast takes one frame. A now sends the whole STATE instead of an increment, so that each message makes up for any lost before it.',
      figures: ['sequence'],
    }),
    ...[{ kind: 'crash', entity: 'R*' }, { kind: 'isolated' }].map((after) =>
      outcome('Enough replicas still reply', {
        when: [
          is('about', 'counter'),
          isNot('class', 'all'),
          { occurs: { kind: 'sendOpen', after } },
        ],
        ...TABLE,
        text: 'A counts replies and does not mind which replicas send them. Every update succeeds, and A never learns of the failure.',
      }),
    ),
    outcome('Every replica gets every update', {
      when: [is('class', 'all'), metricIs('memberState', '=', 4), { never: { kind: 'crash' } }],
      ...TABLE,
      text: 'A checks the replies against its list, and repeats an update by unicast to any replica that is missing.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    sandbox: 'first-reply',
    title: 'The application chooses how sure to be',
    text: 'The kernel provides one reply. If an application needs more, it must count replies, resend, and filter duplicates itself. This is the **end-to-end argument**.',
    picture: 'enough',
    today:
      'Cassandra also counts replies: a client chooses whether a write waits for one replica, a majority or all.',
    sources:
      'Send, GetReply and the term k-reliable follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The end-to-end argument is from Saltzer, Reed and Clark, “End-to-End Arguments in System Design”. That a Send waits for a slow first reply, even past the deadline, is our design choice.',
    omits: 'Once A has finished with an update, nothing repairs a replica that missed it.',
  },
}
