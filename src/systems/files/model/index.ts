import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { cacheServerProgram, cacheUserProgram, callbacksProgram } from './cached-user.ts'
import { fileReaderProgram } from './file-reader.ts'
import { fileServerProgram, updateProgram } from './file-server.ts'
import { fileSaverProgram, fileWorkerProgram } from './file-worker.ts'

export const programs: readonly ProgramDefinition[] = [
  fileServerProgram,
  fileReaderProgram,
  fileWorkerProgram,
  fileSaverProgram,
  updateProgram,
  cacheUserProgram,
  callbacksProgram,
  cacheServerProgram,
]
