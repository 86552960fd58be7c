import {
  answer,
  atMost,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const CIRCUIT = [is('transport', 'circuit')]
const MESSAGE = [is('transport', 'message')]
const LAST_PACKET = { kind: 'packetFilled', entity: 'A.*', nth: -1 }
const LAST_READ = { kind: 'linkRead', entity: 'B.*', nth: -1 }
const SIZES = {
  packetBytes: 512,
  writeBytes: 100,
  readBytes: 350,
  bufferPackets: 8,
  lossPercent: 0,
  rounds: 1,
  sleepMs: 0,
}

export const lesson: Lesson = {
  story: [
    step('problem', 'Byte streams and messages', {
      at: { ms: 0 },
      text: 'A writes data of any size for B to read, but the network carries only small packets.\n\nA **virtual circuit** turns packets into a **byte stream**. A message transport delivers each write as a unit.',
      highlight: ['A', 'B'],
    }),
    step('open', 'Connection set-up', {
      at: { kind: 'packetIn', entity: '*/ACCEPT.*' },
      when: CIRCUIT,
      text: 'OPEN and ACCEPT take {metric:setupMs} before any data moves.\n\nEach end reserves buffers for a **sliding window** of {switch:bufferPackets}: how far the other may run ahead. It also keeps each packet that it sends until that is acknowledged.',
      highlight: ['OPEN', 'ACCEPT', '*: Buffers'],
      suggestions: [
        { label: 'Shrink the window to 2', set: { bufferPackets: 2 } },
        { label: 'Use messages instead', set: { transport: 'message' } },
        { label: 'Crash the writer now', action: 'crash', target: 'A' },
      ],
    }),
    step('writes', 'Writes join one stream', {
      at: { kind: 'linkWritten', entity: 'A.*', nth: -1 },
      when: CIRCUIT,
      text: 'The circuit copies each of A’s writes to the end of its send buffer. It does not record where one ends and the next begins.',
      figure: 'writes',
      highlight: ['A: Written'],
    }),
    step('packets', 'Segmentation', {
      at: LAST_PACKET,
      when: CIRCUIT,
      text: 'The circuit fills each packet with whatever bytes are next. A write can span packets, and a packet can mix writes.\n\nFull packets are efficient, but assembling them takes an extra copy.',
      figure: 'packets',
      highlight: ['DATA #1'],
    }),
    step('fragments', 'Fragmentation', {
      at: LAST_PACKET,
      when: MESSAGE,
      text: 'Messages need no set-up. A long one is split into fragments, but no packet mixes two writes, so short messages leave packets partly empty.',
      figure: 'packets',
      highlight: ['DATA #1'],
    }),
    step('reads', 'Reads do not match writes', {
      at: LAST_READ,
      when: CIRCUIT,
      text: 'A read returns whatever has arrived, up to {switch:readBytes}. The bytes are in order, but the boundaries are gone.\n\nA program that needs them must add its own **framing**.',
      figure: 'reads',
      highlight: ['read 1'],
    }),
    step('whole', 'One write, one read', {
      at: LAST_READ,
      when: MESSAGE,
      text: 'B reassembles the fragments, and each read returns exactly one message.',
      figure: 'reads',
      highlight: ['read 1'],
    }),
    step('window', 'The window controls the flow', {
      at: LAST_READ,
      when: [
        ...CIRCUIT,
        is('workload', 'pipe'),
        atMost('packetBytes', 512),
        atMost('bufferPackets', 2),
      ],
      text: 'A stops after {switch:bufferPackets}. When B has read some data, its ACK slides the window forward and A continues. This **flow control** keeps a fast writer from overrunning a slow reader.',
      highlight: ['DATA #2', 'DATA #3'],
    }),
    step('close', 'Closing frees the buffers', {
      at: { kind: 'linkState', entity: 'B.*', where: { state: 'closed' } },
      when: CIRCUIT,
      text: 'Once the data is acknowledged, each end sends CLOSE, and a last ACK confirms it.\n\nThat makes five frames just to open and close the circuit.',
      highlight: ['CLOSE', '*: Buffers'],
    }),
    step('boundaries', 'The same writes as messages', {
      at: { kind: 'runEnd' },
      text: 'A message transport fragments and reassembles each write separately.',
      figure: 'writes',
      ask: 'boundaries',
    }),
    step('short', 'What does a short exchange cost?', {
      at: { kind: 'runEnd' },
      text: 'Messages need no connection, but must still be acknowledged.',
      ask: 'frames',
    }),
    step('crash', 'What if one end crashes?', {
      at: { kind: 'runEnd' },
      text: 'A circuit is state on two machines.',
      ask: 'half-open',
    }),
  ],
  predictions: [
    {
      id: 'boundaries',
      question: 'A sends six uneven writes as messages. Does any packet carry parts of two writes?',
      overrides: { ...SIZES, transport: 'message', workload: 'pipe' },
      premise: [{ occurs: { kind: 'linkWritten', nth: 6 } }],
      metric: 'straddles',
      choices: [
        answer('Yes: short writes share a packet', '>', 0),
        answer('No: each write starts a new packet', '=', 0),
      ],
      because:
        'Only the long w3 is split. Messages take more packets here, but need no stream buffer, and each read returns exactly one write.',
      reveal: { to: LAST_READ, figure: 'packets', highlight: ['DATA #3', 'DATA #4'] },
    },
    {
      id: 'frames',
      question:
        'A 100-byte request and its reply take seven frames on a new circuit. How many do they take as reliable messages?',
      overrides: { ...SIZES, transport: 'message', workload: 'question-and-answer' },
      premise: [{ occurs: { kind: 'linkRead', entity: 'A.*', where: { bytes: 100 } } }],
      metric: 'framesPerRequest',
      choices: [answer('Three', '=', 3), answer('Five', '=', 5), answer('Seven as well', '=', 7)],
      because:
        'The request goes out at once. The reply acknowledges it, and one ACK acknowledges the reply. There is nothing to open or close.',
      reveal: { to: { kind: 'runEnd' }, highlight: ['DATA*', 'ACK'] },
    },
    {
      id: 'half-open',
      question:
        'In a remote login, A reboots while B waits for the next keystroke. B sends no keepalive probes. What happens to B’s buffers?',
      overrides: { ...SIZES, transport: 'circuit', workload: 'remote-login', keepalive: 'off' },
      interventions: [{ time: 50e6, action: 'reboot', target: 'A' }],
      premise: [
        { occurs: { kind: 'crash', entity: 'A', after: { kind: 'packetFilled' } } },
        { never: { kind: 'packetOut', entity: '*/CLOSE.1' } },
      ],
      metric: 'buffersHeld',
      choices: [
        answer('They are freed: the circuit has ended', '=', 0),
        answer('B holds them forever', '>', 0),
      ],
      because:
        'A has forgotten the circuit and will never send CLOSE. To B it looks merely idle, so the circuit stays **half-open**. With keepalive on, unanswered probes would end it.',
      reveal: { to: { kind: 'runEnd' }, highlight: ['B: Buffers', 'circuit open'] },
    },
  ],
  invariants: ['stream-prefix', 'links-end'],
  suggestions: [
    { label: 'Use messages instead', when: CIRCUIT, set: { transport: 'message' } },
    {
      label: 'Drop the first DATA packet',
      action: 'lose',
      target: 'A.writer/link1/DATA.1',
      at: { kind: 'linkWritten' },
    },
    { label: 'Crash the writer now', action: 'crash', target: 'A' },
  ],
  outcomes: [
    outcome('The circuit is half-open', {
      when: [metricIs('buffersHeld', '>', 0)],
      text: 'One end still holds buffers for a circuit that its peer no longer has. Without keepalive probes it never finds out.',
    }),
    outcome('The connection breaks', {
      when: [{ occurs: { kind: 'linkState', where: { state: 'broken' } } }],
      text: 'One end finds that its peer is silent or has lost its state. It reports an error and frees its buffers.',
      lesson: 'slow-or-dead',
    }),
    outcome('The transfer still completes', {
      when: [{ occurs: { kind: 'linkState', entity: 'A.*', where: { state: 'closed' } } }],
      text: 'B acknowledges every byte. A lost packet is retransmitted, and later ones wait in B’s buffers so that the order is kept.',
    }),
    outcome('The writer is gone', {
      when: [{ occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A crashed before it finished. B is left holding no buffers.',
    }),
  ],
  takeaway: {
    text: 'A circuit suits long transfers: it fills its packets and pays for set-up once. Messages suit requests and replies: they keep their boundaries and need no connection.',
    today: 'TCP is a byte stream, so HTTP and gRPC add framing and reuse their connections.',
    omits: 'Congestion control, adaptive timeouts, and the time that copying takes.',
    next: 'rpc-stubs',
  },
}
