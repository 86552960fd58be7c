/** Tells failures of the system from mistakes in a command. Only the former stop an open transaction from committing. */
import { FileError, type FileErrorCode } from '../../files/model/file-client.ts'
import { CommandError } from './syntax.ts'

/** The exit status after a failure of the system: Unix's EX_TEMPFAIL. */
export const FAULT = 75

export class SystemFault extends CommandError {}

const FAULT_CODES: readonly FileErrorCode[] = [
  'unreachable',
  'noQuorum',
  'locked',
  'conflict',
  'aborted',
  'unknown',
  'recovering',
  'fenced',
  'io',
]

export const exitStatusOf = (error: unknown): number =>
  error instanceof SystemFault || (error instanceof FileError && FAULT_CODES.includes(error.code))
    ? FAULT
    : 1
