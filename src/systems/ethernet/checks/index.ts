import { type Checker, perNetwork } from '../../../simulation/checks/api.ts'
import { attemptsWithinLimit } from './attempts-within-limit.ts'
import { channelProgress } from './channel-progress.ts'
import { everyCollisionSeen, longFramesDetect } from './every-collision-seen.ts'
import { goodputWithinRate } from './goodput-within-rate.ts'
import { noIntactOverlap } from './no-intact-overlap.ts'

export const checkers: readonly Checker[] = [
  perNetwork(['bus'], noIntactOverlap),
  perNetwork(['bus'], everyCollisionSeen),
  perNetwork(['bus'], longFramesDetect),
  attemptsWithinLimit,
  perNetwork(['bus'], channelProgress),
  perNetwork(['bus', 'ring', 'line'], goodputWithinRate),
]
