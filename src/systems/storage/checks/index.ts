import type { Checker } from '../../../simulation/checks/api.ts'
import { checksumHeeded } from './checksum-heeded.ts'
import { neverBack } from './never-back.ts'
import { oldOrNew } from './old-or-new.ts'
import { operationsFinish } from './operations-finish.ts'
import { pairEqual } from './pair-equal.ts'

export const checkers: readonly Checker[] = [
  oldOrNew,
  pairEqual,
  neverBack,
  checksumHeeded,
  operationsFinish,
]
