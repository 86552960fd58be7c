import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { failures } from '../shared.ts'
import { notes } from './notes.ts'

const DONE = { kind: 'siteCallEnded' }
const SUCCEEDED = { ...DONE, where: { outcome: 'ok' } }
const EXECUTED = { kind: 'siteCallExecuted' }
const FIRST_ON_LINE = { kind: 'packetFilled', entity: 'G2.*' }
const acknowledged = (packet: number) => ({
  kind: 'packetIn',
  entity: `G1.proxy/link1/ACK.${packet}`,
})
const TO_SCALE = { cards: false, axis: 'time', messages: ['DATA*', 'ACK*', 'REPLY'] } as const
const LINE = { ...TO_SCALE, machines: ['G1', 'G2'] }
const LINE_AND_ENDS = { ...TO_SCALE, cards: true, machines: ['*'], lanes: LINE.machines }
const SMALL_WINDOW = { fileKB: 11, windowPackets: 4 }
const BOTH_TRANSFERS = {
  run: 'bridge',
  from: EXECUTED,
  at: DONE,
  show: LINE,
  compare: {
    run: 'convert',
    from: EXECUTED,
    at: DONE,
    show: { ...LINE, messages: ['DATA*'] },
    place: 'below',
  },
} as const

export const lesson: Lesson = {
  runs: [
    run('bridge', 'Bridges', { overrides: { gateway: 'bridge', fileKB: 4 } }),
    run('convert', 'Converting gateways', { overrides: { fileKB: 4 } }),
    run('sliding', '6 packets, window of 3', { overrides: { fileKB: 5, windowPackets: 3 } }),
    run('window', '12 packets, window of 4, 2 Mb/s', { overrides: SMALL_WINDOW }),
    run('slow', '12 packets, window of 4, 1 Mb/s', {
      overrides: { ...SMALL_WINDOW, wanKbps: 1024 },
    }),
    // The file is longer than the window, so that the ACKs must keep the line busy.
    run('wide', '24 packets, window of 16, 2 Mb/s', { overrides: { fileKB: 23 } }),
    run('reboot', 'G2 reboots', {
      overrides: { fileKB: 1, onReset: 'retry' },
      interventions: [
        { time: 95.9e6, action: 'crash', target: 'G2' },
        { time: 100e6, action: 'reboot', target: 'G2' },
      ],
    }),
  ],
  story: [
    step('problem', 'A local protocol on a long line', {
      aliases: ['ask-bridge', 'bridged', 'collapse', 'bridge'],
      run: 'bridge',
      from: EXECUTED,
      at: DONE,
      text: 'A reads four packets from S by **stop-and-wait**: each DATA packet waits for the ACK of the one before. The **bridges** G1 and G2 only copy S’s DATA and A’s ACKs, so every packet costs a round trip on the long line. A REPLY ends the call.',
      note: 'On an Ethernet, a round trip takes a few milliseconds at most, so waiting for each ACK costs little and keeps the protocol simple. On this line it takes 50 ms. One packet of 1 KB per round trip is at most 20 KB per second, on a line that could carry about 250. The line is idle for the rest of the time.',
      show: { axis: 'time', lanes: LINE.machines, messages: TO_SCALE.messages },
      ties: [
        { sentence: 'The **bridges', at: { ms: 155 } },
        { sentence: 'A REPLY', at: DONE },
      ],
      keywords: { DATA: 'DATA', REPLY: 'REPLY' },
      suggestions: [{ label: 'Triple the line’s delay', set: { wanDelayMs: 75 } }],
    }),
    step.withoutButtons('convert', 'Convert the protocol at the gateways', {
      run: 'bridge',
      from: EXECUTED,
      at: EXECUTED,
      text: 'A **converting gateway** ends the local protocol and speaks another on the line: a **sliding window**, which sends several packets without waiting.\n\nA and S need no changes.',
      figures: ['protocols'],
      show: { cards: false },
      compare: { run: 'convert', at: EXECUTED, place: 'below', highlight: ['sliding window'] },
    }),
    step('local', 'Acknowledgements stay local', {
      run: 'convert',
      from: EXECUTED,
      at: DONE,
      text: 'S still waits for each ACK, but it now comes from G2 on the same Ethernet. The line has ACKs of its own, which are not drawn. The file crosses the line in one burst. G2 adds a header, so it needs a short fifth packet. G1 then passes the file to A, again by stop-and-wait.',
      show: { ...TO_SCALE, messages: ['DATA*', 'A: ACK', 'G2: ACK'] },
      ties: [
        { sentence: 'The file', at: { kind: 'packetIn', entity: 'G2.agent/link1/DATA.1' } },
        { sentence: 'G1 then', at: DONE },
      ],
      keywords: { 'one burst': 'G2: DATA' },
    }),
    step('window', 'A sliding window on the line', {
      aliases: ['converted', 'ask-loss', 'loss'],
      run: 'sliding',
      from: FIRST_ON_LINE,
      at: { kind: 'packetIn', entity: 'G2.agent/link1/DATA.6' },
      text: 'Here a longer file takes six packets on the line, and the last is short. With a **window** of three, G2 sends three and then waits. Each ACK from G1 slides the window by one. After three, it covers packets 4, 5 and 6.',
      note: 'G2 must keep each packet until it is acknowledged, in case it has to be resent. The window limits how many such packets can be on their way at once. The packets are numbered, so that G1 can keep them in order and recognise duplicates. Stop-and-wait is simply a window of one.',
      show: { axis: 'time', lanes: LINE.machines, messages: ['DATA*', 'ACK 1', 'ACK 2', 'ACK 3'] },
      ties: [
        { sentence: 'Each ACK', at: acknowledged(1) },
        { sentence: 'After three', at: acknowledged(3) },
      ],
      keywords: { 'packets 4, 5 and 6': 'DATA 4' },
    }),
    step('ask-speed', 'What limits the rate?', {
      from: FIRST_ON_LINE,
      at: FIRST_ON_LINE,
      text: 'G2 sends twelve packets with a window of four, and a round trip takes 50 ms. At 2 Mb/s, a packet takes 4 ms to send. The other line is half as fast.',
      show: LINE,
      compare: { run: 'window', from: FIRST_ON_LINE, at: acknowledged(12), place: 'below' },
      ask: 'speed',
    }),
    step('small-window', 'The window must cover a round trip', {
      run: 'window',
      from: FIRST_ON_LINE,
      at: acknowledged(12),
      text: 'A small window leaves the line idle for most of each round trip.\n\nWith a large one, G2 sends twice as much in less time, as it never waits for an ACK. To keep the line busy, the window must exceed the **bandwidth-delay product**: 2 Mb/s × 50 ms, or about 13 packets.',
      note: 'The first ACK returns one round trip after the first packet has left. To stay busy until then, G2 must be allowed to send all that the line can carry in that time: 2 Mb/s × 50 ms is 100,000 bits, or 12.5 KB. With a smaller window, the rate is about one window per round trip. Once the line is busy all the time, a larger window gains nothing.',
      show: LINE,
      compare: { run: 'wide', from: FIRST_ON_LINE, at: acknowledged(24), place: 'below' },
    }),
    step('reboot', 'The price is state in the gateways', {
      from: { kind: 'packetFilled', entity: 'G1.*' },
      at: { kind: 'packetIn', entity: 'G1.proxy/link2/DATA.1' },
      text: 'A reads a short file. S has replied, but G2 reboots and loses the REPLY. G1 checks on it with a PROBE, and gets RESET: the connection is gone. G1 repeats its CALL.',
      note: 'S recognises a duplicate by its sender and its request number. But S’s client is G2, not A, and the rebooted G2 has forgotten that it ever made this call. Guarantees for each hop do not add up to a guarantee from end to end. A safe retry would need an identifier that A chooses, that every gateway passes on, and that S remembers.',
      show: {
        lanes: ['G1', 'G2', 'S'],
        messages: ['CALL', 'REQUEST', 'RESET', 'PROBE', 'execute'],
      },
      keywords: { RESET: 'RESET', CALL: 'CALL', REPLY: 'REPLY' },
      ask: 'reboot',
      suggestions: [{ label: 'Let G1 report an error', set: { onReset: 'fail' } }],
    }),
  ],
  predictions: [
    {
      id: 'speed',
      question: 'How much longer does the transfer take on the slower line?',
      run: 'slow',
      metric: 'transferMs',
      unit: 'ms',
      choices: [
        answer('Only a little longer', '<', 350),
        answerBetween(
          'About half as long again',
          350,
          490,
          'Only the sending is slower, and most of it overlaps with the wait for the first ACK of each round.',
        ),
        answer(
          'About twice as long',
          '>',
          490,
          'That would hold if the line were busy all the time, but the faster line is mostly idle.',
        ),
      ],
      because:
        'On either line, G2 can send only four DATA packets in each round trip. Half the speed adds only about a tenth to the time.',
      reveal: {
        to: acknowledged(12),
        ties: [
          { sentence: 'On either', at: acknowledged(1) },
          { sentence: 'Half the', at: acknowledged(12) },
        ],
        keywords: { DATA: 'G2: DATA' },
      },
    },
    {
      id: 'reboot',
      question: 'How many times does S execute the request?',
      run: 'reboot',
      metric: 'executions',
      choices: [
        answer(
          'Once: S detects the duplicate',
          '=',
          1,
          'S recognises only a retransmission of the same request from G2, and G2 has forgotten that request.',
        ),
        answer('Twice: the request looks new', '=', 2),
        answer(
          'Three times: the PROBE counts too',
          '>',
          2,
          'A PROBE only asks G2 whether the connection still exists, and carries no request for S.',
        ),
      ],
      because:
        'The rebooted G2 sends a new REQUEST, so S sees no duplicate. G1 could avoid the second execution by reporting an error instead of retrying.',
      reveal: {
        to: { ...EXECUTED, nth: 2 },
        ties: [{ sentence: 'The rebooted', at: { ...EXECUTED, nth: 2 }, highlight: ['execute'] }],
        keywords: { REQUEST: 'REQUEST' },
      },
    },
  ],
  invariants: ['at-most-once-end-to-end', 'remote-file-intact', 'site-calls-finish'],
  suggestions: [
    { label: 'Use a window of one', set: { windowPackets: 1 }, when: [is('gateway', 'convert')] },
    { label: 'Reboot G2 during the call', action: 'reboot', target: 'G2', at: EXECUTED },
  ],
  outcomes: [
    ...failures({ figures: ['sequence'], show: { machines: ['*'], lanes: ['*'] } }),
    outcome('The local timeout is too short', {
      when: [is('gateway', 'bridge'), atLeast('wanDelayMs', 50)],
      witness: SUCCEEDED,
      text: 'The round trip exceeds the local timeout of 100 ms, so S also retransmits packets that were never lost. The whole call takes {metric:transferMs}.',
      figures: ['sequence'],
      show: LINE_AND_ENDS,
    }),
    outcome('A window of one is stop-and-wait again', {
      when: [is('gateway', 'convert'), is('windowPackets', 1)],
      witness: SUCCEEDED,
      text: 'G2 sends one packet per round trip, so converting gains nothing. The whole call takes {metric:transferMs}.',
      figures: ['sequence'],
      show: LINE_AND_ENDS,
    }),
  ],
  notes,
  takeaway: {
    title: 'Each network gets a protocol that suits it',
    picture: BOTH_TRANSFERS,
    sources:
      'The scenario follows Mullender (1988) on protocol conversion. The gateways are written from memory of Amoeba’s wide-area gateways. Formats, timers and workloads are invented, and no published figure is reproduced. On the line, a short last packet carries the bytes that the header displaces.',
    text: 'Throughput is at most one window per round trip. Through bridges, every packet waits for a round trip on the line; converting gateways send a whole window at once. But the gateways hold state that a crash destroys.',
    slider: {
      question: 'From what size does a larger window stop helping?',
      switch: 'windowPackets',
      step: 'window',
    },
    today:
      'Amazon CloudFront also ends a client’s connection at a nearby server, which uses its own connection for the long distance.',
    omits:
      'The model has no congestion control or adaptive timeouts. Its gateways buffer a whole reply before forwarding it.',
  },
  challenges: [
    {
      id: 'execute-twice',
      goal: 'Make the server execute the request twice with one restart.',
      hint: 'Each hop filters its own duplicates, but this gateway retries when its connection is reset.',
      set: { onReset: 'retry' },
      budget: { faults: 1, actions: ['crash', 'reboot'] },
      violates: ['at-most-once-end-to-end'],
      violationSays: 'The server executes the same request twice.',
      explanation:
        'The restart erased what a machine knew about a request that had already been passed on or executed. The request was sent again, and was taken for a new one. Filtering duplicates on each hop does not give at-most-once execution from end to end.',
    },
  ],
}
