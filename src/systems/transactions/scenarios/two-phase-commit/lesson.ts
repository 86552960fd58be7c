import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  fault,
  is,
  type Lesson,
  metricIs,
  NOT_BY_HAND,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Suggestion } from '../../../../scenario/document/document.ts'
import { recoveryOutcomes } from '../shared.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const DEADLOCK = is('happens', 'deadlock')
const BEGUN = { kind: 'commitBegun' }
const FORGOTTEN = { kind: 'forgotten', entity: 'C/T*' }
const C_COMMITS = { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } }
const C_CRASHES = { kind: 'crash', entity: 'C' }
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }
const AGREEMENT = metricIs('decisionsDiffering', '=', 0)
const PARALLEL = { fanOut: 'parallel' }
/** All votes have arrived, and C's COMMIT record is not yet on its disk. */
const VOTED_MS = 78.5
const FIRST_VOTE = { kind: 'voted' }
const CRASH_C = {
  label: 'Crash the coordinator now',
  notBefore: 'end',
  action: 'crash',
  target: 'C',
} as const
const VOTE_NO = { label: 'Make P1 vote NO', set: { noVotes: 1, readOnly: 0 } }
const SECOND_UPDATE: Suggestion = {
  label: 'Update x on a second coordinator',
  action: 'call',
  target: 'D',
  text: 'update 8',
  needs: { coordinators: 2 },
  when: [NOT_BY_HAND],
}
const OTHER_RUNS = [
  { label: 'Let P3 only read', set: { readOnly: 1, noVotes: 0 } },
  { label: 'Add a conflicting transaction', set: { happens: 'deadlock' } },
  { label: 'Multicast PREPARE and COMMIT', set: { transport: 'group' } },
]

