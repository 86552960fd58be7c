import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { type Lesson, metricIs } from '../../../../document/shorthand.ts'

const START = { ms: 0 }
const RELEASED = { kind: 'resourceReleased', nth: -1 }
const COMMIT = { from: { kind: 'ownerCommits' }, figures: ['sequence'] }
const ENDED = { kind: 'clientEnded' }
const MESSAGES = ['PREPARE', 'END', 'log *', 'free window', 'free lock']
const ALL_RELEASED = metricIs('resourcesLeaked', '=', 0)
const SOME_HELD = metricIs('resourcesLeaked', '>', 0)
const TREE = { figures: ['managers'], show: { cards: false } }

export const lesson: Lesson = {
  runs: [
    run('leak', 'Without clean-up', { overrides: { cleanup: 'off' } }),
    run('crash', 'With clean-up'),
    run('commit', 'The link to A', { overrides: { failure: 'none' } }),
    run('commit-at-b', 'The link to B', { overrides: { failure: 'none' } }),
  ],
  story: [
    step.withoutButtons('problem', 'Who cleans up after a client?', {
      run: 'leak',
      from: START,
      at: { kind: 'runEnd' },
      text: 'A program on W, known as T1, acquires a window, a lock and a file, and begins an update. Then W crashes.\n\nTo a server, a crashed client looks like an idle one. Without a clean-up mechanism, all five resources **leak**.',
      highlight: ['held by *'],
    }),
    step('tag', 'Every request carries a transaction id', {
      run: 'commit',
      from: START,
      at: { ms: 150 },
      text: 'QuickSilver runs every program in a transaction, and T1 is its id. A server tags what it hands out with that id.\n\nIt passes the id on when it calls another server, as B does to update its replica R1.',
      show: { lanes: ['W', 'B', 'R1'], messages: ['UPDATE *'] },
      highlight: ['UPDATE T1', 'B: Update', 'R1: Update'],
      suggestions: [
        { label: 'Crash and reboot B now', action: 'crash', target: 'B', restartMs: 200 },
      ],
    }),
    step('tree', 'The managers form a tree', {
      run: 'commit',
      at: { ms: 200 },
      ...TREE,
      text: 'Each server registers with its node’s **transaction manager**, which knows only its neighbours in the tree.\n\nA server with recoverable state votes in **two-phase commit**. One with volatile state is only notified, at the vote or at the end: **one-phase commit**.',
      highlight: ['Manager *'],
    }),
    step.withoutButtons('links', 'What does a normal commit cost?', {
      aliases: ['protocols', 'commit'],
      at: { ms: 250 },
      ...TREE,
      text: 'W is about to commit. Managers talk to each other, not to remote servers.',
      highlight: ['Manager A'],
      ask: 'links',
    }),
    step.withoutButtons('detect', 'The managers notice a crash', {
      aliases: ['crash', 'partition'],
      run: 'crash',
      from: { kind: 'crash' },
      at: { kind: 'ownerLost' },
      text: 'This time W crashes. Each manager probes its **superior** in the tree, and UNDECIDED means that the transaction goes on. A gets no reply and has not voted, so it **aborts** the transaction.\n\nThe servers need no timers of their own.',
      highlight: ['PROBE', 'A: abort'],
    }),
    step('sweep', 'The abort releases everything', {
      aliases: ['veto', 'blocked', 'moved', 'end', 'leak'],
      run: 'crash',
      from: { kind: 'crash' },
      at: RELEASED,
      text: 'B times out too, and its ABORT travels down the tree. Every server releases what bears the id and discards any unfinished update.\n\nClean-up is complete {metric:cleanupMs@crash} after the crash.',
      show: { messages: ['ABORT', 'timeout', 'abort', 'free *'] },
      highlight: ['released', 'ABORT'],
      suggestions: [{ label: 'Crash W during the commit', set: { failure: 'commit' } }],
      invariants: ['nothing-bears-the-tid'],
    }),
  ],
  predictions: [
    {
      id: 'links',
      question: 'How many commit messages pass between W and A?',
      run: 'commit',
      reveal: {
        ...COMMIT,
        to: ENDED,
        show: { cards: false, lanes: ['W', 'A'], messages: MESSAGES },
        highlight: ['VOLATILE'],
        compare: {
          run: 'commit-at-b',
          from: COMMIT.from,
          at: ENDED,
          show: { cards: false, lanes: ['W', 'B'], messages: MESSAGES },
          place: 'below',
        },
      },
      metric: 'fewestLinkMessages',
      choices: [
        answer('Four, for the whole node', '=', 4),
        answer('Eight, four for each server', '=', 8),
        answer('None, since A logs nothing', '=', 0),
      ],
      because:
        'Managers always use both phases, however many servers a node has. A’s state is volatile, so its vote needs no log record. B’s is recoverable, so B forces its log in each phase.',
    },
  ],
  invariants: ['nothing-bears-the-tid', 'one-decision'],
  suggestions: [{ label: 'Cut W off now', action: 'isolate', target: 'W' }],
  outcomes: [
    outcome('The abort releases everything', {
      when: [ALL_RELEASED, { never: { kind: 'decided', where: { decision: 'commit' } } }],
      witness: RELEASED,
      figures: ['sequence'],
      show: {
        cards: false,
        lanes: ['*'],
        messages: ['PREPARE', 'PROBE', 'ABORT', 'timeout', 'abort', 'restart', 'free *'],
      },
      text: 'The transaction cannot commit, so the managers abort it, each when it learns of the failure or times out. Every running server releases what it held for that id.',
    }),
    outcome('A YES vote blocks the clean-up', {
      when: [
        SOME_HELD,
        { occurs: { kind: 'voted', where: { vote: 'yes' } } },
        { occurs: { kind: 'limit' } },
      ],
      witness: {
        kind: 'sendClose',
        entity: '*.manager-monitor*',
        where: { result: 'noAnswer' },
        nth: 2,
      },
      highlight: ['held by *'],
      text: 'A node that has voted YES may not abort alone. While its superior does not answer, its servers keep {metric:resourcesLeaked} of the resources.',
      lesson: 'coordinator-in-doubt',
    }),
  ],
  takeaway: {
    title: 'Transactions as the unit of clean-up',
    picture: { run: 'crash', at: RELEASED, ...TREE },
    text: 'If every request carries a transaction id, one mechanism cleans up after any client. Servers with only volatile state take part without voting or logging.',
    today:
      'ZooKeeper sessions, etcd leases and Kubernetes owner references tie resources to an owner’s lifetime.',
    omits:
      'QuickSilver’s managers form a graph, which may have cycles; ours form a tree. It also had a read-only vote and replicated coordinators. It moved the coordinator if that had only one subordinate; we move it if only one has recoverable state.',
    sources:
      'The design follows Haskin, Malachi, Sawdon and Chan, “Recovery Management in QuickSilver” (1988), sections 3 and 4. The probes and all times are our own.',
    next: 'price-of-consistency',
  },
}
