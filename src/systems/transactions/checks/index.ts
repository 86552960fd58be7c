import type { Checker } from '../../../simulation/checks/api.ts'
import { atomicOutcome } from './atomic-outcome.ts'
import { commitAfterPrepared } from './commit-after-prepared.ts'
import { commitRecordDecides } from './commit-record-decides.ts'
import { knowerFrees } from './decision-spreads.ts'
import { serializableTransactions } from './history.ts'
import { inDoubtHoldsLocks } from './in-doubt-holds-locks.ts'
import { listCompleteAtFlag } from './list-complete-at-flag.ts'
import { logBeforePage } from './log-before-page.ts'
import { lockInheritance, noChildSurvives } from './nesting.ts'
import { noUnilateralAbort } from './no-unilateral-abort.ts'
import { oneDecision } from './one-decision.ts'
import { commitRoles, nothingBearsTheTid } from './recovery-management.ts'
import { replayIdempotent } from './replay-idempotent.ts'
import { replyAfterFlag } from './reply-after-flag.ts'
import { requestsFinish, transactionsTerminate } from './transactions-terminate.ts'

export const checkers: readonly Checker[] = [
  oneDecision,
  commitAfterPrepared,
  commitRecordDecides,
  noUnilateralAbort,
  inDoubtHoldsLocks,
  knowerFrees,
  atomicOutcome,
  listCompleteAtFlag,
  replyAfterFlag,
  replayIdempotent,
  transactionsTerminate,
  requestsFinish,
  serializableTransactions,
  logBeforePage,
  noChildSurvives,
  lockInheritance,
  nothingBearsTheTid,
  commitRoles,
]
