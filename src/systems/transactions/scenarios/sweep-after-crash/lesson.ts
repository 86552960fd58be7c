import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const START = { ms: 0 }
const RELEASED = { kind: 'resourceReleased', nth: -1 }
const ENDED = { kind: 'clientEnded' }
const ALL_RELEASED = metricIs('resourcesLeaked', '=', 0)
const SOME_HELD = metricIs('resourcesLeaked', '>', 0)
const CRASH = { kind: 'crash' }
const HELD = { kind: 'resourceHeld' }
const A_IS_FREE = { ms: 2847 }
const PROBES = { messages: ['PROBE', 'ABORT', 'abort'] }
const A_PROBES = { kind: 'sendOpen', entity: 'A.*', after: CRASH }
const A_WAITS = { lane: 'A', from: A_PROBES, to: { ...A_PROBES, kind: 'sendClose' } }
const B_PROBES = { ...A_PROBES, entity: 'B.*' }
const B_WAITS = { lane: 'B', from: B_PROBES, to: { ...B_PROBES, kind: 'sendClose' } }
const ASKED = { ms: 501.6 }
const VOTED = { ms: 538.3 }

export const lesson: Lesson = {
  runs: [
    run('leak', 'Without clean-up', { overrides: { cleanup: 'off' } }),
    run('crash', 'With clean-up'),
    run('in-commit', 'W crashes during the commit', { overrides: { failure: 'commit' } }),
    run('commit', 'The link to A', { overrides: { failure: 'none' } }),
    run('commit-at-b', 'The link to B', { overrides: { failure: 'none' } }),
  ],
  story: [
    step.withoutButtons('problem', 'Who cleans up after a client?', {
      run: 'leak',
      from: START,
      at: { kind: 'runEnd' },
      text: 'A program on W takes a window and a lock at A. It opens a file at B, and starts an update at B and its replica R1. Then W crashes. To a server it just looks idle, so all five resources stay held: they **leak**.',
      ties: [
        { sentence: 'It opens', at: { ...HELD, nth: 3 } },
        { sentence: 'Then W', at: CRASH, highlight: ['Resources'] },
      ],
      keywords: { crashes: 'crashed', held: 'Resources' },
    }),
    step('tag', 'Every request carries a transaction id', {
      run: 'commit',
      from: START,
      at: { ms: 150 },
      assumes: [is('cleanup', 'on')],
      text: 'QuickSilver runs every program in a transaction, here T1. A server tags what it hands out with that id. It passes the id on when it calls another server, as B does with R1.',
      note: 'The id says on whose behalf a resource is held. The sender’s address would not be enough: R1’s update was requested by B, which is still running after W has crashed. Because the id travels with every request, even a server that has never heard from the program can find what belongs to it.',
      ties: [
        { sentence: 'A server', at: HELD, highlight: ['Resources'] },
        { sentence: 'It passes', at: { ms: 57.6 }, highlight: ['UPDATE T1', 'R1: Resources'] },
      ],
      keywords: { tags: 'Resources', calls: 'UPDATE T1' },
      suggestions: [
        { label: 'Crash and reboot B now', action: 'crash', target: 'B', restartMs: 200 },
      ],
    }),
    step('tree', 'The managers form a tree', {
      run: 'commit',
      from: START,
      at: { ms: 200 },
      assumes: [is('cleanup', 'on')],
      text: 'Each machine has a **transaction manager**, which knows the local servers that work for T1.\n\nThe requests have joined the managers in a tree: W is the parent of A and B, and B is the parent of R1. W knows nothing of R1.',
      note: 'No machine needs a list of everything that the program has touched. Each manager knows only its own servers, its parent and its children. B can therefore add or change a replica without telling its clients. Votes are combined on their way up the tree, and the outcome spreads down it, so W deals with two managers however many replicas B has.',
      figures: ['manager-tree'],
      show: { cards: false },
    }),
    step.withoutButtons('detect', 'The managers notice a crash', {
      aliases: ['crash', 'partition'],
      run: 'crash',
      from: { ms: 290 },
      at: A_IS_FREE,
      show: { lanes: ['W', 'A'], messages: ['PROBE', 'abort'] },
      waits: [A_WAITS],
      assumes: [isNot('failure', 'commit')],
      text: 'Now W crashes. Each manager checks on its parent with a PROBE every {switch:detectionSeconds}. A’s next PROBE gets no answer in four tries, 200 ms apart. A has not agreed to commit T1, so it may **abort**, and free the window and the lock.',
      note: 'A probe asks whether the transaction still exists, not whether the program is busy. A user can leave a window untouched for hours, and W’s manager will keep answering for it. A timeout on idle resources could not tell that user from a crashed one, and each server would need its own. Here one probe covers all the servers of a machine.\n\nR1 probes B, which answers that T1 is still undecided, so R1 keeps its update.',
      ties: [
        { sentence: 'Each manager', at: { ms: 2059 } },
        {
          sentence: 'A’s next',
          at: { kind: 'resourceReleased', nth: 2 },
          highlight: ['A: Resources'],
        },
      ],
      keywords: {
        crashes: 'crashed',
        PROBE: 'PROBE',
        free: 'A: Resources',
      },
      highlight: ['PROBE'],
    }),
    step('sweep', 'The abort releases everything', {
      aliases: ['veto', 'blocked', 'moved', 'end', 'leak'],
      run: 'crash',
      historyFrom: { ms: 290 },
      from: A_IS_FREE,
      at: { ms: 2858 },
      show: { lanes: ['W', 'B', 'R*'], messages: ['B: PROBE', 'ABORT', 'abort'] },
      waits: [B_WAITS],
      text: 'B has been probing at the same time as A, and aborts too. Its ABORT travels down the tree to R1, which never talked to W. All five resources are now free, and no server needed a timer of its own.',
      note: 'The clean-up ends {metric:cleanupMs@crash} after the crash. Most of that time passes before B’s PROBE is due. The diagram leaves out R1’s own PROBE, which B answers while T1 is still undecided.',
      ties: [
        { sentence: 'Its ABORT', at: { ms: 2855 } },
        { sentence: 'All five', at: RELEASED, highlight: ['Resources'] },
      ],
      keywords: { free: 'R1: Resources' },
      highlight: ['B: ABORT'],
      // In the lesson's own run this would answer the last question. Released links need it for their outcome.
      suggestions: [
        {
          label: 'Crash W during the commit',
          set: { failure: 'commit' },
          when: [isNot('failure', 'crash')],
        },
      ],
    }),
    step.withoutButtons('vote', 'A commit follows the tree', {
      run: 'commit',
      from: { kind: 'ownerCommits' },
      at: VOTED,
      show: { lanes: ['*'], messages: ['PREPARE', 'log PREPARED'] },
      assumes: [is('cleanup', 'on')],
      text: 'If the program ends without a crash, the managers run **two-phase commit**. W asks its children in turn, B first. PREPARE travels down to R1. The update must survive a crash, so R1 and B log it before they vote YES. Each server has chosen which messages it gets. The file server gets PREPARE, and frees the file.',
      note: 'In this model, B frees the open file as soon as it is asked to prepare. The program has ended, so the file is not needed, whichever way T1 is decided. The servers at A are told only at the end. QuickSilver let each server choose when it wanted to be told.',
      ties: [
        { sentence: 'PREPARE travels', at: { ms: 504.3 } },
        { sentence: 'The update', at: { ms: 538.1 } },
      ],
      keywords: { PREPARE: 'PREPARE', YES: 'YES' },
      highlight: ['PREPARE', 'YES'],
    }),
    step.withoutButtons('one-phase', 'A volatile server can use just one phase', {
      run: 'commit',
      from: VOTED,
      at: ENDED,
      figures: ['node'],
      show: { cards: false },
      assumes: [is('cleanup', 'on')],
      text: 'W then turns to A, whose window and lock are **volatile**: they need not survive a crash. A’s manager votes VOLATILE, a yes that needs no log. W commits, and announces this with END.\n\nA’s servers have chosen to get only END, and then free the lock and the window. For them it is a **one-phase commit**.',
      note: 'A window need not survive a crash, and is removed whether T1 commits or aborts. Its server needs only to hear that T1 has ended. Between machines, the managers still run both phases. The vote tells W that A has nothing to log, and END tells A that T1 is over.',
      highlight: ['END'],
    }),
    step.withoutButtons('links', 'What does a normal commit cost?', {
      aliases: ['protocols', 'commit'],
      from: { kind: 'ownerCommits' },
      at: ASKED,
      show: { lanes: ['*'], messages: ['PREPARE'] },
      text: 'Here is the same commit again, from the start. Five servers take part, one for each resource.',
      ask: 'links',
    }),
    step.withoutButtons('in-commit', 'W crashes during the commit', {
      from: { kind: 'ownerCommits' },
      at: VOTED,
      show: { lanes: ['*'], messages: ['PREPARE', 'log PREPARED'] },
      text: 'Now W crashes after it has sent PREPARE to B, and stays down. R1 and B vote YES. A has not been asked.',
      keywords: { crashes: 'crashed' },
      ask: 'in-commit',
    }),
  ],
  predictions: [
    {
      id: 'links',
      question: 'How many messages cross the network in the whole commit?',
      run: 'commit',
      reveal: {
        historyFrom: { kind: 'ownerCommits' },
        from: ASKED,
        to: ENDED,
        show: { lanes: ['*'], messages: ['PREPARE', 'END', 'W: log COMMIT'] },
        keywords: { PREPARE: 'PREPARE', END: 'W: END', ACK: 'ACK' },
      },
      metric: 'treeMessages',
      choices: [
        answer(
          'Eight',
          '=',
          8,
          'W exchanges eight messages with its children, but B must also run both phases with R1.',
        ),
        answer(
          'Ten',
          '=',
          10,
          'Only A’s servers skip a phase: its manager still gets PREPARE, and votes.',
        ),
        answer('Twelve', '=', 12),
        answer(
          'Twenty',
          '=',
          20,
          'Only the managers use the network, and each of them speaks for all its local servers.',
        ),
      ],
      because:
        'Each of the tree’s three links carries PREPARE, a vote, END and ACK, however many servers lie behind it. W sends END only after it has both votes and has logged COMMIT.',
    },
    {
      id: 'in-commit',
      question: 'Four resources are still held. Which of them will the managers free?',
      run: 'in-commit',
      reveal: {
        to: A_IS_FREE,
        show: PROBES,
        waits: [A_WAITS],
        highlight: ['Resources'],
        ties: [{ sentence: 'A has', at: RELEASED, highlight: ['A: Resources'] }],
      },
      metric: 'resourcesLeaked',
      choices: [
        answer(
          'All four of them',
          '=',
          0,
          'A timeout allows an abort only before a YES vote, because afterwards W may have committed.',
        ),
        answer('Only the window and the lock', '=', 2),
        answer(
          'None of them',
          '>=',
          4,
          'Only a YES vote makes a manager wait for the decision, and A has given none.',
        ),
      ],
      because:
        'A has promised nothing, so it aborts when its probes fail. B and R1 have voted YES, so they are **in doubt**, and keep the update until W answers.',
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
      highlight: ['Resources'],
      text: 'A node that has voted YES may not abort alone. While its superior does not answer, its servers keep {metric:resourcesLeaked} of the resources.',
      lesson: 'coordinator-in-doubt',
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'Transactions as the unit of clean-up',
    picture: 'sweep',
    text: 'If every request carries a transaction id, one mechanism cleans up after any client, unless it dies during the commit. Servers with only volatile state can take part cheaply, without voting or logging.',
    today:
      'ZooKeeper also cleans up after a dead client: when its session expires, the entries that are tied to it are deleted.',
    omits:
      'QuickSilver’s managers form a graph, which may have cycles; ours form a tree. It also had a read-only vote and replicated coordinators. It moved the coordinator if that had only one subordinate; we move it if only one has recoverable state.',
    sources:
      'The design follows Haskin, Malachi, Sawdon and Chan, “Recovery Management in QuickSilver” (1988), sections 3 and 4. The probes and all times are our own.',
  },
}
