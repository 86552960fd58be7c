import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { directoryCourierProgram, directoryProgram } from './directory.ts'
import { editorProgram, nameReaderProgram } from './editors.ts'
import {
  immutableStoreProgram,
  storeCopierProgram,
  storeKeeperProgram,
  storeSweeperProgram,
} from './immutable-store.ts'
import { versionReaderProgram, versionWriterProgram } from './version-users.ts'

export const programs: readonly ProgramDefinition[] = [
  immutableStoreProgram,
  storeSweeperProgram,
  storeCopierProgram,
  storeKeeperProgram,
  versionWriterProgram,
  versionReaderProgram,
  directoryProgram,
  directoryCourierProgram,
  editorProgram,
  nameReaderProgram,
]
