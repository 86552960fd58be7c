import {
  anyFaultOf,
  begins,
  crashOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  restartOf,
  sends,
  silenceOf,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf, WrittenCase } from '../../../../scenario/document/schema/case-schema.ts'

const NOTHING_ELSE_FAILS = is('failure', 'none')
const W_HAS_CRASHED = is('failure', 'crash')
const ABORTS = every('W: transaction', { state: 'failed', result: 'aborted' })
const COMMITS = every('W: transaction', { state: 'done', result: 'committed' })
const NOBODY_VOTES_YES = { never: { kind: 'voted', where: { vote: 'yes' } } }
const R1_FREES = { kind: 'resourceReleased', entity: 'R1*' }
const LAST_OK = sends('OK', -1)
/** The first write of B and R1 is the PREPARED record, and that of W is the COMMIT record. */
const FIRST_FORCED = writes('disk')
const COMMIT_FORCED = writes('disk', 2)

const DURING_THE_CLEAN_UP: WrittenCase[] = [
  {
    id: 'owner-returns',
    situation: 'W, while it is down',
    label: 'all freed',
    effect: 'succeeds',
    title: 'The resources are freed although W is back',
    text: 'The crash has ended the program, and W’s log has no COMMIT for T1. W therefore answers a PROBE by saying that it does not know T1. The managers abort T1, and free its resources.',
    domains: [restartOf('W', { after: begins('crashed') })],
    when: [
      W_HAS_CRASHED,
      ABORTS,
      decides('A aborts and cleans up, because its coordinator W no longer*'),
    ],
  },
  {
    id: 'needs-no-message',
    situation: 'W or A, after W’s crash',
    label: 'no change',
    effect: 'succeeds',
    title: 'The clean-up needs no message from W',
    text: 'W is already silent, and a manager cannot tell a partition from a crash. A and B abort when their PROBEs go unanswered, and all resources are freed as before.',
    domains: [isolationOf(['W', 'A'])],
    when: [W_HAS_CRASHED, ABORTS],
  },
  {
    id: 'leaf-crashes',
    situation: 'A or R1, after W’s crash',
    label: 'all freed',
    effect: 'succeeds',
    title: 'Nothing of T1 survives at {machine}',
    text: '{machine} has logged nothing for T1, so its crash erases whatever it still holds. It has no child in the tree, so no other manager depends on it to clean up.',
    domains: [erasureOf(['A', 'R1'])],
    when: [W_HAS_CRASHED, ABORTS],
  },
  {
    id: 'child-probes',
    situation: 'B, before its ABORT',
    label: 'all freed',
    effect: 'succeeds',
    title: 'R1 cleans up without an ABORT',
    text: 'Every manager probes its own parent, so the clean-up does not depend on ABORT. R1 has not voted. When its PROBE finds that B is silent or has forgotten T1, it aborts alone.',
    domains: [anyFaultOf('B', { before: sends('ABORT') })],
    when: [W_HAS_CRASHED, ABORTS, decides('R1 aborts and cleans up*')],
    until: R1_FREES,
  },
  {
    id: 'child-cut-off',
    situation: 'R1, before ABORT arrives',
    label: 'all freed',
    effect: 'succeeds',
    title: 'R1 cleans up without an ABORT',
    text: 'ABORT cannot reach R1, but R1’s own PROBE to B goes unanswered too. R1 has not voted, so it may abort alone and free its update.',
    domains: [isolationOf('R1', { before: receives('ABORT') })],
    when: [W_HAS_CRASHED, ABORTS, decides('R1 aborts and cleans up*')],
    until: R1_FREES,
  },
  {
    id: 'abort-delivered',
    situation: 'B or R1, once ABORT gets through',
    label: 'all freed',
    effect: 'succeeds',
    title: 'The clean-up is already under way everywhere',
    text: 'B has freed its resources, and its ABORT reaches R1, which frees the last one. The clean-up does not depend on R1’s ACK.',
    domains: [
      anyFaultOf('B', { after: sends('ABORT') }),
      isolationOf('R1', { after: receives('ABORT') }),
    ],
    when: [
      W_HAS_CRASHED,
      ABORTS,
      neverDecides('R1 aborts and cleans up, because its coordinator*'),
    ],
  },
]

