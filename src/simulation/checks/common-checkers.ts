/** Checks applied to every run. */
import type { Checker } from '../trace/fold.ts'
import { barsSum } from './bars-sum.ts'
import { busyWithinElapsed } from './busy-within-elapsed.ts'
import { causeFirst } from './cause-first.ts'
import { conservation } from './conservation.ts'
import { deadIsSilent } from './dead-is-silent.ts'
import { legalStates } from './legal-states.ts'
import { ownPackets } from './own-packets.ts'
import { quiesces } from './quiesces.ts'

export const COMMON_CHECKERS: readonly Checker[] = [
  conservation,
  causeFirst,
  legalStates,
  busyWithinElapsed,
  deadIsSilent,
  barsSum,
  quiesces,
  ownPackets,
]
