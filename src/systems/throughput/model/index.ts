import { defineProgram, type ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { RECEIVER_ARGS, receiveFile, SENDER_ARGS, sendFile } from './transfer.ts'

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'bulk-sender', create: sendFile, args: SENDER_ARGS }),
  defineProgram({ name: 'bulk-receiver', create: receiveFile, args: RECEIVER_ARGS }),
]
