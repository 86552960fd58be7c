import type { Condition, Lesson } from '../../../../document/document.ts'
import { answer, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast } from '../../../../document/shorthand.ts'
import { ON_TOUR } from '../shared.ts'
import { KILLED_JOB, SCENES, STALE_REPLICA } from './scenes.ts'

const REPLICATED: readonly Condition[] = [ON_TOUR, atLeast('fileServers', 3)]
const BUILT = { kind: 'forgotten', nth: -1 }
const begun = (command: number) => ({ kind: 'commandBegun', where: { command } })
const BUILD = { kind: 'commandBegun', where: { line: 'make -j4' } }

export const lesson: Lesson = {
  runs: [
    run('stale', 'F1 has missed a write', { interventions: STALE_REPLICA }),
    run('kill', 'A job is killed', { interventions: KILLED_JOB }),
    run('build', 'F1 crashes during the build'),
  ],
  story: [
    step('start', 'Many machines, one system', {
      at: { ms: 0 },
      text: 'Workstations, a processor pool and file servers share an Ethernet. Watch them build a program together, or press Next for a tour.',
      suggestions: [{ label: 'Run the build', action: 'type', target: 'W1', text: 'make' }],
      figures: ['topology'],
    }),
    step('write', 'Every write is a transaction', {
      from: begun(1),
      at: { kind: 'forgotten', entity: 'W1/T*' },
      when: [ON_TOUR],
      text: 'The user on W1 saves a note, and names no server. W1 commits it on all replicas with **two-phase commit**. Between its vote and the decision, each is in doubt.',
      figures: ['sequence'],
      highlight: ['YES'],
    }),
    step('read', 'A read asks a majority', {
      from: begun(2),
      at: { kind: 'commandEnded', where: { command: 2 } },
      when: [ON_TOUR, atLeast('workstations', 2)],
      text: 'On W2 the note has the same name. Its READ goes to a **majority** of the servers, and finds version 1, v1. Writes need a majority too, so at least one of them is current.',
      figures: ['sequence'],
      show: { messages: ['READ note*', 'cat note'] },
      highlight: ['READ note*'],
    }),
    step('group', 'A job is a process group', {
      from: { kind: 'taskBegun', entity: 'W1.*', after: BUILD },
      at: { kind: 'taskBegun', entity: 'P*', nth: 2 },
      when: [ON_TOUR],
      text: 'Now W1 runs make, which starts compilers on other machines. They join its **process group**, marked ① above, so one multicast could kill them all.',
      figures: ['sequence'],
      highlight: ['RUN*'],
    }),
    step('make', 'make spreads over the pool', {
      at: { ms: 3100 },
      when: [ON_TOUR],
      text: 'make keeps up to four compilers running, each on an idle machine of the **processor pool**.',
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
      invariants: ['reads-see-commits'],
    }),
    step('caught-up', 'F1 reboots and catches up', {
      at: { kind: 'replicaCaughtUp', entity: 'F1.*' },
      when: REPLICATED,
      text: 'After its reboot F1 copies what it missed, and all three servers agree again. Your turn: type **touch scan.c; make**, and then **crash F2** on W2.',
      figure: 'replicas',
      highlight: ['F1'],
    }),
  ],
  predictions: [
    {
      id: 'build',
      run: 'build',
      question: 'Two of the three file servers are left. What happens to the build?',
      metric: 'commandsFailed',
      choices: [
        answer('It finishes, a little later', '=', 0),
        answer('It fails, because the compilers cannot write', '=', 1),
        answer('It fails, and so does every later command', '>', 1),
      ],
      because:
        'The running compilers time out on F1 and commit on F2 and F3, which are still a majority. With two servers down, writes would be refused.',
      reveal: { to: BUILT, highlight: ['F2', 'F3'], invariants: ['commands-end'] },
    },
  ],
  invariants: ['reads-see-commits', 'commands-end'],
  suggestions: SCENES,
  takeaway: {
    title: 'Many machines act as one',
    picture: { run: 'build', at: BUILT, highlight: ['F2', 'F3'] },
    sources:
      'The structure is the typical system of Mullender’s 1988 survey, and the kernel follows V. The shell, the file servers and their costs are our own design, and are not fitted to measurements.',
    text: 'Location-free names, replication and transactions let many machines act as one that survives crashes.',
    today: 'Cluster schedulers, remote build farms and replicated databases.',
    omits: 'Users, permissions and program loading. The compiler only writes a checksum.',
    next: 'one-machine-image',
  },
}
