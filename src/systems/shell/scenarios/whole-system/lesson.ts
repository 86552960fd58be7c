import type { Condition, Lesson } from '../../../../document/document.ts'
import { answer, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast } from '../../../../document/shorthand.ts'
import { ON_TOUR } from '../shared.ts'
import { KILLED_JOB, SCENES, STALE_REPLICA } from './scenes.ts'

const REPLICATED: readonly Condition[] = [ON_TOUR, atLeast('fileServers', 3)]
const BUILT = { kind: 'forgotten', nth: -1 }
const CRASH = { kind: 'crash', entity: 'F1' }
const REBOOT = { kind: 'reboot', entity: 'F1' }
const CAUGHT_UP = { kind: 'replicaCaughtUp', entity: 'F1.*' }
const VOTED = { kind: 'voted' }
const DECIDED = { kind: 'decided', entity: 'W1*' }
const READING = { kind: 'quorumReadBegun', entity: 'W2.*' }
const COMPILING = { kind: 'taskBegun', entity: 'P*' }
const ALL_COMPILING = { ms: 2480 }
const COMPILED = { kind: 'taskEnded', entity: 'P*' }
/** A step that rests on such an instant shows the frame on its way. */
const frame = (nth: number, after: { readonly kind: string }) => ({
  kind: 'transmitClose',
  nth,
  after,
})
const PLACING = { kind: 'transmitClose', entity: '*.recipe*/SEND*' }
const SECOND_COMPILER = { ...COMPILING, nth: 2 }
const PROPOSED = { kind: 'changeProposed', after: CRASH }
/** The first COMMIT of the build has almost reached F2, so its arrow is past the lane of F1. */
const BUILD_COMMIT = { kind: 'burstClose', entity: 'F2/cpu', after: COMPILED }

const FIRST_RESULT_SAVED = { kind: 'forgotten', after: CRASH }

const COMPILERS = {
  lanes: ['Group', 'W1', 'P1', 'P2', 'P4', 'P6'],
  messages: ['job *', 'make -j4', 'cc *', 'RUN*'],
}
const SAVING = {
  lanes: ['Group', 'W1', 'F*'],
  messages: ['job *', 'make -j4', 'PREPARE', 'in doubt', 'commit T2', 'COMMIT'],
}
const FIRST_RESULT = {
  lanes: ['W1', 'P1', 'F*'],
  messages: ['WRITE main.o', 'PREPARE', 'in doubt', 'commit T2', 'COMMIT'],
}

