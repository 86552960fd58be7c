import { atLeast, fixing, is, type LessonParts } from '../../../files/scenarios/authoring.ts'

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

export const lesson: LessonParts = {
  invariants: ['bottleneck-law', 'response-time-law'],
  story: [
    {
      id: 'problem',
      at: { ms: 0 },
      title: 'How far does a file server scale?',
      text: 'Each diskless workstation sends a request, waits for the reply, and then pauses for a random **think time**. How many can share the server F1?',
      highlight: ['F1', 'Workstations'],
    },
    {
      id: 'request',
      at: { kind: 'loadAnswered' },
      when: [is('mix', 'lazowska')],
      title: 'A request uses three resources',
      text: 'A READ occupies the network, the server’s processor and its disk. The time it needs from each is its **service demand**.',
      highlight: ['READ', 'processor', 'disk read', 'DATA'],
    },
    {
      id: 'overlap',
      at: { kind: 'loadAnswered', nth: 3 },
      when: [is('mix', 'lazowska'), atLeast('threads', 2), atLeast('workstations', 2)],
      title: 'Threads overlap the resources',
      text: 'Each request gets a server thread. When two arrive close together, the processor works on one while the disk serves the other.',
      highlight: ['processor', 'disk read'],
    },
    {
      id: 'utilization',
      at: { kind: 'loadAnswered', nth: -2 },
      title: 'Utilization = throughput × demand',
      text: 'Requests complete at a rate of {metric:requestsPerSecond}, and each keeps a resource busy for its demand. The resource with the largest demand is the busiest: it is the **bottleneck**.',
      figure: 'utilization',
      highlight: ['Server processor*', 'Server disk*', 'Network*'],
    },
    {
      id: 'more',
      at: { kind: 'loadAnswered', nth: -1 },
      title: 'Add workstations',
      text: 'No resource can be more than 100% busy.',
      figure: 'utilization',
      ask: 'forty',
    },
    {
      id: 'curve',
      at: END,
      title: 'Throughput levels off',
      text: '**Mean-value analysis** predicts the whole curve from the demands. Here it gives {metric:mvaRequestsPerSecond}, and the run measures {metric:requestsPerSecond}. Beyond the knee, more workstations only lengthen the queue.',
      figure: 'throughput',
      highlight: ['MVA', 'This run'],
    },
    {
      id: 'upgrade',
      at: END,
      title: 'Which upgrade helps?',
      text: 'You can buy faster workstations or a faster server.',
      figure: 'throughput',
      ask: 'upgrade',
    },
  ],
  predictions: [
    {
      id: 'forty',
      question:
        'A request needs 40 ms of processor, 19 ms of disk and 4 ms of network. Forty workstations each think for about a second. How many requests a second does a threaded server complete?',
      ...fixing(FORTY),
      reveal: {
        from: { ms: 19_000 },
        to: END,
        figure: 'utilization',
        highlight: ['Server processor*'],
      },
      metric: 'requestsPerSecond',
      choices: [
        { text: 'About 16', test: { is: '<', value: 20 } },
        { text: 'About 25', test: { from: 20, to: 30 } },
        { text: 'About 40', test: { is: '>', value: 30 } },
      ],
      because:
        'The processor saturates at 1 / 40 ms = 25 requests a second, while the disk and the network have time to spare. With one thread the demands would add up.',
    },
    {
      id: 'upgrade',
      question:
        'Forty workstations wait about 650 ms for each reply. What is the response time if every workstation’s processor is twice as fast?',
      ...fixing({ ...FORTY, clientSpeedup: 2 }),
      reveal: {
        from: { ms: 19_000 },
        to: END,
        figure: 'utilization',
        highlight: ['Server processor*', 'F1: Last response'],
      },
      metric: 'responseMs',
      unit: 'ms',
      choices: [
        { text: 'A small fraction of that', test: { is: '<', value: 200 } },
        { text: 'About half', test: { from: 200, to: 450 } },
        { text: 'About the same', test: { is: '>', value: 450 } },
      ],
      because:
        'Requests spend their time queueing for the server’s processor, which is still saturated. Only an upgrade of the bottleneck shortens that queue.',
    },
  ],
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
    {
      when: [{ occurs: { kind: 'loadAnswered', where: { b: 0 } } }],
      title: 'Requests fail',
      text: 'A workstation has no disk and no second server to turn to. Throughput in this run: {metric:requestsPerSecond}.',
      lesson: 'price-of-consistency',
    },
    {
      when: [],
      title: 'No request fails',
      text: 'Throughput is {metric:requestsPerSecond}. The mean response time is {metric:responseMs}.',
    },
  ],
  takeaway: {
    text: 'The largest service demand limits throughput. In 1986 that was the server’s processor, not the Ethernet.',
    today: 'Capacity planning for any service starts with the same bottleneck analysis.',
    omits: 'Writes, caches and bursts of activity.',
    next: 'andrew-or-nfs',
  },
}
