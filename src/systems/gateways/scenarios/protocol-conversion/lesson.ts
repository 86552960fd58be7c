import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, is, type Lesson } from '../../../../document/shorthand.ts'
import { failures } from '../shared.ts'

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
    run('wide', '12 packets, window of 16, 2 Mb/s', { overrides: { fileKB: 11 } }),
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
      text: 'A reads four packets from S by **stop-and-wait**: each DATA packet waits for the ACK of the one before. The **bridges** G1 and G2 copy frames unchanged, so every packet costs a round trip on the long line. A REPLY ends the call.',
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
      text: 'S still waits for each ACK, but it now comes from G2 on the same Ethernet. The file crosses the line in one burst; a header adds a short fifth packet. G1 then passes it to A, again by stop-and-wait.',
      show: { messages: ['DATA*', 'A: ACK', 'G2: ACK'] },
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
      text: 'Here the file has six packets. With a **window** of three, G2 sends three and then waits. Each ACK from G1 slides the window by one. After three, it covers packets 4, 5 and 6.',
      show: { lanes: LINE.machines, messages: ['DATA*', 'ACK 1', 'ACK 2', 'ACK 3'] },
      ties: [
        { sentence: 'Each ACK', at: acknowledged(1) },
        { sentence: 'After three', at: acknowledged(3) },
      ],
      keywords: { 'packets 4, 5 and 6': 'DATA 4' },
    }),
    step('ask-speed', 'What limits the rate?', {
      from: FIRST_ON_LINE,
      at: FIRST_ON_LINE,
      text: 'The upper line has half the speed: a packet takes 8 ms to send instead of 4 ms. The round trip is still 50 ms.',
      show: LINE,
      compare: { run: 'window', from: FIRST_ON_LINE, at: acknowledged(12), place: 'below' },
      ask: 'speed',
    }),
    step('small-window', 'The window must cover a round trip', {
      run: 'window',
      from: FIRST_ON_LINE,
      at: acknowledged(12),
      text: 'A small window leaves the line idle for most of each round trip.\n\nThe line stays busy only if the window exceeds the **bandwidth-delay product**: 2 Mb/s × 50 ms, or about 13 packets.',
      show: LINE,
      compare: { run: 'wide', from: FIRST_ON_LINE, at: acknowledged(12), place: 'below' },
    }),
    step('reboot', 'The price is state in the gateways', {
      from: { kind: 'packetFilled', entity: 'G1.*' },
      at: { kind: 'packetIn', entity: 'G1.proxy/link2/DATA.1' },
      text: 'G2 reboots and loses S’s REPLY. It answers G1’s PROBE with RESET, so G1 repeats the CALL.',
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
      question: 'With a window of four, how much longer does the slower line take?',
      run: 'slow',
      metric: 'transferMs',
      unit: 'ms',
      choices: [
        answer('Only a little longer', '<', 350),
        answerBetween('About half as long again', 350, 490),
        answer('About twice as long', '>', 490),
      ],
      because:
        'On either line, G2 can send only four DATA packets in each round trip. Half the speed adds only about **a tenth** to the time.',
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
      question: 'How often does S execute the request?',
      run: 'reboot',
      metric: 'executions',
      choices: [
        answer('Once: S detects the duplicate', '=', 1),
        answer('Endlessly: each retry is reset', '>', 2),
        answer('Twice: the request looks new', '=', 2),
      ],
      because:
        'The rebooted G2 sends a new REQUEST, so S sees no duplicate. To execute at most once, G1 must report an error instead.',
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
  takeaway: {
    title: 'Each network gets a protocol that suits it',
    picture: BOTH_TRANSFERS,
    sources:
      'The scenario follows Mullender (1988) on protocol conversion. The gateways are written from memory of Amoeba’s wide-area gateways. Formats, timers and workloads are invented, and no published figure is reproduced. On the line, a short last packet carries the bytes that the header displaces.',
    text: 'Throughput is at most one window per round trip. Through bridges, every packet waits for a round trip on the line; converting gateways send the file in one burst. But the gateways hold state that a crash destroys.',
    today: 'Split TCP on satellite links, WAN accelerators and CDN edge servers.',
    omits:
      'The model has no congestion control or adaptive timeouts. Its gateways buffer a whole reply before forwarding it.',
  },
  challenges: [
    {
      id: 'execute-twice',
      goal: 'Make the server execute the request twice with one reboot.',
      hint: 'Each hop filters its own duplicates, but this gateway retries when its connection is reset.',
      set: { onReset: 'retry' },
      budget: { faults: 1, actions: ['crash', 'reboot'] },
      violates: ['at-most-once-end-to-end'],
    },
  ],
}
