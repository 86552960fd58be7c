import type { Condition } from '../../../../document/document.ts'
import {
  answer,
  atLeast,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { COMMAND_OUTCOMES, ON_TOUR } from '../shared.ts'

const REPLICATED: readonly Condition[] = [ON_TOUR, atLeast('fileServers', 3)]
const BUILT = { kind: 'forgotten', nth: -1 }
const DEFAULTS = {
  tour: 'on',
  workstations: 2,
  fileServers: 3,
  pool: 8,
  runServers: 1,
  printers: 1,
  remoteServers: 0,
  diskKB: 256,
  lossPercent: 0,
  fanOut: 'sequential',
}

export const lesson: Lesson = {
  story: [
    step('start', 'Many machines, one system', {
      at: { ms: 0 },
      text: 'Workstations, a processor pool and file servers share an Ethernet. Press Next for a tour, or type **make** or **help** below.',
      figure: 'sequence',
      highlight: ['Workstations', 'Processor pool', 'File servers'],
    }),
    step('write', 'Every write is a transaction', {
      at: { kind: 'forgotten', entity: 'W1/T*' },
      when: [ON_TOUR],
      text: 'The command names no server. W1 sends the file to the replicas and commits it on them with **two-phase commit**.',
      figure: 'sequence',
      highlight: ['WRITE note', 'PREPARE', 'COMMIT'],
    }),
    step('read', 'W2 sees the same file', {
      at: { kind: 'commandEnded', entity: 'W2.shell', where: { status: 0 } },
      when: [ON_TOUR, atLeast('workstations', 2)],
      text: 'W2 locates the file servers by multicast and reads from a **majority**. Writes need a majority too, so one reply is always current.',
      figure: 'sequence',
      highlight: ['LOCATE', 'READ note', 'v1'],
    }),
    step('make', 'make spreads over the pool', {
      at: { ms: 3100 },
      when: [ON_TOUR],
      text: 'make runs on W1 and starts up to four compilers at a time in the **processor pool**.',
      highlight: ['Processor pool', 'cc *'],
    }),
    step('crash', 'A file server crashes', {
      at: { kind: 'crash', entity: 'F1' },
      when: REPLICATED,
      text: 'F1 crashes in the middle of the build.',
      highlight: ['F1'],
      ask: 'build',
    }),
    step('behind', 'The majority has the new files', {
      at: { ms: 8900 },
      when: REPLICATED,
      text: 'The other servers formed a quorum and committed without F1, so its disk lacks the new files.',
      figure: 'replicas',
      highlight: ['missing'],
    }),
    step('caught-up', 'F1 reboots and catches up', {
      at: { kind: 'replicaCaughtUp', entity: 'F1.*' },
      when: REPLICATED,
      text: 'F1 replays its log and copies the versions that it missed. Your turn: type **touch scan.c; make**.',
      figure: 'replicas',
      highlight: ['F1', '/src/calc'],
    }),
  ],
  predictions: [
    {
      id: 'build',
      question: 'Two of the three file servers are left. What happens to the build?',
      overrides: DEFAULTS,
      metric: 'commandsFailed',
      choices: [
        answer('It fails: the compilers cannot write their output', '>', 0),
        answer('It finishes, a little later', '=', 0),
      ],
      because:
        'The running compilers time out on F1 and commit on F2 and F3, which are still a majority. With two servers down, writes would be refused.',
      premise: [{ occurs: { kind: 'crash', entity: 'F1' } }],
      reveal: { from: { ms: 3200 }, to: BUILT, highlight: ['F2', 'F3'] },
    },
  ],
  invariants: ['reads-see-commits', 'commands-end'],
  suggestions: [
    { label: 'Crash F2', action: 'crash', target: 'F2', when: [atLeast('fileServers', 2)] },
    {
      label: 'cat main.c | sort | wc',
      action: 'type',
      target: 'W1',
      text: 'cat main.c | sort | wc',
    },
  ],
  outcomes: [
    outcome('make retries the lost recipe', {
      when: [metricIs('recipesRetried', '>', 0), metricIs('commandsFailed', '=', 0)],
      text: 'A recipe stopped answering. make fenced it, learned that it had committed nothing, and started it again.',
      lesson: 'parallel-make',
    }),
    ...COMMAND_OUTCOMES,
  ],
  takeaway: {
    text: 'Location-free names, replication and transactions let many machines act as one that survives crashes.',
    today: 'Cluster schedulers, remote build farms and replicated databases.',
    omits: 'Users, permissions and program loading. The compiler only writes a checksum.',
    next: 'one-machine-image',
  },
}
