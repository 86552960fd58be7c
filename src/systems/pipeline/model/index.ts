import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import {
  pipeProgram,
  streamSinkProgram,
  streamSourceProgram,
  streamStageProgram,
} from './pipeline.ts'
import { streamWatcherProgram } from './stream-watcher.ts'

export const programs: readonly ProgramDefinition[] = [
  pipeProgram,
  streamSourceProgram,
  streamStageProgram,
  streamSinkProgram,
  streamWatcherProgram,
]
