import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../document/shorthand.ts'
import { restartInDoubt } from '../shared.ts'
import { whatIf } from './cases.ts'

const PARALLEL = { fanOut: 'parallel' }
const P1_KNOWS = { ...PARALLEL, crashPoint: 'after-one-decision' }
const BEGUN = { kind: 'commitBegun' }
const SITES = { lanes: ['C', 'P*'] }
const CRASH = { kind: 'crash' }
const VOTED = { ms: 168 }
const AT_P2 = { lanes: ['C', 'P2', 'A', 'B'] }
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
    run('peers', 'Cooperative termination', {
      overrides: { ...PARALLEL, participant: 'cooperative' },
    }),
    run('informed', 'P1 knows', { overrides: { ...P1_KNOWS, participant: 'cooperative' } }),
  ],
  story: [
    step('problem', 'The blocking problem', {
      aliases: ['promised', 'dark-early', 'dark', 'dark-safe', 'dark-one', 'cut', 'decision'],
      run: 'before',
      from: BEGUN,
      at: { ms: 181 },
      show: SITES,
      text: 'A transaction has updated x at three participants. In **two-phase commit**, only the coordinator C decides. Each participant logs PREPARED on its disk and votes YES. Then C crashes. The participants are **in doubt**: they keep x locked, and may neither commit nor abort.',
      ties: [
        { sentence: 'Each participant', at: { kind: 'voted' }, highlight: ['P*: Log'] },
        { sentence: 'Then C', at: CRASH, highlight: ['P*: Lock x'] },
      ],
      keywords: { YES: 'YES', crashes: 'crashed', 'in doubt': 'in doubt' },
    }),
    step('silence', 'The participants cannot guess', {
      ...TWINS,
      text: 'If C crashes before it logs anything, the transaction will abort. If it logs COMMIT first, the transaction will commit.\n\nThe participants see exactly the same messages in both cases. Either guess would be wrong in one of them.',
      suggestions: [{ label: 'Let C log COMMIT first', set: { crashPoint: 'after-force' } }],
    }),
    step('queue', 'The blocking spreads', {
      aliases: ['waits'],
      run: 'before',
      from: { kind: 'crash' },
      at: { kind: 'change:lockWaiters', where: { after: 2 } },
      show: AT_P2,
      text: 'P2 is running, but it must keep x locked. Client A wants to read x, and has to wait. So does B. One crash has **blocked** two clients that have nothing to do with the transaction.',
      ties: [
        { sentence: 'Client A', at: { kind: 'lockAwaited' } },
        { sentence: 'So does', at: { kind: 'lockAwaited', nth: 2 }, highlight: ['P2: Waiting'] },
      ],
      keywords: { read: 'READ', blocked: 'blocked' },
      invariants: ['in-doubt-holds-locks'],
      suggestions: [{ label: 'Restart C now', action: 'reboot', target: 'C' }],
    }),
    step('back', 'C’s log ends the wait', {
      aliases: ['whole'],
      run: 'before',
      historyFrom: { ms: 4700 },
      from: { ms: 5100 },
      at: { kind: 'sendClose', entity: 'B.visitor/send1' },
      show: { ...AT_P2, messages: ['READ', 'DECISION?', 'in doubt', 'blocked', 'restart'] },
      text: 'C is down for five seconds. P2 keeps asking for the decision, but only its last request is drawn. That one comes half a second after the restart. C finds no COMMIT in its log, so it answers ABORTED (**presumed abort**). P2 releases x and serves the clients, which have waited up to {metric:lockWaitMs@before}.',
      ties: [
        { sentence: 'That one', at: { ms: 5646 } },
        { sentence: 'P2 releases', at: { ms: 5685 }, highlight: ['P2: Lock x'] },
      ],
      keywords: { ABORTED: 'C: ABORTED' },
      suggestions: [],
    }),
    step('timeout', 'Why not just give up?', {
      historyFrom: VOTED,
      from: VOTED,
      at: { ms: 225 },
      show: SITES,
      text: 'This time C logs COMMIT, and crashes while it sends the decision. Suppose that a participant in doubt aborts after a second, to free its lock.',
      keywords: { crashes: 'crashed', 'in doubt': 'in doubt' },
      suggestions: [],
      ask: 'unilateral',
    }),
    step('end', 'Can the participants help each other?', {
      aliases: ['others'],
      historyFrom: BEGUN,
      from: VOTED,
      at: { ms: 181 },
      show: SITES,
      text: 'In **cooperative termination**, a participant also asks its peers. C crashes after the votes and is down for five seconds.',
      keywords: { crashes: 'crashed' },
      suggestions: [],
      ask: 'held',
    }),
    step('freed', 'One peer that knows is enough', {
      aliases: ['let-off', 'enough'],
      run: 'informed',
      historyFrom: { ms: 170 },
      from: { ms: 190 },
      at: { ms: 1185 },
      show: { ...SITES, messages: ['COMMIT', 'DECISION?', 'in doubt', 'log COMMIT'] },
      text: 'Suppose instead that C’s COMMIT reaches P1. P2 and P3 get no answer from C, so they ask P1, which replies COMMITTED. Both commit and release x, while C is still down.',
      ties: [
        { sentence: 'P2 and P3', at: { ms: 1137 }, highlight: ['P1: Log'] },
        {
          sentence: 'Both commit',
          at: { kind: 'decided', entity: 'P3/T*' },
          highlight: ['P*: Lock x'],
        },
      ],
      keywords: { COMMITTED: 'COMMITTED' },
      suggestions: [],
    }),
  ],
  predictions: [
    {
      id: 'unilateral',
      question: 'How many participants end up contradicting C’s log?',
      run: 'unilateral',
      reveal: {
        historyFrom: { ms: 170 },
        from: { ms: 225 },
        to: { ms: 1200 },
        show: { ...SITES, messages: ['COMMIT', 'log COMMIT', 'in doubt', 'unilateral abort'] },
        ties: [
          {
            sentence: 'P2 and P3',
            at: { kind: 'decided', entity: 'P3/T*' },
            highlight: ['unilateral abort'],
          },
        ],
        keywords: { committed: 'committed', abort: 'unilateral abort' },
      },
      metric: 'decisionsDiffering',
      choices: [
        answer('Two of them', '=', 2),
        answer('None of them', '=', 0),
        answer('All three of them', '=', 3),
      ],
      because:
        'P1 has committed. P2 and P3 time out and abort. Deciding alone avoids blocking, but gives up **atomicity**.',
    },
    {
      id: 'held',
      question: 'How long do the participants stay in doubt?',
      run: 'peers',
      reveal: {
        from: { ms: 1100 },
        to: { ms: 1500 },
        show: { ...SITES, messages: ['P1: DECISION?', 'in doubt'] },
        ties: [{ sentence: 'P1 asks', at: { ms: 1145 }, highlight: ['UNDECIDED'] }],
        keywords: { UNDECIDED: 'UNDECIDED' },
      },
      metric: 'inDoubtMs',
      choices: [
        answer('Until they have compared votes', '<', 2000),
        answerBetween('Until a second round of asking', 2000, 4999),
        answer('Until C is running again', '>=', 5000),
      ],
      because:
        'P1 asks its peers, and both answer UNDECIDED. Three YES votes do not reveal whether C logged COMMIT, so all must wait.',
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
  whatIf,
  takeaway: {
    title: 'A YES vote can block',
    picture: 'queue',
    text: 'A participant that has voted YES must wait for the decision, holding its locks. Two-phase commit keeps agreement at the cost of availability.',
    today:
      'XA lets an operator force a “heuristic” decision. Spanner replicates the coordinator with Paxos.',
    omits: 'No operator steps in, and no new coordinator is elected.',
    sources:
      'The protocol is two-phase commit with presumed abort. The machines’ speeds are Camelot’s, from memory and not checked against its papers.',
    next: 'nested-transactions',
  },
}
