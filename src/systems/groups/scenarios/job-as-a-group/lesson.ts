import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const SMALL = { workers: 3, destroyAtMs: 250 }
const SEARCH = { workers: 3, suspendAtMs: 0 }
const LOST_AT_W1 = [{ time: 0, action: 'lose', target: 'O.operator/end*/DESTROY.1@W1' }] as const
const BOUND_LOST = { time: 0, action: 'lose', target: 'W2.worker/bound6/BOUND.1@W3' } as const
/** Lets O's process run between the first ACK of DESTROY and the second. */
const ACK_DELAYED = {
  time: 0,
  action: 'delay',
  target: 'O.operator/end*/REPLY.2',
  amount: 1000,
} as const
const BEST_FOUND = { ms: 285.3 }
const DESTROY = { kind: 'controlAsked', entity: 'O.operator/end*' }
const LANES = ['O', 'W*']
const ENDING = { lanes: LANES, messages: ['DESTROY', 'ACK', 'late ACK', 'job ended', 'orphaned'] }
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
const SUSPENDED = { kind: 'controlled', where: { operation: 'suspend' }, nth: -1 }
/** O has begun DESTROY, so the ACKs of the previous operation are gone. */
const DESTROYING = { ms: 250.3 }
const DESTROY_ARRIVED = { ms: 251.2 }
const ANSWERED = { ms: 252.58 }

