import type { SystemAnalysis } from '../../../analysis/inspector/system-analysis.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import {
  filteredFacts,
  filterFact,
  groupSendFacts,
  lookGroup,
  lookMembership,
  membershipFacts,
} from './inspect-groups.ts'

export const analysis: SystemAnalysis = {
  inspectors: [
    [EntityType.group, lookGroup],
    [EntityType.membership, lookMembership],
  ],
  groupFrameFacts: filteredFacts,
  processFacts: membershipFacts,
  interfaceFacts: (at, nic) => [filterFact(at, nic)],
  exchangeFacts: groupSendFacts,
}
