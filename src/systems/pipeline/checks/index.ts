import { byPipeline, type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { bufferBounds } from './buffer-bounds.ts'
import { slowestSetsPace } from './slowest-sets-pace.ts'
import { stagesFinish } from './stages-finish.ts'
import { streamWhole } from './stream-whole.ts'

export const checkers: readonly Checker[] = [
  streamWhole,
  bufferBounds,
  slowestSetsPace,
  stagesFinish,
].map((check) => checkPerInstance(byPipeline, check))