export const lesson: Lesson = {
  runs: [
    run('stale', 'F1 has missed a write', { interventions: STALE_REPLICA }),
    run('kill', 'A job is killed', { interventions: KILLED_JOB }),
    run('build', 'F1 crashes during the build'),
  ],
  story: [
    step('start', 'Many machines, one system', {
      at: { ms: 0 },
      text: 'Users type at the workstations. A **processor pool** runs their programs, and each file server keeps a copy of every file.\n\nThe machines share only an Ethernet, yet they act as one computer.',
      suggestions: [{ label: 'Run the build', action: 'type', target: 'W1', text: 'make' }],
      figures: ['disks'],
    }),
    step('write', 'Every write is a transaction', {
      from: { kind: 'packetOut', entity: 'W1.coordinator/*' },
      at: { kind: 'forgotten' },
      when: [ON_TOUR],
      text: 'W1 saves a note, and asks the file servers to PREPARE it. Each says YES, and is in doubt until it hears W1’s decision. COMMIT tells them to keep the note. Such an all-or-nothing change is a **transaction**, here T1, and these rounds are **two-phase commit**.',
      ties: [
        { sentence: 'Each says', at: frame(1, VOTED), highlight: ['in doubt'] },
        { sentence: 'COMMIT tells', at: frame(1, DECIDED) },
      ],
      keywords: { PREPARE: 'PREPARE', YES: 'YES', 'in doubt': 'in doubt', COMMIT: 'COMMIT' },
      figures: ['sequence'],
      show: {
        lanes: ['W1', 'F*'],
        messages: ['PREPARE', 'in doubt', 'commit T1', 'COMMIT'],
      },
    }),
    step('read', 'A read asks a majority', {
      from: READING,
      at: { kind: 'commandEnded', where: { command: 2 } },
      when: [ON_TOUR, atLeast('workstations', 2)],
      text: 'A user on W2 reads the note, and names no server. The READ goes to a **majority** of the servers, F1 and F2. Both return version 1 (v1). Every write needs a majority too. Two majorities share a server, so a read cannot miss the newest version.',
      ties: [
        {
          sentence: 'The READ',
          at: { ...frame(-1, READING), entity: 'W2*cat/*/SEND*' },
          highlight: ['F1', 'F2'],
        },
        {
          sentence: 'Both return',
          at: { kind: 'commandEnded', entity: 'W2.*' },
          highlight: ['F1', 'F2'],
        },
      ],
      keywords: { READ: 'READ note', v1: 'v1' },
      figures: ['sequence'],
      show: { lanes: ['W2', 'F*'], messages: ['READ note*', 'cat note'] },
    }),
    step('group', 'A job is a process group', {
      from: PLACING,
      at: SECOND_COMPILER,
      when: [ON_TOUR],
      text: 'On W1, make builds a program. It needs a compiler, cc, for each source file. Each compiler joins make’s **process group**, and RUN starts it. One message to the group could stop the whole job.',
      ties: [{ sentence: 'Each compiler', at: COMPILING }],
      keywords: { RUN: 'RUN*', 'process group': 'job *' },
      figures: ['sequence'],
      show: COMPILERS,
    }),
    step('make', 'make spreads over the pool', {
      historyFrom: PLACING,
      from: SECOND_COMPILER,
      at: ALL_COMPILING,
      when: [ON_TOUR],
      text: 'The run server picks an idle processor for each compiler. Any will do, because all see the same files. Now four files compile at once, and the group spans five machines.',
      ties: [{ sentence: 'Now four', at: { ...COMPILING, nth: 4 } }],
      keywords: { 'the group': 'job *' },
      figures: ['sequence'],
      show: COMPILERS,
    }),
    step('crash', 'A file server crashes', {
      when: REPLICATED,
      from: ALL_COMPILING,
      at: CRASH,
      figures: ['sequence'],
      show: { ...FIRST_RESULT, messages: ['make -j4', 'cc *'] },
      text: 'F1 crashes before any compiler has saved its result.',
      keywords: { 'F1 crashes': 'crashed' },
      ask: 'build',
    }),
    step('behind', 'The majority has the new files', {
      from: FIRST_RESULT_SAVED,
      at: { ms: 8900 },
      when: REPLICATED,
      text: 'The other results are committed in the same way. The last is the finished program, calc. The results are absent from F1, but any majority includes a server that has them.',
      ties: [{ sentence: 'The last is', at: BUILT, highlight: ['calc'] }],
      keywords: { absent: 'absent', calc: 'calc' },
      figures: ['disks'],
      show: { lanes: ['W1', 'F*'], messages: ['COMMIT'] },
    }),
    step('caught-up', 'F1 reboots and catches up', {
      from: REBOOT,
      at: CAUGHT_UP,
      when: REPLICATED,
      text: 'F1 reboots, and fetches each file that it missed from another server. Now all the disks agree again.\n\nYour turn: in the terminals, type **touch scan.c; make** on W1, and then **crash F2** on W2.',
      ties: [{ sentence: 'Now all', at: CAUGHT_UP, highlight: ['F1'] }],
      show: { lanes: ['F*'], messages: ['FETCH*'] },
      figures: ['disks'],
    }),
  ],
  predictions: [
    {
      id: 'build',
      run: 'build',
      question: 'Two of the three file servers are left. What happens to the build?',
      metric: 'commandsFailed',
      choices: [
        answer('It goes on without F1', '=', 0),
        answer('It fails, because the compilers cannot write', '=', 1),
        answer('It fails, and so does every later command', '>', 1),
      ],
      because:
        'P1 writes main.o to F2 and F3, a **majority**. W1, which coordinates its job, asks these two to PREPARE it. Both say YES, as all who take part must. So W1 sends COMMIT.',
      reveal: {
        from: PROPOSED,
        to: FIRST_RESULT_SAVED,
        show: FIRST_RESULT,
        ties: [
          {
            sentence: 'Both say',
            at: { ...frame(2, CRASH), entity: 'W1.coordinator/*/REPLY*' },
            highlight: ['in doubt'],
          },
          { sentence: 'So W1', at: BUILD_COMMIT },
        ],
        keywords: { PREPARE: 'PREPARE', YES: 'YES', COMMIT: 'COMMIT' },
      },
    },
  ],
  invariants: ['reads-see-commits', 'commands-end'],
  suggestions: SCENES,
  takeaway: {
    title: 'Many machines act as one',
    picture: {
      run: 'build',
      from: PROPOSED,
      at: BUILD_COMMIT,
      figures: ['sequence'],
      show: SAVING,
    },
    sources:
      'The structure is the typical system of Mullender’s 1988 survey, and the kernel follows V. The shell, the file servers and their costs are our own design, and are not fitted to measurements.',
    text: 'The user types one command, and names no machine.\n\nA **process group** holds the job together across the pool. **Transactions** on a **majority** of the file servers save its results despite a crash. We are back in the build, and the COMMIT for main.o is on its way.',
    today: 'Cluster schedulers, remote build farms and replicated databases.',
    omits: 'Users, permissions and program loading. The compiler only writes a checksum.',
    next: 'one-machine-image',
  },
}
