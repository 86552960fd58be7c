/** Recovery metrics that several storage services share. */

import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import { directoryState } from '../../bullet/metrics/directories.ts'
import { versionState } from '../../bullet/metrics/versions.ts'
import { stableState } from '../../storage/metrics/stable-storage.ts'
import { bookingState } from './nesting.ts'
import { bankError, bankRecovery, transactionState } from './transactions.ts'
import { fileRecovery, workError, workRecovery, workState } from './work.ts'

type Reader<Value> = (context: FoldContext) => () => Value | null

/** The first value that is not null. */
function firstOf<Value extends string | number>(readers: readonly Reader<Value>[]): Measure {
  return (context) => {
    const asked = readers.map((reader) => reader(context))
    return () => {
      for (const ask of asked) {
        const value = ask()
        if (value !== null) return value
      }
      return null
    }
  }
}

/** The state found after a crash. */
export const recoveredState = firstOf([
  transactionState,
  stableState,
  workState,
  directoryState,
  versionState,
  bookingState,
])
/** The error in the account balances. */
export const balanceErrorUnits = firstOf([bankError, workError])
/** From reboot to the end of recovery. */
export const recoveryMs = firstOf([bankRecovery, workRecovery, fileRecovery])
