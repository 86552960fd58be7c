import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { arrival, QUESTION, SLOW, seed } from './shared.ts'

const END = { kind: 'handlerRan', nth: -1 }
const POSTS = { question: 'question', reply: 'reply' }
const UNDELIVERED = { occurs: { kind: 'violation', entity: 'all_delivered' } }
const AFTER_HOLDING = {
  ...arrival('P3', 1),
  after: { kind: 'nodeMarked', entity: 'P3', where: { label: 'holds reply' } },
}
const NO_CRASH = { never: { kind: 'crash' } }
const show = { cards: false }
const QUEUE = { figures: ['delivery'], show }

export const lesson: Lesson = {
  runs: [
    run('fifo', 'Delivery on arrival', {
      overrides: { causes: 'off' },
      seed,
      interventions: SLOW,
    }),
    run('prompt', 'No delay', { seed }),
    run('slow', 'Causal delivery', { seed, interventions: SLOW }),
    run('lost', 'The question is lost', {
      seed,
      interventions: [{ time: 0, action: 'lose', ...QUESTION }],
    }),
    run('rules', 'Causal delivery, rule by rule', { seed, interventions: SLOW }),
  ],
  story: [
    step('problem', 'A reply overtakes its question', {
      run: 'fifo',
      from: { ms: 0 },
      at: arrival('P3', 2),
      ...QUEUE,
      text: 'P1 multicasts a question. P2 **delivers** it to its application, which multicasts a reply. The question is slow to reach P3, which delivers the reply first.\n\n**Causal order** forbids this: a message may be delivered only after every message that happened before it.',
      suggestions: [{ label: 'Wait for causes', set: { causes: 'on' } }],
      ties: [
        { sentence: 'P2 **delivers**', at: arrival('P2', 1) },
        { sentence: 'The question is', at: arrival('P3', 1) },
      ],
      keywords: POSTS,
    }),
    step.withoutButtons('vectors', 'A vector clock counts messages by sender', {
      run: 'prompt',
      from: { ms: 0 },
      at: arrival('P3', 2),
      ...QUEUE,
      text: 'We start again, with no delay. A **vector clock** counts the messages that a process has delivered from P1, P2 and P3. P1 delivers its own question at once, and stamps it [1,0,0]. P2 stamps its reply [1,1,0]: this is P2’s first message, and it follows one from P1.',
      note: 'In the lesson on Lamport clocks, a vector counted every event. Here only multicasts count, so a sender’s messages have the numbers 1, 2, 3 and so on, without gaps. A receiver that sees a gap therefore knows that a message is missing, and from whom. A sender delivers its own message at once.',
      ties: [
        {
          sentence: 'P1 delivers',
          at: { kind: 'messageSent', entity: 'P1/post.1' },
          highlight: ['P1: [1,0,0]'],
        },
        { sentence: 'P2 stamps', at: arrival('P2', 1), highlight: ['P2: [1,1,0]'] },
      ],
      keywords: POSTS,
    }),
    step('hold', 'An early message is held back', {
      run: 'slow',
      from: { ms: 5 },
      at: { kind: 'nodeMarked', entity: 'P3' },
      ...QUEUE,
      text: 'A message is delivered only if it is the sender’s next one, and if no other entry of its stamp exceeds the receiver’s clock. The reply, [1,1,0], follows one message from P1, but the question is slow again, and P3 is still at [0,0,0]. So P3 puts the reply in its **hold-back queue**.',
      note: 'Let V be the stamp of a message from process j, and L the receiver’s clock. The first test, V[j] = L[j] + 1, keeps the sender’s own messages in order. The second, V[k] ≤ L[k] for every other process k, says that the receiver has delivered everything that the sender had delivered. On delivery, the receiver adds 1 to L[j].',
      suggestions: [],
      invariants: ['causal_order'],
      ties: [{ sentence: 'The reply', at: arrival('P3', 1), highlight: ['*hold-back queue*'] }],
      keywords: { reply: 'reply', 'hold-back queue': 'held' },
    }),
    step('release', 'The question releases the reply', {
      run: 'slow',
      at: arrival('P3', 2),
      ...QUEUE,
      text: 'The reply waits for the slow question. P3 delivers the question, which makes its clock [1,0,0]. The reply now passes the test, and is delivered next. No extra message was needed.',
      suggestions: [
        { label: 'Do not recheck the queue', set: { recheck: 'off' } },
        { label: 'Do not wait for causes', set: { causes: 'off' } },
      ],
      invariants: ['causal_order'],
      ties: [{ sentence: 'P3 delivers', at: arrival('P3', 2) }],
      keywords: POSTS,
    }),
    step('concurrent', 'Two messages cross', {
      at: { ms: 36.2 },
      from: { ms: 33 },
      figures: ['crossing'],
      show,
      text: 'Later, when every clock has reached [1,1,0], P3 multicasts some news and P1 a notice. We leave out P2.',
      note: 'Neither sender had seen the other’s message, so neither message can depend on the other. Both orders respect causality. That is harmless if the two updates commute, as two additions to a set do. If they overwrite the same variable, the replicas can end with different values, and need a total order or a rule for conflicts.',
      suggestions: [],
      ask: 'concurrent',
      keywords: { notice: 'notice' },
    }),
    step('loss', 'The question never arrives', {
      at: { ms: 36.2 },
      from: { ms: 0 },
      figures: ['consequences'],
      text: 'This time P3’s copy of the question is lost, but the reply arrives. Later, P1 multicasts its notice, stamped [2,1,0]. P3 has also sent its news, which we leave out, so its clock is [0,0,1].',
      suggestions: [],
      ask: 'loss',
      keywords: { ...POSTS, notice: 'notice' },
      show,
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: { ms: 0 },
      at: arrival('P3', 2),
      figures: ['protocol-rules'],
      text: 'Every process delivers every message in causal order, if no process crashes and every message arrives exactly once.\n\nThe question is slow to reach P3 again. P3 holds the reply back by rule {rule:hold}, and releases it by rule {rule:recheck}.',
      try: 'A machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'concurrent',
      question: 'P3 is at [1,1,1] when the notice, [2,1,0], arrives. What does it do?',
      run: 'prompt',
      metric: 'notice_arrival',
      choices: [
        answer(
          'Holds it back, and stays at [1,1,1]',
          '=',
          'held back',
          'A message waits only for what its sender had seen, and the receiver is allowed to know more than that.',
        ),
        answer('Delivers it, and moves to [2,1,1]', '=', '[2,1,1]'),
        answer(
          'Delivers it, and moves to [2,1,0]',
          '=',
          '[2,1,0]',
          'The stamp does not replace the clock: P3 has delivered its own news, so its third entry stays at 1.',
        ),
      ],
      reveal: {
        to: END,
        ties: [
          { sentence: 'The notice', at: arrival('P3', 3), highlight: ['P3: [2,1,1]'] },
          {
            sentence: 'P1 delivers',
            at: arrival('P1', 2),
            highlight: ['P1: [2,1,1]'],
          },
        ],
        keywords: { notice: 'notice' },
      },
      because:
        'The notice is P1’s next message, and P3 has all its causes. P1 delivers these **concurrent** messages in the other order: causal order is not total order.',
    },
    {
      id: 'loss',
      question: 'What does P3 do with the notice?',
      run: 'lost',
      metric: 'still_held',
      choices: [
        answer('Holds it back too', '=', 2),
        answer(
          'Delivers it, but not the reply',
          '=',
          1,
          'The stamp [2,1,0] marks the notice as P1’s second message, and P3 has not delivered the first.',
        ),
        answer(
          'Delivers it, and then the reply',
          '=',
          0,
          'A later message from P1 does not stand in for the question, which both the notice and the reply follow.',
        ),
      ],
      reveal: {
        to: END,
        ties: [
          { sentence: 'The notice and', at: arrival('P3', 2), highlight: ['*hold-back queue*'] },
        ],
      },
      because:
        'The notice and the reply both follow the question, but P3’s entry for P1 stays at 0, so both are held back for ever. Causal multicast needs reliable multicast beneath it.',
    },
  ],
  invariants: ['causal_order', 'all_delivered'],
  suggestions: [
    { label: 'Delay the question', action: 'delay', ...QUESTION, amount: 15_000, at: { ms: 0 } },
    { label: 'Lose the question', action: 'lose', ...QUESTION, at: { ms: 0 } },
  ],
  outcomes: [
    outcome('A message overtakes its cause', {
      when: [metricIs('early_deliveries', '>', 0)],
      witness: { kind: 'violation', entity: 'causal_order' },
      text: 'A process delivers a message without having delivered every message that happened before it.',
    }),
    outcome('The reply is forgotten in the queue', {
      when: [
        is('recheck', 'off'),
        UNDELIVERED,
        metricIs('held_back', '=', 2),
        NO_CRASH,
        { never: { kind: 'lost' } },
      ],
      witness: AFTER_HOLDING,
      ...QUEUE,
      text: 'The question has arrived, but P3 tested the reply only on its arrival. It stays in the queue for ever.',
    }),
    outcome('The reply waits for its question', {
      when: [
        metricIs('held_back', '=', 1),
        metricIs('still_held', '=', 0),
        NO_CRASH,
        is('causes', 'on'),
      ],
      witness: AFTER_HOLDING,
      ...QUEUE,
      text: 'P3 holds the reply back until it has delivered the question. The delay costs time, but causal order is kept.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Deliver a message after its causes',
    picture: 'release',
    text: 'A vector timestamp lists what must be delivered first, and the receiver holds the message back until then. This costs one counter for each process in every message. Concurrent messages may still be delivered in any order.',
    today:
      'Automerge, a library for shared documents, also holds a change back until those that it depends on have arrived.',
    omits:
      'The group is fixed, and no process fails. Lost messages are not retransmitted, and duplicates are not removed.',
    sources:
      'The delivery rule is that of CBCAST in Birman, Schiper and Stephenson, “Lightweight Causal and Atomic Group Multicast” (1991), written from memory. Kleppmann’s lecture notes have an equivalent rule, whose stamp does not count the message itself. The invariant compares lists of delivered messages, and does not use the vectors.',
  },
}
