/** Every invariant that a run can be watched by. They read records and share nothing with what they judge. */

import { COMMON_CHECKERS } from '../../simulation/checks/common-checkers.ts'
import type { Checker } from '../../simulation/trace/fold.ts'
import { checkers } from './generated/checkers.ts'

const all: readonly Checker[] = [...COMMON_CHECKERS, ...Object.values(checkers).flat()]

export const CHECKERS: Readonly<Record<string, Checker>> = Object.fromEntries(
  all.map((checker) => [checker.id, checker]),
)
