import {
  answer,
  defaultsOf,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

const DEFAULTS = defaultsOf(parameters)
const BASIC = is('algorithm', 'basic')
const START = { ms: 4190 }
const ALL_COPIES = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `G${n}: COPY`)
const END = { kind: 'runEnd' }

export const lesson: Lesson = {
  story: [
    step('problem', 'Broadcast routing', {
      at: { ms: 0 },
      text: 'G1 has a packet for all the other gateways. With **flooding**, each would copy it to all its other lines, and copies would circle every loop.\n\nCan gateways prevent that without remembering each packet?',
      figure: 'topology',
      highlight: ['G1'],
    }),
    step('routes', 'Every gateway knows the way back', {
      at: START,
      text: 'Ordinary routing already gives each gateway one next hop **to the source**, which is on network 1. Together these next hops form a tree.',
      figure: 'tree',
      highlight: ['Next hop'],
    }),
    step('accept', 'Accept a copy from the next hop', {
      at: { kind: 'pupDelivered', nth: 2 },
      when: [BASIC],
      text: '**Reverse path forwarding** accepts a copy only if it comes from the next hop to the source. The gateway delivers it and forwards it on all its other lines.',
      highlight: ['G1: COPY', 'Delivered'],
    }),
    step('discard', 'Discard all other copies', {
      at: { kind: 'pupDiscarded', nth: 2 },
      when: [BASIC, is('topology', 'mesh'), is('costs', 'symmetric')],
      text: 'G2 and G3 also send to each other. Both reach the source through G1, so they **discard** these copies, and nothing loops.',
      highlight: ['G2', 'G3', 'discarded'],
    }),
    step('asymmetric', 'The reverse path is not always the shortest', {
      at: { kind: 'pupDelivered', nth: 3 },
      when: [BASIC, is('topology', 'mesh'), is('costs', 'asymmetric')],
      text: 'G2 now reaches the source through G3. So it discards the copy that comes straight from G1, and accepts only the later one from G3.',
      highlight: ['G2', 'Discarded'],
    }),
    step('ask-count', 'What does it cost?', {
      at: { ms: 4225 },
      text: 'In the basic form, a gateway forwards once, on every line but the one to the source.',
      highlight: ['Sent'],
      ask: 'count',
    }),
    step('flood', 'Flooding', {
      at: END,
      when: [is('algorithm', 'flood')],
      text: 'Every copy is delivered and forwarded, up to a hop limit of 5. That takes **{metric:transmissions}** copies.',
      highlight: ['Delivered'],
    }),
    step('separate', 'One packet per destination', {
      at: END,
      when: [is('algorithm', 'separate')],
      text: 'The same data crosses the lines near G1 several times: **{metric:transmissions}** copies in all.',
      highlight: ['Sent'],
    }),
    step('ask-extended', 'Extended reverse path forwarding', {
      at: END,
      text: 'Routing updates also tell a gateway which neighbours use it as their next hop.',
      figure: 'tree',
      highlight: ['Next hop'],
      ask: 'extended',
    }),
    step('ask-stale', 'What if a table is stale?', {
      at: END,
      text: 'The check trusts the routing table.',
      figure: 'tree',
      highlight: ['G2-G4', 'G4: Next hop'],
      ask: 'stale',
    }),
  ],
  predictions: [
    {
      id: 'count',
      question: 'With 8 gateways and 12 lines, how many copies are sent?',
      overrides: DEFAULTS,
      premise: [BASIC, is('topology', 'mesh')],
      metric: 'transmissions',
      choices: [7, 12, 17, 24].map((value) => answer(String(value), '=', value)),
      because:
        'The 7 lines of the tree carry one copy each. The other 5 carry one in each direction, and those 10 are discarded.',
      reveal: { from: START, to: { ms: 4400 }, highlight: [...ALL_COPIES, 'Total'] },
    },
    {
      id: 'extended',
      question: 'Each gateway forwards only to those neighbours. How many redundant copies remain?',
      overrides: { ...DEFAULTS, algorithm: 'extended' },
      premise: [is('algorithm', 'extended')],
      metric: 'duplicatesReceived',
      choices: [answer('None', '=', 0), answer('At least one per loop', '>', 0)],
      because:
        'The copies follow a **spanning tree**: 7 copies for 7 receivers, the fewest possible.',
      reveal: { from: START, to: { ms: 4400 }, figure: 'copies', highlight: ['COPY', 'Discarded'] },
    },
    {
      id: 'stale',
      question:
        'The line from G2 to G4 is cut, but G4’s table still points to G2. Who misses the broadcast?',
      overrides: { ...DEFAULTS, updates: 'one' },
      interventions: [{ time: 1.5e9, action: 'cut', target: 'G2-G4', amount: 0 }],
      premise: [
        { never: { kind: 'routeChanged', entity: 'G4.router', after: { kind: 'cableCut' } } },
      ],
      metric: 'deliveryErrors',
      choices: [
        answer('Nobody: there are other lines', '=', 0),
        answer('Only G4', '=', 1),
        answer('G4 and all that route through it', '>', 1),
      ],
      because:
        'G4, G6 and G8 each get a copy on another line, and discard it. The copy that they would accept never comes.',
      reveal: { from: START, to: END, figure: 'copies', highlight: ['G4', 'G6', 'G8', 'COPY'] },
    },
  ],
  invariants: ['once-each', 'broadcasts-arrive'],
  suggestions: [
    { label: 'Flood instead', set: { algorithm: 'flood' } },
    {
      label: 'Cut a line during the broadcast',
      action: 'cut',
      target: 'G2-G4',
      amount: 0,
      at: { kind: 'pupDelivered' },
    },
    { label: 'Make a route asymmetric', set: { costs: 'asymmetric' } },
  ],
  outcomes: [
    outcome('Nothing is broadcast', {
      when: [{ never: { kind: 'pupSent' } }],
      text: 'The source was not running when the broadcast was due.',
    }),
    outcome('Every gateway delivers once', {
      when: [metricIs('deliveryErrors', '=', 0)],
      text: 'Copies sent: {metric:transmissions}.',
    }),
    outcome('The broadcast is not reliable', {
      when: [],
      text: 'Gateways missed or served twice: {metric:deliveryErrors}. Nothing is acknowledged or remembered, so no gateway notices.',
      lesson: 'ordered-multicast',
    }),
  ],
  takeaway: {
    text: 'Accept a broadcast only from the next hop to its source. The routing tables then define a spanning tree, with no state per packet, but delivery is only as good as the tables.',
    today: 'IP multicast (PIM, DVMRP), and router filters against forged source addresses.',
    omits: 'Group membership, pruning, and the local networks behind the gateways.',
    next: 'store-and-forward',
  },
}
