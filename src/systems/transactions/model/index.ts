import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { coordinatorProgram, participantProgram, watcherProgram } from './commitment.ts'
import { NESTED_PROGRAMS } from './nested/programs.ts'
import { cacheWriterProgram, numberServerProgram } from './number-server.ts'
import { QUICKSILVER_PROGRAMS } from './quicksilver/programs.ts'
import { transactionServerProgram, transferClientProgram } from './transaction-bank.ts'
import { applicationProgram, readerProgram } from './transaction-client.ts'
import { auditorProgram, passerByProgram, transferProgram } from './transfer.ts'
import { VARIANT_PROGRAMS } from './variants/programs.ts'

export const programs: readonly ProgramDefinition[] = [
  coordinatorProgram,
  participantProgram,
  watcherProgram,
  applicationProgram,
  readerProgram,
  numberServerProgram,
  cacheWriterProgram,
  transferProgram,
  auditorProgram,
  passerByProgram,
  transactionServerProgram,
  transferClientProgram,
  ...VARIANT_PROGRAMS,
  ...NESTED_PROGRAMS,
  ...QUICKSILVER_PROGRAMS,
]
