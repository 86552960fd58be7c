import {
  answer,
  answerBetween,
  type Lesson,
  metricIs,
  step,
} from '../../../../document/shorthand.ts'
import { failedSends, OTHER_OUTCOMES } from '../shared.ts'

const REPLIED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }

export const lesson: Lesson = {
  story: [
    step('request', 'What makes a remote call slow?', {
      at: { ms: 0 },
      text: 'Client A makes a **null RPC**: server S does no work and replies at once. All of its latency is therefore overhead.\n\nWe follow one 100-byte request to see where the time goes.',
      highlight: ['A', 'S'],
      look: ['A.client'],
      layer: 'message',
    }),
    step('protocol', 'Protocol processing', {
      at: { kind: 'packetOut', entity: 'A.client/send1/SEND.1' },
      text: 'A’s kernel builds the packet. The **protocol** costs {switch:protocolMicros} per message, half at each end. At {switch:mips} that is only {metric:instructionsInBudget} instructions.',
      figure: 'timing',
      highlight: ['protocol'],
      look: ['A/cpu'],
      layer: 'packet',
    }),
    step('wire', 'Network hardware', {
      at: { kind: 'change:buffersUsed', entity: 'S/interface', where: { after: 0 } },
      text: 'The **hardware** takes {switch:hardwareMicros} to carry the packet to S. Transmission accounts for {metric:frameMicros} of that, and the two network interfaces for the rest.',
      figure: 'timing',
      highlight: ['hardware'],
      look: ['cable'],
      layer: 'frame',
    }),
    step('scheduling', 'Scheduling the server', {
      at: { kind: 'received', entity: 'A.client/send1' },
      text: 'S’s kernel runs its half of the protocol, then wakes the server process. This **scheduling**, a context switch, costs {switch:schedulingMicros}.',
      figure: 'timing',
      highlight: ['scheduling'],
      look: ['S.server'],
      layer: 'packet',
    }),
    step('leg', 'The request has arrived', {
      at: { kind: 'received', entity: 'A.client/send1' },
      text: 'The bars add up the three costs so far.',
      figure: 'latency',
      highlight: ['total'],
      look: ['S.server'],
      layer: 'message',
      ask: 'null-call',
    }),
    step('answer', 'The whole budget', {
      at: REPLIED,
      text: 'The round trip takes **{metric:nullRpcMs}**, of which the hardware takes {metric:hardwareMs}.',
      figure: 'latency',
      highlight: ['hardware'],
      look: ['A.client'],
      layer: 'transaction',
      ask: 'free-wire',
    }),
  ],
  predictions: [
    {
      id: 'null-call',
      question: 'The server replies at once. How long does the whole call take?',
      premise: [metricIs('retransmissions', '=', 0)],
      reveal: { from: { kind: 'received' }, to: RETURNED, figure: 'timing' },
      metric: 'nullRpcMs',
      unit: 'ms',
      choices: [
        answer('Up to 0.8 ms', '<=', 0.8),
        answerBetween('0.8 to 1.2 ms', 0.800001, 1.2),
        answerBetween('1.2 to 2 ms', 1.200001, 2),
        answer('More than 2 ms', '>', 2),
      ],
      because:
        'The reply pays the same three costs on its way back, and none of them overlap. The round-trip time is twice the one-way time.',
    },
    {
      id: 'free-wire',
      question:
        'Protocol and scheduling each cost 250 µs per message, and a call takes 1.4 ms. What would an infinitely fast network do to that?',
      overrides: { hardwareMicros: 0, protocolMicros: 250, schedulingMicros: 250 },
      premise: [metricIs('hardwareMs', '<', 0.01)],
      reveal: { to: RETURNED, figure: 'latency', highlight: ['total'] },
      metric: 'nullRpcMs',
      unit: 'ms',
      choices: [
        answer('Remove nearly all of it', '<', 0.4),
        answerBetween('Halve it', 0.4, 0.9),
        answer('Save less than a third', '>', 0.9),
      ],
      because:
        'Protocol and scheduling still take 1 ms. A faster network can save only the hardware’s share.',
    },
  ],
  invariants: ['one-outstanding', 'requests-finish'],
  suggestions: [
    { label: 'Use heavyweight processes', set: { schedulingMicros: 2500 } },
    {
      label: 'Lose the first request',
      action: 'lose',
      target: 'A.client/send1/SEND.1',
      at: { ms: 0 },
    },
  ],
  outcomes: [...failedSends('A.*/send*'), ...OTHER_OUTCOMES],
  takeaway: {
    text: 'On a local network, **software** dominates the latency of a small RPC. Fast calls need a short protocol path and cheap context switches.',
    today: 'RDMA and DPDK bypass the kernel and poll, to avoid these two costs.',
    omits:
      'Marshalling, caches and queueing. The three costs are inputs, taken from Mullender’s 1988 survey.',
    next: 'lost-reply',
  },
}
