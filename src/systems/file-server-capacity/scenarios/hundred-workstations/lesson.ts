import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const FORTY = { workstations: 40, seconds: 9 }
const END = { kind: 'runEnd' }
const REQUESTED = { kind: 'loadRequested' }
const ANSWERED = { kind: 'loadAnswered' }
const ONE_REQUEST = { lanes: ['F1*', 'W3'], axis: 'time' } as const
const NO_CARDS = { cards: false }
const FASTER_DISK = { label: 'Halve the disk access time', set: { diskMs: 9.4 } }
const ONE_THREAD = { label: 'Use one server thread', set: { threads: 1 } }
const CRASH = { kind: 'crash', entity: 'F1' }
const ONE_SERVER = is('servers', 1)
const MEASURED = { witness: END, figures: ['utilization'] }
const NO_FAULT = { never: { kind: 'intervention' } }

export const lesson: Lesson = {
  runs: [
    run('ten', 'Ten workstations', { overrides: { seconds: 15 } }),
    run('forty', 'Forty workstations', { overrides: FORTY }),
    run('before', 'Before the upgrade', { overrides: FORTY }),
    run('disk', 'Disk twice as fast', { overrides: { ...FORTY, ...FASTER_DISK.set } }),
    // No step shows this run, but teachers' stored steps may name it.
    run('clients', 'Workstations twice as fast', { overrides: { ...FORTY, clientSpeedup: 2 } }),
    run('server', 'Server twice as fast', { overrides: { ...FORTY, serverSpeedup: 2 } }),
  ],
  story: [
    step('problem', 'How far does a file server scale?', {
      run: 'ten',
      from: { ms: 300 },
      at: { ms: 325 },
      show: ONE_REQUEST,
      text: 'Ten diskless workstations share the file server F1. Each pauses for a **think time** of about a second. Then it sends a READ, and is drawn solid while it waits. If the server’s processor or disk is busy, the request waits in a queue.',
      highlight: ['READ'],
      ties: [{ sentence: 'Then it', at: REQUESTED }],
      keywords: { READ: 'READ' },
    }),
    step.withoutButtons('request', 'A request uses three resources', {
      aliases: ['overlap'],
      run: 'ten',
      historyFrom: REQUESTED,
      from: { ms: 325 },
      at: ANSWERED,
      show: ONE_REQUEST,
      text: 'The READ needs the processor for about 40 ms in all, to find the block, send it and reply. It needs the disk for 19 ms, and the network for 4 ms. These are its **service demands**. The green band is the DATA: several frames, with pauses between them. When the DATA arrives, W3 starts its next think time. This loop is a **closed queueing network**.',
      highlight: ['READ', 'DATA'],
      ties: [
        { sentence: 'It needs', at: { kind: 'diskOpen', after: REQUESTED } },
        { sentence: 'When the', at: ANSWERED },
      ],
      keywords: { READ: 'READ', DATA: 'DATA' },
    }),
    step('utilization', 'Utilization = throughput × demand', {
      run: 'ten',
      from: { ms: 19000 },
      // At the end of the run, one request is on the cable, where the stage does not show it.
      at: { ms: 19985 },
      figure: 'utilization',
      slider: { switch: 'workstations', metric: 'responseMs', max: 20 },
      text: 'Ten workstations make about 10 requests a second. Each resource is therefore busy for 10 times its demand in every second: the disk for 190 ms, or 19 %.\n\nThe resource with the largest demand is always the busiest: it is the **bottleneck**.',
      note: 'Throughput is the number of requests completed in a second, and utilization is the share of the time for which a resource is busy. The rule that connects them is called the utilization law.\n\nIt is only bookkeeping, so it holds however the requests arrive. Every request uses all three resources, so they all have the same throughput, and their utilizations stand in the same ratio as their demands.',

      suggestions: [{ label: 'Double the workstations', set: { workstations: 20 } }],
    }),
    step('more', 'Add workstations', {
      from: { ms: 0 },
      at: { ms: 200 },
      figure: 'utilization',
      text: 'Now forty workstations will share the server. Each request needs about 40 ms of processor, 19 ms of disk and 4 ms of network.',
      note: 'No resource can be busy for more than 100 % of the time, so throughput cannot exceed 1 divided by its demand. That is 25 requests a second for the processor, 53 for the disk, and about 250 for the network. The lowest of these limits applies to the whole system.',
      ask: 'forty',
      // In the lesson's own run, the first would answer a later question. Released links need it for their outcome.
      suggestions: [{ ...FASTER_DISK, when: [isNot('serverSpeedup', 1)] }, ONE_THREAD],
    }),
    step('curve', 'Beyond the knee, the queue grows', {
      run: 'forty',
      from: END,
      at: END,
      figures: ['throughput', 'plot:knee-response'],
      show: NO_CARDS,
      assumes: [is('serverSpeedup', 1)],
      text: 'Throughput has two bounds. At first, each workstation adds about one request a second. But the processor can serve only 25. Queueing theory predicts a curve that stays under both bounds.\n\nThe bounds meet at the **knee**. Beyond it, more workstations mostly lengthen the queue, and so the response time.',
      note: 'Forty workstations share 25 requests a second, so each completes one every 40 ÷ 25 = 1.6 s. It thinks for about 1 s of that, and so waits for about 0.6 s.\n\nIn general, the response time is N ÷ X − Z, for N workstations, throughput X and think time Z. Once X has stopped growing, each further workstation adds the bottleneck’s demand, here 40 ms, to everyone’s response time.',
      keywords: { bounds: 'bounds' },
      suggestions: [{ label: 'Add a second server', set: { servers: 2 } }],
    }),
    step('upgrade', 'Does a faster disk help?', {
      from: { ms: 0 },
      at: { ms: 200 },
      figure: 'utilization',
      text: 'With forty workstations, the mean response time was {metric:responseMs@forty}. We start again, and give the server a disk that is twice as fast.',
      ask: 'upgrade',
      suggestions: [{ label: 'Also make the workstations faster', set: { clientSpeedup: 2 } }],
    }),
    step('faster-server', 'Upgrade the bottleneck', {
      run: 'server',
      from: { ms: 13500 },
      at: END,
      figure: 'utilization',
      text: 'Now we double the speed of the server’s processor instead. It is no longer saturated, and its queue stays short.\n\nThe response time falls from {metric:responseMs@before} to {metric:responseMs@server}.',
      note: 'Halving one demand cuts the response time by far more than half, because most of that time was spent in the queue.\n\nThe processor now needs 20 ms for a request and the original disk 19 ms, so the two are almost balanced. A still faster processor would make the disk the bottleneck, and could raise the limit only from 50 to 53 requests a second.',

      suggestions: [ONE_THREAD],
    }),
  ],
  predictions: [
    {
      id: 'forty',
      question: 'How many requests a second does the server complete?',
      run: 'forty',
      metric: 'requestsPerSecond',
      choices: [
        answer('About 25', '<', 32),
        answerBetween(
          'About 40',
          32,
          46,
          'Forty requests would need 1,600 ms of processor time in every second.',
        ),
        answer(
          'About 53',
          '>',
          46,
          'That is the limit of the disk, but every request also needs the processor, whose limit is lower.',
        ),
      ],
      reveal: { to: END },
      because:
        'The processor **saturates** at one request every 40 ms. Requests pile up in its queue, while the disk and the network have time to spare.',
    },
    {
      id: 'upgrade',
      question: 'What happens to the response time?',
      run: 'disk',
      metric: 'responseMs',
      unit: 'ms',
      choices: [
        answer(
          'It falls by half or more',
          '<',
          450,
          'Most of the response time is spent waiting for the processor, and not for the disk.',
        ),
        answerBetween(
          'It falls by about 15 %',
          450,
          600,
          'The total demand does fall by 15 %, but the request spends the time that it saves in the processor’s queue.',
        ),
        answer('It hardly changes', '>', 600),
      ],
      reveal: { to: END },
      because:
        'The server’s processor is still saturated, so the throughput stays the same. The disk is merely idle for longer, and a reply takes {metric:responseMs}.',
    },
  ],
  invariants: ['bottleneck-law', 'response-time-law'],
  suggestions: [{ label: 'Crash the server', action: 'crash', target: 'F1' }],
  outcomes: [
    outcome('Every workstation ends up waiting', {
      when: [ONE_SERVER, { occurs: CRASH }, { never: { kind: 'reboot', entity: 'F1' } }],
      witness: { kind: 'lost', nth: -1, after: CRASH },
      figures: ['network'],
      text: 'A workstation stops at its next READ. It has no disk and no second server to turn to.',
      lesson: 'price-of-consistency',
    }),
    outcome('With one thread, the demands add up', {
      when: [is('threads', 1), NO_FAULT],
      ...MEASURED,
      text: 'The processor is idle while the disk works, so neither can be fully used. The server completes {metric:requestsPerSecond}, and a reply takes {metric:responseMs}.',
    }),
    outcome('Two servers share the load', {
      when: [is('servers', 2), NO_FAULT],
      ...MEASURED,
      text: 'Each serves half of the workstations, and its processor is {metric:serverCpuPercent} busy. Together they complete {metric:requestsPerSecond}.',
    }),
    outcome('The processor is saturated', {
      when: [metricIs('serverCpuPercent', '>', 95), NO_FAULT],
      ...MEASURED,
      text: 'Only a faster processor, or less work for it, can raise the throughput above {metric:requestsPerSecond}. A reply takes {metric:responseMs}.',
    }),
    outcome('The processor has time to spare', {
      when: [
        metricIs('serverCpuPercent', '<=', 95),
        metricIs('diskBusyPercent', '<=', 95),
        NO_FAULT,
      ],
      ...MEASURED,
      text: 'Utilization follows the throughput, which is {metric:requestsPerSecond}. A reply takes {metric:responseMs}.',
    }),
  ],
  notes,
  takeaway: {
    title: 'The bottleneck sets the limit',
    picture: 'more',
    text: 'The largest service demand limits throughput. In a 1986 study of diskless workstations, that was the server’s processor, not the Ethernet.',
    slider: {
      question: 'With how many workstations does a request take a second?',
      switch: 'workstations',
      step: 'utilization',
    },
    today:
      'A Redis server executes commands on one thread, so one processor can limit it too, while its network has capacity to spare.',
    omits: 'The model omits writes, caches and bursts of activity.',
    sources:
      'The service demands are fitted to those of Lazowska, Zahorjan, Cheriton and Zwaenepoel, “File access performance of diskless workstations” (1986), as reported in Flynn’s queueing model. The queues and the response times come from the simulation, and mean-value analysis (MVA) of the same demands predicts the throughput well, but overestimates the response time below saturation.',
  },
}
