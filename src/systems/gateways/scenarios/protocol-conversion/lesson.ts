import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  defaultsOf,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { FAILURES } from '../shared.ts'
import { parameters } from './parameters.ts'

const DEFAULTS = defaultsOf(parameters)
const CONVERT = [is('gateway', 'convert'), is('failure', 'none')]
const BRIDGE = is('gateway', 'bridge')
const DONE = { kind: 'siteCallEnded' }
const LAST_PACKET = 'G2.agent/link1/DATA.65'

export const lesson: Lesson = {
  story: [
    step('problem', 'A local protocol on a long line', {
      at: { ms: 0 },
      text: 'A reads a file of {switch:fileKB} from S. Their protocol is **stop-and-wait**: send 1 KB, then wait for its ACK.\n\nThat is cheap on an Ethernet, but the line from G1 to G2 takes {switch:wanDelayMs} each way.',
      figure: 'topology',
      highlight: ['wan'],
    }),
    step('ask-bridge', 'First try: a bridge', {
      at: { ms: 1 },
      text: 'A **bridge** copies frames unchanged, so every ACK must come from A.',
      figure: 'topology',
      highlight: ['G1', 'G2'],
      ask: 'bridge',
    }),
    step('convert', 'Convert the protocol at the gateways', {
      at: { kind: 'siteCallExecuted' },
      when: CONVERT,
      text: 'G1 takes A’s REQUEST as a **proxy**, opens a virtual circuit and sends a CALL. G2 turns that back into a local REQUEST. A and S need no changes.',
      highlight: ['REQUEST', 'OPEN', 'CALL'],
    }),
    step('local', 'Acknowledgements stay local', {
      at: { kind: 'replied', entity: 'G2.*' },
      when: CONVERT,
      text: 'S still waits for an ACK after each DATA packet. But the ACK now comes from G2, on the same Ethernet.',
      highlight: ['S: DATA*', 'G2: ACK*'],
    }),
    step('window', 'A sliding window on the line', {
      at: { kind: 'packetIn', entity: 'G2.agent/link1/DATA.1' },
      when: CONVERT,
      text: 'G2 may send {switch:windowPackets} before the first ACK returns. The line stays busy if this window covers the **bandwidth-delay product**: the line speed times the round-trip time.',
      highlight: ['G2: DATA'],
    }),
    step('converted', 'Each hop runs at its own speed', {
      at: DONE,
      when: CONVERT,
      text: 'The file moves from S to G2, across the line, and from G1 to A, in **{metric:transferMs}**. Each hop has its own acknowledgements and timers.',
      figure: 'progress',
      highlight: ['A'],
    }),
    step('bridged', 'One packet per round trip', {
      at: DONE,
      when: [BRIDGE],
      text: 'S waits for A after every packet. If the round trip exceeds the local timeout of 100 ms, S also resends packets that were never lost.\n\nRetransmissions and probes: {metric:retransmissions}.',
      figure: 'progress',
      highlight: ['S'],
    }),
    step('small-window', 'The window limits the rate', {
      at: DONE,
      when: [...CONVERT, atMost('windowPackets', 4)],
      text: 'G2 can send at most {switch:windowPackets} per round trip, however fast the line is. The line is busy for **{metric:wanBusyPercent}** of the time.',
      figure: 'progress',
      highlight: ['G2'],
    }),
    step('collapse', 'Congestion collapse', {
      at: { ...DONE, where: { outcome: 'failed' } },
      when: [BRIDGE, atMost('wanKbps', 80), atLeast('fileKB', 64)],
      text: 'S resends faster than this line can carry the copies. They queue at G2 and delay each ACK further, until the retries run out and **the call fails**.',
      figure: 'progress',
      highlight: ['A', 'S'],
    }),
    step('reboot', 'A reboot destroys the circuit', {
      at: DONE,
      when: [is('gateway', 'convert'), is('failure', 'reboot')],
      text: 'If G2 reboots during a call, G1 cannot tell whether S executed it. G1 must report an error or risk a second execution.\n\nExecutions in this run: {metric:executions}.',
      highlight: ['G2', 'Executions'],
    }),
    step('ask-loss', 'What if the line loses a packet?', {
      at: DONE,
      text: 'A converting gateway keeps each packet until it is acknowledged.',
      highlight: ['wan'],
      ask: 'loss',
    }),
  ],
  predictions: [
    {
      id: 'bridge',
      question:
        'The line can carry 64 KB in a quarter of a second, and its round trip is 50 ms. How long does the bridged transfer take?',
      overrides: { ...DEFAULTS, gateway: 'bridge' },
      premise: [BRIDGE, is('wanDelayMs', 25), is('fileKB', 64)],
      metric: 'transferMs',
      unit: 'ms',
      choices: [
        answer('Under 1 s', '<', 1000),
        answerBetween('1 to 3 s', 1000, 3000),
        answer('Over 3 s', '>', 3000),
      ],
      because:
        'Each DATA packet waits for its ACK to cross the line. 64 round trips take at least 3.2 s, however fast the line is.',
      reveal: {
        from: { kind: 'siteCallExecuted' },
        to: DONE,
        figure: 'sequence',
        highlight: ['DATA #2', 'ACK #2', 'done*'],
      },
    },
    {
      id: 'loss',
      question:
        'The gateways convert, and the line loses the last packet of the file. How often does S execute the request?',
      overrides: DEFAULTS,
      interventions: [{ time: 0, action: 'lose', target: LAST_PACKET }],
      premise: [
        { occurs: { kind: 'lost', entity: LAST_PACKET } },
        { never: { kind: 'packetFilled', where: { sequence: 66 } } },
      ],
      metric: 'executions',
      choices: [answer('Once', '=', 1), answer('Twice', '>', 1)],
      because:
        'G2 times out and resends that one packet. S has already finished, and never learns of the loss.',
      reveal: {
        from: { kind: 'lost' },
        to: { kind: 'packetIn', entity: 'G2.agent/link1/DATA.66' },
        highlight: ['lost', 'G2: timeout', 'Executions'],
      },
    },
  ],
  invariants: ['at-most-once-end-to-end', 'remote-file-intact', 'site-calls-finish'],
  suggestions: [
    { label: 'Bridge a 75 ms line', set: { gateway: 'bridge', wanDelayMs: 75 } },
    { label: 'Shrink the window', set: { windowPackets: 2 } },
    { label: 'Reboot G2 during the call', action: 'reboot', target: 'G2', at: { ms: 200 } },
  ],
  outcomes: [
    ...FAILURES,
    outcome('The file arrives', {
      when: [{ occurs: { ...DONE, where: { outcome: 'ok' } } }],
      text: 'The transfer took {metric:transferMs}, and S executed the request once.',
    }),
  ],
  takeaway: {
    text: 'Throughput is at most one window per round trip. Converting gateways let each network use a protocol that suits it, but they hold state that a crash destroys.',
    today: 'Split TCP on satellite links, WAN accelerators and CDN edge servers.',
    omits:
      'Congestion control and adaptive timeouts. These gateways buffer a whole reply before forwarding it.',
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
