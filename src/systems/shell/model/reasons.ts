/** The words for a file request that fails. */

import type { FileErrorCode } from '../../files/model/file-client.ts'
import { FAILS, PICTURED_CAUSES, UNREACHABLE } from '../records.ts'

/** A program gets the error `unknown` for an abort that is not yet final. */
type Cause = FileErrorCode | 'unconfirmed'

export interface Refusals {
  readonly error: Cause
  readonly detail?: string
}

const CAUSES: Partial<Record<Cause, string>> = {
  ...PICTURED_CAUSES,
  recovering: 'a damaged log',
  missing: 'no such file',
  unreachable: UNREACHABLE,
  aborted: 'its commit aborts',
  unknown: 'its outcome is unknown',
  unconfirmed: 'its abort is unconfirmed',
  full: 'the disks are full',
  logFull: 'a log is full',
  requestTooLarge: 'too much data',
  io: 'a disk error',
}

export const failureRule = (error: Cause): string => FAILS + (CAUSES[error] ?? 'refused')

/** `served` are the machines that accepted the request. */
export function whyFailed({ error, detail = '' }: Refusals, served: readonly string[]): string {
  const brief = detail.replace(/\/\S*\/(?=\S)/, '')
  const few = served.length === 0 ? 'no file server' : `only ${served.join(' and ')}`
  const reasons: Partial<Record<Cause, string>> = {
    noQuorum: `it needs a majority of the file servers, but reaches ${few}`,
    unreachable: 'the only server with the file does not answer',
    recovering: `${detail} serves no files while its log is damaged`,
    missing: 'the server in the file’s name does not have the files',
    locked: `the file stays locked while ${brief || 'a transaction is undecided'}`,
    conflict: `${brief || 'a file changed'} after the transaction had read it`,
    aborted: 'every attempt to commit has aborted',
    unknown: 'it cannot learn whether its commit took effect',
    unconfirmed: 'an abort is final only once a file server logs it, and none has confirmed that',
    fenced: 'its workstation has given the program up, and accepts no commit from it',
    full: 'the file servers have no space left',
    logFull: `the log of ${detail} has no space for the change`,
    requestTooLarge: `the changes do not fit in one request, for which ${detail}`,
  }
  return reasons[error] ?? (detail || 'the file servers refuse the request')
}