const OF_THE_OWNER: WrittenCase[] = [
  {
    id: 'never-begins',
    situation: 'W, before its first request',
    label: 'never begins',
    effect: 'fails',
    title: 'There is nothing to clean up',
    text: 'The program ends before it has asked for anything, so no server holds a resource for it.',
    domains: [erasureOf('W', { before: sends('WINDOW*') })],
    when: [NOTHING_ELSE_FAILS, { never: { kind: 'resourceHeld' } }],
  },
  {
    id: 'owner-silent',
    situation: 'W, while T1 holds resources, before PREPARE',
    label: 'aborts, all freed',
    effect: 'fails',
    title: 'The managers abort T1, and free its resources',
    text: 'A PROBE to W gets no answer. Nobody has voted, so a manager may **abort** alone. Every resource bears the transaction id, so the servers know what to free.',
    domains: [
      crashOf('W', { after: sends('WINDOW*'), before: sends('PREPARE') }),
      isolationOf('W', { after: receives('OK', -1), before: sends('PREPARE') }),
    ],
    when: [NOTHING_ELSE_FAILS, ABORTS, NOBODY_VOTES_YES],
  },
  {
    id: 'owner-blocks',
    situation: 'W, between PREPARE and END',
    label: 'blocks',
    effect: 'harms',
    title: 'A YES vote blocks the clean-up',
    text: 'B and R1 vote YES, so they may not abort alone, and keep their updates until W answers. A has only **volatile** state and has promised nothing, so it frees its resources.',
    domains: [silenceOf('W', { after: sends('PREPARE'), before: sends('END') })],
    when: [every('W: transaction', { state: 'waiting', result: 'the release of 2 resources*' })],
    highlight: ['in doubt'],
  },
  {
    id: 'owner-after-end',
    situation: 'W, after its END to B',
    label: 'commits',
    effect: 'succeeds',
    title: 'T1 commits, and all resources are freed',
    text: 'B has the decision, and passes it to R1. A has only **volatile** resources, which it frees whatever the outcome. If END does not reach A, it frees them when its PROBE goes unanswered.',
    domains: [silenceOf('W', { after: sends('END') })],
    when: [COMMITS],
  },
  {
    id: 'owner-forgets',
    situation: 'W, during T1, before COMMIT is on its disk',
    label: 'aborts, all freed',
    effect: 'fails',
    title: 'T1 aborts, and its resources are freed',
    text: 'The crash ends the program, and W restarts without a COMMIT record. A manager that asks learns that W no longer knows T1. It aborts, and frees every resource that bears T1’s id.',
    domains: [restartOf('W', { after: sends('WINDOW*'), before: FIRST_FORCED })],
    when: [NOTHING_ELSE_FAILS, ABORTS],
  },
]

