import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { builderProgram } from './builder.ts'
import { jobManagerProgram, jobPlaceProgram } from './job-manager.ts'
import { makeEditorProgram } from './make-again.ts'
import { makeMasterProgram } from './make-master.ts'
import { makeWatcherProgram } from './make-watcher.ts'
import { virtualProcessorProgram } from './virtual-processor.ts'

export const programs: readonly ProgramDefinition[] = [
  makeEditorProgram,
  makeMasterProgram,
  makeWatcherProgram,
  builderProgram,
  virtualProcessorProgram,
  jobManagerProgram,
  jobPlaceProgram,
]
