import type { Checker } from '../../../simulation/checks/api.ts'
import { countedInOrder } from './counted-in-order.ts'
import { migrationFinishes } from './migration-finishes.ts'
import { oneCopyRuns } from './one-copy-runs.ts'
import { programKept } from './program-kept.ts'
import { sameMemory } from './same-memory.ts'

export const checkers: readonly Checker[] = [
  oneCopyRuns,
  programKept,
  sameMemory,
  countedInOrder,
  migrationFinishes,
]
