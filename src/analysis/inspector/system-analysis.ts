import type { EntityType } from '../../simulation/trace/entities.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Fact, Look, Looked } from './inspection.ts'

/** What a system adds to the inspector. */
export interface SystemAnalysis {
  readonly inspectors?: readonly (readonly [EntityType, Look])[]
  readonly groupFrameFacts?: (at: Looked, frame: EntityId) => readonly Fact[]
  readonly processFacts?: (at: Looked, process: EntityId) => readonly Fact[]
  readonly interfaceFacts?: (at: Looked, nic: EntityId) => readonly Fact[]
  readonly exchangeFacts?: (at: Looked, exchange: EntityId) => readonly Fact[]
}
