import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { restartInDoubt } from '../shared.ts'

const PARALLEL = { fanOut: 'parallel' }
const P1_KNOWS = { ...PARALLEL, crashPoint: 'after-one-decision' }
const BEGUN = { kind: 'commitBegun' }
const SITES = { machines: ['C', 'P*'] }
const AT_P2 = { machines: ['C', 'P2', 'A', 'B'] }
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }
const C_COMMITS = { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } }
const RECOVERY_ENDS = { ...LAST_DECISION, after: { kind: 'reboot', entity: 'C' } }
const RECOVERY = ['DECISION?', 'COMMIT', 'log COMMIT', 'in doubt', 'restart', 'presume abort']
const RESTART_P2 = {
  label: 'Crash and reboot P2 now',
  action: 'crash',
  target: 'P2',
  restartMs: 100,
} as const
const PARTITION = { label: 'Partition C instead', set: { fault: 'partition' } }
const TWINS = {
  run: 'before',
  from: BEGUN,
  at: { ms: 195 },
  show: { ...SITES, cards: false },
  compare: {
    run: 'after',
    from: BEGUN,
    at: { ms: 195 },
    highlight: ['log COMMIT'],
    place: 'below',
  },
} as const

export const lesson: Lesson = {
  runs: [
    run('before', 'C crashes before the commit point', { overrides: PARALLEL }),
    run('after', 'C crashes after the commit point', {
      overrides: { ...PARALLEL, crashPoint: 'after-force' },
    }),
    run('unilateral', 'Abort on timeout', { overrides: { ...P1_KNOWS, participant: 'impatient' } }),
    run('peers', 'No peer knows', { overrides: { ...PARALLEL, participant: 'cooperative' } }),
    run('informed', 'P1 knows', { overrides: { ...P1_KNOWS, participant: 'cooperative' } }),
  ],
  story: [
    step('problem', 'The blocking problem', {
      aliases: ['promised', 'dark-early', 'dark', 'dark-safe', 'dark-one', 'cut', 'decision'],
      run: 'before',
      from: BEGUN,
      at: { ms: 181 },
      show: SITES,
      text: 'In **two-phase commit**, only the coordinator C decides. Here it crashes after all three participants have voted YES.\n\nThey are **in doubt**: they keep x locked and may neither commit nor abort on their own.',
      highlight: ['C: crashed', 'P*: Lock x'],
    }),
    step('silence', 'The participants cannot guess', {
      ...TWINS,
      text: 'In the upper run C has logged nothing, so the transaction will abort. In the lower run it has logged COMMIT.\n\nThe participants see exactly the same messages in both. Either guess would be wrong in one of them.',
      suggestions: [{ label: 'Let C log COMMIT first', set: { crashPoint: 'after-force' } }],
    }),
    step('queue', 'The blocking spreads', {
      aliases: ['waits'],
      run: 'before',
      from: { kind: 'crash' },
      at: { kind: 'change:lockWaiters', where: { after: 2 } },
      show: AT_P2,
      text: 'Clients A and B want to read x at P2. P2 is running, but it gets no decision from C and must keep the lock. So both clients are **blocked** too.',
      highlight: ['READ', 'P2: Waiting'],
      invariants: ['in-doubt-holds-locks', 'transactions-terminate'],
      suggestions: [{ label: 'Restart C now', action: 'reboot', target: 'C' }],
    }),
    step('back', 'C’s log ends the wait', {
      aliases: ['whole'],
      run: 'before',
      from: { kind: 'reboot' },
      at: { kind: 'sendClose', entity: 'B.visitor/send1' },
      show: AT_P2,
      text: 'C restarts five seconds later. Its log has no COMMIT record, so it answers ABORTED (**presumed abort**).\n\nP2 releases x and answers the clients, which have waited up to {metric:lockWaitMs@before}.',
      highlight: ['ABORTED', 'P2: Lock x'],
      suggestions: [],
      invariants: ['transactions-terminate'],
    }),
    step('timeout', 'Why not just give up?', {
      from: BEGUN,
      at: { ms: 225 },
      show: SITES,
      text: 'Now C crashes while it sends COMMIT. Suppose that a participant in doubt aborts after a second, to free its locks.',
      highlight: ['C: crashed'],
      suggestions: [],
      ask: 'unilateral',
    }),
    step('end', 'Can the participants help each other?', {
      aliases: ['others'],
      from: BEGUN,
      at: { ms: 181 },
      show: SITES,
      text: 'In **cooperative termination**, a participant also asks its peers. C crashes after the votes and is down for five seconds.',
      highlight: ['C: crashed'],
      suggestions: [],
      ask: 'held',
    }),
    step('freed', 'One peer that knows is enough', {
      aliases: ['let-off', 'enough'],
      run: 'informed',
      from: { ms: 1100 },
      at: { kind: 'decided', entity: 'P3/T*' },
      show: { ...SITES, messages: ['DECISION?', 'in doubt', 'log COMMIT'] },
      text: 'In this run P1 learned the decision before C crashed, so its log has COMMIT. P2 and P3 ask P1, learn the decision and commit, while C is still down.',
      highlight: ['COMMITTED', 'P1: Log'],
      suggestions: [],
      invariants: ['transactions-terminate'],
    }),
  ],
  predictions: [
    {
      id: 'unilateral',
      question: 'How many participants end up contradicting C’s log?',
      run: 'unilateral',
      reveal: {
        from: { ms: 189 },
        to: { ms: 1200 },
        highlight: ['unilateral abort', 'P1: committed'],
      },
      metric: 'decisionsDiffering',
      choices: [
        answer('Two of them', '=', 2),
        answer('None of them', '=', 0),
        answer('All three of them', '=', 3),
      ],
      because:
        'P1 has committed, while P2 and P3 time out and abort. A unilateral decision avoids blocking by giving up **atomicity**.',
    },
    {
      id: 'held',
      question: 'How long do the participants stay in doubt?',
      run: 'peers',
      reveal: {
        from: { ms: 1100 },
        to: { ms: 1500 },
        show: { ...SITES, messages: ['P1: DECISION?', 'in doubt'] },
        highlight: ['UNDECIDED'],
        invariants: ['transactions-terminate'],
      },
      metric: 'inDoubtMs',
      choices: [
        answer('Until they have compared votes', '<', 2000),
        answerBetween('Until a second round of asking', 2000, 4999),
        answer('Until C is running again', '>=', 5000),
      ],
      because:
        'P1 asks its peers, as they all do, and both answer UNDECIDED. Three YES votes do not reveal whether C logged COMMIT, so cooperation does not help here.',
    },
  ],
  invariants: ['one-decision', 'in-doubt-holds-locks', 'transactions-terminate'],
  suggestions: [RESTART_P2, PARTITION],
  outcomes: [
    restartInDoubt(),
    outcome('A partition blocks like a crash', {
      when: [is('fault', 'partition'), metricIs('inDoubtMs', '>', 2000)],
      witness: { kind: 'sendClose', entity: 'P*.watcher/*', where: { result: 'noAnswer' }, nth: 3 },
      show: SITES,
      text: 'C keeps running, but the participants cannot tell a **network partition** from a crash. They are in doubt for up to {metric:inDoubtMs}.',
      lesson: 'paxos',
    }),
    outcome('C’s log ends the wait', {
      when: [metricIs('inDoubtMs', '>', 0), { occurs: C_COMMITS }],
      witness: RECOVERY_ENDS,
      show: { ...SITES, messages: ['PREPARE', 'COMMIT', 'in doubt', 'log *', 'restart'] },
      text: 'After its restart, C finds COMMIT in its log and sends the decision. The participants were in doubt for up to {metric:inDoubtMs}.',
    }),
    outcome('C’s log ends the wait', {
      when: [metricIs('inDoubtMs', '>', 0)],
      witness: RECOVERY_ENDS,
      show: { ...SITES, lanes: ['C', 'P2'], messages: RECOVERY },
      text: 'After its restart, C finds no COMMIT record, so it answers ABORTED to each participant that asks, such as P2. They were in doubt for up to {metric:inDoubtMs}.',
    }),
  ],
  takeaway: {
    title: 'A YES vote can block',
    picture: 'silence',
    text: 'A participant that has voted YES must wait for the decision, holding its locks. Two-phase commit keeps agreement at the cost of availability.',
    today:
      'XA lets an operator force a “heuristic” decision. Spanner replicates the coordinator with Paxos.',
    omits: 'No operator steps in, and no new coordinator is elected.',
    sources:
      'The protocol is two-phase commit with presumed abort. The machines’ speeds are Camelot’s, from memory and not checked against its papers.',
    next: 'nested-transactions',
  },
}
