import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'
import { received, seed } from './shared.ts'

const END = { kind: 'handlerRan', nth: -1 }
const acted = (entity: string, nth: number) => ({
  kind: 'handlerRan',
  entity,
  where: { handler: 'on_act' },
  nth,
})
const CONES = { past: 'past of *', future: 'future of *' }
const alone = (figure: string) => ({ figures: [figure], show: { cards: false } })
const MISORDERED = {
  witness: { kind: 'violation', entity: 'clock_condition' },
  ...alone('timestamps'),
}
const IGNORE = { label: 'Ignore received timestamps', set: { receive: 'ignore' } }

export const lesson: Lesson = {
  runs: [
    run('physical', 'Physical clocks', { overrides: { clock: 'physical' }, seed }),
    run('logical', 'Lamport clocks', { seed }),
    run('vector', 'Vector clocks', { overrides: { clock: 'vector', event: 'j' }, seed }),
    run('k', 'Event k', { overrides: { event: 'k' }, seed }),
    run('j', 'Event j', { overrides: { event: 'j' }, seed }),
    run('rules', 'Lamport clocks, rule by rule', { seed }),
  ],
  story: [
    step.withoutButtons('problem', 'Received before it was sent?', {
      run: 'physical',
      from: { ms: 6 },
      at: END,
      ...alone('timestamps'),
      assumes: [is('clock', 'physical')],
      text: 'Each line is a process, each circle an event, and each arrow a message. Time runs to the right. Every process stamps its events with its own clock. P3 sends a message at 27 ms. P2’s clock is behind, so the message seems to arrive before it was sent. The same happens to the message sent at h.',
      ties: [
        { sentence: 'P3 sends', at: acted('P3', 3), highlight: ['e'] },
        { sentence: 'P2’s clock', at: received('P2'), highlight: ['e', 'f'] },
        {
          sentence: 'The same',
          at: { ...received('P2'), nth: 2 },
          highlight: ['e', 'f', 'h', 'l'],
        },
      ],
      keywords: { 'before it was sent': 'f' },
      invariants: [],
    }),
    step('cones', 'Happened-before needs no clock', {
      run: 'logical',
      from: { ms: 14.2 },
      at: END,
      ...alone('cones'),
      assumes: [is('event', 'f')],
      text: 'One event **happened before** another if a path leads from it to the other, forwards along lines and arrows. Only f’s past can have influenced f. Its future is every event that a path from f reaches. No path joins f to b, h or j: they are **concurrent** with f.',
      note: 'Information can travel only within a process or in a message, so a path means that one event could have influenced another. It need not actually have done so.\n\nConcurrent does not mean simultaneous. Two events may be hours apart, and are still concurrent if no path joins them. Happened-before is therefore a **partial order**: it leaves some pairs of events unordered.',
      highlight: ['f'],
      suggestions: [
        { label: 'Choose event h', set: { event: 'h' } },
        { label: 'Choose event k', set: { event: 'k' } },
      ],
      ties: [
        { sentence: 'Its future', at: received('P1') },
        { sentence: 'No path', at: END },
      ],
      keywords: CONES,
    }),
    step('rules', 'Count events, and catch up on receipt', {
      run: 'logical',
      from: { ms: 6 },
      at: received('P2'),
      ...alone('rule'),
      assumes: [is('clock', 'logical'), is('receive', 'advance')],
      text: 'A **Lamport clock** is a counter C. A process adds 1 at every event. A message carries its sender’s value as its timestamp, Tm. The receiver takes the larger of C and Tm, and adds 1. So P2 jumps from 1 to 4, and f comes after e.',
      suggestions: [IGNORE],
      ties: [
        { sentence: 'A message', at: acted('P3', 3), highlight: ['e'] },
        { sentence: 'The receiver', at: received('P2'), highlight: ['f'] },
      ],
    }),
    step('receive', 'Apply the rules', {
      from: { ms: 14.2 },
      at: acted('P1', 3),
      ...alone('rule'),
      text: 'Event g sends a message to P1, where it arrives just after event j. A dashed message is still on its way.',
      highlight: ['g', 'j'],
      suggestions: [],
      ask: 'receive',
    }),
    step('condition', 'Timestamps rise along every path', {
      run: 'logical',
      from: { ms: 19.2 },
      at: END,
      ...alone('stamped-cones'),
      assumes: [is('clock', 'logical'), is('receive', 'advance')],
      text: 'Every event in f’s past has a timestamp below 4, and every event in its future has one above 4.\n\nThis is the **clock condition**: if x happened before y, then C(x)\u00a0<\u00a0C(y).',
      note: 'A path has only two kinds of link. From one event of a process to its next, the clock rises, because the process adds 1. From a send to its receive, the clock rises too, because the receiver moves past the message’s timestamp. If the timestamp rises on every link, it is higher at the end of the path than at the start.',
      highlight: ['f'],
      invariants: ['clock_condition'],
      keywords: CONES,
    }),
    step('converse', 'Does the converse hold?', {
      from: END,
      at: END,
      ...alone('timestamps'),
      text: 'Event j has timestamp 3. Five events have lower timestamps: a, b, c, d and h.',
      highlight: ['a', 'b', 'c', 'd', 'h'],
      suggestions: [],
      ask: 'converse',
    }),
    step.withoutButtons('vectors', 'Vectors reveal concurrent events', {
      run: 'vector',
      from: { ms: 11 },
      at: END,
      ...alone('stamped-cones'),
      assumes: [is('receive', 'advance')],
      text: 'A **vector clock** has one counter for each process. At each event, a process adds 1 to its own. A receiver first takes the larger value in each position. Now x happened before y exactly if x’s vector is smaller in some entry, and larger in none. Events a and j each lead in one entry: they are concurrent.',
      note: 'The entry for P1 in an event’s vector counts the events of P1 that are in its past, including the event itself if it is at P1. The vector thus describes the whole past, which one number cannot do. If each of two vectors leads in some entry, each event knows of something that the other does not, so neither can be in the other’s past.',
      ties: [
        { sentence: 'A receiver', at: received('P2'), highlight: ['f'] },
        { sentence: 'Now x', at: acted('P1', 3), highlight: ['a', 'j'] },
      ],
    }),
    step('order', 'One order that all can agree on', {
      run: 'logical',
      from: END,
      at: END,
      ...alone('order'),
      highlight: ['h', 'f'],
      assumes: [is('clock', 'logical'), is('receive', 'advance')],
      text: 'Return to Lamport timestamps, and break ties by process number: 2.1 is timestamp 2 at P1. Sorting now gives a **total order**, in which every arrow still points forwards.\n\nConcurrent events are ordered arbitrarily. Here h stands before f, although the earlier pictures show that it occurred later in real time.',
      note: 'Some decisions need one order of all events, such as which of two requests gets a lock. Any order will do, provided that all processes use the same one and no effect precedes its cause. Events with equal timestamps are concurrent, so the process number can safely break their tie.',
      suggestions: [],
      invariants: ['total_order'],
    }),
    step.withoutButtons('all-rules', 'The whole algorithm', {
      run: 'rules',
      from: { ms: 0 },
      at: END,
      figures: ['timestamps', 'protocol-rules'],
      show: { cards: false },
      text: 'If x happened before y, then x has the lower timestamp, even if messages are late or lost. We assume that a process has one event at a time, and that its disk survives a crash.\n\nRule {rule:count} makes the timestamps rise along each line. Rules {rule:send} and {rule:catch-up} make them rise along each arrow.',
      try: 'A machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'receive',
      question: 'Which timestamp does P1 give to the receive event?',
      run: 'k',
      metric: 'chosen_timestamp',
      choices: [
        answer(
          'C = 4',
          '=',
          4,
          'That counts only P1’s own events, and would give the receive event a lower timestamp than its send.',
        ),
        answer(
          'C = 5',
          '=',
          5,
          'Taking the larger value is not enough: the receipt is an event too, and must come strictly after the send.',
        ),
        answer('C = 6', '=', 6),
      ],
      reveal: {
        to: received('P1'),
        ties: [{ sentence: 'P1 advances', at: received('P1'), highlight: ['k'] }],
      },
      because:
        'P1 advances its clock from 3 to the message’s 5, and then counts the event. So k gets a higher timestamp than both j and g.',
    },
    {
      id: 'converse',
      question: 'Which of those five happened before j?',
      run: 'j',
      metric: 'earlier_in_past',
      choices: [
        answer('Only those at P1', '=', 'at P1'),
        answer(
          'Those at P1 and at P2',
          '=',
          'at P1 and P2',
          'A lower timestamp does not create a path, and no message from P2 has reached P1 before j.',
        ),
        answer(
          'All five of them',
          '=',
          'all',
          'The clock condition works in one direction only: a cause has a lower timestamp, but so may an unrelated event.',
        ),
      ],
      reveal: {
        to: END,
        figures: ['stamped-cones'],
        highlight: ['b', 'h'],
        keywords: { 'b and h': 'past of *' },
      },
      because:
        'Only b and h have a path to j. Events a, c and d have lower timestamps too, but are concurrent with j. From two timestamps alone, you cannot tell a cause from a concurrent event.',
    },
  ],
  invariants: ['clock_condition', 'total_order'],
  suggestions: [
    IGNORE,
    { label: 'Use physical clocks', set: { clock: 'physical' } },
    { label: 'Lose the message from i', action: 'lose', target: 'P2/message.2', at: { ms: 0 } },
  ],
  outcomes: [
    outcome('Physical clocks misorder events', {
      when: [is('clock', 'physical'), metricIs('inversions', '>', 0)],
      ...MISORDERED,
      text: 'The clocks differ by more than a message takes, so a receive event can get a lower timestamp than its send.',
      lesson: 'clock-synchronization',
    }),
    outcome('The timestamps fail to rise', {
      when: [metricIs('inversions', '>', 0)],
      ...MISORDERED,
      text: 'An event’s timestamp does not exceed that of its cause. Sorting by timestamps can now put an effect first.',
    }),
    outcome('No timestamp reveals a missing message', {
      when: [metricIs('unreceived', '>', 0), isNot('clock', 'vector')],
      witness: { kind: 'runEnd' },
      ...alone('timestamps'),
      text: 'The timestamps still rise along every path that remains. A clock may skip values, so a receiver cannot tell that a message is missing.',
      lesson: 'causal-multicast',
    }),
    outcome('Each event has its own past and future', {
      when: [isNot('event', 'f'), { never: { kind: 'intervention' } }],
      text: 'A path leads to {switch:event} from every event in its past, and from {switch:event} to every event in its future. The others are concurrent with it.',
    }),
  ],
  rules,
  whatIf,
  notes,
  challenges,
  takeaway: {
    title: 'Causes have lower timestamps',
    picture: 'condition',
    text: 'If x happened before y, then C(x) < C(y). The converse is false: a lower timestamp may belong to a concurrent event. A vector clock tells the two cases apart.',
    today:
      'CockroachDB also advances a clock to the timestamps that it receives, but keeps that clock close to physical time.',
    omits:
      'The processes act at random and do no useful work. Influence that bypasses the messages, such as a telephone call, is invisible to these clocks.',
    sources:
      'The clock’s rules and the total order are from Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System” (1978), and vector clocks from Fidge and from Mattern (1988), all from memory. Both algorithms were checked against Kleppmann’s lecture notes. The past and future are computed from the messages, without the timestamps.',
  },
}
