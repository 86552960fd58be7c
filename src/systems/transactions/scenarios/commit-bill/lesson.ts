import type { Condition } from '../../../../document/document.ts'
import {
  answer,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { limitOutcomes } from '../shared.ts'

const COMMITS = is('outcome', 'commit')
const ALL_UPDATE = is('readOnlyPercent', 0)
const WRITE_AHEAD = is('logBeforePage', 'on')
const committing = (variant: string): Condition[] => [is('variant', variant), COMMITS, ALL_UPDATE]
const ONE_COMMIT = {
  outcome: 'commit',
  participants: 3,
  readOnlyPercent: 0,
  clients: 1,
  transactions: 1,
  groupCommitMs: 0,
  forceMs: 15,
  logBeforePage: 'on',
  fanOut: 'sequential',
}
const C_DECIDES = { kind: 'decided', entity: 'C/T*' }
const LAST_DECISION = { kind: 'decided', nth: -1 }

export const lesson: Lesson = {
  story: [
    step('problem', 'What does a commit cost?', {
      at: { ms: 0 },
      text: 'Two-phase commit costs messages and **forced** log writes, which wait for the disk. Here a message takes 10 ms and a force {switch:forceMs}.\n\nCheaper variants omit the messages and forces that recovery does not need.',
      highlight: ['C', 'P*'],
      look: ['C'],
    }),
    step('update', 'Write-ahead logging', {
      at: { kind: 'pageUpdated' },
      when: [ALL_UPDATE],
      text: 'P1 changes a page in memory and appends an UPDATE record with the old and the new value.\n\nThe record is **unforced** (dashed): it costs no disk write, and a crash would lose it.',
      highlight: ['P1: Log', 'P1: Page'],
    }),
    step('early-page', 'The page overtakes its log record', {
      at: { kind: 'pageFlushBegun' },
      when: [is('logBeforePage', 'off')],
      text: 'An uncommitted value goes to disk while its UPDATE record is still in memory. After a crash, nothing could undo it.',
      highlight: ['P1: Log', 'P1: Page'],
    }),
    step('collecting', 'Presumed commit pays first', {
      at: { kind: 'logWritten', entity: 'C/log' },
      when: [is('variant', 'presumed-commit')],
      text: 'A transaction that C has no record of will count as committed. So before the vote, C must force a COLLECTING record.',
      highlight: ['log COLLECTING'],
    }),
    step('prepare', 'The log goes first, then the page', {
      at: { kind: 'pageFlushBegun' },
      when: [WRITE_AHEAD, ALL_UPDATE],
      text: 'Forcing PREPARED takes the UPDATE record to disk too. Only now may the page follow, in the background: recovery can **undo** or **redo** it from the log.',
      highlight: ['log PREPARED', 'P1: Page'],
    }),
    step('read-only', 'Readers leave early', {
      at: { kind: 'voted', where: { vote: 'readOnly' } },
      when: [is('variant', 'read-only'), atLeast('readOnlyPercent', 50)],
      text: 'A participant that changed nothing votes **read-only**. It logs nothing and skips phase 2.',
      highlight: ['read-only'],
    }),
    step('precommit', 'Three-phase commit adds a round', {
      at: { kind: 'decided', entity: 'C/T*' },
      when: [...committing('three-phase')],
      text: 'Before it commits, C has the participants log PRECOMMIT. A **quorum** of them can then finish the transaction without C.',
      highlight: ['PRECOMMIT'],
    }),
    step('presumed-abort', 'Why wait for acknowledgements?', {
      at: { kind: 'forgotten' },
      when: [...committing('presumed-abort')],
      text: 'Under **presumed abort**, a transaction that C has no record of counts as aborted.\n\nSo C may forget a commit only when nobody can ask about it again: each participant must force COMMIT and send an ACK.',
      highlight: ['P*: log COMMIT', 'ACK'],
    }),
    step('delayed', 'Delayed commit', {
      at: { kind: 'forgotten' },
      when: [...committing('delayed-commit')],
      text: 'Participants release their locks without forcing COMMIT. Each sends its ACK later, once the record has reached the disk.',
      highlight: ['unforced COMMIT', 'ACK'],
    }),
    step('cheap-abort', 'Presumed abort makes aborts cheap', {
      at: { kind: 'forgotten' },
      when: [is('variant', 'presumed-abort'), is('outcome', 'abort')],
      text: 'C logs nothing, expects no ACK and forgets the transaction. A participant that misses ABORT gets the same answer by asking.',
      highlight: ['NO', 'C: Log'],
    }),
    step('ledger', 'The total cost', {
      at: { kind: 'runEnd' },
      text: 'This run took **{metric:messagesSent}** protocol messages and **{metric:forcedWrites}** forced records.\n\nMean transaction latency: {metric:criticalPathMs}. Mean time that a lock was held: {metric:lockHoldMs}.',
      highlight: ['Total'],
      figure: 'ledger',
    }),
    step('group', 'Group commit', {
      at: { kind: 'runEnd' },
      when: [atLeast('groupCommitMs', 1), atLeast('clients', 2)],
      text: 'A force waits briefly, so that concurrent transactions share one disk write. {metric:forcedWrites} forced records took **{metric:logDiskWrites}** disk writes.',
      highlight: ['Total'],
      figure: 'ledger',
    }),
    step('presume', 'Presumed commit', {
      at: { kind: 'runEnd' },
      text: 'Under **presumed commit**, a transaction that C has no record of counts as committed.',
      highlight: ['Total'],
      ask: 'presumed-commit',
      figure: 'ledger',
    }),
    step('delay', 'Can a participant skip a force?', {
      at: { kind: 'runEnd' },
      text: 'In Camelot’s **delayed commit**, the ACK waits until an unforced COMMIT record reaches the disk.',
      highlight: ['P1: Log'],
      ask: 'delayed-commit',
    }),
    step('end', 'Can an extra round avoid blocking?', {
      at: { kind: 'runEnd' },
      text: 'In **three-phase commit**, C sends PRECOMMIT between the last YES and COMMIT.',
      highlight: ['C'],
      ask: 'three-phase',
    }),
  ],
  predictions: [
    {
      id: 'presumed-commit',
      question:
        'With three participants, presumed abort needs 12 messages to commit. Which of them can presumed commit drop?',
      overrides: { ...ONE_COMMIT, variant: 'presumed-commit' },
      premise: [metricIs('participantState', '=', 'committed'), metricIs('forcedWrites', '=', 5)],
      reveal: {
        from: { kind: 'commitBegun' },
        to: LAST_DECISION,
        figure: 'sequence',
        highlight: ['log COLLECTING', 'unforced COMMIT'],
      },
      metric: 'messagesSent',
      choices: [
        answer('None', '=', 12),
        answer('The three ACKs', '=', 9),
        answer('The ACKs and the COMMITs', '=', 6),
      ],
      because:
        'C may forget a commit at once, so participants neither force nor acknowledge it: 5 forces instead of 7. One of the 5 is new. Without COLLECTING, a crash of C during the vote would read as a commit.',
    },
    {
      id: 'delayed-commit',
      question:
        'P1 commits, then crashes and loses its unforced COMMIT record. What happens when it reboots?',
      overrides: { ...ONE_COMMIT, variant: 'delayed-commit' },
      interventions: [
        { time: 950e6, action: 'crash', target: 'P1' },
        { time: 1100e6, action: 'reboot', target: 'P1' },
      ],
      premise: [
        { occurs: { kind: 'crash', after: { kind: 'decided', entity: 'P1/T*' } } },
        { occurs: { kind: 'recovered', where: { state: 'prepared' } } },
      ],
      reveal: {
        from: C_DECIDES,
        to: LAST_DECISION,
        highlight: ['P1: unforced COMMIT', 'DECISION?', 'COMMITTED'],
      },
      metric: 'participantState',
      choices: [
        answer('It asks C and is told to abort', '=', 'in-doubt-then-aborted'),
        answer('It asks C and commits again', '=', 'in-doubt-then-committed'),
        answer('It knows from its own log that it committed', '=', 'committed'),
      ],
      because:
        'P1 finds only PREPARED and is in doubt again. It had not sent its ACK, so C still remembers the commit.',
    },
    {
      id: 'three-phase',
      question:
        'P1 has logged PRECOMMIT when C crashes permanently. The participants can reach each other. What do they do?',
      overrides: { ...ONE_COMMIT, variant: 'three-phase' },
      interventions: [{ time: 925e6, action: 'crash', target: 'C' }],
      premise: [
        {
          occurs: {
            kind: 'crash',
            after: { kind: 'recordOf', entity: 'P1/T*', where: { recordType: 'precommit' } },
          },
        },
        { never: C_DECIDES },
      ],
      reveal: {
        from: { kind: 'crash' },
        to: LAST_DECISION,
        highlight: ['P1: PRECOMMIT', 'P*: log COMMIT'],
      },
      metric: 'participantState',
      choices: [
        answer('They block', '=', 'in-doubt'),
        answer('They abort', '=', 'aborted'),
        answer('They commit without C', '=', 'committed'),
      ],
      because:
        'One PRECOMMIT proves that all voted YES. P1 takes over, spreads it to a majority and commits. The price is an extra round in every commit, and a partitioned minority still blocks.',
    },
  ],
  invariants: ['log-before-page', 'one-decision'],
  suggestions: [
    { label: 'Crash and reboot P1 now', action: 'crash', target: 'P1', restartMs: 200 },
    {
      label: 'Try group commit with eight clients',
      set: { clients: 8, groupCommitMs: 5, participants: 1, forceMs: 30 },
    },
    { label: 'Abort instead', set: { outcome: 'abort' }, when: [is('outcome', 'commit')] },
  ],
  outcomes: [
    ...limitOutcomes('coordinator-in-doubt'),
    outcome('A participant stays in doubt', {
      when: [metricIs('participantState', '=', 'in-doubt')],
      text: 'A participant has logged PREPARED but has no decision at the end of the run. It can finish only when it is running and can ask for the decision.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('A transaction still commits', {
      when: [{ occurs: { kind: 'decided', where: { decision: 'commit' } } }],
      text: 'With this fault the run takes {metric:messagesSent} protocol messages and {metric:forcedWrites} forced records.',
    }),
    outcome('Nothing is committed', {
      when: [],
      text: 'No site commits a transaction. The run takes {metric:messagesSent} protocol messages and {metric:forcedWrites} forced records.',
    }),
  ],
  takeaway: {
    text: 'The presumed outcome needs no acknowledgement, and a record that recovery can ask for again needs no force. Avoiding blocking costs an extra round.',
    today: 'XA uses presumed abort and read-only votes. PostgreSQL and MySQL use group commit.',
    omits: 'Piggybacked ACKs and checkpoints. Camelot’s timings are recalled.',
    next: 'sweep-after-crash',
  },
}
