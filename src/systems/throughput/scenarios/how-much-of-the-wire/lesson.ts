import {
  answer,
  answerBetween,
  atLeast,
  is,
  isNot,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const FIXED = {
  network: 'fddi10k',
  protocol: 'lean',
  protocolMicros: 800,
  hardwareMicros: 800,
  overlap: 'off',
  pairs: 1,
  packetBytes: 10_000,
}
const delivered = (nth: number) => ({ kind: 'bulkDelivered', entity: 'R1.receiver', nth })
const END = { kind: 'bulkEnded', nth: -1 }
const premise = [{ occurs: { kind: 'bulkEnded', where: { isComplete: true } } }]

export const lesson: Lesson = {
  story: [
    step('problem', 'Bandwidth is not throughput', {
      at: { ms: 0 },
      text: 'S1 sends a file to R1. The network’s **bandwidth** is only an upper bound: **protocol overhead** decides how much of it one transfer gets.',
      figure: 'rates',
      highlight: ['S1', 'R1', 'bandwidth'],
    }),
    step('stages', 'A packet passes three stages', {
      at: delivered(1),
      text: 'Protocol code prepares packet #1, the interface copies it, and the wire carries it. A faster network shortens only the last stage.',
      figure: 'stages',
      highlight: ['#1', 'wire'],
    }),
    step('token', 'The timed token', {
      at: delivered(2),
      when: [isNot('network', 'eth10')],
      text: 'On FDDI a station sends only while it holds the token. It may hold it for the **target token rotation time** (TTRT) minus the last rotation, so the token always returns within 2 × TTRT.\n\nOn a quiet ring the token is back within microseconds.',
      figure: 'token',
      highlight: ['S1: Token rotation', 'last rotation'],
    }),
    step('idle', 'One stage at a time', {
      at: delivered(4),
      when: [is('overlap', 'off')],
      text: 'S1 starts a packet only after the previous one has left. While its protocol code and interface work, it puts nothing on the wire.',
      figure: 'stages',
      highlight: ['wire'],
    }),
    step('overlap', 'The stages form a pipeline', {
      at: delivered(4),
      when: [is('overlap', 'on'), is('protocol', 'lean')],
      text: 'S1 prepares the next packet while earlier ones are still on their way. The slowest stage now sets the rate, not the sum of all three: **{metric:throughputMbps}**.',
      figure: 'stages',
      highlight: ['protocol', 'wire'],
    }),
    step('ask-rate', 'How much of the wire?', {
      at: delivered(4),
      text: 'At 100 Mb/s, 10 KB occupy the wire for 800 µs.',
      figure: 'stages',
      ask: 'rate',
    }),
    step('pairs', 'Several transfers share the wire', {
      at: END,
      when: [atLeast('pairs', 2)],
      text: 'Another sender can use the time that S1 leaves idle, until the wire is full. Measured until the last one finishes, the transfers together get **{metric:aggregateMbps}**.',
      figure: 'rates',
      highlight: ['file to R*'],
    }),
    step('ask-upgrade', 'Does a faster network help?', {
      at: END,
      text: 'Now suppose that the protocol is slow and the packets are small.',
      figure: 'rates',
      ask: 'upgrade',
    }),
    step('ask-layered', 'Lean or layered?', {
      at: END,
      text: 'A lean protocol sends a **blast** of packets with one ACK. A layered one acknowledges, checksums and copies each packet.',
      highlight: ['DATA', 'ACK*'],
      ask: 'layered',
    }),
    step('ask-loss', 'The price of a lean protocol', {
      at: END,
      text: 'The receiver discards packets that are out of order, and its ACK names the next one that it needs.',
      highlight: ['ACK*'],
      ask: 'loss',
    }),
  ],
  predictions: [
    {
      id: 'rate',
      question:
        'Protocol, interface and wire each take 800 µs per packet, without overlap. What throughput does the file get?',
      overrides: FIXED,
      metric: 'throughputMbps',
      premise,
      choices: [
        answerBetween('About a third of the bandwidth', 0, 40),
        answerBetween('About half', 40.001, 70),
        answerBetween('Nearly all of it', 70.001, 100),
      ],
      because:
        'Each packet takes 2.4 ms, and uses the wire for a third of that. Other hosts could use the rest.',
      reveal: { to: END, figure: 'rates', highlight: ['file to R1'] },
    },
    {
      id: 'upgrade',
      question:
        'The protocol takes 3 ms per 1 KB packet. How much faster is the transfer at 100 Mb/s than at 10 Mb/s?',
      overrides: { ...FIXED, network: 'fddi', protocolMicros: 3000, packetBytes: 1000 },
      metric: 'speedupRatio',
      premise,
      choices: [
        answerBetween('Ten times', 8.001, 100),
        answerBetween('Several times', 2.001, 8),
        answerBetween('Only a little', 0, 2),
      ],
      because: 'The wire time falls from 0.8 ms to 0.08 ms, but the 3 ms of protocol time remain.',
      reveal: { to: delivered(4), figure: 'stages', highlight: ['protocol'] },
    },
    {
      id: 'layered',
      question:
        'On a 10 Mb/s Ethernet the lean protocol gets about 5 Mb/s. What does the layered one get?',
      overrides: { ...FIXED, network: 'eth10', protocol: 'layered' },
      metric: 'throughputMbps',
      premise,
      choices: [
        answerBetween('About 3 Mb/s', 0, 3.9),
        answerBetween('Also about 5 Mb/s', 3.901, 10),
      ],
      because:
        'Each ACK costs protocol time too, and S1 sends nothing while it waits. The model’s costs are fitted to these two rates, which Mullender reported in 1988.',
      reveal: { to: END, figure: 'rates', highlight: ['file to R1'] },
    },
    {
      id: 'loss',
      question: 'Packet #8 of ten is lost. What does S1 retransmit?',
      overrides: { ...FIXED, fileKB: 100 },
      interventions: [{ time: 0, action: 'lose', target: 'S1.sender/packet8/DATA.1' }],
      metric: 'packetsResent',
      premise,
      choices: [answer('Only #8', '=', 1), answer('#8 to #10', '=', 3), answer('All ten', '=', 10)],
      because:
        'The ACK names the first missing packet, and S1 goes back to it (**go-back-N**). Loss is rare on a LAN, so this costs less than acknowledging every packet.',
      reveal: { from: delivered(7), to: END, highlight: ['lost', 'ACK, next #8', 'resend*'] },
    },
  ],
  invariants: ['bulk-in-order', 'token-gap'],
  suggestions: [
    { label: 'Add a second pair', set: { pairs: 2 } },
    { label: 'Overlap the stages', set: { overlap: 'on' } },
    { label: 'Lose a packet', action: 'lose', target: 'S1.sender/*/DATA.*', at: delivered(2) },
  ],
  outcomes: [
    outcome('A transfer fails', {
      when: [{ occurs: { kind: 'bulkEnded', where: { isComplete: false } } }],
      text: 'After eight attempts without progress, the sender reports an error.',
    }),
    outcome('The sender goes back', {
      when: [{ occurs: { kind: 'bulkResent' } }],
      text: 'It retransmits from the first unacknowledged packet. Retransmissions: {metric:packetsResent}.',
    }),
    outcome('The transfer does not finish', {
      when: [{ never: { kind: 'bulkEnded' } }],
      text: 'The sender has stopped, or cannot get the token.',
    }),
  ],
  takeaway: {
    text: 'On a fast network, the work per packet in the hosts limits a transfer. Larger packets, leaner protocols and overlap help more than bandwidth.',
    today: 'Jumbo frames, segmentation offload, zero-copy I/O and RDMA.',
    omits:
      'The costs of both ends are charged to the sender. The layered protocol is stop-and-wait with fitted costs, not TCP. Real FDDI frames hold at most 4,500 bytes.',
    next: 'late-is-lost',
  },
}
