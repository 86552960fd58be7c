/** The inputs from which the stage is computed at one instant. */
import type { EntityId } from '../../trace/record.ts'
import type { StageIndex } from './stage-index.ts'
import type { StageRun, StageTimer, StageWave } from './stage-model.ts'

export interface Moment {
  readonly run: StageRun
  readonly index: StageIndex
  readonly prefix: number
  readonly time: number
  readonly waves: readonly StageWave[]
  readonly timers: ReadonlyMap<EntityId, readonly StageTimer[]>
  /** The highest number of frames that any station has sent. */
  readonly mostSent: number
}
