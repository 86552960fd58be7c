import type { Checker } from '../../../simulation/checks/api.ts'
import { answeringIsAlive } from './answering-is-alive.ts'
import { executedAtMostOnce } from './executed-at-most-once.ts'
import { framesPerPageExact } from './frames-per-page.ts'
import { message32Bytes } from './message-32-bytes.ts'
import { noOrphans } from './no-orphans.ts'
import { oneAcknowledgement } from './one-acknowledgement.ts'
import { oneOutstanding } from './one-outstanding.ts'
import { receivedOnce } from './received-once.ts'
import { refusedNotDone } from './refused-not-done.ts'
import { replyToBlocked } from './reply-to-blocked.ts'
import { requestsFinish } from './requests-finish.ts'
import { sameBytes } from './same-bytes.ts'
import { segmentBounds } from './segment-bounds.ts'
import { sequenceMatches } from './sequence-matches.ts'
import { straightToPlace } from './straight-to-place.ts'

export const checkers: readonly Checker[] = [
  oneOutstanding,
  replyToBlocked,
  receivedOnce,
  executedAtMostOnce,
  sequenceMatches,
  message32Bytes,
  noOrphans,
  refusedNotDone,
  answeringIsAlive,
  segmentBounds,
  sameBytes,
  framesPerPageExact,
  oneAcknowledgement,
  straightToPlace,
  requestsFinish,
]
