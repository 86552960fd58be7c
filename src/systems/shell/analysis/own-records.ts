/** Tells the real user's work from that of the simulated users. */
import type { LessonRecord, Trace } from '../../../analysis/api.ts'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import { transactionWithId } from './transactions.ts'
import { commandOf } from './work.ts'

/** A fault is the real user's. A printer's record does not say whose file it is, and so is nobody's. */
export function isOwnRecord(trace: Trace, record: LessonRecord): boolean {
  const { type, entity, index, name } = record
  if ('command' in record) return !isSimulatedCommand(Number(record.command))
  if (type === 'voted' || type === 'decided')
    return !isSimulatedCommand(transactionWithId(trace, name)?.command ?? 0)
  if (['printBegun', 'replicaStored', 'processDestroyed'].includes(type)) return false
  return !isSimulatedCommand(commandOf(trace, entity, index))
}
