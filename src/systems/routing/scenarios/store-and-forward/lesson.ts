import {
  answer,
  answerBetween,
  atLeast,
  defaultsOf,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

const DEFAULTS = defaultsOf(parameters)
const DATAGRAMS = is('service', 'datagram')
const CORRECT = is('routes', 'correct')
const HAS_G1 = atLeast('hops', 2)
const LATER = { ms: 3100 }

export const lesson: Lesson = {
  story: [
    step('problem', 'Internetworking', {
      at: { ms: 0 },
      text: 'A is on network 1 and B is on network 2. Between the two Ethernets are **gateways**, joined by slow leased lines.\n\nNo gateway has a map. How does a packet find B?',
      figure: 'topology',
      highlight: ['A', 'B'],
    }),
    step('routing', 'Distance-vector routing', {
      at: { ms: 2190 },
      text: 'Each gateway tells its neighbours how far it is from each network. A neighbour adds one, and keeps the shortest offer as its **next hop**.\n\nThe arrows show the route to network 2 spreading from GB.',
      figure: 'routes',
      highlight: ['ROUTES', 'Network 2'],
    }),
    step('datagram', 'A datagram carries its full address', {
      at: { kind: 'transmitOpen', entity: 'A.sender/data1/DATA.2*' },
      when: [DATAGRAMS],
      text: 'Each Pup **datagram** names a network, a host and a socket. GA looks up network 2, increments the hop count, recomputes the checksum and sends DATA #1 to the next hop. It remembers nothing about the packet.',
      figure: 'header',
      highlight: ['GA: DATA #1', 'Destination', 'Hop count'],
    }),
    step('setup', 'A virtual circuit fixes the path', {
      at: { kind: 'circuitCall', where: { state: 'connected' } },
      when: [is('service', 'circuit'), CORRECT],
      text: 'SETUP leaves a **circuit entry** in each gateway, and ACCEPT returns after {metric:setupMs}. Data packets then need only a short label instead of an address.',
      figure: 'sequence',
      highlight: ['SETUP', 'circuit entry'],
    }),
    step('setup-loop', 'A loop stops the call', {
      at: { kind: 'circuitCall', where: { state: 'broken' } },
      when: [is('service', 'circuit'), is('routes', 'loop'), HAS_G1],
      text: 'A wrong static route at G1 sends SETUP back to GA, again and again, up to the **hop limit**. The call fails before A has sent any data.',
      figure: 'sequence',
      highlight: ['SETUP', 'broken'],
    }),
    step('forward', 'Store-and-forward', {
      at: { kind: 'pupDelivered' },
      when: [CORRECT],
      text: 'A gateway receives a whole packet before it sends it on, so every line adds a full transmission time.\n\nA message of 532 bytes takes **{metric:deliveryMs}**.',
      figure: 'transmissions',
      highlight: ['#1', 'DATA #1'],
    }),
    step('ask-size', 'Does packet size matter?', {
      at: LATER,
      text: 'Each packet needs its own header.',
      figure: 'transmissions',
      ask: 'size',
    }),
    step('ask-cut', 'What if a line fails?', {
      at: LATER,
      text: 'A gateway drops the routes of a neighbour that is silent for 2.5 s.',
      figure: 'routes',
      highlight: ['line-1'],
      ask: 'cut',
    }),
    step('ask-reboot', 'Virtual circuits', {
      at: LATER,
      text: 'A **virtual circuit** stores its path in the gateways, and its packets carry only a short label.',
      ask: 'reboot',
    }),
    step('loop', 'A routing loop', {
      at: { kind: 'pupDiscarded', where: { reason: 'hop limit' } },
      when: [is('routes', 'loop'), DATAGRAMS, HAS_G1, is('lineKbps', 56)],
      text: 'A wrong static route overrides G1’s table and sends packets back to GA. Each gateway increments the hop count, and the sixteenth discards the packet: the **hop limit**.',
      highlight: ['hop limit'],
    }),
  ],
  predictions: [
    {
      id: 'size',
      question:
        'The message crosses four lines as four small packets instead of one. When does its last byte arrive?',
      overrides: { ...DEFAULTS, packetBytes: 133, messagesPerCall: 1 },
      premise: [is('hops', 4), { occurs: { kind: 'pupDelivered', nth: 4 } }],
      metric: 'deliveryMs',
      unit: 'ms',
      choices: [
        answer('In about half the time', '<', 250),
        answerBetween('At about the same time', 250, 360),
        answer('Later, because of the headers', '>', 360),
      ],
      because:
        'The lines now work in parallel: GA sends #2 while G1 forwards #1. Seven short transmission times replace four long ones.',
      reveal: {
        from: { kind: 'pupSent' },
        to: { kind: 'pupDelivered', nth: 4 },
        figure: 'transmissions',
        highlight: ['#4'],
      },
    },
    {
      id: 'cut',
      question:
        'A sends ten datagrams, one per second. After the first, the line from GA to G1 is cut. How many arrive?',
      overrides: DEFAULTS,
      interventions: [{ time: 2.9e9, action: 'cut', target: 'line-1', amount: 0 }],
      premise: [DATAGRAMS, { occurs: { kind: 'cableCut', after: { kind: 'pupDelivered' } } }],
      metric: 'bytesDelivered',
      unit: 'bytes',
      choices: [
        answer('Only the first', '<=', 532),
        answerBetween('Most of them', 533, 5319),
        answer('All ten', '>=', 5320),
      ],
      because:
        'Two are lost before GA notices the silence. The rest take the detour through D1 and D2. Resending the lost ones is up to the hosts.',
      reveal: {
        from: { ms: 2900 },
        to: { kind: 'pupDelivered', nth: 2 },
        figure: 'paths',
        highlight: ['DATA #4', 'partition'],
      },
    },
    {
      id: 'reboot',
      question:
        'A sends ten messages on a circuit. After the first, G2 reboots and relearns its routes. How many arrive?',
      overrides: { ...DEFAULTS, service: 'circuit' },
      interventions: [{ time: 2.9e9, action: 'reboot', target: 'G2' }],
      premise: [
        is('service', 'circuit'),
        { occurs: { kind: 'reboot', after: { kind: 'pupDelivered' } } },
      ],
      metric: 'bytesDelivered',
      unit: 'bytes',
      choices: [answer('Only the first', '<=', 532), answer('All, or nearly all', '>', 532)],
      because:
        'G2 has lost its circuit entry, so the label means nothing to it. A RESET tells A that the circuit is broken. Datagrams would have continued: they need only the routes.',
      reveal: {
        from: { ms: 2200 },
        to: { kind: 'circuitCall', where: { state: 'broken' } },
        highlight: ['RESET', 'no circuit', 'broken'],
      },
    },
  ],
  invariants: ['hop-limit', 'never-misdelivered', 'packets-arrive'],
  suggestions: [
    { label: 'Cut the first line', action: 'cut', target: 'line-1', amount: 0, at: { ms: 2900 } },
    { label: 'Use a virtual circuit', set: { service: 'circuit' }, when: [DATAGRAMS] },
    { label: 'Create a routing loop', set: { routes: 'loop' }, when: [DATAGRAMS, HAS_G1] },
    { label: 'Reboot GA', action: 'reboot', target: 'GA', at: { ms: 2900 } },
  ],
  outcomes: [
    outcome('The circuit fails', {
      when: [{ occurs: { kind: 'circuitCall', where: { state: 'broken' } } }],
      text: 'B received {metric:bytesDelivered}. A knows of the failure, and would have to set up a new circuit.',
    }),
    outcome('The routes change', {
      when: [DATAGRAMS, metricIs('reroutes', '>', 0)],
      text: 'Gateways chose new next hops, and B received {metric:bytesDelivered}. Packets missing or duplicated: {metric:deliveryErrors}.',
    }),
    outcome('Delivery is best effort', {
      when: [metricIs('deliveryErrors', '>', 0)],
      text: 'Packets missing or duplicated: {metric:deliveryErrors}. A is not told.',
      lesson: 'lost-reply',
    }),
    outcome('No packet is lost', {
      when: [],
      text: 'B received all that A sent: {metric:bytesDelivered}.',
    }),
  ],
  takeaway: {
    text: 'Datagram gateways keep no state about a conversation, so it survives their failure. A virtual circuit gives order and short headers, but fails with any gateway on its path.',
    today:
      'IP forwards datagrams, RIP descends from Pup’s routing protocol, and MPLS switches on labels.',
    omits:
      'Retransmission and error packets. Routing timers are much shorter than Pup’s. Pup itself had no circuits in its gateways.',
    next: 'gateway-firewall',
  },
}
