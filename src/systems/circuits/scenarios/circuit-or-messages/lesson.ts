import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  below,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const LAST_READ = { kind: 'linkRead', entity: 'B.*', nth: -1 }
const START = { ms: 1 }
const END = { kind: 'runEnd' }
const STREAM = { figures: ['stream'], show: { cards: false } }
const BOTH_STREAMS = {
  run: 'circuit',
  at: LAST_READ,
  ...STREAM,
  compare: { run: 'messages', at: LAST_READ, place: 'below' },
} as const
const PACKETS = ['OPEN', 'ACCEPT', 'DATA*', 'REPLY*', 'ACK', 'WINDOW UPDATE', 'CLOSE']
const REBOOT = [{ time: 50e6, action: 'reboot', target: 'A' }] as const
const UNDISTURBED = { never: { kind: 'intervention' } }
const CALL = { workload: 'question-and-answer' }
const DATA_LOST = [
  { occurs: { kind: 'lost', entity: 'A.writer/*/DATA.*' } },
  { never: { kind: 'crash' } },
]
const READ_AFTER_TIMEOUT = {
  kind: 'linkRead',
  entity: 'B.*',
  after: { kind: 'linkTimeout', entity: 'A.*' },
}
const aborts = (host: string) => ({
  kind: 'linkState',
  entity: `${host}.*`,
  where: { state: 'broken' },
})
const WRITTEN = { kind: 'linkWritten' }
const BEFORE_REBOOT = { ms: 45 }
const arrival = (nth: number) => ({ kind: 'packetIn', nth })
const FULL = arrival(6)
const FLOW = { messages: ['DATA*', 'ACK*', 'WINDOW UPDATE', 'reads *'] }

