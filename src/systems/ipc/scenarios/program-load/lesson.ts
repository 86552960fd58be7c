import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { UNDISTURBED } from '../shared.ts'
import { notes } from './notes.ts'

const CALLED = { kind: 'sendOpen' }
const RETURNED = { kind: 'sendClose' }
const MOVING = { kind: 'moveOpen' }
const MOVED = { kind: 'moveClose' }
const EIGHT_PACKETS = { transferKB: 8, network: 'eth10' }
const SLOW_RECEIVER = [{ time: 0, action: 'slow', target: 'W', amount: 40 }] as const
const DATA_AND_ACKS = ['#*', 'ACK*']
const THIRD_PLACED = { kind: 'placed', nth: 3 }
const FIRST_ACK = { kind: 'packetIn', entity: 'W.loader/send1/MOVE-ACK.1' }
const LOADED = { ...RETURNED, where: { result: 'replied' } }
const PLACED = { kind: 'placed' }
const DROPPED = { kind: 'overrun' }
const PACKETS = { messages: [...DATA_AND_ACKS, 'discards *', 'keeps *'] }
const WINDOW = { figures: ['window'], show: { cards: false } }
const FOURTH_ARRIVED = { kind: 'transmitClose', nth: 7 }

export const lesson: Lesson = {
  runs: [
    run('stop-and-wait', 'Stop-and-wait', {
      overrides: { ...EIGHT_PACKETS, protocol: 'stop-and-wait' },
    }),
    run('blast', 'Blast', { overrides: EIGHT_PACKETS }),
    run('loss', 'Go-back-N', {
      overrides: EIGHT_PACKETS,
      interventions: [{ time: 0, action: 'lose', target: 'W.loader/send1/DATA.5' }],
    }),
    run('selective', 'Selective retransmission', {
      overrides: { ...EIGHT_PACKETS, onError: 'selective' },
      interventions: [{ time: 0, action: 'lose', target: 'W.loader/send1/DATA.5' }],
    }),
    run('overrun', 'Blast to a slow receiver', {
      overrides: { ...EIGHT_PACKETS, nicBuffers: 2 },
      interventions: SLOW_RECEIVER,
    }),
    run('window', 'Window of two packets, same receiver', {
      overrides: { ...EIGHT_PACKETS, nicBuffers: 2, protocol: 'window', windowPackets: 2 },
      interventions: SLOW_RECEIVER,
    }),
  ],
  story: [
    step('ask', 'More data than a packet holds', {
      aliases: ['move'],
      run: 'stop-and-wait',
      from: CALLED,
      at: THIRD_PLACED,
      text: 'Workstation W loads an 8 KB program from server F, but a packet carries only 1 KB.\n\nIn **stop-and-wait**, F sends packet #1 and waits.\n\nOnly when W’s acknowledgement (ACK) arrives does F send the next.',
      ties: [
        { sentence: 'In stop', at: PLACED, highlight: ['#1'] },
        { sentence: 'Only when', at: FIRST_ACK, highlight: ['ACK'] },
      ],
      keywords: { 'packet #1': '#1', ACK: 'ACK' },
    }),
    step('stages', 'Stop-and-wait does one thing at a time', {
      aliases: ['placed-one'],
      run: 'stop-and-wait',
      at: RETURNED,
      assumes: [is('protocol', 'stop-and-wait')],
      text: 'Every packet passes three stages: F copies it to its interface, the network carries it, and W copies it into memory. Its short ACK returns the same way.\n\nWhile one stage works, the other two are idle. The load takes **{metric:loadMs}**.',
      note: 'On a local network, a signal reaches the other machine in microseconds. The round trip is long because of the copying at both ends, and not because of the distance.\n\nWith stop-and-wait, a packet costs the sum of all the stages, for the data and again for its ACK. A faster network would shorten only one of them.',
      figures: ['stages'],
      suggestions: [{ label: 'Let F send four packets ahead', set: { protocol: 'window' } }],
      ties: [{ sentence: 'The load takes', at: RETURNED }],
      keywords: { packet: '#1', ACK: 'ACK' },
    }),
    step('placed', 'Blast: send without waiting', {
      aliases: ['loaded'],
      at: PLACED,
      text: 'In a **blast**, F sends all eight packets without waiting for an ACK. Its interface holds one packet, so F copies the next only when the network has carried this one.',
      note: 'The stages now form a pipeline, and its slowest part sets the pace. Here that is F’s copy together with the transmission, because the two share the interface’s one buffer. They take about 2.2 ms a packet, compared with about 4 ms for a whole round of stop-and-wait.\n\nW’s copy is hidden behind them, except for the last packet.',
      figures: ['stages'],
      show: { cards: false },
      compare: { run: 'stop-and-wait', at: RETURNED, place: 'below' },
      ask: 'slower',
      from: CALLED,
    }),
    step('acknowledged', 'A packet of the blast is lost', {
      from: MOVING,
      at: { kind: 'packetIn', entity: 'W.loader/send1/DATA.8' },
      text: 'Packet 5 is lost, and W accepts packets only in order. After the last packet, W sends an ACK that says how far it has got.',
      // W’s memory would give the answer away.
      show: { messages: DATA_AND_ACKS, cards: false, axis: 'time' },
      highlight: ['lost'],
      ask: 'resent',
      keywords: { lost: 'lost' },
    }),
    step('selective', 'Resend only what is missing', {
      run: 'selective',
      historyFrom: MOVING,
      from: { kind: 'lost' },
      at: MOVED,
      show: PACKETS,
      text: 'With **selective retransmission**, W keeps packets 6 to 8, and leaves a gap in its memory.\n\nIts ACK asks for 5, and lists the later packets that it has.\n\nF resends only packet 5, which fills the gap.',
      note: 'Go-back-N needs only one number at the receiver, but an early loss makes the sender repeat almost the whole blast. Selective retransmission repeats only what was lost, but the receiver must record which packets it has, and report them.\n\nIf losses are rare, the two take almost the same time on average, and the simpler one is good enough.',
      ties: [
        { sentence: 'Its ACK', at: FIRST_ACK, highlight: ['keeps *'] },
        { sentence: 'F resends', at: { ...PLACED, nth: 8 }, highlight: ['W: 5'] },
      ],
      keywords: { keeps: 'keeps *', ACK: 'ACK*' },
      suggestions: [],
    }),
    step('placed-window', 'A blast overruns a slow receiver', {
      run: 'overrun',
      at: DROPPED,
      ...WINDOW,
      assumes: [is('protocol', 'blast')],
      text: 'Now W is slow. A packet waits in one of two receive buffers until W has copied it into memory.\n\nPacket 1 has left its buffer, but 2 and 3 still fill both buffers when 4 arrives. W must drop it.',
      suggestions: [{ label: 'Give W eight buffers', set: { nicBuffers: 8 } }],
      from: MOVING,
      ties: [{ sentence: 'Packet 1 has', at: DROPPED, highlight: ['dropped'] }],
      keywords: { drop: 'dropped' },
    }),
    step('window', 'A slow receiver needs a window', {
      run: 'window',
      from: MOVING,
      at: FOURTH_ARRIVED,
      ...WINDOW,
      text: 'With a **sliding window** of two, F may have only two packets unacknowledged.\n\nW sends an ACK when it has freed a buffer. Each ACK moves the window on. This is **flow control**.\n\nPacket 4 now finds a free buffer.',
      note: 'W acknowledges a packet only after it has copied it out of its buffer. So each ACK also says that a buffer is free, and F is slowed to W’s pace without knowing W’s speed.\n\nThe window should be large enough to keep the stages busy, and no larger than the receiver’s buffers. Stop-and-wait is a window of one packet, and a blast is a window as large as the transfer.',
      ties: [
        { sentence: 'Each ACK', at: FIRST_ACK },
        { sentence: 'Packet 4', at: FOURTH_ARRIVED },
      ],
      keywords: { ACK: 'ACKed', window: 'window of *' },
      suggestions: [],
      compare: { run: 'overrun', at: DROPPED, place: 'below' },
    }),
  ],
  predictions: [
    {
      id: 'slower',
      question: 'How long does the blast take, compared with stop-and-wait?',
      run: 'blast',
      reveal: {
        to: RETURNED,
        ties: [
          { sentence: 'F now copies', at: THIRD_PLACED },
          { sentence: 'The load takes', at: RETURNED },
        ],
      },
      metric: 'loadMs',
      choices: [
        answerBetween('About two thirds as long', 17, 26),
        answer(
          'About an eighth as long',
          '<',
          17,
          'The blast saves seven waits for an ACK, but F must still copy and transmit all eight packets.',
        ),
        answer(
          'Very nearly as long',
          '>',
          26,
          'The ACKs are short, but while F waits for one it also waits for W’s whole copy, which can now overlap with F’s work.',
        ),
      ],
      because:
        'F now copies the next packet while W copies this one.\n\nThe load takes **{metric:loadMs@blast}** instead of {metric:loadMs@stop-and-wait}.',
    },
    {
      id: 'resent',
      question: 'How many data packets does F send in all?',
      run: 'loss',
      reveal: {
        to: MOVED,
        show: { ...PACKETS, cards: true },
        highlight: ['discards *'],
        ties: [{ sentence: 'F sends', at: { ...PLACED, nth: 5 } }],
        keywords: { discarded: 'discards *' },
      },
      metric: 'packetsSent',
      choices: [
        answer(
          'Nine',
          '=',
          9,
          'Resending packet 5 would be enough only if W had kept packets 6 to 8, but it accepts packets only in order.',
        ),
        answer('Twelve', '=', 12),
        answer(
          'Sixteen',
          '=',
          16,
          'F need not start again, because the ACK tells it that packets 1 to 4 have arrived.',
        ),
      ],
      because:
        'W has discarded 6 to 8. “ACK\u00a05” is **cumulative**: it confirms every packet before 5.\n\nF sends the other four again. This is **go-back-N**.',
    },
  ],
  invariants: ['same-bytes', 'requests-finish'],
  suggestions: [
    {
      label: 'Lose the second packet',
      action: 'lose',
      target: 'W.loader/send1/DATA.2',
      at: { ms: 0 },
    },
  ],
  outcomes: [
    outcome('Retransmission repairs the loss', {
      when: [{ occurs: { kind: 'lost' } }, metricIs('packetsResent', '>', 0)],
      witness: LOADED,
      figures: ['sequence'],
      text: 'F sends again what W has not acknowledged. That adds **{metric:packetsResent}** to the number of data packets, and the load takes {metric:loadMs}.',
    }),
    outcome('The buffers absorb the blast', {
      when: [
        is('protocol', 'blast'),
        { occurs: { kind: 'slow', entity: 'W*' } },
        metricIs('packetsResent', '=', 0),
      ],
      witness: { kind: 'accepted', entity: '*/DATA.*', nth: -1 },
      ...WINDOW,
      text: 'The packets wait in W’s buffers, and none is dropped. A longer blast would need still more buffers, whereas a window works for any length.',
    }),
    outcome('The stages overlap', {
      when: [is('protocol', 'window'), UNDISTURBED],
      witness: LOADED,
      figures: ['stages'],
      text: 'F may send {switch:windowPackets} before it needs an ACK, so both machines copy at the same time. The load takes **{metric:loadMs}**.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Keep several packets in flight',
    picture: {
      run: 'stop-and-wait',
      from: CALLED,
      at: RETURNED,
      show: { cards: false, axis: 'time', messages: DATA_AND_ACKS },
      compare: { run: 'blast', from: CALLED, at: RETURNED, place: 'below' },
    },
    sources:
      'The protocols follow Zwaenepoel, “Protocols for Large Data Transfers over Local Networks” (1985), whose copy costs the 8 KB runs use; that paper is quoted from memory. The default 64 KB load, on a slower network and slower machines, predicts Table 6-3 of Cheriton and Zwaenepoel (1983). Their kernel sent a blast and recovered by go-back-N.',
    text: 'Stop-and-wait pays for a round trip after every packet. A blast waits once, so the sender and the receiver work in parallel. It is fastest when losses are rare and the receiver can keep up.',
    slider: {
      question: 'How many buffers does W need to keep up with a blast?',
      switch: 'nicBuffers',
      step: 'placed-window',
    },
    today:
      'TCP also sends many packets before it waits, but its window limits them to what the receiver can store.',
    omits:
      'The model has no congestion control, routers or disk time. It overestimates the server’s processor time for a large transfer by up to 29 %.',
  },
  challenges: [
    {
      id: 'costly-loss',
      goal: 'Make the server resend at least 60 of its 64 packets by dropping one.',
      hint: 'Go-back-N resends everything from the first missing packet on.',
      budget: { faults: 1, actions: ['lose'] },
      metWhen: [
        { ...metricIs('packetsResent', '>=', 60), says: 'The server resends at least 60 packets.' },
      ],
      explanation:
        'With go-back-N, the receiver discards everything after a gap, and the server resends from the first missing packet on. An early loss therefore costs almost the whole transfer. Selective repeat would resend only the missing packet.',
    },
  ],
}
