import { type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { BY_FILE } from '../records.ts'
import { linearizable } from './linearizable.ts'
import { minorityRefuses } from './minority-refuses.ts'
import { operationsFinish } from './operations-finish.ts'
import { readsLatest } from './reads-latest.ts'
import { servesOnlyWhenCurrent } from './serves-only-when-current.ts'
import { versionsMonotone } from './versions-monotone.ts'

export const checkers: readonly Checker[] = [
  readsLatest,
  servesOnlyWhenCurrent,
  versionsMonotone,
  minorityRefuses,
  linearizable,
  operationsFinish,
].map((checker) => checkPerInstance(BY_FILE, checker))
