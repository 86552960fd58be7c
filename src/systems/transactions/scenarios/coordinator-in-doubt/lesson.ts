import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  fault,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { restartInDoubt } from '../shared.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const PARALLEL = { fanOut: 'parallel' }
const P1_KNOWS = { ...PARALLEL, crashPoint: 'after-one-decision' }
const BEGUN = { kind: 'commitBegun' }
const SITES = { lanes: ['C', 'P*'] }
const CRASH = { kind: 'crash' }
const VOTED = { ms: 168 }
const AT_P2 = { lanes: ['C', 'P2', 'A', 'B'] }
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }
const SERVED = { kind: 'sendClose', entity: 'B.visitor/send1' }
const replyTo = (client: string) => ({ kind: 'packetIn', entity: `${client}.*/send1/REPLY.1` })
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
    run('before', 'C crashes before the commit point (will abort)', { overrides: PARALLEL }),
    run('after', 'C crashes after the commit point (will commit)', {
      overrides: { ...PARALLEL, crashPoint: 'after-force' },
    }),
    run('unilateral', 'Abort on timeout', { overrides: { ...P1_KNOWS, participant: 'impatient' } }),
    run('peers', 'Cooperative termination', {
      overrides: { ...PARALLEL, participant: 'cooperative' },
    }),
    run('informed', 'P1 knows', { overrides: { ...P1_KNOWS, participant: 'cooperative' } }),
    run('not-voted', 'P3 has not voted', {
      overrides: { ...PARALLEL, crashPoint: 'never', participant: 'cooperative' },
      interventions: [
        fault(0, 'lose', 'C.coordinator-call3/send1/SEND.1'),
        fault(180, 'crash', 'C'),
        fault(5180, 'reboot', 'C'),
      ],
    }),
    run('rules', 'One round, rule by rule', {
      overrides: { ...PARALLEL, crashPoint: 'never', participant: 'cooperative' },
    }),
    run('rules-after-failure', 'Asking the peers, rule by rule', {
      overrides: { ...P1_KNOWS, participant: 'cooperative' },
    }),
  ],
  story: [
    step('problem', 'The blocking problem', {
      aliases: ['promised', 'dark-early', 'dark', 'dark-safe', 'dark-one', 'cut', 'decision'],
      run: 'before',
      from: BEGUN,
      at: { ms: 181 },
      show: SITES,
      text: 'A transaction has updated x at three participants. In **two-phase commit**, only the coordinator C can decide to commit. Each participant logs PREPARED on its disk and votes YES. Then C crashes. The participants are **in doubt**: they keep x locked, and may neither commit nor abort.',
      ties: [
        { sentence: 'Each participant', at: { kind: 'voted' }, highlight: ['P*: Log'] },
        { sentence: 'Then C', at: CRASH, highlight: ['P*: Lock x'] },
      ],
      keywords: { YES: 'YES', crashes: 'crashed', 'in doubt': 'in doubt' },
    }),
    step('silence', 'The participants cannot guess', {
      ...TWINS,
      text: 'If C crashes before it logs anything, the transaction will abort. If it logs COMMIT first, the transaction will commit.\n\nThe participants see exactly the same messages in both cases. Either guess would be wrong in one of them.',
      note: 'A participant can act only on what it has stored and received. Both are the same in these two runs, so any rule that it follows gives the same action in both. This is an **indistinguishability** argument, and it is the usual way to prove that a distributed protocol cannot do something. A better timeout does not help, because C may stay silent equally long in both runs.',
      suggestions: [{ label: 'Let C log COMMIT first', set: { crashPoint: 'after-force' } }],
    }),
    step('queue', 'The blocking spreads', {
      aliases: ['waits'],
      run: 'before',
      from: { kind: 'crash' },
      at: { kind: 'change:lockWaiters', where: { after: 2 } },
      show: AT_P2,
      text: 'P2 is running, but it must keep x locked. Client A wants to read x, and has to wait. So does B. One crash has **blocked** two clients that have nothing to do with the transaction.',
      note: 'Could P2 let the clients read without waiting? It has two values of x, and does not know which is right. The new one may belong to a transaction that aborts. The old one may already have been replaced by a commit, whose effects the client has seen at another participant. A blocked client may hold locks of its own, so the wait can spread to data that the transaction never touched.',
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
      at: SERVED,
      show: { ...AT_P2, messages: ['READ', 'DECISION?', 'in doubt', 'restart'] },
      waits: [
        { lane: 'A', from: { kind: 'lockAwaited' }, to: replyTo('A') },
        { lane: 'B', from: { kind: 'lockAwaited', nth: 2 }, to: replyTo('B') },
      ],
      text: 'C is down for five seconds. P2 keeps asking for the decision; only its last request is drawn. After its restart, C finds no COMMIT in its log, so it answers ABORTED (**presumed abort**). P2 releases x, and at last serves the clients.',
      note: 'C may answer ABORTED although all three voted YES. It sends COMMIT only after that record is on its disk, so an empty log proves that no participant was told to commit. The participants could not use this argument themselves, because it needs C’s log.',
      ties: [
        { sentence: 'After its', at: { ms: 5646 } },
        { sentence: 'P2 releases', at: { ms: 5685 }, highlight: ['P2: Lock x'] },
      ],
      keywords: { ABORTED: 'C: ABORTED' },
      suggestions: [],
    }),
    step('timeout', 'Why not just give up?', {
      historyFrom: VOTED,
      from: VOTED,
      at: CRASH,
      show: SITES,
      text: 'Suppose that a participant in doubt aborts after a second, to free its lock. C logs COMMIT, sends it only to P1, and crashes. It restarts five seconds later.',
      keywords: { crashes: 'crashed', 'in doubt': 'in doubt' },
      suggestions: [],
      ask: 'unilateral',
    }),
    step.withoutButtons('end', 'Can the participants help each other?', {
      aliases: ['others', 'held'],
      from: BEGUN,
      at: { ms: 181 },
      show: SITES,
      text: 'In **cooperative termination**, a participant in doubt does not give up. It asks its peers as well as C. Here the PREPARE for P3 is lost, and C crashes before it can resend it.',
      keywords: { lost: 'lost', crashes: 'crashed' },
      ask: 'released',
    }),
    step('freed', 'One peer that knows is enough', {
      aliases: ['let-off', 'enough'],
      run: 'informed',
      historyFrom: { ms: 170 },
      from: { ms: 190 },
      at: { ms: 1185 },
      show: { ...SITES, messages: ['COMMIT', 'DECISION?', 'in doubt', 'log COMMIT'] },
      text: 'Suppose instead that all vote YES, and C’s COMMIT reaches only P1. P2 and P3 get no answer from C, so they ask P1, which replies COMMITTED. Both commit and release x, while C is still down.',
      note: 'A participant that asks a peer can find one of three things. If the peer knows the decision, the participant adopts it. If the peer has not voted, the peer can abort, and then both may, because C cannot commit without that vote. If the peer is in doubt too, the participant learns nothing. So cooperative termination blocks in fewer runs, but it still blocks when every reachable peer is in doubt.',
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
    step.withoutButtons('undecided', 'If all are in doubt, they still block', {
      run: 'peers',
      from: { ms: 1100 },
      at: { ms: 1500 },
      show: { ...SITES, messages: ['P1: DECISION?', 'in doubt'] },
      text: 'This time C has crashed after all three votes, and has told nobody. P1 asks its peers, and both answer UNDECIDED. Three YES votes do not reveal whether C logged COMMIT, so all wait until C is back.',
      note: 'The participants can even learn that all three voted YES, and still may not commit. In this very run, C restarts without a COMMIT record, and treats the transaction as aborted. Nor may they agree to abort, because in a run that looks the same to them, C has logged COMMIT, and will act on it.',
      ties: [{ sentence: 'P1 asks', at: { ms: 1145 }, highlight: ['UNDECIDED'] }],
      keywords: { UNDECIDED: 'UNDECIDED' },
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: BEGUN,
      at: { kind: 'forgotten' },
      figures: ['protocol-rules'],
      show: { rules: 'normal' },
      text: 'These rules decide one transaction among a fixed set of participants. Each of them begins with its update in memory, under a lock, and handles one event at a time. A forced record is on disk before the next action.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: VOTED,
      at: { ms: 1185 },
      assumes: [is('participant', 'cooperative')],
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      text: 'If the logs survive, no two machines ever decide differently, despite crashes and lost, repeated or late messages. But a participant in doubt blocks until it reaches C, or a peer that knows.',
      try: '\n\nHere C crashes after telling P1, so the others ask their peers.',
    }),
  ],
  predictions: [
    {
      id: 'unilateral',
      question: 'What becomes of the transaction in the end?',
      run: 'unilateral',
      reveal: {
        historyFrom: { ms: 170 },
        from: CRASH,
        to: { ms: 1200 },
        show: { ...SITES, messages: ['COMMIT', 'log COMMIT', 'in doubt', 'unilateral abort'] },
        ties: [
          {
            sentence: 'P2 and P3',
            at: { kind: 'decided', entity: 'P3/T*' },
            highlight: ['unilateral abort'],
          },
        ],
        keywords: { commits: 'committed', abort: 'unilateral abort' },
      },
      metric: 'decisionsDiffering',
      choices: [
        answer('It commits at some participants only', '=', 2),
        answer(
          'It commits everywhere once C is back',
          '=',
          0,
          'An abort is final: by the time C returns, P2 and P3 have discarded the update and released x.',
        ),
        answer(
          'It aborts at every participant',
          '=',
          3,
          'The COMMIT reaches P1 long before its timeout, and a commit cannot be undone.',
        ),
      ],
      because:
        'P1 receives the decision and commits. P2 and P3 time out and abort, and neither decision can be taken back. Deciding alone avoids blocking, but gives up **atomicity**.',
    },
    {
      id: 'released',
      question: 'When can P1 and P2 release x?',
      run: 'not-voted',
      reveal: {
        from: { ms: 500 },
        to: SERVED,
        show: { ...SITES, messages: ['P1: DECISION?', 'in doubt', 'abort'] },
        ties: [
          { sentence: 'P3 has', at: { kind: 'decided', entity: 'P3/T*' } },
          {
            sentence: 'When asked',
            at: { kind: 'replied', entity: 'P1.*', after: CRASH, nth: 3 },
          },
          { sentence: 'C cannot', at: LAST_DECISION, highlight: ['P*: Lock x'] },
        ],
        keywords: { ABORTED: 'ABORTED' },
      },
      metric: 'inDoubtMs',
      choices: [
        answer(
          'When the two have compared votes',
          '<',
          1000,
          'Both are in doubt, and neither knows whether P3 has voted YES too.',
        ),
        answerBetween('When they have asked P3', 1000, 4999),
        answer(
          'Only when C is running again',
          '>=',
          5000,
          'That holds if all have voted YES, but P3 has promised nothing, and C cannot commit without its vote.',
        ),
      ],
      because:
        'P3 has not voted, so it may abort on its own, and does so at its timeout. When asked, it answers ABORTED. C cannot have committed without P3’s vote, so P1 and P2 abort too. Only P1’s questions to its peers are drawn.',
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
      text: 'C keeps running, but the participants cannot tell a **network partition** from a crash. By the end of the run, the longest time in doubt is {metric:inDoubtMs}.',
      lesson: 'paxos',
    }),
    outcome('C’s log ends the wait', {
      when: [metricIs('inDoubtMs', '>', 0), { occurs: C_COMMITS }],
      witness: RECOVERY_ENDS,
      show: { ...SITES, messages: ['PREPARE', 'COMMIT', 'in doubt', 'log *', 'restart'] },
      text: 'After its restart, C finds COMMIT in its log and sends the decision. The longest time in doubt was {metric:inDoubtMs}.',
    }),
    outcome('C’s log ends the wait', {
      when: [metricIs('inDoubtMs', '>', 0)],
      witness: RECOVERY_ENDS,
      show: { ...SITES, lanes: ['C', 'P2'], messages: RECOVERY },
      text: 'After its restart, C finds no COMMIT record, so it answers ABORTED to each participant that asks, such as P2. The longest time in doubt was {metric:inDoubtMs}.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    sandbox: 'two-phase-commit',
    title: 'A YES vote can block',
    picture: 'queue',
    text: 'A participant that has voted YES must wait for the decision, holding its locks. Two-phase commit keeps agreement at the cost of availability.',
    today:
      'Spanner also uses two-phase commit. It replicates the coordinator with Paxos, so that another replica can take over.',
    omits: 'No operator steps in, and no new coordinator is elected.',
    sources:
      'The protocol is two-phase commit with presumed abort. In textbooks, a peer that has not voted always answers that the transaction has aborted; here one with no record of it answers UNDECIDED. The machines’ speeds are Camelot’s, from memory and not checked against its papers.',
  },
}
