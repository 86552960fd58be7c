import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { commandProgram } from './command.ts'
import { executionManagerProgram } from './execution-manager.ts'
import { homeNamesProgram, homeOwnerProgram, keyboardProgram, terminalProgram } from './home.ts'
import { homeFilesProgram } from './home-files.ts'
import { hostUserProgram } from './host-user.ts'
import { resultReceiverProgram } from './job-results.ts'
import { machineOwnerProgram } from './machine-owner.ts'
import { jobQueueProgram, jobWorkerProgram, poolUserProgram } from './pool.ts'
import { environmentProgram, programManagerProgram } from './program-manager.ts'
import { runPollerProgram, runServerProgram } from './run-server.ts'
import { screenEditorProgram, typistProgram, windowManagerProgram } from './typist.ts'

export const programs: readonly ProgramDefinition[] = [
  machineOwnerProgram,
  programManagerProgram,
  environmentProgram,
  hostUserProgram,
  runServerProgram,
  runPollerProgram,
  executionManagerProgram,
  commandProgram,
  homeFilesProgram,
  homeNamesProgram,
  terminalProgram,
  keyboardProgram,
  homeOwnerProgram,
  jobQueueProgram,
  jobWorkerProgram,
  poolUserProgram,
  resultReceiverProgram,
  typistProgram,
  screenEditorProgram,
  windowManagerProgram,
]