export const lesson: Lesson = {
  runs: [
    run('small', 'No frame is lost', { overrides: SMALL }),
    // With this seed O's process runs between the first ACK of DESTROY and the second.
    run('late-acks', 'Two ACKs are late', { overrides: SMALL, seed: 17 }),
    run('first-ack', 'Run 1: DESTROY is lost at W1', {
      overrides: SMALL,
      interventions: LOST_AT_W1,
    }),
    run('ack-lost', 'Run 2: W1’s ACK is lost; O sees the same', {
      overrides: SMALL,
      interventions: [{ time: 0, action: 'lose', target: 'O.operator/end*/REPLY.1' }],
    }),
    run('all-acks', 'DESTROY is lost at W1; O checks its list', {
      overrides: { ...SMALL, destroy: 'all-reliable' },
      interventions: LOST_AT_W1,
    }),
    run('two-losses', 'W3 misses a BOUND, and W1 misses DESTROY', {
      overrides: SEARCH,
      interventions: [BOUND_LOST, ...LOST_AT_W1, ACK_DELAYED],
    }),
    run('sharing', 'The workers share their bounds', { overrides: SEARCH }),
    run('not-sharing', 'No bound is multicast', { overrides: { ...SEARCH, share: 'never' } }),
  ],
  story: [
    step('problem', 'One job on three machines', {
      aliases: ['begun', 'handed-out', 'told', 'kept', 'tasks', 'bound', 'unshared'],
      run: 'small',
      from: { ms: 0 },
      at: { ms: 10.5 },
      text: 'A master and three workers search for the shortest tour of nine cities. The master gives the first task to its local worker, and sends a TASK to each of the other two.\n\nAll four processes join one **process group**. Its identifier names the whole job, both for the workers and for the operator O.',
      note: 'The job’s processes start on whichever machines are free, and more may be added while it runs. The group’s identifier stays the same throughout, so O can address the job without knowing where its parts are. The group consists of processes, not machines: a kernel acts only on the members, and leaves its other processes alone.',
      show: { messages: ['TASK*'], lanes: LANES },
      ties: [{ sentence: 'The master', at: { kind: 'replied' } }],
      keywords: { TASK: 'TASK*' },
      suggestions: [CRASH_W2],
    }),
    step.withoutButtons('sharing', 'One multicast tells every worker', {
      run: 'sharing',
      from: { ms: 20 },
      at: { ms: 60 },
      assumes: [is('share', 'on-improvement')],
      text: 'A worker that finds a shorter tour multicasts its length to the group, as a BOUND. It need not know who the other workers are, or where they run.',
      show: { lanes: ['W*'], messages: ['BOUND*'] },
      keywords: { BOUND: 'BOUND*' },
    }),
    step.withoutButtons('pruning', 'Shared bounds shorten the search', {
      run: 'sharing',
      from: { ms: 0 },
      at: { kind: 'searchEnded' },
      assumes: [is('share', 'on-improvement')],
      text: 'A worker skips every route that cannot beat the shortest tour that it knows of. With the others’ bounds it can skip more, so the search ends after {metric:searchMs@sharing} instead of {metric:searchMs@not-sharing}.',
      note: 'This method is called branch and bound. A worker builds a route city by city, and abandons it as soon as it cannot beat the bound.',
      figures: ['plot:time'],
      show: { cards: false },
    }),
    step.withoutButtons('bound-lost', 'A bound may safely be lost', {
      run: 'two-losses',
      from: BEST_FOUND,
      at: { ms: 288 },
      assumes: [is('share', 'on-improvement')],
      text: 'In a new run, W3 misses this BOUND, and nobody resends it. W3 goes on with an older bound, and so tries some routes that it could have skipped. The search still finds the shortest tour.',
      note: 'An older bound is longer, so it rules out no route that the newer one allows. The search takes {metric:searchMs@two-losses} instead of {metric:searchMs@sharing}.',
      show: { lanes: ['W*'], messages: ['BOUND 66'] },
      keywords: { BOUND: 'BOUND*', misses: 'lost' },
    }),
    step('suspend', 'One multicast suspends the job', {
      aliases: ['suspended'],
      run: 'small',
      from: { kind: 'controlAsked', entity: 'O.operator/suspend*' },
      at: { ms: 110 },
      text: 'The operator uses the same group to control the job. In a new run, O pauses it with one multicast of SUSPEND. Each **kernel** stops its own members of the group. The kernels then answer with one ACK each.',
      note: 'There are three ACKs for four processes because W1 runs both the master and a worker, and its kernel answers for both. For SUSPEND and RESUME, O checks the ACKs against a list, and asks again if one is missing. In the last step, it does the same for DESTROY.',
      show: { messages: ['SUSPEND', 'ACK'] },
      ties: [
        { sentence: 'Each', at: SUSPENDED },
        { sentence: 'The kernels', at: { kind: 'gotReply', nth: 2 }, highlight: ['O: Answers'] },
      ],
      keywords: { SUSPEND: 'SUSPEND', ACK: 'ACK' },
    }),
    step('resume', 'The job behaves like one process', {
      run: 'small',
      historyFrom: { ms: 0 },
      from: { ms: 110 },
      at: { ms: 240 },
      text: 'None of the job’s processes runs while it is suspended. RESUME lets each continue from where it stopped. If nothing is lost, either operation is one multicast, however many machines the job uses.',
      figures: ['job-states'],
      show: { messages: CONTROL },
      ties: [{ sentence: 'RESUME', at: { ...SUSPENDED, where: { operation: 'resume' } } }],
      keywords: { RESUME: 'RESUME', suspended: 'suspended' },
      suggestions: [
        CRASH_W2,
        CRASH_O,
        { label: 'Run the job on six machines', set: { workers: 6 } },
      ],
    }),
    step.withoutButtons('destroy', 'O does not wait for every ACK', {
      aliases: ['found', 'too-early'],
      run: 'late-acks',
      historyFrom: DESTROY,
      from: DESTROYING,
      at: END,
      text: 'To end the job, O multicasts DESTROY. Each kernel terminates its own members of the group, and sends an ACK. No kernel knows the size of the group, so the **first** ACK completes the call. This time O waits for no others, and declares the job ended.',
      note: 'The kernels carry out the operation because the processes themselves may not cooperate. A worker that is busy computing, or is stuck in a loop, would never read a message that asked it to stop.',
      show: ENDING,
      invariants: ['job-gone'],
      ties: [
        { sentence: 'Each', at: { ...DESTROYED, nth: -1 } },
        { sentence: 'No kernel', at: ENDED, highlight: ['O: Answers'] },
      ],
      keywords: { DESTROY: 'DESTROY', ACK: 'ACK' },
    }),
    step.withoutButtons('two-losses', 'What if DESTROY is lost?', {
      from: DESTROY,
      at: DESTROY_ARRIVED,
      text: 'In a new run, O multicasts DESTROY. The frame reaches W2 and W3, but is lost at W1.',
      note: 'An orphan is a process that keeps running, or keeps its memory, although nobody wants its result any more.\n\nOne ACK is enough when any member will do, as in a search for a server. DESTROY makes a claim about every member, and the ACK of one kernel says nothing about another. Repeating the multicast would make orphans less likely, but O still could not know that none was left.',
      show: ENDING,
      keywords: { DESTROY: 'DESTROY', lost: 'lost' },
      ask: 'missed',
    }),
    step('loss', 'O cannot tell whether orphans are left', {
      run: 'first-ack',
      from: DESTROY,
      at: ANSWERED,
      text: 'Run 1 is the one that we have just seen, in which W1’s processes live on. In run 2, they are gone. O hears from W2 and W3 in both, so it cannot tell the runs apart.\n\nThe group’s identifier does not even tell O that a third ACK is missing.',
      show: { ...ENDING, cards: false },
      invariants: [],
      compare: { run: 'ack-lost', from: DESTROY, at: ANSWERED, place: 'below' },
    }),
    step('end', 'A list makes DESTROY reliable', {
      aliases: ['destroy-all', 'listed'],
      run: 'all-acks',
      historyFrom: DESTROY,
      from: DESTROYING,
      at: END,
      text: 'DESTROY is lost at W1 again, but now O checks the ACKs against a **list** of the four processes. At the timeout, two are unconfirmed. O sends DESTROY to each of them, and no orphan is left.',
      note: 'The multicast does the work when nothing is lost, and the list is needed only to notice what is missing. Sending DESTROY again is safe, because destroying a process twice has the same effect as doing it once.\n\nThe result is only as good as the list. A process that has joined without O’s knowledge and misses the multicast still survives.',
      show: { lanes: LANES, messages: ['DESTROY', 'timeout'] },
      invariants: ['job-gone'],
      ties: [
        {
          sentence: 'At the',
          at: { kind: 'gotReply', where: { replier: -1 } },
          highlight: ['O: W1*'],
        },
        { sentence: 'O sends', at: ENDED, highlight: ['W1: * destroyed'] },
      ],
      keywords: { lost: 'lost', timeout: 'timeout', ACKs: 'ACK' },
      suggestions: [{ label: 'Wait for one ACK only', set: { destroy: '1-reliable' } }],
    }),
  ],
  predictions: [
    {
      id: 'missed',
      run: 'first-ack',
      question: 'What becomes of W1’s two processes?',
      metric: 'jobState',
      choices: [
        answer(
          'They end, after a retransmission',
          '=',
          'ended',
          'O’s kernel resends DESTROY only until the first ACK, which W2 or W3 supplies.',
        ),
        answer(
          'They live on, and O keeps waiting',
          '=',
          'running',
          'O does not wait for W1 once another kernel has answered.',
        ),
        answer('They live on, and O does not notice', '=', 'orphaned'),
      ],
      because:
        'W3’s ACK completes DESTROY, so O believes that the job has ended. The two processes on W1 live on as **orphans**.',
      reveal: {
        historyFrom: DESTROY,
        from: DESTROY_ARRIVED,
        to: ANSWERED,
        ties: [{ sentence: 'The two', at: ENDED, highlight: ['* orphan'] }],
        keywords: { ACK: 'ACK', orphans: 'orphaned' },
      },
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
  whatIf,
  notes,
  takeaway: {
    title: 'One name for the job, and a list to be sure',
    text: 'A process group gives a distributed job one name, so one multicast can suspend, resume or destroy it. A hint such as a bound may safely be lost. An order such as DESTROY must reach every process, and to be sure of that, the sender needs a list of the members.',
    picture: 'end',
    today:
      'Slurm also ends all processes of a job by one name, but its controller keeps a list of the job’s machines.',
    sources:
      'Operations on process groups follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The workload, a branch-and-bound search for the shortest tour of nine cities, is our own.',
    omits:
      'For SUSPEND and RESUME, O always checks its list. The model has no access control for these operations, and the master takes no checkpoints.',
  },
}
