import type { SystemAnalysis } from '../../../analysis/inspector/system-analysis.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { lookBranch, lookLock, lookLog } from './inspect-commitment.ts'

export const analysis: SystemAnalysis = {
  inspectors: [
    [EntityType.branch, lookBranch],
    [EntityType.lock, lookLock],
    [EntityType.log, lookLog],
  ],
}
