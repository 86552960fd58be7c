import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const SMALL = { workers: 3, destroyAtMs: 250 }
const LOST_AT_W1 = [{ time: 0, action: 'lose', target: 'O.operator/end*/DESTROY.1@W1' }] as const
const DESTROY = { kind: 'controlAsked', entity: 'O.operator/end*' }
const ENDING = { messages: ['DESTROY', 'ACK', 'late ACK', 'job ended', '* ends', 'orphaned'] }
const END = { kind: 'runEnd' }
const CONTROL = ['SUSPEND', 'RESUME', 'suspended', 'timeout', '* missing', ...ENDING.messages]
const ENDED = { kind: 'jobEnded' }
const DESTROYED = { kind: 'controlled', where: { operation: 'destroy' } }
const STATES = { witness: END, figures: ['job-states'] }
const CRASH_W2 = {
  label: 'Crash W2 during the search',
  action: 'crash',
  target: 'W2',
  at: { ms: 60 },
} as const
const CRASH_O = {
  label: 'Crash O while the job is suspended',
  action: 'crash',
  target: 'O',
  at: { ms: 140 },
} as const

export const lesson: Lesson = {
  runs: [
    run('small', 'No frame is lost', { overrides: SMALL }),
    // With this seed O's process runs between the first ACK of DESTROY and the second.
    run('late-acks', 'Two ACKs are late', { overrides: SMALL, seed: 17 }),
    run('first-ack', 'DESTROY is lost at W1; O waits for one ACK', {
      overrides: SMALL,
      interventions: LOST_AT_W1,
    }),
    run('all-acks', 'DESTROY is lost at W1; O checks its list', {
      overrides: { ...SMALL, destroy: 'all-reliable' },
      interventions: LOST_AT_W1,
    }),
  ],
  story: [
    step('problem', 'One job on three machines', {
      aliases: ['begun', 'handed-out', 'told', 'kept', 'tasks', 'bound', 'unshared'],
      run: 'small',
      from: { ms: 0 },
      at: { ms: 10.5 },
      text: 'The master on W1 hands out the tasks of a parallel search. The worker on W1 has taken the first, and TASK 2 and TASK 3 go to W2 and W3. How can operator O stop such a job?\n\nAll four processes join one **process group**, so that one identifier names the whole job.',
      show: { messages: ['TASK*'], lanes: ['W*'] },
      highlight: ['Process group*'],
      suggestions: [CRASH_W2],
    }),
    step('suspend', 'One multicast suspends the job', {
      aliases: ['suspended'],
      run: 'small',
      from: { kind: 'controlAsked', entity: 'O.operator/suspend*' },
      at: { ms: 110 },
      text: 'O multicasts SUSPEND to the group. Each **kernel** stops its own members and returns one ACK. On W1 that stops both the master and the worker.\n\nThe processes need no code for this. O waits for every ACK here, by checking its own list of processes.',
      show: { messages: ['SUSPEND', 'ACK', 'suspended'] },
      highlight: ['SUSPEND', '* suspended'],
    }),
    step('resume', 'The job behaves like one process', {
      run: 'small',
      from: { ms: 0 },
      at: END,
      text: 'RESUME lets every process continue from where it stopped, and DESTROY terminates them all.\n\nEach operation is one multicast, however many machines the job uses.',
      figures: ['job-states'],
      show: { cards: false, messages: CONTROL },
      highlight: ['RESUME', 'DESTROY'],
      suggestions: [
        CRASH_W2,
        CRASH_O,
        { label: 'Run the job on six machines', set: { workers: 6 } },
      ],
    }),
    step.withoutButtons('destroy', 'O does not wait for every ACK', {
      aliases: ['found', 'too-early'],
      run: 'late-acks',
      from: DESTROY,
      at: END,
      text: 'Each kernel that receives DESTROY terminates its members and acknowledges.\n\nNo kernel knows how many members a group has, so a multicast is retransmitted only until the **first** ACK arrives. O then declares the job ended, and ignores the late ACKs.',
      show: { ...ENDING, network: false },
      highlight: ['ACK', 'job ended'],
      invariants: ['job-gone'],
    }),
    step('loss', 'What if DESTROY is lost?', {
      from: DESTROY,
      at: { ms: 251.2 },
      text: 'This time the multicast is lost at W1.',
      show: ENDING,
      highlight: ['DESTROY'],
      ask: 'missed',
    }),
    step('end', 'A list makes it reliable', {
      aliases: ['destroy-all', 'listed'],
      run: 'all-acks',
      from: DESTROY,
      at: END,
      text: 'DESTROY is lost at W1 again, but now O checks the ACKs against its own list of the four processes.\n\nAfter a timeout it sends DESTROY by unicast to the two that are unaccounted for. No orphan is left.',
      figures: ['sequence', 'job-list'],
      show: { messages: ['DESTROY', 'timeout'] },
      highlight: ['missing', 'W1: * destroyed'],
      invariants: ['job-gone'],
      suggestions: [{ label: 'Wait for one ACK only', set: { destroy: '1-reliable' } }],
    }),
  ],
  predictions: [
    {
      id: 'missed',
      run: 'first-ack',
      question: 'Which processes are alive in the end?',
      metric: 'processesAlive',
      choices: [
        answer('None: O’s kernel retransmits', '=', 0),
        answer('The master, but none of the workers', '=', 1),
        answer('The master and the worker on W1', '>', 1),
      ],
      because:
        'Another kernel’s ACK completes the call, so O believes that the job has ended. The two processes on W1 live on as **orphans**.',
      reveal: { to: END, highlight: ['* orphan', 'orphaned', 'job ended'] },
    },
  ],
  invariants: ['job-gone'],
  suggestions: [CRASH_W2, CRASH_O],
  outcomes: [
    outcome('Nobody ends the job', {
      when: [
        { occurs: { kind: 'crash', entity: 'O' } },
        { never: ENDED },
        metricIs('processesAlive', '>', 0),
      ],
      ...STATES,
      text: 'Only O would have resumed or destroyed the job, and no kernel watches O. Its crash leaves {metric:processesAlive} of the job’s processes behind for good.',
      lesson: 'slow-or-dead',
    }),
    outcome('Orphans survive the job', {
      when: [metricIs('processesAlive', '>', 0)],
      witness: ENDED,
      text: 'O declares the job ended, but DESTROY has not reached every process. Those that it missed live on as orphans.',
      figures: ['sequence'],
      show: { messages: CONTROL },
      highlight: ['* orphan', 'job ended'],
      lesson: 'k-of-n-replies',
    }),
    outcome('The group still names the rest of the job', {
      when: [
        { occurs: { ...DESTROYED, after: { kind: 'crash', entity: 'W*' } } },
        metricIs('processesAlive', '=', 0),
      ],
      ...STATES,
      text: 'The crashed host’s processes leave the group. The same identifier still reaches all the others, and no process is left. But an operation that expects the crashed host’s ACK must wait for its timeouts.',
    }),
    outcome('One multicast reaches any number of machines', {
      when: [atLeast('workers', 5), metricIs('processesAlive', '=', 0), { occurs: ENDED }],
      ...STATES,
      text: 'The job now has {switch:workers} workers, and O addresses the same group identifier. No process is left.',
      show: { cards: false },
    }),
  ],
  takeaway: {
    title: 'One name for the job, and a list to be sure',
    text: 'A process group gives a distributed job one name, so one multicast can suspend, resume or destroy it. To be sure that the operation reached every process, the sender needs a list of the members.',
    picture: {
      run: 'all-acks',
      from: DESTROY,
      at: END,
      show: { messages: ['DESTROY', '* missing', 'job ended'], network: false },
      highlight: ['* missing'],
    },
    today:
      'Unix has process groups and signals on one machine, and Slurm’s scancel ends a job across a cluster.',
    sources:
      'Operations on process groups follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The workload, a branch-and-bound search for the shortest tour of nine cities, is our own.',
    omits:
      'The model has no access control for these operations, and the master takes no checkpoints.',
    next: 'ordered-multicast',
  },
}
