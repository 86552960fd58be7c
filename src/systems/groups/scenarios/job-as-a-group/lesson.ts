import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'Distributed job control', {
      at: { ms: 0 },
      text: 'A parallel job searches for the shortest tour of nine cities. W1 runs the master, and each machine in the job runs a worker.\n\nThey all join one **process group**, so operator O can control them with a single identifier.',
      highlight: ['O', 'Job'],
      look: ['O.operator'],
    }),
    step('tasks', 'Master and workers', {
      at: { kind: 'sendClose', entity: 'W*.worker/send1', where: { result: 'replied' }, nth: 2 },
      when: [atLeast('workers', 2)],
      text: 'The master splits the search into 56 tasks. A worker sends GET TASK whenever it is idle, so faster workers do more of them.',
      highlight: ['GET TASK', 'TASK*'],
      look: ['O.operator'],
    }),
    step('bound', 'Workers multicast their best result', {
      at: { kind: 'boundKnown', entity: 'W*.worker', where: { origin: 'heard' }, nth: 3 },
      when: [is('share', 'on-improvement'), atLeast('workers', 2)],
      text: 'A worker that finds a shorter tour multicasts its length as a BOUND. The others skip any branch that cannot beat it: **branch and bound**.\n\nNobody acknowledges it. A lost BOUND costs time, not correctness.',
      highlight: ['BOUND*', 'W*: Best'],
      look: ['O.operator'],
    }),
    step('unshared', 'Workers keep their results private', {
      at: { kind: 'boundKnown', entity: 'W*.worker', where: { origin: 'found' } },
      when: [is('share', 'never')],
      text: 'Each worker prunes the search only with its own best tour, so it explores branches that another worker could have ruled out.',
      highlight: ['W*: Best'],
      look: ['O.operator'],
    }),
    step('suspend', 'One multicast suspends the job', {
      at: { kind: 'controlled', entity: 'O.operator/suspend*', nth: -1 },
      when: [atLeast('suspendAtMs', 10), is('destroyAtMs', 0)],
      text: 'O sends SUSPEND to the group. Each **kernel** stops its local members, whatever they are doing. The workers need no code for this.',
      highlight: ['SUSPEND', 'W*: suspended'],
      look: ['O.operator'],
    }),
    step('resume', 'Another resumes it', {
      at: { kind: 'controlled', entity: 'O.operator/resume*', nth: -1 },
      when: [atLeast('suspendAtMs', 10), is('destroyAtMs', 0)],
      text: 'Each kernel confirmed with an ACK, which O checked against its own list of processes.\n\nRESUME now lets every process continue from where it stopped.',
      highlight: ['RESUME'],
      look: ['O.operator'],
    }),
    step('found', 'The search is complete', {
      at: { kind: 'change:value', entity: 'O.operator/shortest' },
      when: [is('destroyAtMs', 0), is('ends', 'all-parts')],
      text: 'Once its queue is empty, the master asks any busy worker whether it is ALIVE, so that it can reassign a dead worker’s task.\n\nWith all 56 tasks done, it sends O the RESULT: the length of the shortest tour.',
      highlight: ['RESULT*'],
      look: ['O.operator'],
    }),
    step('too-early', 'The master stops too early', {
      at: { kind: 'change:value', entity: 'O.operator/shortest' },
      when: [is('destroyAtMs', 0), is('ends', 'empty-queue')],
      text: 'The master sends its RESULT as soon as the task queue is empty. A task that is still running might yet find a shorter tour.',
      highlight: ['RESULT*'],
      look: ['O.operator'],
    }),
    step('destroy', 'One multicast destroys the job', {
      at: { kind: 'jobEnded' },
      when: [is('destroy', '1-reliable')],
      text: 'O sends DESTROY, and each kernel that receives it terminates its local members.\n\nThis time O waits only for the **first** ACK.',
      highlight: ['DESTROY', 'W*: destroyed'],
      look: ['O.operator'],
    }),
    step('destroy-all', 'Destroying the job reliably', {
      at: { kind: 'jobEnded' },
      when: [is('destroy', 'all-reliable')],
      text: 'O multicasts DESTROY and checks each ACK against its list. It repeats DESTROY by unicast for any process that is not accounted for.',
      highlight: ['DESTROY', 'W*: destroyed'],
      look: ['O.operator'],
    }),
    step('loss', 'What if DESTROY is lost?', {
      at: { kind: 'runEnd' },
      text: 'No kernel knows how many members the job has.',
      highlight: ['W1'],
      look: ['O.operator'],
      ask: 'missed',
    }),
    step('end', 'Does a list help?', {
      at: { kind: 'runEnd' },
      text: 'O knows which processes it started.',
      highlight: ['O'],
      look: ['O.operator'],
      ask: 'listed',
    }),
  ],
  predictions: [
    {
      id: 'missed',
      question:
        'The job has three workers. DESTROY is lost at W1, and O waits for one ACK. Which processes survive?',
      overrides: { workers: 3, lossPercent: 0, destroyAtMs: 0, destroy: '1-reliable' },
      interventions: [{ time: 0, action: 'lose', target: 'O.operator/end*/DESTROY.1@W1' }],
      premise: [{ occurs: { kind: 'lost', entity: 'O.operator/end*', where: { receiver: 'W1' } } }],
      reveal: {
        from: { kind: 'controlAsked', entity: 'O.operator/end*' },
        to: { kind: 'runEnd' },
        highlight: ['W1', 'DESTROY'],
      },
      metric: 'processesAlive',
      choices: [
        answer('None: DESTROY is sent again', '=', 0),
        answerBetween('The master and the worker on W1', 1, 2),
        answer('All: a job is destroyed completely or not at all', '>', 2),
      ],
      because:
        'Another kernel’s ACK completes the call, so O believes that the job has ended. The two processes on W1 live on as **orphans**.',
    },
    {
      id: 'listed',
      question:
        'DESTROY is lost at W1 again, but O now checks the ACKs against its list. Which processes survive?',
      overrides: { workers: 3, lossPercent: 0, destroyAtMs: 0, destroy: 'all-reliable' },
      interventions: [{ time: 0, action: 'lose', target: 'O.operator/end*/DESTROY.1@W1' }],
      premise: [{ occurs: { kind: 'lost', entity: 'O.operator/end*', where: { receiver: 'W1' } } }],
      reveal: {
        from: { kind: 'controlAsked', entity: 'O.operator/end*' },
        to: { kind: 'runEnd' },
        highlight: ['W1', 'DESTROY'],
      },
      metric: 'processesAlive',
      choices: [
        answer('None: DESTROY is sent again', '=', 0),
        answerBetween('The master and the worker on W1', 1, 2),
        answer('All: a job is destroyed completely or not at all', '>', 2),
      ],
      because:
        'O sees that W1 has not acknowledged, and sends DESTROY by unicast to each of its two processes. Multicast is the fast path; the list makes it reliable.',
    },
  ],
  invariants: ['job-gone', 'same-optimum', 'job-finishes'],
  suggestions: [
    { label: 'Crash worker W2 now', action: 'crash', target: 'W2', when: [atLeast('workers', 2)] },
    { label: 'Crash the master now', action: 'crash', target: 'W1' },
    { label: 'Stop sharing bounds', set: { share: 'never' } },
  ],
  outcomes: [
    outcome('The job is never cleaned up', {
      when: [{ never: { kind: 'jobEnded' } }],
      text: 'O does not complete its DESTROY, and nobody else will. Processes still alive at the end: {metric:processesAlive}.',
      lesson: 'slow-or-dead',
    }),
    outcome('Orphans survive the job', {
      when: [metricIs('processesAlive', '>', 0)],
      text: 'O considers the job destroyed, but some processes missed DESTROY or started after it. Still alive: {metric:processesAlive}.',
      lesson: 'k-of-n-replies',
    }),
    outcome('The job ends without a result', {
      when: [{ never: { kind: 'searchEnded' } }],
      text: 'The master never completes the search, and no other process knows which tasks are done. No process of the job is left.',
    }),
    outcome('The search survives the crash', {
      when: [
        { occurs: { kind: 'searchEnded', after: { kind: 'crash', entity: 'W*' } } },
        is('ends', 'all-parts'),
      ],
      text: 'The master reassigns any task whose worker is gone. The search finishes in {metric:searchMs}.',
    }),
    outcome('The job still finishes', {
      when: [],
      text: 'The search takes {metric:searchMs}, and no process of the job is left.',
    }),
  ],
  takeaway: {
    text: 'A process group gives a distributed job one name, so one multicast can suspend, resume or destroy it. Being sure that it reached everyone takes a list.',
    today: 'Unix process groups and signals on one machine; Slurm’s scancel across a cluster.',
    omits: 'Access control and checkpoints of the master. The workload is our own.',
    next: 'ordered-multicast',
  },
}
