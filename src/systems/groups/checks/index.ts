import type { Checker } from '../../../simulation/checks/api.ts'
import { bufferBound } from './buffer-bound.ts'
import { countsEachOnce } from './counts-each-once.ts'
import { jobFinishes } from './job-finishes.ts'
import { jobGone } from './job-gone.ts'
import { joinsFinish } from './joins-finish.ts'
import { kDistinct } from './k-distinct.ts'
import { lateReplyDiscarded } from './late-reply-discarded.ts'
import { lostIsUnheard } from './lost-is-unheard.ts'
import { memberAtMostOnce } from './member-at-most-once.ts'
import { membersOnly } from './members-only.ts'
import { noNackToGroup } from './no-nack-to-group.ts'
import { okMeansApplied } from './ok-means-applied.ts'
import { queriesFinish } from './queries-finish.ts'
import { quietAfterFirstReply } from './quiet-after-first-reply.ts'
import { sameOptimum } from './same-optimum.ts'
import { sameUser } from './same-user.ts'
import { unionIsTruth } from './union-is-truth.ts'
import { waitsItsTime } from './waits-its-time.ts'

export const checkers: readonly Checker[] = [
  membersOnly,
  memberAtMostOnce,
  lateReplyDiscarded,
  quietAfterFirstReply,
  okMeansApplied,
  noNackToGroup,
  sameUser,
  bufferBound,
  lostIsUnheard,
  kDistinct,
  countsEachOnce,
  waitsItsTime,
  unionIsTruth,
  sameOptimum,
  jobGone,
  queriesFinish,
  joinsFinish,
  jobFinishes,
]
