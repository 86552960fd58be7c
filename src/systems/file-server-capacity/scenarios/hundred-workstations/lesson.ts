import {
  answer,
  answerBetween,
  assuming,
  atLeast,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const FORTY = {
  workstations: 40,
  servers: 1,
  serverSpeedup: 1,
  clientSpeedup: 1,
  threads: 8,
  mix: 'lazowska',
  diskMs: 18.8,
  transferKB: 4,
  network: 'eth10',
  seconds: 15,
}
const END = { kind: 'runEnd' }

export const lesson: Lesson = {
  story: [
    step('problem', 'How far does a file server scale?', {
      at: { ms: 0 },
      text: 'Each diskless workstation sends a request, waits for the reply, and then pauses for a random **think time**. How many can share the server F1?',
      highlight: ['F1', 'Workstations'],
    }),
    step('request', 'A request uses three resources', {
      at: { kind: 'loadAnswered' },
      when: [is('mix', 'lazowska')],
      text: 'A READ occupies the network, the server’s processor and its disk. The time it needs from each is its **service demand**.',
      highlight: ['READ', 'processor', 'disk read', 'DATA'],
    }),
    step('overlap', 'Threads overlap the resources', {
      at: { kind: 'loadAnswered', nth: 3 },
      when: [is('mix', 'lazowska'), atLeast('threads', 2), atLeast('workstations', 2)],
      text: 'Each request gets a server thread. When two arrive close together, the processor works on one while the disk serves the other.',
      highlight: ['processor', 'disk read'],
    }),
    step('utilization', 'Utilization = throughput × demand', {
      at: { kind: 'loadAnswered', nth: -2 },
      text: 'Requests complete at a rate of {metric:requestsPerSecond}, and each keeps a resource busy for its demand. The resource with the largest demand is the busiest: it is the **bottleneck**.',
      figure: 'utilization',
      highlight: ['Server processor*', 'Server disk*', 'Network*'],
    }),
    step('more', 'Add workstations', {
      at: { kind: 'loadAnswered', nth: -1 },
      text: 'No resource can be more than 100% busy.',
      figure: 'utilization',
      ask: 'forty',
    }),
    step('curve', 'Throughput levels off', {
      at: END,
      text: '**Mean-value analysis** predicts the whole curve from the demands. Here it gives {metric:mvaRequestsPerSecond}, and the run measures {metric:requestsPerSecond}. Beyond the knee, more workstations only lengthen the queue.',
      figure: 'throughput',
      highlight: ['MVA', 'This run'],
    }),
    step('upgrade', 'Which upgrade helps?', {
      at: END,
      text: 'You can buy faster workstations or a faster server.',
      figure: 'throughput',
      ask: 'upgrade',
    }),
  ],
  predictions: [
    {
      id: 'forty',
      question:
        'A request needs 40 ms of processor, 19 ms of disk and 4 ms of network. Forty workstations each think for about a second. How many requests a second does a threaded server complete?',
      ...assuming(FORTY),
      reveal: {
        from: { ms: 19_000 },
        to: END,
        figure: 'utilization',
        highlight: ['Server processor*'],
      },
      metric: 'requestsPerSecond',
      choices: [
        answer('About 16', '<', 20),
        answerBetween('About 25', 20, 30),
        answer('About 40', '>', 30),
      ],
      because:
        'The processor saturates at 1 / 40 ms = 25 requests a second, while the disk and the network have time to spare. With one thread the demands would add up.',
    },
    {
      id: 'upgrade',
      question:
        'Forty workstations wait about 650 ms for each reply. What is the response time if every workstation’s processor is twice as fast?',
      ...assuming({ ...FORTY, clientSpeedup: 2 }),
      reveal: {
        from: { ms: 19_000 },
        to: END,
        figure: 'utilization',
        highlight: ['Server processor*', 'F1: Last response'],
      },
      metric: 'responseMs',
      unit: 'ms',
      choices: [
        answer('A small fraction of that', '<', 200),
        answerBetween('About half', 200, 450),
        answer('About the same', '>', 450),
      ],
      because:
        'Requests spend their time queueing for the server’s processor, which is still saturated. Only an upgrade of the bottleneck shortens that queue.',
    },
  ],
  invariants: ['bottleneck-law', 'response-time-law'],
  suggestions: [
    {
      label: '40 workstations, twice the server speed',
      set: { workstations: 40, serverSpeedup: 2, seconds: 15 },
    },
    {
      label: '40 workstations, one server thread',
      set: { workstations: 40, threads: 1, seconds: 15 },
    },
    {
      label: 'Crash F1 for 20 s',
      action: 'crash',
      target: 'F1',
      at: { ms: 8000 },
      restartMs: 20_000,
    },
  ],
  outcomes: [
    outcome('Requests fail', {
      when: [{ occurs: { kind: 'loadAnswered', where: { isSuccess: false } } }],
      text: 'A workstation has no disk and no second server to turn to. Throughput in this run: {metric:requestsPerSecond}.',
      lesson: 'price-of-consistency',
    }),
    outcome('No request fails', {
      when: [],
      text: 'Throughput is {metric:requestsPerSecond}. The mean response time is {metric:responseMs}.',
    }),
  ],
  takeaway: {
    text: 'The largest service demand limits throughput. In 1986 that was the server’s processor, not the Ethernet.',
    today: 'Capacity planning for any service starts with the same bottleneck analysis.',
    omits: 'Writes, caches and bursts of activity.',
    next: 'andrew-or-nfs',
  },
}
