import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, below, is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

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
      text: 'A **virtual circuit** joins A’s six writes, a to f, into one **byte stream**. It fills each packet with the next bytes, and B reads whatever has arrived, up to 350 bytes.\n\nThe reads do not match the writes, so B needs its own **framing** to find them.',
      ...STREAM,
    }),
    step('whole', 'Messages keep their boundaries', {
      aliases: ['fragments', 'boundaries'],
      ...BOTH_STREAMS,
      text: 'A **message transport** starts a new packet for each write, and splits only a write that is too long for one.\n\nIt needs more packets here, but each read returns exactly one write.',
    }),
    step('window', 'A window controls the flow', {
      run: 'slow-reader',
      from: { kind: 'linkWritten' },
      at: { kind: 'packetIn', entity: 'A.writer/link1/DATA.6' },
      text: 'Now B reads slowly. It has buffers for a **sliding window** of three packets, so A sends three and waits, even after they are acknowledged.\n\nOnly when B has read them does it send a WINDOW UPDATE, which slides the window. This **flow control** keeps a fast writer from overrunning a slow reader.',
      figures: ['sequence', 'window'],
      show: { messages: ['DATA*', 'ACK*', 'WINDOW UPDATE', 'reads *'] },
      highlight: ['window', 'WINDOW UPDATE', 'B: Buffers'],
      suggestions: [
        { label: 'Use a window of one', set: { bufferPackets: 1 } },
        { label: 'Crash the writer', action: 'crash', target: 'A' },
      ],
    }),
    step('open', 'A circuit must be opened and closed', {
      aliases: ['close'],
      run: 'call-on-circuit',
      from: START,
      at: END,
      text: 'The two ends must agree to reserve those buffers, and later to free them.\n\nOne short request and its reply therefore take seven frames. Five of them only open and close the circuit.',
      show: { messages: PACKETS },
      highlight: ['OPEN', 'ACCEPT', 'CLOSE', 'ACK'],
      suggestions: [{ label: 'Make three requests on the circuit', set: { rounds: 3 } }],
    }),
    step.withoutButtons('short', 'The same exchange as messages', {
      from: START,
      at: { kind: 'packetIn' },
      text: 'Messages need no connection, but each sender must learn that its message has arrived.',
      show: { cards: false, messages: PACKETS },
      compare: { run: 'call-on-circuit', from: START, at: END, place: 'below' },
      ask: 'frames',
    }),
    step.withoutButtons('crash', 'A circuit is state on two machines', {
      from: START,
      at: { ms: 45 },
      text: 'In a remote login, B has echoed a keystroke and waits for the next. It sends nothing while it waits.',
      show: { messages: [...PACKETS, 'restart'] },
      highlight: ['B: Buffers'],
      ask: 'half-open',
    }),
    step('keepalive', 'A probe finds the half-open circuit', {
      run: 'keepalive',
      from: START,
      at: END,
      text: 'With **keepalive**, B sends a PROBE after two seconds of silence.\n\nNothing on A knows the circuit any more, so every PROBE is ignored (ø). B gives up and frees its buffers. In TCP, A would answer the first probe with a reset.',
      show: { messages: [...PACKETS, 'PROBE', 'restart', 'aborts'] },
      highlight: ['PROBE', 'B: Buffers'],
      invariants: ['links-end'],
      suggestions: [{ label: 'Turn keepalive off', set: { keepalive: 'off' } }],
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question: 'How many frames do the request and its reply need at least?',
      run: 'call-as-messages',
      metric: 'framesPerRequest',
      choices: [answer('Two', '=', 2), answer('Three', '=', 3), answer('Four or more', '>=', 4)],
      because:
        'The reply acknowledges the request, and one ACK acknowledges the reply. There is nothing to open or close.',
      reveal: { to: { kind: 'packetIn', nth: -1 } },
    },
    {
      id: 'half-open',
      question:
        'Suppose that A now reboots. What happens to the eight buffers that B has reserved for the circuit?',
      run: 'half-open',
      metric: 'buffersHeld',
      choices: [
        answer('B holds all of them forever', '>=', 8),
        answer('B frees them when A restarts', '=', 0),
        answerBetween('B frees those that are empty', 1, 7),
      ],
      because:
        'A has forgotten the circuit and will never send CLOSE. To B it looks merely idle, so it stays **half-open**.',
      reveal: { to: END, highlight: ['B: Buffers', 'circuit open'] },
    },
  ],
  invariants: ['stream-prefix', 'links-end'],
  suggestions: [
    { label: 'Halve the packet size', set: { packetBytes: 256 } },
    {
      label: 'Drop the first DATA packet',
      action: 'lose',
      target: 'A.writer/link1/DATA.1',
      at: { kind: 'linkWritten' },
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
      figures: ['sequence', 'window'],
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
  takeaway: {
    title: 'Streams for long transfers, messages for requests',
    picture: {
      run: 'call-on-circuit',
      from: START,
      at: END,
      show: { cards: false, messages: PACKETS },
      highlight: ['OPEN', 'ACCEPT', 'CLOSE', 'ACK'],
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
    today: 'TCP is a byte stream, so HTTP and gRPC add framing and reuse their connections.',
    omits: 'The model has no congestion control or adaptive timeouts, and copying takes no time.',
    next: 'rpc-stubs',
  },
}
