import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const START = { ms: 4190 }
const END = { kind: 'runEnd' }
const MESH = { figures: ['broadcast'], show: { cards: false } }
const SETTLED = { ms: 4400 }
const delivered = (nth: number) => ({ kind: 'pupDelivered', nth })
const RESULT = { witness: END, ...MESH }
const ALL_ONCE = metricIs('deliveryErrors', '=', 0)
const CUT = {
  label: 'Cut a line during the broadcast',
  action: 'cut',
  target: 'G2-G4',
  amount: 0,
  at: { kind: 'pupDelivered' },
} as const

export const lesson: Lesson = {
  runs: [
    run('flood', 'Flooding', { overrides: { algorithm: 'flood' } }),
    run('basic', 'Reverse path forwarding'),
    run('extended', 'Extended reverse path forwarding', { overrides: { algorithm: 'extended' } }),
    run('stale', 'A stale table', {
      overrides: { updates: 'one' },
      interventions: [{ time: 1.5e9, action: 'cut', target: 'G2-G4', amount: 0 }],
    }),
  ],
  story: [
    step('problem', 'Flooding multiplies a broadcast', {
      aliases: ['flood'],
      run: 'flood',
      from: START,
      at: END,
      text: 'G1 has a packet for the seven other gateways. With **flooding**, each gateway forwards it on all its other lines, so it circles every loop. Even with a limit of five hops, {metric:transmissions} copies are sent, and each gateway gets the packet many times.',
      ...MESH,
      ties: [
        { sentence: 'With', at: delivered(2) },
        { sentence: 'Even', at: delivered(-1) },
      ],
      keywords: { 'gets the packet': 'G2: Delivered' },
      suggestions: [CUT],
    }),
    step('routes', 'Every gateway knows the way back', {
      run: 'basic',
      from: START,
      at: START,
      text: 'Can gateways stop the loops without remembering each packet?\n\nOrdinary routing already gives each one a **next hop** towards the source: G4 reaches G1 via G2. Together, these next hops form a tree.',
      note: 'Each gateway other than G1 has exactly one next hop towards G1, and that hop is closer to G1 than the gateway itself. Following the next hops therefore never leads in a circle, and always ends at G1. That is what makes them a tree.\n\nEvery source has its own tree. No gateway knows the whole of it, and none needs to.',
      ...MESH,
      highlight: ['G4'],
    }),
    step('discard', 'Accept a copy only from the next hop', {
      aliases: ['accept', 'asymmetric'],
      run: 'basic',
      from: START,
      at: { kind: 'pupDiscarded', nth: 3 },
      text: '**Reverse path forwarding** accepts a copy only from the next hop towards the source. G2 and G3 accept G1’s copies, and forward them on all their other lines. They discard (ø) each other’s, so nothing loops. G5 accepts only the copy from G3.',
      note: 'If a line costs the same in both directions, the best route to the source is the reverse of a best route from it. The copy from the next hop has therefore come by a shortest path, which gives the method its name.\n\nThe test needs only the packet’s source, the line on which it arrived, and the routing table. The gateway does not have to know whether it has seen the packet before.',
      ...MESH,
      ties: [
        { sentence: 'G2 and', at: delivered(2), highlight: ['G2', 'G3'] },
        { sentence: 'They', at: { kind: 'pupDiscarded', nth: 2 } },
      ],
      keywords: { discard: 'ø' },
    }),
    step('ask-count', 'What does it cost?', {
      aliases: ['separate'],
      from: { kind: 'pupDiscarded', nth: 3 },
      at: { kind: 'pupDiscarded', nth: 3 },
      text: 'Each gateway forwards once, on every line but the one to its next hop.',
      note: 'The 12 lines have 24 ends. A copy leaves from every end, except for the 7 that lead from a gateway to its next hop.\n\nIn general, N gateways and E lines give 2E − (N − 1) copies, of which N − 1 are accepted. The more lines a network has beyond a tree, the more copies are wasted.',
      ...MESH,
      ask: 'count',
    }),
    step('ask-extended', 'Send only what will be accepted', {
      aliases: ['extended'],
      run: 'extended',
      from: START,
      at: SETTLED,
      assumes: [is('algorithm', 'extended')],
      text: 'Routing updates also tell a gateway which neighbours use it as their next hop. The **extended** algorithm forwards only to those.\n\nOnly the lines of the **spanning tree** now carry a copy: {metric:transmissions} copies instead of {metric:transmissions@basic}, one for each receiver.',
      ...MESH,
      ties: [{ sentence: 'Only the lines', at: delivered(7) }],
      suggestions: [CUT],
    }),
    step('ask-stale', 'What if a table is stale?', {
      from: START,
      at: START,
      text: 'We return to the basic algorithm, which forwards on all other lines. The line from G2 to G4 is cut, but G4’s table still points to G2.',
      note: 'The rule that removes the duplicates also removes the redundancy. Each gateway accepts the packet from one line only, so a break in the tree cuts off everything below it until the tables have been repaired.\n\nReverse path forwarding is therefore a best-effort service. An application that needs every gateway to get the packet must add acknowledgements and retransmissions.',
      ...MESH,
      highlight: ['G4'],
      ask: 'stale',
      suggestions: [{ label: 'Use flooding instead', set: { algorithm: 'flood' } }],
    }),
  ],
  predictions: [
    {
      id: 'count',
      question: 'With 8 gateways and 12 lines, how many copies are sent in all?',
      run: 'basic',
      metric: 'transmissions',
      choices: [
        answer(
          '7',
          '=',
          7,
          'That counts only the copies that are accepted, but a gateway also sends to neighbours that will discard its copy.',
        ),
        answer(
          '12',
          '=',
          12,
          'That is one copy for each line, but a line outside the tree is used by the gateways at both of its ends.',
        ),
        answer('17', '=', 17),
        answer(
          '24',
          '=',
          24,
          'That is two copies for each line, but no gateway sends the packet back to its next hop.',
        ),
      ],
      because:
        'The 7 lines of the tree carry one copy each. The other 5 carry one in each direction, and those 10 are discarded.',
      reveal: {
        to: SETTLED,
        ties: [
          { sentence: 'The 7', at: delivered(7) },
          { sentence: 'The other', at: { kind: 'pupDiscarded', nth: -1 } },
        ],
        keywords: { discarded: 'ø' },
      },
    },
    {
      id: 'stale',
      question: 'Which gateways miss the broadcast?',
      run: 'stale',
      metric: 'deliveryErrors',
      choices: [
        answer('G4, G6 and G8', '>', 1),
        answer(
          'G4 alone',
          '=',
          1,
          'G4 forwards only a copy that it has accepted, so the gateways whose route to G1 leads through G4 miss the packet too.',
        ),
        answer(
          'None of them',
          '=',
          0,
          'Other paths do exist, but a gateway discards every copy that does not come from its next hop.',
        ),
      ],
      because:
        'G4, G6 and G8 each get a copy on another line, and discard it. G2’s copy for G4 is lost on the cut line.',
      reveal: {
        to: SETTLED,
        ties: [{ sentence: 'G4, G6', at: { kind: 'pupDiscarded', nth: -1 } }],
        keywords: { discard: 'ø' },
        highlight: [],
      },
    },
  ],
  invariants: ['once-each', 'broadcasts-arrive'],
  suggestions: [
    { label: 'Send one packet per gateway', set: { algorithm: 'separate' } },
    CUT,
    { label: 'Make a route asymmetric', set: { costs: 'asymmetric' } },
  ],
  outcomes: [
    outcome('Flooding tries every other path', {
      when: [is('algorithm', 'flood'), { occurs: { kind: 'lost', entity: '*/BROADCAST*' } }],
      ...RESULT,
      text: 'Flooding needs no routing table, so copies take every line that works, up to the hop limit. The price is {metric:transmissions} copies.',
    }),
    outcome('The broadcast is not reliable', {
      when: [isNot('algorithm', 'flood'), metricIs('deliveryErrors', '>', 0)],
      ...RESULT,
      text: 'The broadcast fails to reach **{metric:deliveryErrors}** of the gateways exactly once. A gateway depends on its next hop alone, and nothing is acknowledged or resent.',
    }),
    outcome('One packet per destination', {
      when: [is('algorithm', 'separate'), ALL_ONCE],
      ...RESULT,
      text: 'That takes **{metric:transmissions}** copies in all. The same data crosses the lines near G1 several times, so the packets queue there.',
    }),
    outcome('The reverse path is not always the shortest', {
      when: [is('algorithm', 'basic'), is('topology', 'mesh'), is('costs', 'asymmetric'), ALL_ONCE],
      ...RESULT,
      text: 'The direction from G2 to G1 now costs 4 instead of 1, so G2’s next hop is G3. It discards the copy that comes straight from G1, and accepts only the later one from G3.',
      highlight: ['G2'],
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'Routing tables define a broadcast tree',
    picture: { run: 'basic', at: SETTLED, ...MESH },
    sources:
      'Both algorithms are from Dalal and Metcalfe, “Reverse Path Forwarding of Broadcast Packets” (1978). The network and its timers are invented.',
    text: 'Accept a broadcast only from the next hop to its source. The routing tables then define a spanning tree, with no state per packet, but delivery is only as good as the tables.',
    today:
      'PIM, which routes IP multicast, makes the same check: a packet must arrive on the route that leads back to the root of its tree.',
    omits:
      'The model has no group membership or pruning, and no local networks behind the gateways.',
  },
}
