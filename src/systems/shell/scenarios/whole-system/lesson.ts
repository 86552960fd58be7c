import { answer, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Condition, Lesson } from '../../../../scenario/document/document.ts'
import { ON_TOUR } from '../shared.ts'
import { whatIf } from './cases.ts'
import { BUILD_WITHOUT_F2, challenges } from './challenges.ts'
import { COMPILED_AGAIN, UNDISTURBED } from './first-crash.ts'
import { notes } from './notes.ts'
import { SHARED_STEP, SHARED_SYSTEM } from './other-users.ts'
import { KILLED_JOB, MISSED_MULTICAST, SCENES, STALE_REPLICA } from './scenes.ts'
import { PLAIN_BUILD, STEPS_INSIDE } from './steps-inside.ts'

const F1_CRASHES: readonly Condition[] = [
  ON_TOUR,
  atLeast('fileServers', 3),
  is('serverCrash', 'on'),
]
const ALONE = is('otherUsers', 'off')
const NOTE_SAVED = { kind: 'forgotten' }
const BUILT = { kind: 'forgotten', nth: -1 }
const CRASH = { kind: 'crash', entity: 'F1' }
const REBOOT = { kind: 'reboot', entity: 'F1' }
const CAUGHT_UP = { kind: 'replicaCaughtUp', entity: 'F1.*' }
const VOTED = { kind: 'voted' }
const DECIDED = { kind: 'decided', entity: 'W1*' }
const READING = { kind: 'quorumReadBegun', entity: 'W2.*' }
const COMPILING = { kind: 'taskBegun', entity: 'P*' }
const FOUR_COMPILING = { ms: 2400 }
const MID_BUILD = { ms: 2480 }
const COMPILED = { kind: 'taskEnded', entity: 'P*' }
/** A step that rests on such an instant shows the frame on its way. */
const frame = (nth: number, after: { readonly kind: string }) => ({
  kind: 'transmitClose',
  nth,
  after,
})
const PLACING = { kind: 'packetOut', entity: '*.recipe*/SEND*' }
const SECOND_COMPILER = { ...COMPILING, nth: 2 }
const PROPOSED = { kind: 'changeProposed', after: CRASH }
/** The first COMMIT of the build has almost reached F2, so its arrow is past the lane of F1. */
const BUILD_COMMIT = { kind: 'burstClose', entity: 'F2/cpu', after: COMPILED }

const FIRST_RESULT_SAVED = { kind: 'forgotten', after: CRASH }

/** The commands would take at least this long if the build waited for F1’s reboot. */
const WAITING_MS = 6500

const BUILD_FROM_START = {
  label: 'Build from the start',
  action: 'type',
  target: 'W1',
  text: 'make',
  at: { ms: 0 },
} as const

/** The stage dims the machines that a step does not list. */
const BUILDERS = ['W1', 'P*', 'RS', 'F*']
const PLACED = {
  machines: BUILDERS,
  lanes: ['W1', 'P1', 'P2', 'P4', 'P6'],
  messages: ['make -j4', 'cc *', 'RUN*'],
}
const COMPILERS = {
  machines: ['Group', ...BUILDERS],
  lanes: ['Group', 'W1', 'P1', 'P2'],
  messages: ['job *', 'make -j4', 'cc *', 'RUN*'],
}
const SAVING = {
  lanes: ['Group', 'W1', 'F*'],
  messages: ['job *', 'make -j4', 'PREPARE', 'in doubt', 'commit T2', 'COMMIT'],
}
const FIRST_RESULT = {
  machines: BUILDERS,
  lanes: ['W1', 'P1', 'F*'],
  messages: ['WRITE main.o', 'COMMIT'],
}

