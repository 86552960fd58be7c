import {
  answer,
  answerBetween,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { failedSends, OTHER_OUTCOMES } from '../shared.ts'

const FIRST_PACKET = { kind: 'placed', entity: 'W.loader/send1/DATA.1' }
const ONE_TRANSFER = { transferKB: 64, unitKB: 64, lossPercent: 0 }
const PACKET_40 = 'W.loader/send1/DATA.40'

export const lesson: Lesson = {
  story: [
    step('ask', 'More data than a packet holds', {
      at: { ms: 0 },
      text: 'Workstation W loads a program of **{switch:transferKB}** from server F, but a packet carries only 1 KB.\n\nA **bulk transfer** protocol must split the data, deliver it quickly, and recover lost packets.',
      highlight: ['W', 'F'],
      look: ['W.loader', 'F.server'],
      layer: 'message',
    }),
    step('move', 'The client reserves the memory first', {
      at: { kind: 'moveOpen', entity: 'W.loader/send1/move1' },
      text: 'The LOAD request grants F a **segment** for the whole program. Every packet has a place waiting for it, so W needs no reassembly buffer.',
      highlight: ['LOAD', 'W: Segment'],
      look: ['F.server'],
      layer: 'message',
    }),
    step('placed', 'Blast: send without waiting', {
      at: { kind: 'packetOut', where: { packetType: 'DATA' }, nth: -1 },
      when: [is('protocol', 'blast')],
      text: 'In a **blast protocol**, F sends the DATA packets back to back, without waiting for acknowledgements.',
      highlight: ['DATA', 'Packets received'],
      look: ['W.loader/send1/DATA.1', 'W.loader'],
      layer: 'packet',
    }),
    step('placed-window', 'Sliding window: a few at a time', {
      at: FIRST_PACKET,
      when: [is('protocol', 'window')],
      text: 'With a **sliding window**, F keeps sending DATA until {switch:windowPackets} are unacknowledged.',
      highlight: ['DATA', 'Packets received'],
      look: ['W.loader/send1/DATA.1', 'W.loader'],
      layer: 'packet',
    }),
    step('placed-one', 'Stop-and-wait: one at a time', {
      at: FIRST_PACKET,
      when: [is('protocol', 'stop-and-wait')],
      text: 'With **stop-and-wait**, F sends no more DATA until W has acknowledged this packet.',
      highlight: ['DATA', 'Packets received'],
      look: ['W.loader/send1/DATA.1', 'W.loader'],
      layer: 'packet',
    }),
    step('stages', 'Three stages for every packet', {
      at: { kind: 'placed', nth: -1 },
      text: 'F copies it out, the network carries it, and W copies it in. Unless F waits, both machines copy at the same time.',
      figure: 'timing',
      highlight: ['copy'],
      look: ['F.server'],
      layer: 'packet',
      ask: 'slower',
    }),
    step('acknowledged', 'The acknowledgement is cumulative', {
      at: { kind: 'packetIn', entity: 'W.loader/send1/MOVE-ACK.*', nth: -1 },
      text: 'An **ACK** confirms every packet before the first missing one.',
      highlight: ['ACK'],
      look: ['F.server'],
      layer: 'packet',
      ask: 'resent',
    }),
    step('loaded', 'The program is loaded', {
      at: { kind: 'sendClose', entity: 'W.loader/send1', where: { result: 'replied' } },
      text: 'F’s REPLY ends the call after **{metric:loadMs}**, at {metric:throughputKBps}.\n\nData packets: {metric:packetsSent}. Acknowledgements: {metric:acksSent}.',
      highlight: ['REPLY', 'Bytes loaded'],
      look: ['W.loader'],
      layer: 'message',
    }),
  ],
  predictions: [
    {
      id: 'slower',
      question:
        'With stop-and-wait, F waits for an ACK after every packet. How long does 64 KB take, compared with a blast?',
      overrides: { ...ONE_TRANSFER, protocol: 'stop-and-wait' },
      premise: [metricIs('acksSent', '=', 64)],
      reveal: { to: { kind: 'placed', nth: 3 }, figure: 'timing', highlight: ['ACK'] },
      metric: 'slowdownRatio',
      choices: [
        answer('Hardly longer', '<', 1.2),
        answerBetween('About 1.5 times as long', 1.2, 1.65),
        answerBetween('Nearly twice as long', 1.650001, 2),
        answer('More than twice as long', '>', 2),
      ],
      because:
        'The copies no longer overlap: F cannot start the next packet until W has copied this one and its ACK has come back.',
    },
    {
      id: 'resent',
      question:
        'Packet 40 of a 64-packet blast is lost. F uses only the number of the first missing packet. What must it retransmit?',
      overrides: { ...ONE_TRANSFER, protocol: 'blast', onError: 'go-back-n' },
      interventions: [{ time: 0, action: 'lose', target: PACKET_40 }],
      premise: [{ occurs: { kind: 'lost', entity: PACKET_40 } }, { never: { kind: 'overrun' } }],
      reveal: { to: { kind: 'moveClose' }, highlight: ['lost', 'ACK, *'] },
      metric: 'packetsResent',
      choices: [
        answer('One packet: number 40', '=', 1),
        answer('Packets 40 to 64', '=', 25),
        answer('All 64 packets', '=', 64),
      ],
      because:
        'F resumes from the gap: this is **go-back-N**. With **selective retransmission**, the ACK lists what arrived and F resends only packet 40.',
    },
  ],
  invariants: ['same-bytes', 'requests-finish'],
  suggestions: [
    {
      label: 'Lose the first packet',
      action: 'lose',
      target: 'W.loader/send1/DATA.1',
      at: { ms: 0 },
    },
    { label: 'Slow W to 20% speed', action: 'slow', target: 'W', amount: 20, at: { ms: 0 } },
  ],
  outcomes: [
    ...failedSends('W.*/send*'),
    outcome('The transfer fails', {
      when: [{ occurs: { kind: 'moveClose', where: { result: 'noAnswer' } } }],
      text: 'F runs out of retries without an acknowledgement of progress, and abandons the transfer.',
    }),
    outcome('The receiver is overrun', {
      when: [{ occurs: { kind: 'overrun' } }],
      text: 'Packets arrive faster than they are copied out of the interface, so its buffers overflow. **Flow control**, such as a small sliding window, prevents this.',
    }),
    outcome('F retransmits data', {
      when: [metricIs('packetsResent', '>', 0)],
      text: 'Some data is not acknowledged, so F sends it again. Packets retransmitted: **{metric:packetsResent}**. The load takes {metric:loadMs}.',
    }),
    ...OTHER_OUTCOMES,
  ],
  takeaway: {
    text: 'Keeping several packets in flight lets the sender and the receiver work in parallel. A blast is fastest when losses are rare and the receiver can keep up.',
    today: 'TCP and QUIC combine a sliding window with selective acknowledgements.',
    omits: 'Congestion control, routers and disk time.',
    next: 'remote-disk-beats-local',
  },
  challenges: [
    {
      id: 'costly-loss',
      goal: 'Make the server resend at least 60 of its 64 packets by dropping one.',
      hint: 'Go-back-N resends everything from the first missing packet on.',
      budget: { faults: 1, actions: ['lose'] },
      metWhen: [metricIs('packetsResent', '>=', 60)],
    },
  ],
}
