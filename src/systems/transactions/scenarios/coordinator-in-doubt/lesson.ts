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
import { limitOutcomes } from '../shared.ts'

const CRASH = is('fault', 'crash')
const FAILS = isNot('crashPoint', 'never')
const ALL_VOTED = isNot('crashPoint', 'first-vote')
const COOPERATIVE = is('participant', 'cooperative')
/** Long enough for the participants to ask, and for B to arrive. */
const LONG = atLeast('rebootMs', 2000)
const BLOCKED = [FAILS, ALL_VOTED, LONG, is('participant', 'patient')]
const OUTAGE = { fault: 'crash', rebootMs: 5000, impatienceMs: 1000 }
const C_CRASHES = { kind: 'crash', entity: 'C' }

export const lesson: Lesson = {
  story: [
    step('problem', 'The blocking problem', {
      at: { ms: 0 },
      text: 'In **two-phase commit**, only the coordinator C decides. If C fails at the wrong moment, participants that are working perfectly can do nothing but wait.',
      highlight: ['C'],
      look: ['C'],
    }),
    step('promised', 'A YES vote starts the uncertainty period', {
      at: { kind: 'sendClose', entity: 'C.coordinator*/send1' },
      text: 'P1 has logged PREPARED and voted YES. It is now **in doubt**: it keeps x locked and may neither commit nor abort on its own.',
      highlight: ['YES', 'P1: in doubt'],
      look: ['P1.participant'],
    }),
    step('dark-early', 'C crashes after the first vote', {
      at: { kind: 'crash', entity: 'C' },
      when: [CRASH, is('crashPoint', 'first-vote'), is('fanOut', 'sequential')],
      text: 'Only P1 is in doubt. A participant that has not voted may still abort on its own.',
      highlight: ['C', 'P1: in doubt'],
    }),
    step('dark-parallel', 'C crashes after the first vote arrives', {
      at: { kind: 'crash', entity: 'C' },
      when: [CRASH, is('crashPoint', 'first-vote'), is('fanOut', 'parallel')],
      text: 'C sent PREPARE to all three at once, so all are in doubt, although C has counted only one vote.',
      highlight: ['C', 'P*: in doubt'],
    }),
    step('dark', 'C crashes before the commit point', {
      at: { kind: 'crash', entity: 'C' },
      when: [CRASH, is('crashPoint', 'after-votes')],
      text: 'All three voted YES, but C crashes before its COMMIT record reaches the disk.\n\nThe participants cannot see C’s log. For all they know, the transaction has committed.',
      highlight: ['C', 'P*: in doubt'],
    }),
    step('dark-safe', 'C crashes after the commit point', {
      at: { kind: 'crash', entity: 'C' },
      when: [CRASH, is('crashPoint', 'after-force')],
      text: 'The COMMIT record is in C’s log, so the transaction is committed. No participant knows.',
      highlight: ['C: Log', 'P*: in doubt'],
    }),
    step('dark-one', 'C crashes during phase 2', {
      at: { kind: 'crash', entity: 'C' },
      when: [CRASH, is('crashPoint', 'after-one-decision')],
      text: 'COMMIT has been sent to P1 only. P2 and P3 stay in doubt.',
      highlight: ['C', 'COMMIT'],
    }),
    step('cut', 'A partition isolates C', {
      at: { kind: 'cableCut' },
      when: [FAILS, is('fault', 'partition')],
      text: 'C keeps running, but the participants cannot tell a **network partition** from a crash.',
      highlight: ['C', 'partition'],
    }),
    step('queue', 'The blocking spreads', {
      at: { kind: 'change:lockWaiters', where: { after: 2 } },
      when: [...BLOCKED],
      text: 'Clients A and B want to read x at P2. P2 is up and idle, but the in-doubt transaction holds the lock, so both are **blocked** too.',
      highlight: ['READ', 'P2: Waiting'],
      look: ['P2.participant'],
    }),
    step('silence', 'A timeout does not help', {
      at: { kind: 'inquired', entity: 'P3/T*', nth: 2 },
      when: [...BLOCKED],
      text: 'The participants that are in doubt ask C for the decision and get no reply. Either guess could contradict C’s log, so they keep asking.',
      highlight: ['DECISION?', 'P*: in doubt'],
    }),
    step('others', 'Cooperative termination', {
      at: { kind: 'inquired', entity: 'P2/T*', where: { recipient: 'P*' } },
      when: [FAILS, COOPERATIVE, LONG, ALL_VOTED],
      text: 'C does not reply, so P2 asks the other participants. One that knows the decision is enough. If **all are in doubt**, they still block.',
      highlight: ['P2'],
    }),
    step('freed', 'A peer knows the decision', {
      at: { kind: 'decided', where: { source: 'participant' } },
      when: [COOPERATIVE, LONG, is('crashPoint', 'after-one-decision')],
      text: 'P1 had received COMMIT and passes it on, while C is still unreachable.',
      highlight: ['COMMITTED'],
    }),
    step('enough', 'P3 aborts unilaterally', {
      at: { kind: 'decided', entity: 'P3/T*', where: { source: 'impatience' } },
      when: [FAILS, ALL_VOTED, LONG, is('participant', 'impatient')],
      text: 'P3 times out, aborts and releases x. It no longer blocks, but C may have decided to commit.',
      highlight: ['unilateral abort'],
    }),
    step('back', 'C’s log ends the wait', {
      at: { kind: 'lockGranted', nth: 2 },
      when: [...BLOCKED],
      text: 'C is reachable again and answers from its log: commit if it holds a COMMIT record, otherwise abort (**presumed abort**).\n\nP2 releases x. The clients waited up to {metric:lockWaitMs}.',
      highlight: ['C', 'P2'],
    }),
    step('timeout', 'Why not just give up?', {
      at: { kind: 'runEnd' },
      text: 'Aborting after a timeout would free the locks.',
      highlight: ['P*'],
      ask: 'unilateral',
    }),
    step('end', 'Can the participants help each other?', {
      at: { kind: 'runEnd' },
      text: 'In **cooperative termination** they also ask their peers.',
      highlight: ['P*'],
      ask: 'held',
    }),
  ],
  predictions: [
    {
      id: 'unilateral',
      question:
        'C sends COMMIT to P1 and crashes. Participants abort if they hear nothing for a second. Do all sites agree?',
      overrides: { ...OUTAGE, crashPoint: 'after-one-decision', participant: 'impatient' },
      premise: [
        {
          occurs: {
            ...C_CRASHES,
            after: { kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } },
          },
        },
      ],
      reveal: {
        from: C_CRASHES,
        to: { ms: 1200 },
        highlight: ['unilateral abort', 'P1: committed'],
      },
      metric: 'decisionsDiffering',
      choices: [
        answer('Yes: all reach the same decision', '=', 0),
        answer('No: some commit and some abort', '>', 0),
      ],
      because:
        'P1 commits while P2 and P3 abort. A unilateral decision avoids blocking by giving up **atomicity**.',
    },
    {
      id: 'held',
      question:
        'All three vote YES. C crashes before sending a decision and is down for 5 s. The participants ask each other. How long are they in doubt?',
      overrides: { ...OUTAGE, crashPoint: 'after-votes', participant: 'cooperative' },
      premise: [
        { occurs: { ...C_CRASHES, after: { kind: 'voted', entity: 'P3/T*' } } },
        { occurs: { kind: 'inquired', where: { recipient: 'P*' } } },
      ],
      reveal: { from: C_CRASHES, to: { ms: 1500 }, highlight: ['UNDECIDED'] },
      metric: 'inDoubtMs',
      choices: [
        answer('About a second, until they have compared votes', '<', 5000),
        answer('Until C is back', '>=', 5000),
      ],
      because:
        'Every peer answers UNDECIDED. Three YES votes do not reveal whether C logged COMMIT. Cooperation helps only if a peer knows the decision or has not voted.',
    },
  ],
  invariants: ['one-decision', 'in-doubt-holds-locks', 'transactions-terminate'],
  suggestions: [
    { label: 'Crash and reboot P2 now', action: 'crash', target: 'P2', restartMs: 500 },
    {
      label: 'Let a peer know the decision',
      set: { participant: 'cooperative', crashPoint: 'after-one-decision' },
    },
    { label: 'Partition C instead', set: { fault: 'partition' }, when: [is('fault', 'crash')] },
  ],
  outcomes: [
    outcome('The sites disagree', {
      when: [metricIs('decisionsDiffering', '>', 0)],
      text: 'Some sites commit and others abort. Agreement needs participants that wait, and logs that survive.',
    }),
    ...limitOutcomes(),
    outcome('The transaction commits', {
      when: [metricIs('decisionState', '=', 'committed')],
      text: 'C reaches the commit point, and no site decides otherwise. The longest time in doubt is {metric:inDoubtMs}.',
    }),
    outcome('Nothing is committed', {
      when: [{ never: { kind: 'decided', where: { decision: 'commit' } } }],
      text: 'C never announces a commit, so no update takes effect. The longest time in doubt is {metric:inDoubtMs}.',
    }),
  ],
  takeaway: {
    text: 'A participant that has voted YES must wait for the decision, holding its locks. Two-phase commit keeps agreement at the cost of availability.',
    today:
      'XA lets an operator force a “heuristic” decision. Spanner replicates the coordinator with Paxos.',
    omits: 'Operators, and electing a new coordinator.',
    next: 'nested-transactions',
  },
}
