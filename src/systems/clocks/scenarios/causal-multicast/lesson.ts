import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const QUESTION = { target: 'P1/post.1@P3' }
const SLOW = [{ time: 0, action: 'delay', ...QUESTION, amount: 12_000 }] as const
const seed = 1
const arrival = (entity: string, nth: number) => ({
  kind: 'handlerRan',
  entity,
  where: { handler: 'on_post' },
  nth,
})
const END = { kind: 'handlerRan', nth: -1 }
const show = { cards: false }
const UNDELIVERED = { occurs: { kind: 'violation', entity: 'all_delivered' } }
const AFTER_HOLDING = {
  ...arrival('P3', 1),
  after: { kind: 'nodeMarked', entity: 'P3', where: { label: 'holds reply' } },
}
const NO_CRASH = { never: { kind: 'crash' } }
const QUEUE = { figures: ['vectors'], show: { cards: true } }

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
  ],
  story: [
    step('problem', 'A reply overtakes its question', {
      run: 'fifo',
      at: arrival('P3', 2),
      figures: ['vectors'],
      show,
      text: 'P1 multicasts a question, and P2 multicasts a reply. The question is slow to reach P3, which shows the reply first.\n\nFIFO channels do not help, since the senders differ. **Causal order** requires every message to be delivered after those that happened before it.',
      suggestions: [{ label: 'Wait for causes', set: { causes: 'on' } }],
    }),
    step.withoutButtons('vectors', 'A vector clock counts messages by sender', {
      run: 'prompt',
      at: arrival('P3', 2),
      figures: ['vectors'],
      show,
      text: 'Each process keeps a **vector clock**: how many messages it has delivered from P1, P2 and P3. Unlike the last lesson’s, it counts no other events. A sender adds its own message and attaches the vector.\n\nSo the reply’s [1,1,0] says: this is P2’s first message, and it follows one from P1.',
      highlight: ['P2: [1,1,0]'],
    }),
    step('hold', 'An early message is held back', {
      run: 'slow',
      at: { kind: 'nodeMarked', entity: 'P3' },
      ...QUEUE,
      text: 'A message is delivered only if it is the next one from its sender, and none of its other entries exceeds the receiver’s clock.\n\nHere the question is delayed. The reply follows one message from P1, but P3 has delivered none. So P3 holds the reply back, in its **hold-back queue**.',
      suggestions: [],
      invariants: ['causal_order', 'all_delivered'],
    }),
    step('release', 'The question releases the reply', {
      run: 'slow',
      at: arrival('P3', 2),
      figures: ['vectors'],
      show,
      text: 'The question arrives and is delivered, which makes P3’s clock [1,0,0].\n\nP3 checks its queue again. The reply now passes the test, and is delivered second. No extra message was needed.',
      suggestions: [
        { label: 'Do not recheck the queue', set: { recheck: 'off' } },
        { label: 'Do not wait for causes', set: { causes: 'off' } },
      ],
      invariants: ['causal_order', 'all_delivered'],
    }),
    step('concurrent', 'Two messages cross', {
      at: { kind: 'handlerRan', where: { handler: 'on_write' }, nth: 2 },
      from: { ms: 29 },
      figures: ['crossing'],
      show,
      text: 'Later, when every clock has reached [1,1,0], P3 multicasts some news and P1 a notice.',
      suggestions: [],
      ask: 'concurrent',
    }),
    step('loss', 'The question never arrives', {
      at: { kind: 'messageSent', entity: 'P1/post.2' },
      from: { ms: 0 },
      figures: ['sequence'],
      show: { messages: ['question*', 'reply*', 'notice*', 'holds*'] },
      text: 'This time P3’s copy of the question is lost, so the reply waits. Now P1’s notice, stamped [2,1,0], is on its way.',
      suggestions: [],
      ask: 'loss',
    }),
  ],
  predictions: [
    {
      id: 'concurrent',
      question: 'P3’s clock is [1,1,1]. What does it do with the notice, stamped [2,1,0]?',
      run: 'prompt',
      metric: 'notice_arrival',
      choices: [
        answer('Holds it back, and stays at [1,1,1]', '=', 'held back'),
        answer('Delivers it, and moves to [2,1,1]', '=', '[2,1,1]'),
        answer('Delivers it, and moves to [2,1,0]', '=', '[2,1,0]'),
      ],
      reveal: { to: END, highlight: ['P3: [2,1,1]'] },
      because:
        'The notice is P1’s next message, and P3 has all its causes. Each vector is larger in one entry, so the messages are **concurrent**, and P1 and P3 deliver them in opposite orders. Causal order is not total order.',
    },
    {
      id: 'loss',
      question: 'Which of the reply and the notice will P3 then deliver?',
      run: 'lost',
      metric: 'still_held',
      choices: [
        answer('Neither of them', '=', 2),
        answer('Only the notice', '=', 1),
        answer('Both of them', '=', 0),
      ],
      reveal: { to: END, highlight: ['holds*'], invariants: ['all_delivered'] },
      because:
        'Both follow P1’s first message, so both stay in the queue for ever. The vectors show what is missing, but do not fetch it. Causal multicast needs reliable multicast beneath it.',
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
      text: 'A process delivers a message without having delivered all that happened before it.',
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
      figures: ['vectors'],
      text: 'P3 holds the reply back until it has delivered the question. The delay costs time, but causal order is kept.',
    }),
  ],
  takeaway: {
    title: 'Deliver a message after its causes',
    picture: 'release',
    text: 'A vector timestamp lists what must be delivered first, and the receiver holds the message back until then. This costs one counter for each process in every message. Concurrent messages may still be delivered in any order.',
    today:
      'Causally consistent stores, replicated data types and collaborative editors apply updates in causal order.',
    omits:
      'The group is fixed, and no process fails. Lost messages are not retransmitted, and duplicates are not removed.',
    sources:
      'The delivery rule is that of CBCAST in Birman, Schiper and Stephenson, “Lightweight Causal and Atomic Group Multicast” (1991), written from memory. The invariant compares lists of delivered messages, and does not use the vectors.',
    next: 'snapshots',
  },
}
