import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const DATAGRAMS = is('service', 'datagram')
const DELIVERED = { kind: 'pupDelivered' }
const ONE_MESSAGE = { messagesPerCall: 1 }
const END = { kind: 'runEnd' }
const CIRCUIT = ['SETUP', 'ACCEPT', 'DATA*', 'RESET', 'restart', 'no circuit']
const START = { ms: 2200 }
const ON_CIRCUIT = { lanes: ['A', 'GA', 'G1', 'GB', 'B'], messages: CIRCUIT }

export const lesson: Lesson = {
  runs: [
    run('stream', 'One datagram per second'),
    run('whole', 'One packet of 532 bytes', { overrides: ONE_MESSAGE }),
    run('split', 'Four packets of 133 bytes', { overrides: { ...ONE_MESSAGE, packetBytes: 133 } }),
    run('cut', 'A line is cut', {
      interventions: [{ time: 2.9e9, action: 'cut', target: 'line-1', amount: 0 }],
    }),
    run('reboot', 'A gateway on a circuit reboots', {
      overrides: { service: 'circuit', hops: 2 },
      interventions: [{ time: 2.9e9, action: 'reboot', target: 'G1' }],
    }),
  ],
  story: [
    step('routing', 'How does a packet find B?', {
      aliases: ['problem', 'loop'],
      run: 'stream',
      from: { ms: 0 },
      at: { ms: 2190 },
      text: '**Gateways** join A’s network to B’s, which is network 2. No gateway has a map. In **distance-vector routing**, each tells its neighbours its distance to network 2, in ROUTES messages. GA adds one to G1’s 3, so its distance is 4, and its **next hop** is G1. It keeps the shortest route, and the one through D1 would be 4 + 1.',
      note: 'Every path from GA begins with one of its neighbours. So its shortest distance is one more than the smallest of theirs, and it need not know the rest of the path. GB is attached to network 2, and the distances spread outwards from there, one line with each exchange. This is the **Bellman–Ford** algorithm. A table needs one entry per network, not per host.',
      figures: ['sequence'],
      show: { lanes: ['G*'], messages: ['ROUTES'] },
      ties: [
        {
          sentence: 'GA adds',
          at: { kind: 'routeChanged', entity: 'GA.*', where: { network: 2 }, nth: -1 },
          highlight: ['GA: Route'],
        },
      ],
      keywords: { ROUTES: 'ROUTES' },
    }),
    step('datagram', 'A datagram carries its full address', {
      run: 'whole',
      from: START,
      at: DELIVERED,
      text: 'Each **datagram** names its destination’s network and host.\n\nA gateway looks up network 2, increments the hop count, updates the checksum and sends the packet to the next hop. It remembers nothing about it.',
      figures: ['header'],
      ties: [{ sentence: 'A gateway', at: { kind: 'pupForwarded' }, highlight: ['Hop count'] }],
      keywords: { datagram: 'DATA*' },
      suggestions: [{ label: 'Create a routing loop', set: { routes: 'loop' } }],
    }),
    step('forward', 'Store-and-forward', {
      run: 'whole',
      from: START,
      at: DELIVERED,
      slider: { switch: 'hops', metric: 'deliveryMs' },
      text: 'A gateway receives a whole packet before it sends it on, so each of the four slow lines on its path (56 kb/s) adds a full transmission time. The two Ethernets add almost nothing.\n\nA message of 532 bytes takes **{metric:deliveryMs}**.',
      note: 'With its header and framing, the packet has 560 bytes, which take 80 ms at 56 kb/s. Four lines make that 320 ms, and the small remainder is propagation, processing and the Ethernets. Why wait for the whole packet? Only then can a gateway verify its checksum. Storing it also lets the gateway join lines of different speeds, and wait for one that is busy.',
      figures: ['slow-lines'],
      ties: [{ sentence: 'A message', at: DELIVERED }],
      keywords: { 'whole packet': '#1' },
      suggestions: [{ label: 'Use eight slow lines', set: { hops: 8 } }],
    }),
    step.withoutButtons('ask-size', 'Does packet size matter?', {
      from: START,
      at: { ms: 2220 },
      text: 'A sends the same message as four small packets, each with its own header.',
      note: 'The lines form a pipeline. The first packet needs four transmission times to cross four lines, and each of the other three arrives one transmission time later. In general, n packets cross h equal lines in n + h − 1 transmission times. Smaller packets shorten each of those times, but only down to the time for the header, so very small packets are slower again.',
      figures: ['slow-lines'],
      show: { cards: false },
      compare: { run: 'whole', at: DELIVERED, place: 'below' },
      ask: 'size',
    }),
    step('ask-cut', 'Datagrams find a way around a failure', {
      aliases: ['cut'],
      run: 'cut',
      historyFrom: START,
      from: { ms: 2800 },
      at: { ...DELIVERED, nth: 2 },
      text: 'A sends one datagram per second. After #1, the line from GA to G1 is cut. Datagrams #2 and #3 are lost before GA notices that G1 is silent.\n\nFrom #4 on, they take the detour through D1 and D2. Resending the lost ones is up to the hosts.',
      figures: ['paths'],
      show: { messages: ['DATA*'] },
      ties: [
        { sentence: 'After #1', at: { kind: 'cableCut' } },
        { sentence: 'Datagrams #2', at: { ms: 4400 } },
        { sentence: 'From #4', at: { ...DELIVERED, nth: 2 }, highlight: ['GA: Route', 'DATA #4'] },
      ],
      keywords: { lost: 'lost' },
      suggestions: [{ label: 'Crash D1 on the detour', action: 'crash', target: 'D1' }],
    }),
    step('setup', 'A virtual circuit fixes the path', {
      aliases: ['setup-loop'],
      run: 'reboot',
      from: START,
      at: DELIVERED,
      figures: ['sequence'],
      show: ON_CIRCUIT,
      text: 'In a smaller network, A opens a **virtual circuit** instead. SETUP leaves an entry in each gateway on the path, and B answers ACCEPT. DATA then carries only a short **label**, which each entry replaces: GA turns label a into label b.',
      ties: [
        { sentence: 'SETUP leaves', at: { kind: 'circuitEntries' } },
        {
          sentence: 'DATA then',
          at: { kind: 'pupForwarded', after: { kind: 'pupSent' } },
          highlight: ['GA: Entry'],
        },
      ],
      keywords: { SETUP: 'SETUP', ACCEPT: 'ACCEPT', DATA: 'DATA*' },
    }),
    step('ask-reboot', 'What if a gateway reboots?', {
      historyFrom: { kind: 'pupSent' },
      from: DELIVERED,
      at: DELIVERED,
      text: 'After the first of ten messages, G1 reboots and relearns its routes.',
      note: 'Routes can be relearned from the neighbours, but a circuit’s entry was made by one SETUP, which nobody repeats. A must open a new circuit, and find out what had arrived. A datagram network keeps a conversation’s state only in the two hosts, so that state is lost only if one of them fails. This principle is called **fate sharing**.',
      figures: ['sequence'],
      show: ON_CIRCUIT,
      highlight: ['G1'],
      ask: 'reboot',
    }),
  ],
  predictions: [
    {
      id: 'size',
      question: 'When does its last byte arrive?',
      run: 'split',
      metric: 'deliveryMs',
      unit: 'ms',
      choices: [
        answer(
          'Later, because of the headers',
          '>',
          360,
          'The headers do add bytes, but a gateway can now forward the first packet while the others are still on their way.',
        ),
        answerBetween(
          'At about the same time',
          250,
          360,
          'Each line carries about as much as before, but the lines no longer have to take turns.',
        ),
        answer('In about half the time', '<', 250),
      ],
      because:
        'The lines now work in parallel: GA sends #2 while G1 forwards #1. Seven short transmission times replace four long ones, and the message takes **{metric:deliveryMs}**.',
      reveal: {
        to: { ...DELIVERED, nth: 4 },
        ties: [
          { sentence: 'The lines', at: { ms: 2245 } },
          { sentence: 'Seven', at: { ...DELIVERED, nth: 4 } },
        ],
        keywords: { '#1': '#1', '#2': '#2' },
      },
    },
    {
      id: 'reboot',
      question: 'How many messages arrive on this circuit?',
      run: 'reboot',
      metric: 'bytesDelivered',
      unit: 'bytes',
      choices: [
        answer('Only the first', '<=', 532),
        answerBetween(
          'All but a few',
          533,
          5319,
          'That is how datagrams recover, but a circuit’s packets carry only a label, which the relearned routes cannot interpret.',
        ),
        answer(
          'All ten of them',
          '>=',
          5320,
          'The circuit’s entry was in G1’s memory, and nothing restores it after the reboot.',
        ),
      ],
      because:
        'G1 has lost its entry, so label b means nothing to it. A RESET clears the circuit back to A. Datagrams would have continued: they need only the routes.',
      reveal: {
        to: { kind: 'circuitCall', where: { state: 'broken' } },
        ties: [
          { sentence: 'G1 has', at: { kind: 'pupDiscarded' } },
          { sentence: 'A RESET', at: { kind: 'circuitCall', where: { state: 'broken' } } },
        ],
        keywords: { RESET: 'RESET' },
      },
    },
  ],
  invariants: ['hop-limit', 'never-misdelivered', 'packets-arrive'],
  suggestions: [
    {
      label: 'Crash G1',
      action: 'crash',
      target: 'G1',
      at: { ms: 2900 },
      when: [atLeast('hops', 2)],
    },
    {
      label: 'Crash G3',
      action: 'crash',
      target: 'G3',
      at: { ms: 2900 },
      when: [atLeast('hops', 4)],
    },
  ],
  outcomes: [
    outcome('The circuit fails', {
      witness: { kind: 'circuitCall', where: { state: 'broken' } },
      text: 'A circuit needs every gateway and line on its path. A knows of the failure, and would have to set up a new circuit.',
      figures: ['sequence'],
      show: { messages: CIRCUIT },
    }),
    outcome('The hop limit ends a routing loop', {
      when: [is('routes', 'loop')],
      witness: { kind: 'pupDiscarded', where: { reason: 'hop limit' } },
      text: 'A wrong static route at G1 sends the packet back to GA. Each gateway increments the hop count, and the sixteenth discards the packet.',
      figures: ['header'],
    }),
    outcome('Delivery is best effort', {
      when: [DATAGRAMS, metricIs('deliveryErrors', '>', 0)],
      witness: END,
      text: 'The network fails to deliver **{metric:deliveryErrors}** of the datagrams exactly once. No gateway resends anything, and A is not told.',
      figures: ['paths'],
      lesson: 'lost-reply',
    }),
    outcome('Every line adds a transmission time', {
      when: [atLeast('hops', 5)],
      witness: DELIVERED,
      text: 'Each gateway waits for the whole packet, so the delay grows with the number of lines. A message now takes {metric:deliveryMs}.',
      figures: ['slow-lines'],
      show: { cards: false },
    }),
  ],
  notes,
  takeaway: {
    title: 'Datagrams can take another route',
    picture: 'ask-cut',
    sources:
      'Datagrams and routing follow Boggs, Shoch, Taft and Metcalfe, “Pup: An Internetwork Architecture” (1980). The network and the circuit protocol are invented.',
    text: 'Datagram gateways keep no state about a conversation, so the conversation survives a failure if another route exists. A virtual circuit gives order and short headers, but fails with any line or gateway on its path.',
    slider: {
      question: 'How small must packets be to halve the delay?',
      switch: 'packetBytes',
      step: 'forward',
    },
    today:
      'IP routers also forward each datagram on its own, so a connection can survive a change of route.',
    omits:
      'The model has no retransmission or error packets. Routing timers are much shorter than Pup’s. Pup itself had no circuits in its gateways.',
  },
}