export const lesson: Lesson = {
  runs: [
    run('stale', 'F1 has missed a write', { interventions: STALE_REPLICA }),
    run('kill', 'A job is killed', { interventions: KILLED_JOB }),
    run('multicast', 'P3 misses a multicast', { interventions: MISSED_MULTICAST }),
    run('build', 'F1 crashes during the build'),
    PLAIN_BUILD,
    UNDISTURBED,
    SHARED_SYSTEM,
  ],
  story: [
    step('save', 'One command, three disks', {
      from: { kind: 'commandBegun' },
      at: NOTE_SAVED,
      when: [ON_TOUR, ALONE],
      assumes: [is('fileServers', 3)],
      text: 'You save a note on the workstation W1, and name no other machine. Yet three file servers each get a copy.\n\nIn the diagram, lines are machines and arrows are messages. Time runs to the right. The diagram omits the messages that make the write final.',
      note: 'A **distributed operating system** makes many machines look like one computer. They share no memory, so everything that they do together takes messages on the network. The copies keep the note available when a server crashes.',
      suggestions: [BUILD_FROM_START],
      figures: ['sequence'],
      show: { machines: ['W1', 'F*'], messages: ['WRITE note'] },
    }),
    step('read', 'A read asks a majority', {
      from: READING,
      at: { kind: 'commandEnded', where: { command: 2 } },
      when: [ON_TOUR, ALONE, atLeast('workstations', 2)],
      text: 'A user on W2 reads the note, and names no server. The READ goes to a **majority** of the note’s servers, which means more than half. Each of these returns version 1 (v1). Every write needs a majority too. Two majorities share a server, so a read cannot miss the newest version.',
      note: 'Naming a file without its machine is called **location transparency**. It lets the system use whichever servers answer.\n\nEach committed write gives the file a higher version number, and the reader takes the highest that it hears of. Here a write reaches at least two of the three servers, so it misses at most one, and a read asks two. Asking only one server would be cheaper, but that one might have missed a write.',
      ties: [
        {
          sentence: 'The READ',
          at: { ...frame(-1, READING), entity: 'W2*cat/*/SEND*' },
          highlight: ['READ note'],
        },
        {
          sentence: 'Each of these',
          at: { kind: 'commandEnded', entity: 'W2.*' },
          highlight: ['v1'],
        },
      ],
      keywords: { READ: 'READ note', v1: 'v1' },
      figures: ['sequence'],
      show: { machines: ['W2', 'F*'], messages: ['READ note*', 'cat note'] },
    }),
    step('start', 'Many machines, one build', {
      from: PLACING,
      at: FOUR_COMPILING,
      // A short session, or a run without the tour, has ended by then.
      orAtStart: true,
      text: 'The command make builds a program. It runs the compiler, cc, once for each source file.\n\nThe user names no machine, yet the compilers run side by side in the **processor pool**. The machines share only a network, but they act as one computer.',
      note: 'Why a pool, and not a faster computer on each desk? A user needs little processor time while typing, and a great deal during a build. Private processors would mostly stand idle, whereas a pool lends many to whoever needs them now. The workstation keeps the interactive work, which must respond at once.',
      suggestions: [BUILD_FROM_START],
      figures: ['sequence'],
      show: PLACED,
      onPhone: 'machines',
    }),
    step('make', 'Any processor will do', {
      run: UNDISTURBED.id,
      historyFrom: PLACING,
      from: FOUR_COMPILING,
      at: MID_BUILD,
      when: [ON_TOUR],
      assumes: [is('runServers', 1), atLeast('pool', 4), atLeast('printers', 1)],
      onPhone: 'machines',
      text: 'The **run server** RS has picked an idle processor for each of the four compilers. Any will do, because all see the same files.',
      try: '\n\nSelect a busy processor, and crash it.',
      highlight: ['RS'],
      note: 'The option -j4 lets make run four compilers at once, so a larger pool would be no faster.\n\nBefore the build, the command lpr sent the note to the printer, which is called laser. Like the disks, it serves every workstation.',
      figures: ['sequence'],
      show: PLACED,
    }),
    step('crash', 'A file server crashes', {
      when: F1_CRASHES,
      from: MID_BUILD,
      at: CRASH,
      figures: ['sequence'],
      show: { ...FIRST_RESULT, messages: ['make -j4', 'cc *'] },
      onPhone: 'machines',
      text: 'The file servers also keep the results of the build. Now F1 crashes, before any compiler has saved its result.',
      note: 'A compiler that gets no answer from F1 goes on with the servers that do answer, provided that they are a majority. It need not know whether F1 has crashed or is merely cut off, because only one side of a partition can have a majority. The crash does cost time, since silence is noticed only by a timeout.',
      keywords: { 'F1 crashes': 'crashed' },
      ask: 'build',
    }),
    step('behind', 'The majority has the new files', {
      from: FIRST_RESULT_SAVED,
      at: { ms: 8900 },
      when: F1_CRASHES,
      assumes: [atLeast('diskKB', 16)],
      text: 'The other results are saved in the same way. The last is the finished program, calc. The results are absent from F1, but any majority includes a server that has them.',
      ties: [{ sentence: 'The last is', at: BUILT, highlight: ['calc'] }],
      keywords: { absent: 'absent', calc: 'calc' },
      figures: ['disks'],
      show: { machines: BUILDERS, lanes: ['W1', 'F*'], messages: ['COMMIT'] },
    }),
    step('caught-up', 'F1 reboots and catches up', {
      from: REBOOT,
      at: CAUGHT_UP,
      when: F1_CRASHES,
      text: 'F1 reboots, and copies the files that it lacks from the other servers. Now all the copies agree again.',
      try: '\n\nType **make -B** in W1’s terminal to build again, and select a machine to crash it. Or read on: the remaining steps go deeper.',
      note: 'Reads would be correct even if F1 stayed behind, because every majority includes F2 or F3. But the new files would have only two copies, so the loss of one more disk would leave just one. Catching up restores the third copy.',
      ties: [{ sentence: 'Now all', at: CAUGHT_UP, highlight: ['F1'] }],
      show: { machines: ['W1', 'F*'], lanes: ['F*'], messages: ['FETCH*'] },
      figures: ['disks'],
    }),
    step('group', 'Going deeper: process groups', {
      from: PLACING,
      at: SECOND_COMPILER,
      when: [ON_TOUR],
      assumes: [is('runServers', 1), atLeast('pool', 4), atLeast('printers', 1)],
      text: 'Here is the start of the build again. RUN starts each compiler as a member of make’s **process group**. One message to the group could stop the whole job.',
      note: 'On one computer, the kernel has a table of all processes, so it can easily stop a job. Here the job’s processes are spread over several kernels, and come and go as the build proceeds. A group gives them one name. To stop the job, W1 multicasts to that name, and each kernel acts on the members that it has. W1 need not know where they are.',
      ties: [{ sentence: 'RUN starts', at: COMPILING }],
      keywords: { RUN: 'RUN*', 'process group': 'job *' },
      figures: ['sequence'],
      show: COMPILERS,
    }),
    step('write', 'Every write is a transaction', {
      from: { kind: 'packetOut', entity: 'W1.coordinator/*' },
      at: NOTE_SAVED,
      when: [ON_TOUR],
      onPhone: 'figures',
      text: 'We go back to the note, before the build. After its WRITEs, W1 asks the file servers to PREPARE to save it. Each says YES, and is in doubt until it hears the decision. COMMIT tells them to save it, and each confirms with ACK. This is **two-phase commit**, and the all-or-nothing change is the **transaction** T1.',
      note: 'If W1 simply sent the note to each server, a crash halfway could leave a change that some readers see and others do not. So the servers first put the change on their disks without showing it. Their YES is a promise to keep it if W1 says so. Only when all who take part have promised may W1 decide to commit. A server is **in doubt** between its promise and the decision, and keeps the file locked.',
      ties: [
        { sentence: 'Each says', at: frame(1, VOTED), highlight: ['in doubt'] },
        { sentence: 'COMMIT tells', at: frame(1, DECIDED) },
      ],
      keywords: { PREPARE: 'PREPARE', YES: 'YES', 'in doubt': 'in doubt', COMMIT: 'COMMIT' },
      figures: ['sequence'],
      show: {
        machines: ['W1', 'F*'],
        messages: ['PREPARE', 'in doubt', 'commit T1', 'COMMIT'],
      },
    }),
    ...STEPS_INSIDE,
    SHARED_STEP,
  ],
  predictions: [
    {
      id: 'build',
      run: 'build',
      question: 'What happens to the build?',
      metric: 'scriptMs',
      unit: 'ms',
      choices: [
        answer(
          'It waits until F1 is back',
          '>=',
          WAITING_MS,
          'A write needs only a majority of the servers, so it can leave F1 out.',
        ),
        answer('It goes on without F1', '<', WAITING_MS),
        answer(
          'It fails, and must be started again',
          '=',
          'none',
          'F1 holds nothing that only it has, and two of the three file servers are enough for a write.',
        ),
      ],
      because:
        'P1 gets no answer from F1, so it writes its result, main.o, to F2 and F3. Two of three are a **majority**, and F1 is not needed. W1 then makes the write final with COMMIT. The diagram omits the other messages.',
      reveal: {
        from: PROPOSED,
        to: FIRST_RESULT_SAVED,
        onPhone: 'figures',
        // The label of a WRITE would lie on F1's lane, and seem to be addressed to it.
        show: { ...FIRST_RESULT, lanes: ['W1', 'P1', 'F2', 'F3'] },
        ties: [{ sentence: 'W1 then', at: BUILD_COMMIT }],
        keywords: { COMMIT: 'COMMIT' },
      },
    },
  ],
  invariants: ['reads-see-commits', 'commands-end'],
  // Their pictures show two-phase commit, and one of them answers the question.
  suggestions: SCENES.map((scene) => ({ ...scene, notBefore: 'write' })),
  whatIf,
  notes,
  outcomes: [BUILD_WITHOUT_F2, COMPILED_AGAIN],
  challenges,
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
    onPhone: 'machines',
    text: 'The user types one command, and names no machine.\n\nA **process group** holds the job together across the pool. **Transactions** on a **majority** of the file servers save its results despite a crash.',
    today: 'Kubernetes also runs a job on a pool of machines that the user does not name.',
    omits: 'Users, permissions and program loading. The compiler only writes a checksum.',
  },
}
