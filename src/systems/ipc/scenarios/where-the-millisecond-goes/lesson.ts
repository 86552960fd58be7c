import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { MASKED, UNDISTURBED } from '../shared.ts'
import { notes } from './notes.ts'

const REPLIED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }
const CALLED = { kind: 'sendOpen', entity: 'A.client/send1' }
const RECEIVED = { kind: 'received', entity: 'A.client/send1' }
const BUDGET = { figures: ['budget'], show: { cards: false } }
const BASELINE = { run: 'ethernet', at: RETURNED, place: 'below' } as const
const SENT = { kind: 'packetOut' }
const ARRIVED = { kind: 'change:buffersUsed', entity: 'S/interface', where: { after: 0 } }

export const lesson: Lesson = {
  runs: [
    run('ethernet', 'Ethernet and lightweight processes'),
    run('free-wire', 'An infinitely fast network', { overrides: { hardwareMicros: 0 } }),
    run('heavyweight', 'Heavyweight processes', { overrides: { schedulingMicros: 2500 } }),
  ],
  story: [
    step('request', 'What makes a remote call slow?', {
      aliases: ['answer'],
      from: CALLED,
      at: REPLIED,
      text: 'Client A makes a **null RPC**: server S does no work and replies at once.\n\nThe call still takes **{metric:nullRpcMs}**, all of it overhead. Where does that time go?',
      show: { cards: false, messages: ['REQUEST', 'Reply()', 'REPLY'] },
      waits: [{ lane: 'A', from: CALLED, to: REPLIED }],
      ties: [{ sentence: 'The call still', at: REPLIED }],
      keywords: { replies: 'REPLY' },
    }),
    step('wire', 'The protocol and the hardware', {
      aliases: ['protocol'],
      at: ARRIVED,
      text: 'A’s kernel builds the packet. Suppose that the **protocol** takes {switch:protocolMicros} per message, half at each end. At {switch:mips}, that is only {metric:instructionsInBudget} instructions.\n\nThe **hardware**, two interfaces and the cable, takes {switch:hardwareMicros} to carry the packet to S.',
      note: 'MIPS means a million instructions per second, so this processor executes one instruction in each microsecond. The protocol’s time is a budget, chosen to be about the size of the other costs. A protocol that took much longer would decide the speed of the call alone. Within the budget, the two kernels must build and check the header, find buffers and set a timer, which leaves little room for layers of protocols.',
      ...BUDGET,
      from: CALLED,
      ties: [{ sentence: 'The hardware', at: ARRIVED, highlight: ['Network: hardware'] }],
      keywords: { protocol: 'protocol', hardware: 'hardware' },
    }),
    step('scheduling', 'Scheduling the server', {
      at: RECEIVED,
      text: 'S’s kernel runs its half of the protocol, then wakes the server process. This **scheduling**, a context switch, costs {switch:schedulingMicros}.\n\nOnly now does the server see the request. It replies at once, and blocks again.',
      note: 'An arriving packet interrupts the processor, but the interrupt runs only kernel code. The server process is still blocked. The kernel must mark it as ready, choose it to run, and load its registers. The blocked client has to be woken in the same way when the reply arrives, so one call pays for two context switches.',
      ...BUDGET,
      highlight: ['CPU of S: scheduling'],
      ties: [{ sentence: 'Only now', at: RECEIVED }],
      keywords: { protocol: 'protocol', scheduling: 'scheduling' },
    }),
    step('leg', 'Would a faster network help?', {
      aliases: ['null-call'],
      at: SENT,
      text: 'The reply has the same costs as the request. One run replaces the Ethernet with a network that takes almost no time.',
      note: 'The hardware takes 0.4 ms of the 1.4 ms, or 29%, and removing it cannot save more than that. This is **Amdahl’s law**: if a part takes a fraction f of the time, improving only that part makes the whole at most 1 / (1 − f) times as fast. Here the limit is 1.4 times.',
      ...BUDGET,
      compare: { ...BASELINE, at: RECEIVED },
      suggestions: [{ label: 'Also shorten the protocol', set: { protocolMicros: 50 } }],
      ask: 'free-wire',
      from: CALLED,
    }),
    step('heavyweight', 'Software can cost far more', {
      run: 'heavyweight',
      at: RETURNED,
      text: 'Both runs use the Ethernet. In one, scheduling takes ten times as long, as it may if each switch also changes the address space.\n\nThat call takes **{metric:nullRpcMs}**. This is why fast RPC systems use lightweight processes, or threads.',
      note: 'Threads of one program share an address space, so a switch between them changes little more than the registers. On a real machine, another program may be running when a packet arrives. A switch from its address space also changes the memory mapping, and the processor may have to refill its caches afterwards. The factor of ten is an assumption of this lesson. It raises each of the two switches from 0.25 ms to 2.5 ms.',
      ...BUDGET,
      compare: BASELINE,
      suggestions: [{ label: 'Make the network infinitely fast', set: { hardwareMicros: 0 } }],
      figures: ['latency'],
    }),
  ],
  predictions: [
    {
      id: 'free-wire',
      question: 'How long does the whole call take there?',
      run: 'free-wire',
      reveal: {
        to: RETURNED,
        compare: BASELINE,
        ties: [{ sentence: 'Protocol and', at: RETURNED }],
        keywords: { Protocol: 'protocol', scheduling: 'scheduling' },
      },
      metric: 'nullRpcMs',
      unit: 'ms',
      choices: [
        answer(
          'Almost no time',
          '<',
          0.35,
          'The packet spends only part of its time in the network; both processors work on it before and afterwards.',
        ),
        answerBetween(
          'About 0.5 ms',
          0.35,
          0.75,
          'That is what remains of the request alone, and the reply costs as much again.',
        ),
        answerBetween('About 1 ms', 0.751, 1.1),
        answer(
          'About 1.2 ms',
          '>',
          1.1,
          'The call saves the hardware’s 200 µs twice, once for the request and once for the reply.',
        ),
      ],
      because:
        'A faster network can save only the hardware’s share. Protocol and scheduling still take **{metric:nullRpcMs@free-wire}** of the original {metric:nullRpcMs@ethernet}.',
    },
  ],
  invariants: ['one-outstanding', 'requests-finish'],
  suggestions: [
    { label: 'Use a general-purpose protocol', set: { protocolMicros: 2000 } },
    {
      label: 'Lose the first request',
      action: 'lose',
      target: 'A.client/send1/SEND.1',
      at: { ms: 0 },
    },
  ],
  outcomes: [
    outcome('A faster network leaves the software’s costs', {
      when: [is('hardwareMicros', 0), UNDISTURBED],
      witness: REPLIED,
      ...BUDGET,
      text: 'A call still takes **{metric:nullRpcMs}**: {metric:protocolMs} in the protocol and {metric:schedulingMs} in scheduling. Of the hardware, only the signal’s travel time is left.',
    }),
    outcome('The call is still the sum of its costs', {
      when: [UNDISTURBED],
      witness: REPLIED,
      ...BUDGET,
      text: 'A call takes **{metric:nullRpcMs}**: {metric:protocolMs} in the protocol, {metric:schedulingMs} in scheduling and {metric:hardwareMs} in the hardware.',
    }),
    {
      ...MASKED,
      title: 'The call waits for a timeout',
      text: 'A’s kernel waits 100 ms before it sends the request again, and that wait adds to this call’s time. The table gives the mean of all three calls in the run.',
    },
  ],
  notes,
  takeaway: {
    title: 'Most of the time is software',
    picture: {
      run: 'ethernet',
      at: RETURNED,
      ...BUDGET,
      highlight: ['Added up: protocol *', 'Added up: scheduling *'],
    },
    sources:
      'The three costs are inputs, based on Mullender’s 1988 survey of distributed operating systems. Its 250 µs for the protocol is a target, not a measurement; the model assumes that the protocol uses all of it. The cost of scheduling a heavyweight process is an assumption.',
    text: 'On a local network, **software** dominates the latency of a small RPC: protocol and scheduling take far longer than the hardware. Fast calls need a short protocol path and cheap context switches.',
    slider: {
      question: 'How fast is a call if the hardware takes no time?',
      switch: 'hardwareMicros',
      step: 'scheduling',
    },
    today:
      'The eRPC library reduces both costs: it bypasses the kernel, and polls for packets instead of being woken.',
    omits: 'The model has no marshalling, caches or queueing.',
  },
}
