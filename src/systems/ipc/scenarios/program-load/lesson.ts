import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { UNDISTURBED } from '../shared.ts'

const CALLED = { kind: 'sendOpen' }
const RETURNED = { kind: 'sendClose' }
const MOVING = { kind: 'moveOpen' }
const MOVED = { kind: 'moveClose' }
const EIGHT_PACKETS = { transferKB: 8, network: 'eth10' }
const SLOW_RECEIVER = [{ time: 0, action: 'slow', target: 'W', amount: 40 }] as const
const TO_SCALE = { cards: false, axis: 'time' } as const
const DATA_AND_ACKS = ['#*', 'ACK*']
const THIRD_PLACED = { kind: 'placed', nth: 3 }
const GAP_REPORTED = { kind: 'packetIn', entity: 'W.loader/send1/MOVE-ACK.1' }
const FOURTH_ARRIVED = { kind: 'transmitClose', nth: 7 }
const LOADED = { ...RETURNED, where: { result: 'replied' } }
const MEMORY_BELOW = { figures: ['memory'], place: 'below' as const }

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
      text: 'Workstation W loads an 8 KB program from server F, but a packet carries only 1 KB.\n\nThe simplest **bulk transfer** protocol is **stop-and-wait**: F sends packet #1, and waits for its acknowledgement (ACK) before it sends #2.',
      show: { cards: false },
      compare: { at: THIRD_PLACED, ...MEMORY_BELOW },
      highlight: ['ACK'],
    }),
    step('stages', 'Stop-and-wait does one thing at a time', {
      aliases: ['placed-one'],
      run: 'stop-and-wait',
      at: RETURNED,
      text: 'Every packet passes three stages: F copies it to its interface, the network carries it, and W copies it into memory. Its short ACK returns the same way.\n\nWhile one stage works, the other two are idle. The load takes **{metric:loadMs}**.',
      figures: ['stages'],
      show: { cards: false },
      suggestions: [{ label: 'Let F send four packets ahead', set: { protocol: 'window' } }],
    }),
    step('placed', 'Blast: send without waiting', {
      aliases: ['loaded'],
      at: { kind: 'packetOut', where: { packetType: 'DATA' } },
      text: 'In a **blast protocol**, F sends all eight packets without waiting for an ACK, and W acknowledges only the last.\n\nF’s interface holds one packet, so F copies the next only when the network has carried this one.',
      figures: ['stages'],
      show: { cards: false },
      compare: { run: 'stop-and-wait', at: RETURNED, place: 'below' },
      ask: 'slower',
    }),
    step('acknowledged', 'A packet of the blast is lost', {
      from: MOVING,
      at: GAP_REPORTED,
      text: 'Packet 5 is lost. W accepts packets only in order, and its ACK is **cumulative**: “ACK 5” says that W has everything before packet 5.',
      show: { cards: false, messages: DATA_AND_ACKS },
      compare: { at: GAP_REPORTED, ...MEMORY_BELOW },
      highlight: ['lost'],
      ask: 'resent',
    }),
    step('placed-window', 'A slow receiver needs a window', {
      run: 'overrun',
      at: { kind: 'overrun' },
      text: 'A slow W has only two receive buffers. In a blast, both are still full when packet 4 arrives, so W drops it.\n\nA **sliding window** provides **flow control**: F may have only two packets unacknowledged, and each ACK moves the window on. Packet 4 now finds a free buffer.',
      figures: ['window'],
      show: { cards: false },
      highlight: ['dropped'],
      compare: { run: 'window', at: FOURTH_ARRIVED, place: 'below' },
      suggestions: [{ label: 'Give W eight buffers', set: { nicBuffers: 8 } }],
    }),
  ],
  predictions: [
    {
      id: 'slower',
      question: 'How long does the blast take, compared with stop-and-wait?',
      run: 'blast',
      reveal: { to: RETURNED, compare: { run: 'stop-and-wait', at: RETURNED, place: 'below' } },
      metric: 'loadMs',
      choices: [
        answerBetween('About two thirds as long', 17, 26),
        answer('About an eighth as long', '<', 17),
        answer('Very nearly as long', '>', 26),
      ],
      because:
        'The stages now overlap: F copies the next packet while W copies this one. Each machine must still copy all eight, so the load takes **{metric:loadMs@blast}** instead of {metric:loadMs@stop-and-wait}.',
    },
    {
      id: 'resent',
      question: 'Which packets does F retransmit?',
      run: 'loss',
      reveal: {
        to: MOVED,
        figures: ['sequence'],
        show: { cards: false, messages: [...DATA_AND_ACKS, 'discards *', 'keeps *'] },
        highlight: ['discards *'],
        compare: {
          run: 'selective',
          from: MOVING,
          at: MOVED,
          place: 'below',
          highlight: ['keeps *'],
        },
      },
      metric: 'packetsResent',
      choices: [
        answer('Only packet 5', '=', 1),
        answer('Packets 1 to 8', '=', 8),
        answer('Packets 5 to 8', '=', 4),
      ],
      because:
        'W has discarded 6 to 8, so F resumes from the gap. This is **go-back-N**.\n\nWith **selective retransmission**, W keeps them and lists them in its ACK, so F resends only packet 5.',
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
      figures: ['window'],
      text: 'The packets wait in W’s buffers, and none is dropped. A longer blast would need still more buffers, whereas a window works for any length.',
    }),
    outcome('The stages overlap', {
      when: [is('protocol', 'window'), UNDISTURBED],
      witness: LOADED,
      figures: ['stages'],
      show: { cards: false },
      text: 'F may send {switch:windowPackets} before it needs an ACK, so both machines copy at the same time. The load takes **{metric:loadMs}**.',
    }),
  ],
  takeaway: {
    title: 'Keep several packets in flight',
    picture: {
      run: 'stop-and-wait',
      from: CALLED,
      at: RETURNED,
      show: { ...TO_SCALE, messages: DATA_AND_ACKS },
      compare: { run: 'blast', from: CALLED, at: RETURNED, place: 'below' },
    },
    sources:
      'The protocols follow Zwaenepoel, “Protocols for Large Data Transfers over Local Networks” (1985), whose copy costs the 8 KB runs use; that paper is quoted from memory. The default 64 KB load, on a slower network and slower machines, predicts Table 6-3 of Cheriton and Zwaenepoel (1983). Their kernel sent a blast and recovered by go-back-N.',
    text: 'Stop-and-wait pays for a round trip after every packet. A blast waits once, so the sender and the receiver work in parallel. It is fastest when losses are rare and the receiver can keep up.',
    today: 'TCP and QUIC combine a sliding window with selective acknowledgements.',
    omits:
      'The model has no congestion control, routers or disk time. It overestimates the server’s processor time for a large transfer by up to 29 %.',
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
