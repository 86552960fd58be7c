import {
  answer,
  atLeast,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const NOTHING = is('happens', 'nothing')
const CRASHES = is('happens', 'participant-crashes')
const DEADLOCK = is('happens', 'deadlock')
const UNDISTURBED = isNot('happens', 'deadlock')
const LOST = is('happens', 'vote-lost')
const ALL_YES = is('noVotes', 0)
const SOME_NO = atLeast('noVotes', 1)
const ALL_UPDATE = is('readOnly', 0)
const SOME_READ = atLeast('readOnly', 1)
const UNICAST = is('transport', 'unicast')
const GROUP = is('transport', 'group')
const P3_VOTES_YES = { kind: 'voted', entity: 'P3/T*', where: { vote: 'yes' } }
const C_COMMITS = { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } }
const C_CRASHES = { kind: 'crash', entity: 'C' }
const AGREEMENT = metricIs('decisionsDiffering', '=', 0)
/** Everything that decides when the votes are cast, because the questions crash a machine at a fixed time. */
const DEFAULT_RUN = {
  noVotes: 0,
  readOnly: 0,
  participants: 3,
  transport: 'unicast',
  fanOut: 'sequential',
  happens: 'nothing',
  forceMs: 15,
}

export const lesson: Lesson = {
  story: [
    step('problem', 'The atomic commit problem', {
      at: { ms: 0 },
      text: 'A transaction uses data on several machines, the **participants**. Either all of them commit or none does, even if a machine crashes.\n\n**Two-phase commit** (2PC) lets one machine, the **coordinator** C, decide for all.',
      highlight: ['C', 'P*'],
      look: ['C.coordinator'],
    }),
    step('waits', 'A transaction waits for a lock', {
      at: { kind: 'lockWaitsFor' },
      when: [DEADLOCK],
      text: 'Two transactions update x at the participants, in opposite orders. Each holds its **locks** until it ends. One now finds x locked by the other and waits.',
      highlight: ['P*'],
      look: ['C.client', 'C.other'],
    }),
    step('cycle', 'Distributed deadlock', {
      at: { kind: 'lockWaitsFor', nth: 2 },
      when: [DEADLOCK],
      text: 'Each transaction holds a lock that the other needs: a **deadlock**. The locks are on different machines, so no participant sees the cycle.',
      highlight: ['P*'],
      look: ['C.client', 'C.other'],
    }),
    step('broken', 'A timeout breaks the deadlock', {
      at: { kind: 'decided', entity: 'P1/T*', where: { decision: 'abort', source: 'itself' } },
      when: [DEADLOCK],
      text: 'A participant that has not voted may abort on its own. After a **timeout**, P1 aborts the transaction and releases its lock.',
      highlight: ['P1'],
      look: ['P1.participant'],
    }),
    step('all-or-none', 'The updates are tentative', {
      at: { kind: 'commitBegun' },
      when: [UNDISTURBED],
      text: 'The transaction has used the item x at each participant and holds a **lock** on it. Any update is still only in memory, where a crash would lose it.\n\nC must find out whether every participant can commit.',
      highlight: ['P*'],
      look: ['C.coordinator'],
    }),
    step('no', 'Phase 1: P1 votes NO', {
      at: { kind: 'voted', entity: 'P1/T*', where: { vote: 'no' } },
      when: [SOME_NO],
      text: 'C sends PREPARE to ask for a vote. P1 cannot commit, so it **aborts** and votes NO. One NO aborts the transaction everywhere.',
      highlight: ['P1', 'PREPARE'],
      look: ['P1.participant'],
    }),
    step('promise', 'Phase 1: voting', {
      at: { kind: 'logWritten', entity: 'P1/log' },
      when: [ALL_YES, ALL_UPDATE],
      text: 'C sends PREPARE to ask for a vote. P1 **forces** a PREPARED record to its log: it waits until the record is on disk.\n\nWith that record, P1 can commit even after a crash.',
      highlight: ['PREPARE', 'P1: Log'],
      look: ['P1.participant'],
    }),
    step('yes', 'A YES vote is binding', {
      at: { kind: 'sendClose', entity: 'C.coordinator*/send1' },
      when: [ALL_YES, ALL_UPDATE, NOTHING, UNICAST],
      text: 'P1 votes YES and gives up the right to decide alone.\n\nUntil it learns the decision it is **in doubt**: it keeps x locked and may neither commit nor abort.',
      highlight: ['YES', 'P1: in doubt'],
      look: ['P1.participant'],
    }),
    step('dark', 'P1 crashes after voting', {
      at: { kind: 'crash', entity: 'P1', where: { failure: 'power' } },
      when: [CRASHES, ALL_YES, ALL_UPDATE],
      text: 'P1 loses its memory, with its locks. The PREPARED record survives in its log. Its YES vote was already sent, so C carries on.',
      highlight: ['P1'],
      look: ['P1'],
    }),
    step('again', 'The vote is lost', {
      at: { kind: 'duplicate', entity: 'C.coordinator*/send1/SEND.2' },
      when: [LOST, ALL_YES, ALL_UPDATE, UNICAST],
      text: 'C times out and **retransmits** PREPARE. P1 recognises the duplicate and will repeat its cached reply instead of preparing again.',
      highlight: ['PREPARE*'],
      look: ['C.coordinator'],
      layer: 'packet',
    }),
    step('together', 'Participants prepare in parallel', {
      at: { kind: 'voted', entity: 'P2/T*', where: { vote: 'yes' } },
      when: [GROUP, NOTHING, ALL_YES, ALL_UPDATE],
      text: 'C sent PREPARE as one **multicast**, so the log writes overlap. A participant that votes YES is **in doubt**: it may no longer decide alone.',
      highlight: ['PREPARE', 'P*: Log'],
      look: ['P1.participant'],
    }),
    step('both-aborted', 'Both transactions abort', {
      at: { kind: 'decided', entity: 'C/T*', where: { decision: 'abort' }, nth: 2 },
      when: [DEADLOCK, ALL_YES, ALL_UPDATE],
      text: 'Each transaction timed out at some participant, which then voted NO. No update takes effect, and the clients may retry.',
      highlight: ['C'],
      look: ['C.coordinator'],
    }),
    step('instant', 'The commit point', {
      at: { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } },
      when: [ALL_YES, ALL_UPDATE, UNDISTURBED],
      text: 'Every participant voted YES, so the coordinator forces a COMMIT record to its log. From this **commit point** on, the transaction is committed, even if every machine crashes.\n\nSo far only C knows.',
      highlight: ['YES', 'C: Log', 'log COMMIT'],
      suggestions: [
        { label: 'Crash the coordinator now', action: 'crash', target: 'C' },
        { label: 'Drop the next COMMIT message', action: 'lose', target: 'C.coordinator*/SEND.1' },
      ],
      look: ['C.coordinator'],
    }),
    step('only-read', 'The read-only optimisation', {
      at: { kind: 'voted', where: { vote: 'readOnly' } },
      when: [SOME_READ, ALL_YES, UNDISTURBED],
      text: 'A participant that only read has nothing to commit or undo. It votes **read-only**, releases its lock, logs nothing and skips phase 2.',
      highlight: ['P*'],
      look: ['C.coordinator'],
    }),
    step('commits', 'No NO vote: C commits', {
      at: { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } },
      when: [SOME_READ, ALL_YES, UNDISTURBED],
      text: 'C forces a COMMIT record only if some participant has an update, because only such a participant can ask for the decision after a crash.',
      highlight: ['C'],
      look: ['C.coordinator'],
    }),
    step('aborted', 'Presumed abort', {
      at: { kind: 'decided', entity: 'C/T*', where: { decision: 'abort' } },
      when: [SOME_NO],
      text: 'C aborts and logs nothing. Asked later about a transaction that is not in its log, it answers ABORT. This rule is called **presumed abort**.',
      highlight: ['C'],
      look: ['C.coordinator'],
    }),
    step('told', 'Phase 2: the decision', {
      at: { kind: 'decided', entity: 'P1/T*', where: { decision: 'commit' } },
      when: [NOTHING, ALL_YES, ALL_UPDATE],
      text: 'C sends COMMIT. P1 logs the decision and releases its lock on x. It is no longer in doubt.',
      highlight: ['COMMIT', 'P1'],
      look: ['P1.participant'],
    }),
    step('forgotten', 'Every participant acknowledges', {
      at: { kind: 'forgotten', entity: 'C/T*' },
      when: [NOTHING, ALL_YES, ALL_UPDATE],
      text: 'After the last ACK nobody will ask for the decision again, so C may forget the transaction.\n\nThe commit cost {metric:messagesSent} messages and {metric:forcedWrites} forced log writes.',
      highlight: ['ACK'],
      look: ['C.coordinator'],
    }),
    step('found', 'P1 recovers from its log', {
      at: { kind: 'recovered', entity: 'P1/T*', where: { state: 'prepared' } },
      when: [CRASHES, ALL_YES, ALL_UPDATE],
      text: 'P1 reboots and finds PREPARED without a decision. It is still in doubt, so it locks x again and must get the decision from C.',
      highlight: ['P1: Log'],
      look: ['P1.participant#2'],
    }),
    step('participant-failure', 'What if a participant crashes?', {
      at: { kind: 'runEnd' },
      text: 'A crash erases memory, but the log survives.',
      highlight: ['P*: Log'],
      look: ['P1.participant'],
      ask: 'restart',
    }),
    step('end', 'What if the coordinator crashes?', {
      at: { kind: 'runEnd' },
      text: 'Only C sees all the votes.',
      highlight: ['C'],
      look: ['C.coordinator'],
      ask: 'blocking',
    }),
  ],
  predictions: [
    {
      id: 'restart',
      question:
        'All three vote YES. P3 then crashes, and reboots a second later. What does it do with the transaction?',
      overrides: DEFAULT_RUN,
      interventions: [
        { time: 120_000_000, action: 'crash', target: 'P3' },
        { time: 1_120_000_000, action: 'reboot', target: 'P3' },
      ],
      premise: [
        { occurs: { kind: 'crash', entity: 'P3', after: P3_VOTES_YES } },
        { occurs: C_COMMITS },
      ],
      reveal: {
        from: P3_VOTES_YES,
        to: { kind: 'decided', entity: 'P3/T*' },
        highlight: ['P3: in doubt', 'P3: DECISION?', 'P3: log COMMIT'],
      },
      metric: 'participantState',
      choices: [
        answer('It aborts: its log has no COMMIT record', '=', 'in-doubt-then-aborted'),
        answer('It gets the decision from C, then commits', '=', 'in-doubt-then-committed'),
        answer('Nothing: the crash erased the transaction', '=', 'nothing'),
      ],
      because:
        'P3 finds PREPARED in its log, so it is still in doubt and may not decide alone. It locks x again and learns from C that the transaction committed.',
    },
    {
      id: 'blocking',
      question:
        'All three participants vote YES. C crashes before it sends a decision, and stays down. What do the participants do?',
      overrides: DEFAULT_RUN,
      interventions: [{ time: 120_000_000, action: 'crash', target: 'C' }],
      premise: [{ occurs: { ...C_CRASHES, after: P3_VOTES_YES } }, { never: C_COMMITS }],
      reveal: { from: { kind: 'commitBegun' }, to: { ms: 700 }, highlight: ['C', 'P*: in doubt'] },
      metric: 'participantState',
      choices: [
        answer('They commit: all of them voted YES', '=', 'committed'),
        answer('They time out and abort', '=', 'aborted'),
        answer('They wait, and keep their locks', '=', 'in-doubt'),
      ],
      because:
        'Here C crashed before its COMMIT record reached the disk. The participants cannot know that, so either guess could contradict its log. Two-phase commit is a **blocking** protocol.',
    },
  ],
  invariants: ['one-decision', 'commit-after-prepared'],
  suggestions: [
    { label: 'Crash the coordinator now', action: 'crash', target: 'C' },
    { label: 'Make P1 vote NO', set: { noVotes: 1, readOnly: 0 } },
  ],
  outcomes: [
    outcome('The sites disagree', {
      when: [metricIs('decisionsDiffering', '>', 0)],
      text: 'Some sites commit and others abort. Two-phase commit is only as reliable as its logs, which belong on **stable storage**.',
      lesson: 'stable-storage',
    }),

    outcome('Two-phase commit blocks', {
      when: [metricIs('participantState', '=', 'in-doubt'), { occurs: C_CRASHES }],
      text: 'The coordinator crashed, and a prepared participant never learns the decision. It stays **in doubt** to the end of the run: it may neither commit nor abort, so x stays unavailable.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('A participant stays in doubt', {
      when: [metricIs('participantState', '=', 'in-doubt')],
      text: 'The decision never reaches a participant that has logged PREPARED. It cannot finish the transaction until it is running and can reach the coordinator.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('The transaction still commits', {
      when: [{ occurs: C_COMMITS }, AGREEMENT],
      text: 'C reaches the **commit point**, and no machine decides otherwise.',
    }),
    outcome('Nothing is committed', {
      when: [{ never: { kind: 'decided', where: { decision: 'commit' } } }],
      text: 'C never reaches the **commit point**, so no update takes effect on any machine. That is atomic too.',
    }),
  ],
  takeaway: {
    text: 'Participants prepare and vote in phase 1, and one record in the coordinator’s log decides for all. The price is that they block while the coordinator is down.',
    today:
      'XA transactions and PostgreSQL’s PREPARE TRANSACTION. Spanner replicates the coordinator so that one crash does not block it.',
    omits: 'Group commit, and operators resolving blocked transactions by hand.',
    next: 'coordinator-in-doubt',
  },
  challenges: [
    {
      id: 'block-everyone',
      goal: 'Block all participants with one crash.',
      hint: 'A participant that has voted YES may not decide alone.',
      budget: { faults: 1, actions: ['crash'] },
      metWhen: [
        { occurs: { kind: 'voted', where: { vote: 'yes' }, nth: 3 } },
        { never: { kind: 'decided', entity: 'P*' } },
      ],
    },
  ],
}