const OF_THE_SERVERS: WrittenCase[] = [
  {
    id: 'nothing-to-lose',
    situation: 'A server, before its first OK',
    label: 'commits',
    effect: 'succeeds',
    title: 'T1 commits',
    text: '{machine} has handed out nothing yet, so the restart erases nothing that the program relies on. If the restart loses a request, its sender resends it.',
    domains: [restartOf(['A', 'B', 'R1'], { before: sends('OK') })],
    when: [COMMITS],
  },
  {
    id: 'request-unanswered',
    situation: 'Any machine, before T1 has all its resources',
    label: 'aborts, all freed',
    effect: 'fails',
    title: 'The program fails, and nothing leaks',
    text: 'A request gets no answer, so the program cannot go on, and W **aborts** T1. The program need not give anything back: the managers free every resource that bears T1’s id.',
    domains: [
      isolationOf('W', { before: receives('OK', -1) }),
      silenceOf(['A', 'B', 'R1'], { before: LAST_OK }),
    ],
    when: [
      NOTHING_ELSE_FAILS,
      ABORTS,
      decides('W aborts and cleans up, because its program cannot*'),
    ],
  },
  {
    id: 'vote-missing',
    situation: 'A server with resources, before it can vote',
    label: 'aborts, all freed',
    effect: 'fails',
    title: 'T1 aborts, and its resources are freed',
    text: 'T1 can commit only if every manager in the tree votes for it. {machine} is silent or has lost its part of T1, so that vote is missing. The abort frees the resources on all other machines.',
    domains: [
      silenceOf('A', { after: LAST_OK, before: sends('VOLATILE') }),
      restartOf('A', { after: sends('OK'), before: sends('VOLATILE') }),
      silenceOf('B', { after: LAST_OK, before: sends('PREPARE') }),
      restartOf(['B', 'R1'], { after: sends('OK'), before: FIRST_FORCED }),
      crashOf('R1', { after: LAST_OK, before: begins('in doubt') }),
      isolationOf('R1', { after: LAST_OK, before: receives('PREPARE') }),
    ],
    when: [NOTHING_ELSE_FAILS, ABORTS],
  },
  {
    id: 'volatile-done',
    situation: 'A, after VOLATILE',
    label: 'commits',
    effect: 'succeeds',
    title: 'T1 commits without A',
    text: 'A has only **volatile** state, so it has nothing to make durable and is never in doubt. Its window and lock are freed in any case: by END, by an unanswered PROBE, or by the crash itself.',
    domains: [anyFaultOf('A', { after: sends('VOLATILE') })],
    when: [COMMITS],
  },
  {
    id: 'subtree-blocks',
    situation: 'B or R1, while R1 awaits the decision',
    label: 'R1 blocks',
    effect: 'harms',
    title: 'R1 stays in doubt',
    text: 'R1 has PREPARED in its log, so it may not decide alone. It learns the outcome only from its parent, B. Its update can be neither applied nor discarded until the two can talk again.',
    domains: [
      silenceOf('B', { after: sends('PREPARE'), before: sends('END') }),
      isolationOf('R1', { after: receives('PREPARE'), before: receives('END') }),
      crashOf('R1', { after: begins('in doubt'), before: COMMIT_FORCED }),
    ],
    when: [
      every('W: transaction', { state: 'waiting' }),
      { never: { kind: 'decided', entity: 'R1/T*' } },
    ],
    highlight: ['R1: in doubt'],
  },
  {
    id: 'recovers-from-log',
    situation: 'W, B or R1, once it has a log record',
    label: 'commits',
    effect: 'succeeds',
    title: '{machine} recovers from its log, and T1 commits',
    text: 'The restart erases {machine}’s memory, but its log holds PREPARED or COMMIT for T1. It resumes the **two-phase commit** from that record, so the update is applied and every resource is freed.',
    domains: [restartOf(['W', 'B', 'R1'], { after: FIRST_FORCED })],
    when: [COMMITS],
  },
  {
    id: 'decision-delivered',
    situation: 'B or R1, too late to keep R1 from committing',
    label: 'commits',
    effect: 'succeeds',
    title: 'T1 commits, and all resources are freed',
    text: 'END reaches R1, the last manager in its branch of the tree, and both B and R1 log COMMIT. A missing ACK cannot change the outcome, and no manager keeps a resource because of it.',
    domains: [
      silenceOf('B', { after: sends('END') }),
      isolationOf('R1', { after: receives('END') }),
      crashOf('R1', { after: COMMIT_FORCED }),
    ],
    when: [COMMITS],
  },
]

export const whatIf: WhatIf = {
  rounds: [{ from: { kind: 'crash' } }, { run: 'commit' }],
  cases: [
    ...OF_THE_OWNER,
    ...OF_THE_SERVERS,
    ...DURING_THE_CLEAN_UP,
    lostRequest(
      lossOf(['WINDOW*', 'LOCK*', 'FILE*', 'UPDATE*', 'PREPARE', 'END', 'PROBE', 'ABORT']),
    ),
    lostReply(lossOf(['OK', 'YES', 'VOLATILE', 'ACK', 'UNDECIDED'])),
  ],
}
