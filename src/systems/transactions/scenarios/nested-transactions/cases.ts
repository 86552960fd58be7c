import {
  anyFaultOf,
  crashOf,
  decides,
  every,
  isolationOf,
  lossOf,
  receives,
  restartOf,
  sends,
  silenceOf,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import type {
  CaseCondition,
  WhatIf,
  WrittenCase,
} from '../../../../scenario/document/schema/case-schema.ts'

const TO_THE_END = { to: { kind: 'forgotten' } }
const SERVERS = ['A', 'B', 'C', 'D']
/** If the child at hotel B fails, its parent can try hotel C. These have no such alternative. */
const LAST_RESORTS = ['A', 'C', 'D']
const trip = (result: string): CaseCondition => every('W: trip', { result })
const BOOKED = trip('booked in one attempt')
const BOOKED_LATER = trip('booked in 2 attempts')
const NOT_BOOKED = trip('not booked')
const NO_ALTERNATIVE = decides('W gives up T1*')
const VOTE_MISSING = decides('W aborts, because a commit needs*')
const NOBODY_VOTES = { never: { kind: 'voted' } }
/** A server's first OK answers BOOK, and its second SUBCOMMIT. */
const BOOKS = sends('OK')
const CHILD_COMMITS = sends('OK', 2)
/** The first write of a server is its PREPARED record, and that of W the COMMIT record. */
const FIRST_FORCED = writes('disk')
const COMMIT_FORCED = writes('disk', 2)

const WHILE_A_CHILD_RUNS: WrittenCase[] = [
  {
    id: 'nothing-to-lose',
    situation: 'A server, before it answers BOOK',
    label: 'booked',
    effect: 'succeeds',
    title: 'The trip is booked',
    text: '{machine} has confirmed no booking yet, so the restart erases nothing that a child relies on. If the restart loses a BOOK, W resends it.',
    domains: [restartOf(SERVERS, { before: BOOKS })],
    when: [BOOKED],
  },
  {
    id: 'child-aborts',
    situation: 'Hotel B, before its child commits',
    label: 'another hotel',
    effect: 'succeeds',
    title: 'Only the child at hotel B aborts',
    text: 'A **subtransaction** can abort alone. Its parent, T1, keeps the seat at A, and starts another child at hotel C. The trip commits without B.',
    domains: [
      silenceOf('B', { before: CHILD_COMMITS }),
      restartOf('B', { after: BOOKS, before: CHILD_COMMITS }),
    ],
    when: [BOOKED, decides('W aborts the child T1.2*')],
    until: { kind: 'tentativeWrite', entity: 'C.server' },
  },
  {
    id: 'no-alternative',
    situation: 'A server other than B, before its child commits',
    label: 'not booked',
    effect: 'fails',
    title: 'The parent has no alternative, and aborts',
    text: 'W can survive a failed child only by trying something else, and no server is left that could replace {machine}. So T1 aborts, which undoes all its children, even committed ones.',
    domains: [silenceOf(LAST_RESORTS, { before: CHILD_COMMITS })],
    when: [NOT_BOOKED, NO_ALTERNATIVE],
  },
  {
    id: 'booking-erased',
    situation: 'A, C or D, once booked, before its child commits',
    label: 'starts again',
    effect: 'fails',
    title: 'T1 aborts, and a new transaction books the trip',
    text: 'The restart erases the tentative booking, so the child cannot commit. No server is left that could replace {machine}, so T1 aborts too. W later starts the whole trip again.',
    domains: [restartOf(LAST_RESORTS, { after: BOOKS, before: CHILD_COMMITS })],
    when: [BOOKED_LATER, NO_ALTERNATIVE],
  },
]

const AFTER_A_CHILD_COMMITS: WrittenCase[] = [
  {
    id: 'vote-missing',
    situation: 'A server, between its child’s commit and YES',
    label: 'T1 aborts',
    effect: 'fails',
    title: 'The whole of T1 aborts',
    text: 'A committed child’s booking belongs to its parent, and can no longer be undone alone. T1 needs a YES from {machine}, and none comes. So T1 aborts, with all its children.',
    domains: [
      crashOf(SERVERS, { after: CHILD_COMMITS, before: sends('YES') }),
      isolationOf(SERVERS, { after: CHILD_COMMITS, before: receives('PREPARE') }),
    ],
    when: [VOTE_MISSING],
  },
  {
    id: 'votes-no',
    situation: 'A server whose committed child is not yet logged',
    label: 'starts again',
    effect: 'fails',
    title: '{machine} votes NO, and the trip starts again',
    text: 'A child commits only **provisionally**, and logs nothing. The restart erases the booking, so {machine} votes NO, and the whole of T1 aborts. A new transaction later books the trip.',
    domains: [restartOf(SERVERS, { after: CHILD_COMMITS, before: FIRST_FORCED })],
    when: [BOOKED_LATER, decides('{machine} votes NO*')],
  },
  {
    id: 'vote-cut-off',
    situation: 'A server, after PREPARE, so that its YES is lost',
    label: 'stays in doubt',
    effect: 'blocks',
    title: 'T1 aborts, and {machine} stays in doubt',
    text: '{machine} votes YES, but the vote does not reach W, which aborts T1. {machine} cannot know that, so it keeps its booking locked until the partition heals.',
    domains: [isolationOf(SERVERS, { after: receives('PREPARE'), before: sends('YES') })],
    when: [VOTE_MISSING, { never: { kind: 'decided', entity: '{machine}/T*' } }],
    highlight: ['{machine}: in doubt'],
  },
  {
    id: 'others-commit',
    situation: 'A server, between its YES and the decision',
    label: 'stays in doubt',
    effect: 'harms',
    title: 'T1 commits, but {machine} stays in doubt',
    text: 'YES is a promise, so the top level commits without hearing from {machine} again. The booking is safe in {machine}’s log, but stays **in doubt** until {machine} learns the decision from W.',
    domains: [
      crashOf(SERVERS, { after: sends('YES'), before: COMMIT_FORCED }),
      isolationOf(SERVERS, { after: sends('YES'), before: receives('COMMIT') }),
    ],
    when: [trip('{machine} to commit')],
    highlight: ['{machine}: Log'],
  },
  {
    id: 'recovers',
    situation: 'A server, once PREPARED is on its disk',
    label: 'booked',
    effect: 'succeeds',
    title: '{machine} recovers the booking from its log',
    text: 'A child’s commit logs nothing, but the top level’s **two-phase commit** has now put the booking in {machine}’s log. The restart cannot erase it, and the trip commits.',
    domains: [restartOf(SERVERS, { after: FIRST_FORCED })],
    when: [BOOKED],
    highlight: ['{machine}: Log'],
  },
  {
    id: 'has-decision',
    situation: 'A server, once it has the decision',
    label: 'booked',
    effect: 'succeeds',
    title: 'The trip is booked',
    text: 'The top level has committed, and {machine} logs COMMIT, so its booking is **durable**. A missing ACK cannot change the outcome.',
    domains: [
      crashOf(SERVERS, { after: COMMIT_FORCED }),
      isolationOf(SERVERS, { after: receives('COMMIT') }),
    ],
    when: [BOOKED],
  },
]

const OF_THE_CLIENT: WrittenCase[] = [
  {
    id: 'never-begins',
    situation: 'W, before the first BOOK',
    label: 'never begins',
    effect: 'fails',
    title: 'The trip never begins',
    text: 'No server has heard of the trip, so nothing is booked or locked, and there is nothing to undo.',
    domains: [anyFaultOf('W', { before: sends('BOOK') })],
    when: [{ never: { kind: 'tentativeWrite' } }],
  },
  {
    id: 'orphans',
    situation: 'W, between the first BOOK and PREPARE',
    label: 'not booked',
    effect: 'fails',
    title: 'The servers abort the orphans',
    text: 'Subtransactions that have lost their parent are **orphans**. A server that has not voted aborts them after a timeout. That undoes even a committed child, since only the top level’s commit is final.',
    domains: [anyFaultOf('W', { after: sends('BOOK'), before: sends('PREPARE') })],
    when: [NOT_BOOKED, NOBODY_VOTES, decides('A aborts alone*')],
  },
  {
    id: 'blocks',
    situation: 'W, between PREPARE and the last COMMIT',
    label: 'blocks',
    effect: 'harms',
    title: 'A server in doubt is blocked',
    text: 'The top level runs an ordinary **two-phase commit**, and nesting does not help there. A server that has voted YES and lacks the decision keeps its booking locked until W answers.',
    domains: [silenceOf('W', { after: sends('PREPARE'), before: sends('COMMIT', -1) })],
    when: [decides('* asks for the decision*')],
    highlight: ['in doubt'],
  },
  {
    id: 'client-done',
    situation: 'W, after the last COMMIT',
    label: 'booked',
    effect: 'succeeds',
    title: 'The trip is booked',
    text: 'Every server that has a booking receives COMMIT and logs it, so the children’s commits are now final. No server needs W any more.',
    domains: [silenceOf('W', { after: sends('COMMIT', -1) })],
    when: [BOOKED],
  },
  {
    id: 'presumed-abort',
    situation: 'W, after PREPARE, before COMMIT is on its disk',
    label: 'not booked',
    effect: 'fails',
    title: 'T1 aborts, although its children have committed',
    text: 'Only the top level’s COMMIT record makes the trip final. W restarts without one, so it answers ABORTED to a server that asks, and every booking is undone.',
    domains: [restartOf('W', { after: sends('PREPARE'), before: FIRST_FORCED })],
    when: [NOT_BOOKED, decides('W presumes abort*')],
  },
  {
    id: 'commit-resent',
    situation: 'W, once COMMIT is on its disk',
    label: 'booked',
    effect: 'succeeds',
    title: 'W finishes the commit from its log',
    text: 'The top level’s COMMIT record commits the whole tree at once. W finds it after the restart, and sends COMMIT to every server that has a booking.',
    domains: [restartOf('W', { after: FIRST_FORCED })],
    when: [BOOKED, decides('W sends COMMIT, because its log*')],
  },
]

export const whatIf: WhatIf = {
  rounds: [TO_THE_END, { run: 'smooth' }, { run: 'nested', ...TO_THE_END }],
  cases: [
    ...WHILE_A_CHILD_RUNS,
    ...AFTER_A_CHILD_COMMITS,
    ...OF_THE_CLIENT,
    lostRequest(lossOf(['BOOK', 'SUBCOMMIT', 'PREPARE', 'COMMIT'])),
    lostReply(lossOf(['OK', 'YES', 'ACK'])),
  ],
}