export const lesson: Lesson = {
  runs: [
    run('circuit', 'Virtual circuit'),
    run('messages', 'Messages', { overrides: { transport: 'message' } }),
    run('slow-reader', 'A slow reader', {
      overrides: { packetBytes: 256, bufferPackets: 3, sleepMs: 8, readBytes: 700 },
    }),
    run('call-on-circuit', 'Request and reply on a virtual circuit', { overrides: CALL }),
    run('call-as-messages', 'Request and reply as messages', {
      overrides: { ...CALL, transport: 'message' },
    }),
    run('half-open', 'Without keepalive probes', {
      overrides: { workload: 'remote-login', keepalive: 'off' },
      interventions: REBOOT,
    }),
    run('keepalive', 'With keepalive probes', {
      overrides: { workload: 'remote-login', keepalive: 'on' },
      interventions: REBOOT,
    }),
  ],
  story: [
    step('packets', 'A byte stream has no boundaries', {
      aliases: ['problem', 'writes', 'reads'],
      run: 'circuit',
      at: LAST_READ,
      text: 'A **virtual circuit** joins A’s six writes, a to f, into one **byte stream**.\n\nIt fills its packets with the next bytes, whichever writes they belong to.\n\nB’s reads return what has arrived, up to the size that B asks for. They do not match the writes, so B needs its own **framing**.',
      note: 'A circuit imitates a file or a pipe: it promises that the bytes arrive in order, and nothing about how they are grouped. That leaves it free to combine small writes into full packets.\n\nA program that sends separate requests must therefore mark where each one ends, for example by putting its length in front of it. The reader then keeps reading until it has that many bytes.',
      ...STREAM,
      ties: [
        { sentence: 'It fills', at: { kind: 'packetFilled' } },
        { sentence: 'B’s reads', at: LAST_READ },
      ],
      keywords: { 'six writes': 'A’s writes: a', packets: 'packets: abc', reads: 'B’s reads: ab' },
    }),
    step('whole', 'Messages keep their boundaries', {
      aliases: ['fragments', 'boundaries'],
      ...BOTH_STREAMS,
      text: 'A **message transport** starts a new packet for each write. It splits only c, which is too long for one.\n\nIt needs more data packets, but each read returns exactly one write, whatever its length.',
    }),
    step('full', 'A slow reader stops the writer', {
      run: 'slow-reader',
      from: WRITTEN,
      at: FULL,
      show: FLOW,
      text: 'Back on the circuit, the packets are now smaller, and B is slow to start reading. B has only three buffers, so A may send a **window** of three packets.\n\nThey fill B’s buffers.\n\nB acknowledges them, but has not read them yet. The window is closed, and A must wait.',
      note: 'An ACK says that a packet has arrived, so A need not send it again. It does not say that B has room for more, which depends on when B’s program reads. B therefore reports the two separately. If A sent more packets now, B would have to discard them, and A would have to send them again.',
      ties: [
        {
          sentence: 'They fill',
          at: { kind: 'packetIn', entity: 'A.writer/link1/DATA.3' },
          highlight: ['B: Reserved'],
        },
        { sentence: 'B acknowledges', at: FULL, highlight: ['A: Window'] },
      ],
      keywords: { 'three buffers': 'B: Reserved', window: 'A: Window' },
      suggestions: [],
    }),
    step('window', 'A window controls the flow', {
      run: 'slow-reader',
      from: FULL,
      at: { kind: 'packetIn', entity: 'A.writer/link1/DATA.4' },
      assumes: [is('transport', 'circuit')],
      text: 'When B reads the three packets in one larger read, its buffers are free again.\n\nIts WINDOW UPDATE moves the **sliding window** to 4–6, and A sends those. This **flow control** protects a slow reader.',
      note: 'Why allow three packets, and not just one? With a window of one, A would be idle for a round trip after every packet. To keep the network busy, the window must hold what can be sent in one round trip: the **bandwidth-delay product**. At 10 Mb/s and with a round trip of 2 ms, that is 2,500 bytes.',
      figures: ['sequence'],
      show: FLOW,
      suggestions: [
        { label: 'Use a window of one', set: { bufferPackets: 1 } },
        { label: 'Crash the writer', action: 'crash', target: 'A' },
      ],
      ties: [
        {
          sentence: 'Its WINDOW',
          at: { kind: 'packetOut', entity: 'A.writer/link1/DATA.4' },
          highlight: ['A: 4', 'A: 5', 'A: 6'],
        },
      ],
      keywords: {
        buffers: 'B: Reserved',
        'sliding window': 'A: Window',
        'WINDOW UPDATE': 'WINDOW UPDATE',
      },
      historyFrom: WRITTEN,
    }),
    step('open', 'A circuit must be opened and closed', {
      aliases: ['close'],
      run: 'call-on-circuit',
      from: START,
      at: END,
      slider: { switch: 'rounds', metric: 'framesPerRequest' },
      text: 'OPEN and ACCEPT set up the circuit, and B reserves its buffers.\n\nA writes one short request (DATA), and gets a REPLY. Each takes one frame.\n\nThree more frames close the circuit and free the buffers. Only two of the seven frames carried data.',
      show: { messages: PACKETS },
      suggestions: [{ label: 'Make three requests on the circuit', set: { rounds: 3 } }],
      ties: [
        { sentence: 'A writes', at: arrival(3), highlight: ['DATA*'] },
        { sentence: 'Three more', at: arrival(7), highlight: ['B: Reservation'] },
      ],
      keywords: { OPEN: 'OPEN', ACCEPT: 'ACCEPT', request: 'DATA*', REPLY: 'REPLY*' },
    }),
    step.withoutButtons('short', 'The same exchange as messages', {
      from: START,
      at: { kind: 'packetIn' },
      text: 'Messages need no connection, but each sender must learn that its message has arrived.',
      show: { cards: false, messages: PACKETS },
      compare: { run: 'call-on-circuit', from: START, at: END, place: 'below' },
      ask: 'frames',
    }),
    step.withoutButtons('crash', 'What if one end reboots?', {
      from: START,
      at: BEFORE_REBOOT,
      text: 'In a remote login, B has reserved eight buffers for the circuit. It echoes a keystroke, and waits for the next with no timeout.',
      note: 'A circuit is only a record in the memory of its two ends, and an idle one sends nothing. So a peer that has crashed and a user who is thinking look the same to B. B cannot simply discard every quiet circuit, because that would log out the thinking user. It can find out only by sending something, and seeing whether an answer comes.',
      show: { messages: [...PACKETS, 'restart', 'waiting'] },
      highlight: ['B: Reservation'],
      ask: 'half-open',
    }),
    step('keepalive', 'A probe finds the half-open circuit', {
      run: 'keepalive',
      from: BEFORE_REBOOT,
      at: END,
      text: 'With **keepalive**, B sends a PROBE after two seconds of silence.\n\nNothing on A is listening now, so no PROBE is answered.\n\nB aborts the circuit and frees its buffers.',
      note: 'In TCP, the rebooted machine would answer the first probe with a reset, and B would abort at once. A machine that stays down sends nothing, so B must also be able to give up after several probes, as it does here.',
      show: { messages: [...PACKETS, 'PROBE', 'restart', 'aborts'], axis: 'time' },
      waits: [
        {
          lane: 'B',
          from: { kind: 'packetIn', entity: 'A.*/ACK.*' },
          to: { kind: 'linkTimeout', entity: 'B.*' },
        },
      ],
      suggestions: [{ label: 'Turn keepalive off', set: { keepalive: 'off' } }],
      ties: [
        { sentence: 'Nothing on', at: { kind: 'linkTimeout', entity: 'B.*' } },
        { sentence: 'B aborts', at: aborts('B'), highlight: ['aborts', 'B: Reservation'] },
      ],
      keywords: { PROBE: 'PROBE', aborts: 'aborts' },
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question: 'How many frames do the request and its reply need at least?',
      run: 'call-as-messages',
      metric: 'framesPerRequest',
      choices: [
        answer(
          'Two',
          '=',
          2,
          'After two frames, B does not yet know that its reply has arrived, and here each sender must learn that.',
        ),
        answer('Three', '=', 3),
        answer(
          'Four or more',
          '>=',
          4,
          'The request needs no ACK of its own, because B could not reply without having received it.',
        ),
      ],
      because:
        'The REPLY acknowledges the request.\n\nOne ACK acknowledges the REPLY. There is nothing to open or close.',
      reveal: {
        to: arrival(-1),
        ties: [
          { sentence: 'The REPLY', at: arrival(2), highlight: ['REPLY*'] },
          { sentence: 'One ACK', at: arrival(-1), highlight: ['ACK'] },
        ],
        keywords: { REPLY: 'REPLY*', ACK: 'ACK' },
      },
    },
    {
      id: 'half-open',
      question: 'A now reboots. When does B free those buffers?',
      run: 'half-open',
      metric: 'buffersFreedMs',
      choices: [
        answer(
          'When A restarts',
          '<',
          100,
          'B cannot see the restart, and A no longer knows that there is anyone to tell.',
        ),
        answer(
          'When its packets go unanswered',
          '>=',
          100,
          'B has nothing to send, so it never learns that nobody is listening.',
        ),
        answer('Never', '=', 'none'),
      ],
      because:
        'A circuit is state on two machines. A has lost its half, and will never send CLOSE. To B the circuit looks merely idle, so it stays **half-open**.',
      reveal: {
        to: END,
        ties: [
          {
            sentence: 'A has',
            at: { kind: 'reboot' },
            highlight: ['B: Reservation', 'circuit open'],
          },
        ],
      },
    },
  ],
  invariants: ['stream-prefix', 'links-end'],
  suggestions: [
    { label: 'Halve the packet size', set: { packetBytes: 256 } },
    {
      label: 'Drop the first DATA packet',
      action: 'lose',
      target: 'A.writer/link1/DATA.1',
      at: WRITTEN,
    },
  ],
  outcomes: [
    outcome('The circuit stays half-open', {
      when: [metricIs('buffersHeld', '>', 0), is('keepalive', 'off')],
      witness: END,
      figures: ['sequence'],
      text: 'One end still holds buffers for a circuit that its peer no longer has. Without keepalive probes it never finds out.',
    }),
    outcome('B gives up, because A is silent', {
      witness: aborts('B'),
      figures: ['sequence'],
      text: 'B cannot tell whether A has crashed or is cut off. It reports an error and frees its buffers.',
      lesson: 'slow-or-dead',
    }),
    outcome('B waits for the lost packet', {
      when: DATA_LOST,
      witness: READ_AFTER_TIMEOUT,
      show: { messages: ['DATA*', 'timeout', 'reads *'] },
      figures: ['sequence'],
      text: 'Bytes are delivered only in order, so B can read nothing beyond the gap until A times out and retransmits.',
    }),
    outcome('A window of one is stop-and-wait', {
      when: [is('bufferPackets', 1), UNDISTURBED],
      witness: { kind: 'packetIn', entity: 'A.writer/link1/DATA.3' },
      figures: ['sequence'],
      text: 'A must wait after every packet until B has read it. If B reads at once, its ACK carries the window update. The whole transfer takes {metric:transferMs}.',
    }),
    outcome('The requests share one set-up', {
      when: [
        atLeast('rounds', 2),
        is('workload', 'question-and-answer'),
        is('transport', 'circuit'),
        UNDISTURBED,
      ],
      witness: END,
      figures: ['sequence'],
      show: { messages: PACKETS },
      text: 'The circuit is opened and closed only once, and each further request adds two frames. This is why HTTP reuses its connections.',
    }),
    outcome('The same writes give different reads', {
      when: [
        below('packetBytes', 512),
        is('readBytes', 350),
        is('workload', 'pipe'),
        is('transport', 'circuit'),
        UNDISTURBED,
      ],
      witness: LAST_READ,
      ...STREAM,
      text: 'A writes the same bytes, but the reads are cut where the packets happen to end. A program must not rely on these cuts.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Streams for long transfers, messages for requests',
    picture: {
      run: 'call-on-circuit',
      from: START,
      at: END,
      show: { cards: false, messages: PACKETS },
      compare: {
        run: 'call-as-messages',
        from: START,
        at: { kind: 'packetIn', nth: -1 },
        place: 'below',
      },
    },
    sources:
      'The comparison follows Mullender (1988) on virtual circuits, messages and buffer management. Both protocols, their packet format and the workloads are invented; the circuit resembles TCP but is not TCP.',
    text: 'A circuit suits long transfers: it fills its packets and pays for set-up once. Messages suit requests and replies: they keep their boundaries and need no connection.',
    slider: {
      question: 'How many repetitions bring a circuit down to three frames per write?',
      switch: 'rounds',
      step: 'open',
    },
    today:
      'gRPC sends its messages over a byte stream, so it must mark their boundaries. It reuses a connection for many calls.',
    omits: 'The model has no congestion control or adaptive timeouts, and copying takes no time.',
  },
}