export const lesson: Lesson = {
  runs: [
    run('commit', 'All vote YES', { overrides: PARALLEL }),
    run('veto', 'P1 votes NO', { overrides: { ...PARALLEL, noVotes: 1 } }),
    run('participant-crash', 'P3 crashes after its vote', {
      overrides: PARALLEL,
      interventions: [
        { time: VOTED_MS * 1e6, action: 'crash', target: 'P3' },
        { time: 1_100_000_000, action: 'reboot', target: 'P3' },
      ],
    }),
    run('coordinator-crash', 'C crashes after the votes', {
      overrides: PARALLEL,
      interventions: [{ time: 80_000_000, action: 'crash', target: 'C' }],
    }),
    run('rules', 'One round, rule by rule', { overrides: PARALLEL }),
    run('rules-after-failure', 'A restart, rule by rule', {
      overrides: PARALLEL,
      interventions: [fault(85, 'reboot', 'C')],
    }),
  ],
  story: [
    step.withoutButtons('waits', 'A transaction waits for a lock', {
      at: { kind: 'lockWaitsFor' },
      when: [DEADLOCK],
      text: 'Two transactions update x at the participants, in opposite orders. Each holds its **locks** until it ends. One now finds x locked by the other and waits.',
      highlight: ['P*: Waiting'],
    }),
    step.withoutButtons('cycle', 'Distributed deadlock', {
      at: { kind: 'lockWaitsFor', nth: 2 },
      when: [DEADLOCK],
      text: 'Each transaction holds a lock that the other needs: a **deadlock**. The locks are on different machines, so no participant sees the cycle.',
      highlight: ['P*: Waiting'],
    }),
    step.withoutButtons('broken', 'A timeout breaks the deadlock', {
      aliases: ['both-aborted'],
      at: { kind: 'decided', entity: 'P1/T*', where: { decision: 'abort', source: 'itself' } },
      when: [DEADLOCK],
      text: 'A participant that has not voted may abort on its own. After a **timeout**, P1 aborts the transaction and releases its lock.',
      highlight: ['P1'],
    }),
    step('problem', 'The atomic commit problem', {
      aliases: ['all-or-none'],
      run: 'commit',
      from: { ms: 50 },
      at: { ms: 58.2 },
      text: 'Transaction T1 updates three **participants**, each of which has its own x. Each locks it, and keeps its update in memory. The logs on their disks are still empty.\n\nEither all three must commit, or none. The **coordinator** C decides for all.',
      ties: [
        {
          sentence: 'Each locks',
          at: {
            kind: 'change:lockHolder',
            entity: 'P3/*',
            after: { kind: 'received', entity: 'C*' },
          },
          highlight: ['P*: Lock x'],
        },
      ],
      keywords: { updates: 'UPDATE' },
      suggestions: [{ label: 'Crash P2 now', action: 'crash', target: 'P2' }, VOTE_NO],
    }),
    step('yes', 'Phase 1: voting', {
      aliases: ['promise', 'again', 'together', 'only-read'],
      run: 'commit',
      from: BEGUN,
      at: { ms: VOTED_MS },
      text: 'C sends PREPARE. Each participant **forces** its update and a PREPARED record to its log: it writes them, and waits until they are on disk. Once that is done, it can commit even after a crash, so it votes YES. A prepared participant is **in doubt**: it may no longer decide alone.',
      note: 'A YES is a promise to commit if C says so, whatever happens in between. The PREPARED record holds the update, so the promise survives a crash. If a participant voted first and then crashed before the record reached its disk, the others could commit an update that it had lost.\n\nUntil it votes, a participant may still abort alone, for example after a timeout, because C cannot commit without its YES. In the diagram, a forced write is a bar, which turns solid once its record is on disk.',
      ties: [
        { sentence: 'Each participant', at: { kind: 'logForced' }, highlight: ['P*: Log'] },
        { sentence: 'Once that', at: FIRST_VOTE, highlight: ['C: Votes'] },
      ],
      keywords: { PREPARE: 'PREPARE', YES: 'YES', 'in doubt': 'in doubt' },
    }),
    step('instant', 'The commit point', {
      aliases: ['commits'],
      run: 'commit',
      historyFrom: BEGUN,
      from: { ms: VOTED_MS },
      at: C_COMMITS,
      text: 'Every vote is YES, so C forces a COMMIT record to its log. From this **commit point** on, the transaction is committed, even if every machine crashes. So far only C knows.',
      note: 'A log record is either complete or ignored, because recovery can recognise a torn one. So one record turns a decision among several machines into a single atomic action. C must force the record before it sends COMMIT. Otherwise it could tell P1 to commit, crash, forget its decision, and later tell P2 that the transaction had aborted.',
      ties: [{ sentence: 'From this', at: C_COMMITS, highlight: ['C: Log', 'log COMMIT'] }],
      keywords: { YES: 'YES' },
      suggestions: [
        CRASH_C,
        { label: 'Drop the next COMMIT message', action: 'lose', target: 'C.coordinator*/SEND.1' },
      ],
      invariants: ['commit-after-prepared'],
    }),
    step('forgotten', 'Phase 2: the decision', {
      aliases: ['told', 'messages'],
      run: 'commit',
      historyFrom: BEGUN,
      from: C_COMMITS,
      at: FORGOTTEN,
      text: 'C sends COMMIT. Each participant logs it, releases its lock and replies ACK. C logs END without forcing it, and may forget T1.\n\nThe whole protocol took {metric:messagesSent@commit} messages and {metric:forcedWrites@commit} forced writes.',
      note: 'With N participants, a commit costs 4N messages and 2N + 1 forced writes: two at each participant, and one at C.\n\nThe ACKs do not affect the outcome. They tell C that nobody will ask about T1 again, so that it may forget it. A record is drawn dashed until it is on disk. END need not be forced: if it is lost, C merely sends COMMIT once more.',
      ties: [
        {
          sentence: 'Each participant',
          at: { kind: 'decided', entity: 'P*' },
          highlight: ['P*: Lock x'],
        },
        { sentence: 'C logs', at: FORGOTTEN },
      ],
      keywords: { ACK: 'ACK' },
      suggestions: OTHER_RUNS,
      invariants: ['one-decision'],
    }),
    step('aborted', 'One NO aborts everywhere', {
      aliases: ['no'],
      run: 'veto',
      from: BEGUN,
      at: { ms: 85 },
      text: 'Suppose instead that P1 cannot commit. It aborts, and votes NO. C sends ABORT to the others, and logs nothing: a transaction of which C has no record counts as aborted. This is **presumed abort**.',
      note: 'While C still collects votes, an inquiry has to wait. If it finds the transaction neither in its memory nor in its log, it may safely answer “aborted”. It logs COMMIT before it tells anyone to commit, and keeps that record until all have acknowledged, so it cannot have forgotten a commit that someone is waiting for. A vote that does not arrive in time counts as NO. This C waits for every reply, but it could abort at the first NO.',
      ties: [
        { sentence: 'It aborts', at: FIRST_VOTE },
        { sentence: 'C sends', at: { kind: 'decided', entity: 'C/T*' }, highlight: ['NO'] },
      ],
      keywords: { NO: 'NO' },
      suggestions: [],
      invariants: ['one-decision'],
    }),
    step('participant-failure', 'A participant crashes', {
      aliases: ['dark', 'found'],
      historyFrom: BEGUN,
      from: { ms: 77.5 },
      at: { kind: 'crash' },
      onPhone: 'machines',
      text: 'This time all vote YES, and then P3 crashes. Only its log survives.',
      note: 'After a restart, a participant acts on its log alone. With no PREPARED record it has promised nothing, so it aborts. With PREPARED and a decision, it carries out that decision. With PREPARED alone it is in doubt, so it takes its locks again and asks C. The diagram draws only the first COMMIT to P3.',
      highlight: ['P3: Log'],
      keywords: { YES: 'YES', crashes: 'crashed' },
      suggestions: [],
      ask: 'restart',
    }),
    step('end', 'The coordinator crashes', {
      historyFrom: BEGUN,
      from: { ms: 77.5 },
      at: { ms: 81 },
      onPhone: 'machines',
      text: 'Again all vote YES. C crashes before it sends a decision, and stays down.',
      note: 'Two runs look the same to a participant. In one, C logged COMMIT and crashed. In the other, C crashed a moment earlier, and will answer “aborted” after its restart. Neither a timeout nor a peer that is also in doubt can tell them apart. So the participant must wait, and so must every transaction that needs its locks.\n\nThis is why some systems replicate the coordinator with a consensus protocol.',
      keywords: { YES: 'YES', crashes: 'crashed' },
      suggestions: [
        { label: 'Reboot the coordinator', action: 'reboot', target: 'C' },
        SECOND_UPDATE,
      ],
      ask: 'blocking',
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: BEGUN,
      at: FORGOTTEN,
      figures: ['protocol-rules'],
      show: { rules: 'normal' },
      text: 'These rules decide one transaction among a fixed set of participants. Each of them begins with its update in memory, under a lock, and handles one event at a time. A forced record is on disk before the next action.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: BEGUN,
      at: { kind: 'decided', where: { source: 'presumption' } },
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      text: 'No two machines ever decide differently, even if they crash and messages are lost, repeated or late. This assumes that the logs survive. A participant in doubt blocks while it cannot reach C.',
      try: '\n\nHere C restarts before it has logged COMMIT, and P1 is the first to ask.',
    }),
  ],
  predictions: [
    {
      id: 'restart',
      question: 'P3 reboots a second later. What does it do with the transaction?',
      run: 'participant-crash',
      metric: 'participantState',
      choices: [
        answer('It asks C, and then commits', '=', 'in-doubt-then-committed'),
        answer(
          'It asks C, and then aborts',
          '=',
          'in-doubt-then-aborted',
          'C already had all three YES votes, so it committed without noticing the crash.',
        ),
        answer(
          'It commits at once: it voted YES',
          '=',
          'committed',
          'P3 knows only its own vote, and another participant may have voted NO.',
        ),
      ],
      reveal: {
        historyFrom: { ms: 77.5 },
        from: { kind: 'crash' },
        to: FORGOTTEN,
        show: { lanes: ['C', 'P3'] },
        ties: [
          {
            sentence: 'P3 finds',
            at: { kind: 'recovered', entity: 'P3/*' },
            highlight: ['P3: Log'],
          },
          { sentence: 'It asks', at: LAST_DECISION, highlight: ['P3: DECISION?'] },
        ],
        keywords: { 'in doubt': 'in doubt', COMMITTED: 'COMMITTED' },
      },
      because:
        'C sends COMMIT to P3 six times, 100 ms apart. One arrow stands for all six. P3 finds PREPARED in its log, so it is still in doubt. It asks for the decision, and C answers COMMITTED from its own log.',
    },
    {
      id: 'blocking',
      question: 'What do the participants do?',
      run: 'coordinator-crash',
      metric: 'participantState',
      choices: [
        answer(
          'They commit after comparing votes',
          '=',
          'committed',
          'Even three YES votes commit nothing until C has logged COMMIT, and C may restart without that record.',
        ),
        answer(
          'They agree to abort together',
          '=',
          'aborted',
          'They would agree with each other, but perhaps not with C, which for all they know has committed.',
        ),
        answer('They wait, and keep their locks', '=', 'in-doubt'),
      ],
      reveal: { to: { ms: 700 }, highlight: ['P*: Lock x'] },
      because:
        'Even together, they cannot know whether C logged COMMIT. They can only keep asking C: two-phase commit is a **blocking protocol**.',
    },
  ],
  invariants: ['one-decision', 'commit-after-prepared'],
  suggestions: [{ ...CRASH_C, at: { ms: VOTED_MS } }, VOTE_NO, SECOND_UPDATE],
  outcomes: [
    outcome('Two-phase commit blocks', {
      when: [metricIs('participantState', '=', 'in-doubt'), { occurs: C_CRASHES }],
      text: 'The coordinator crashed, and a prepared participant never learns the decision. It stays **in doubt** to the end of the run: it may neither commit nor abort, so x stays unavailable.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('Two transactions deadlock', {
      when: [DEADLOCK, { never: C_COMMITS }, { occurs: { kind: 'lockWaitsFor', nth: 2 } }],
      witness: { kind: 'lockWaitsFor', nth: 2 },
      figures: ['sequence', 'lock-table'],
      show: { cards: false },
      text: 'The transactions T1 and T2 each wait for a lock that the other holds. Later the participants time out and vote NO, so both abort.',
    }),
    ...recoveryOutcomes,
    outcome('One NO aborts the transaction', {
      when: [{ occurs: { kind: 'voted', where: { vote: 'no' } } }, { never: C_COMMITS }],
      witness: LAST_DECISION,
      text: 'A participant that cannot commit votes NO. C then decides to abort, so no update takes effect on any machine.',
    }),
    outcome('A reader skips phase 2', {
      when: [atLeast('readOnly', 1), { occurs: C_COMMITS }, AGREEMENT],
      witness: FORGOTTEN,
      highlight: ['READ-ONLY'],
      text: 'A participant that only read has nothing to commit or undo. It votes **read-only**, releases its lock and logs nothing.',
      lesson: 'commit-bill',
    }),
    outcome('One multicast asks every participant', {
      when: [is('transport', 'group'), { occurs: C_COMMITS }, { never: { kind: 'intervention' } }],
      witness: FORGOTTEN,
      highlight: ['PREPARE'],
      text: 'The participants form a **process group**, so one PREPARE reaches them all, and so does one COMMIT. C still needs a vote from each, so it must know who they are.',
      lesson: 'k-of-n-replies',
    }),
    outcome('The loss causes only a delay', {
      when: [
        { occurs: C_COMMITS },
        metricIs('participantState', '=', 'committed'),
        { never: { kind: 'crash' } },
      ],
      witness: { ...LAST_DECISION, after: { kind: 'lost', entity: 'C.coordinator*/SEND.*' } },
      text: 'C retransmits until it gets a reply. Meanwhile, a participant that has voted YES stays **in doubt** and keeps its lock.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'One log record decides for all',
    picture: { run: 'commit', from: BEGUN, at: FORGOTTEN, highlight: ['C: log COMMIT'] },
    onPhone: 'figures',
    text: 'Participants prepare and vote in phase 1, and one record in the coordinator’s log decides for all. The price is that a participant in doubt blocks while the coordinator is down.',
    today:
      'PostgreSQL can be a participant: after PREPARE TRANSACTION, it keeps its locks until it is told the decision.',
    omits:
      'The model has no group commit, and no operator resolves a blocked transaction by hand. Presumed abort needs no ACK for an ABORT, but here every request has a reply, which the diagram leaves out.',
    sources:
      'The protocol is two-phase commit with presumed abort, whose counts of messages and forced writes agree with QuickSilver’s (Haskin et al. 1988, Table I). The lesson’s coordinator calls the participants in parallel; by default it calls them one after another. The time of a forced write is a parameter, not a measurement.',
  },
  challenges,
}
