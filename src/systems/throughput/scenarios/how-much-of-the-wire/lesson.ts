import {
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  atMost,
  is,
  isNot,
  type Lesson,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const delivered = (nth: number) => ({ kind: 'bulkDelivered', entity: 'R1.receiver', nth })
const STAGES = { figures: ['throughput'], show: { cards: false } }
const SLOW_PROTOCOL = { protocolMicros: 3000, packetBytes: 1000, fileKB: 50 }
const ETHERNET = { network: 'eth10', fileKB: 50 }
const COMPLETE = { kind: 'bulkEnded', where: { isComplete: true }, nth: -1 }
const UNDISTURBED = { never: { kind: 'intervention' } }
const FREE_PROTOCOL = { label: 'Remove the protocol time', set: { protocolMicros: 0 } }
const SMALL_PACKETS = { label: 'Use 1 KB packets', set: { packetBytes: 1000 } }
const SERIAL = { run: 'serial', at: delivered(4), place: 'below' } as const
const START = { ms: 0 }

export const lesson: Lesson = {
  runs: [
    run('serial', 'One stage at a time'),
    run('overlap', 'Overlapping stages', { overrides: { overlap: 'on' } }),
    run('fast-wire', '100 Mb/s', { overrides: { ...SLOW_PROTOCOL, network: 'fddi' } }),
    run('slow-wire', '10 Mb/s', { overrides: { ...SLOW_PROTOCOL, network: 'eth10' } }),
    run('lean', 'Lean protocol', { overrides: ETHERNET }),
    run('layered', 'Layered protocol', { overrides: { ...ETHERNET, protocol: 'layered' } }),
  ],
  story: [
    step('idle', 'Bandwidth is not throughput', {
      aliases: ['problem', 'stages', 'token'],
      run: 'serial',
      at: delivered(4),
      ...STAGES,
      text: 'A host sends a file. Protocol code prepares packet #1, the network interface copies it, and the wire carries it. Each stage takes 0.8 ms.\n\nOnly then does packet #2 begin, so the wire is mostly idle.\n\nThe file’s **throughput** is a third of the wire’s **bandwidth**.',
      note: 'A packet of 10 KB has 80,000 bits, which take 0.8 ms at 100 Mb/s. That is the wire’s bandwidth, its rate while it is busy. Throughput counts the data delivered over the whole time. Here one packet arrives every 2.4 ms, and 80,000 bits in 2.4 ms are 33 Mb/s. When the stages take turns, the time per packet is the sum of their times.',
      ties: [
        { sentence: 'Only then', at: delivered(1) },
        { sentence: 'The file’s', at: delivered(4) },
      ],
      keywords: { 'packet #1': '#1', 'packet #2': '#2' },
    }),
    step('overlap', 'Overlap the stages', {
      aliases: ['ask-rate', 'pairs'],
      at: { kind: 'bulkStageEnded' },
      text: 'With overlap, each stage starts on the next packet as soon as it is free.',
      note: 'The processor, the interface and the wire are separate devices, so they can work at once if there are buffers for several packets. The first packet still takes 2.4 ms, but then another arrives every 0.8 ms. Ten packets take 2.4 + 9 × 0.8 = 9.6 ms.\n\nIn a long transfer the time to fill the pipeline hardly counts, and the slowest stage sets the rate.',
      ...STAGES,
      compare: SERIAL,
      ask: 'rate',
      suggestions: [SMALL_PACKETS],
      from: START,
    }),
    step('packet-size', 'Larger packets spread the cost', {
      run: 'serial',
      at: { kind: 'bulkEnded' },
      assumes: [atLeast('packetBytes', 10000)],
      text: 'The protocol code takes 0.8 ms per packet, whatever its size. With 1 KB packets it is by far the slowest stage, and overlap gains little.\n\nOnly large packets and overlap together come near the bandwidth of 100 Mb/s.',
      note: 'Some work is done once for each packet, such as building its header and handling an interrupt. Other work, such as copying, grows with its size. Larger packets reduce only the first kind.\n\nAt 0.8 ms each, the processor can prepare 1,250 packets a second. With 1 KB in each, that is 10 Mb/s, however well the stages overlap. With 10 KB in each, it is 100 Mb/s. The plot stays below that, because the file then has only ten packets, and the pipeline must fill first.',
      figures: ['plot:packet-size'],
      show: { cards: false },
      suggestions: [SMALL_PACKETS],
    }),
    step('ask-layered', 'A lean protocol does less per packet', {
      aliases: ['ask-loss', 'layered', 'loss'],
      run: 'lean',
      at: delivered(4),
      text: 'Now the network is a 10 Mb/s Ethernet, with 1 KB packets and no overlap. Our protocol so far is a lean one that rarely waits for an ACK.\n\nA layered one also computes a checksum, and must receive and handle an ACK after each packet. That extra work costs over a third of the throughput.',
      note: 'Waiting for an ACK after every packet is called **stop-and-wait**. Each ACK is itself a packet that the protocol code must handle, and no data moves meanwhile. The lean protocol sends up to 64 packets before it waits for one ACK, which is called a **blast**. That suits a local network, on which losses are rare.',
      ...STAGES,
      compare: {
        run: 'layered',
        at: { kind: 'bulkStageBegan', where: { packet: 5 } },
        place: 'below',
        highlight: ['protocol: ACK'],
      },
      suggestions: [FREE_PROTOCOL],
      from: START,
      ties: [{ sentence: 'A layered', at: delivered(2) }],
    }),
    step('ask-upgrade', 'Does a faster network help?', {
      at: { kind: 'bulkStageEnded' },
      text: 'A slower host on that Ethernet needs 3 ms per packet for the lean protocol. In the upper run, it gets a wire that is ten times as fast.',
      note: 'On the Ethernet, a packet takes about 3.9 ms, of which only 0.8 ms are spent on the wire. The faster wire cuts that part to 0.08 ms, so a packet takes about 3.2 ms. Even a wire that took no time would leave 3.1 ms. This is **Amdahl’s law**: speeding up one part cannot save more time than that part took.',
      ...STAGES,
      compare: { run: 'slow-wire', at: delivered(4), place: 'below' },
      ask: 'upgrade',
      from: START,
    }),
  ],
  predictions: [
    {
      id: 'upgrade',
      question: 'How fast is the upper transfer, compared with the lower?',
      run: 'fast-wire',
      metric: 'throughputMbps',
      choices: [
        answerBetween(
          'About ten times as fast',
          10.001,
          100,
          'That would hold only if a packet spent all of its time on the wire.',
        ),
        answerBetween(
          'About twice as fast',
          3.001,
          10,
          'That would need the wire to take more than half of the time before the change, but it takes only a fifth.',
        ),
        answerBetween('About a quarter faster', 0, 3),
      ],
      because:
        'Only the time on the wire shrinks.\n\nThe 3 ms of **protocol overhead** remain, so the throughput rises by just a quarter.',
      reveal: {
        to: delivered(4),
        ties: [
          { sentence: 'Only the', at: delivered(1), highlight: ['wire'] },
          { sentence: 'The 3 ms', at: delivered(4), highlight: ['protocol'] },
        ],
      },
    },
    {
      id: 'rate',
      question: 'How much of the bandwidth does a file of ten packets get?',
      run: 'overlap',
      metric: 'throughputMbps',
      choices: [
        answerBetween('More than two thirds', 66.7, 100),
        answerBetween(
          'About half of it',
          40.001,
          66.6,
          'All three stages can work at once, not just two, and none is slower than the wire.',
        ),
        answerBetween(
          'Still about a third',
          0,
          40,
          'Each packet still takes 2.4 ms from start to finish, but three packets are now under way at once.',
        ),
      ],
      because:
        'The stages form a **pipeline**: once it is full, the wire is always busy.\n\nBut it must fill first, so the wire carries ten packets in the time for twelve. The file gets **{metric:throughputMbps}**.',
      reveal: {
        to: delivered(10),
        ties: [
          { sentence: 'The stages', at: delivered(2), highlight: ['wire'] },
          { sentence: 'But it', at: delivered(10), highlight: ['wire'] },
        ],
      },
    },
  ],
  invariants: ['bulk-in-order', 'bulk-finishes'],
  suggestions: [
    { label: 'Add a second transfer', set: { pairs: 2 } },
    FREE_PROTOCOL,
    { label: 'Lose a packet', action: 'lose', target: 'S1.sender/*/DATA.*', at: delivered(2) },
  ],
  outcomes: [
    outcome('The sender goes back', {
      when: [{ occurs: { kind: 'bulkResent' } }],
      witness: COMPLETE,
      figures: ['sequence'],
      text: 'It retransmits the first unacknowledged packet and every later one, {metric:packetsResent} in all. This is **go-back-N**. The file gets {metric:throughputMbps}.',
    }),
    outcome('Several transfers share the wire', {
      when: [atLeast('pairs', 2), is('overlap', 'off'), UNDISTURBED],
      witness: COMPLETE,
      ...STAGES,
      text: 'Another sender uses the time for which S1 leaves the wire idle. Together the transfers get **{metric:aggregateMbps}**.',
    }),
    outcome('The other stages remain', {
      when: [is('protocolMicros', 0), UNDISTURBED],
      witness: delivered(4),
      ...STAGES,
      text: 'Even with free protocol code, each packet must pass the interface and the wire. The file gets **{metric:throughputMbps}**.',
    }),
    outcome('Small packets leave the wire idle', {
      when: [
        isNot('network', 'eth10'),
        atMost('packetBytes', 2000),
        atLeast('protocolMicros', 800),
        UNDISTURBED,
      ],
      witness: delivered(4),
      ...STAGES,
      highlight: ['protocol'],
      text: 'The protocol code takes {switch:protocolMicros} for a packet of any size, so it is by far the slowest stage. The file gets **{metric:throughputMbps}**.',
    }),
  ],
  notes,
  takeaway: {
    title: 'The hosts set the pace',
    picture: {
      run: 'fast-wire',
      at: delivered(4),
      ...STAGES,
      compare: { run: 'slow-wire', at: delivered(4), place: 'below' },
    },
    sources:
      'The example with 10 KB packets at 100 Mb/s is from Mullender (1988). The costs of the lean and the layered protocol are fitted to the 5 and 3 Mb/s that he reports for a 10 Mb/s Ethernet.',
    text: 'On a fast network, the work per packet in the hosts limits a transfer. Larger packets, leaner protocols and overlap gain more than a faster wire would.',
    slider: {
      question: 'Would a protocol that takes no time fill the 100 Mb/s wire?',
      switch: 'protocolMicros',
      step: 'idle',
    },
    today:
      'Linux reduces its work per packet by passing large blocks to the network interface, which cuts them into packets.',
    omits:
      'The costs of both ends are charged to the sender. The layered protocol is stop-and-wait with fitted costs, not TCP. Real FDDI frames hold at most 4,500 bytes.',
  },
}
