/** The column's sentence on a transaction: its proposal, its votes and its decision. */
import type { LessonRecord, Trace } from '../../../analysis/api.ts'
import {
  attemptName,
  changesOf,
  type Transaction,
  transactionsOf,
  transactionWithId,
} from './transactions.ts'
import { receivedSentence } from './votes.ts'
import { baseName, isBuild, listOrCount } from './work.ts'

/** A build's later commits pass too quickly for a sentence to be read. */
function isRoutine(trace: Trace, { command, proposed, outcome }: Transaction): boolean {
  return (
    outcome === 'committed' &&
    isBuild(trace, command) &&
    transactionsOf(trace).some((each) => each.command === command && each.proposed < proposed)
  )
}

export function ofTransaction(
  trace: Trace,
  record: LessonRecord<'changeProposed' | 'voted' | 'decided'>,
  prefix: number,
): string | null {
  const { type, host } = record
  const id = type === 'changeProposed' ? `T${record.transaction}` : record.name
  const transaction = transactionWithId(trace, id)
  if (!transaction || isRoutine(trace, transaction)) return null
  const name = attemptName(trace, id)
  const { coordinator, votes, stale } = transaction
  const changes = changesOf(transaction, 'write')
  if (type === 'changeProposed')
    return `${host} asks the file servers to ${changes}, as transaction ${name}.`
  const yes = votes.filter(
    (each) => each.vote === 'yes' && each.name === record.name && each.index < prefix,
  )
  // A server that has restarted may vote again.
  const cast = [...new Map(yes.map((each) => [each.host, each])).values()]
  const voters = listOrCount(
    cast.map((each) => each.host),
    'machines',
  )
  if (type === 'voted')
    return record.vote === 'no'
      ? `${host} votes NO on ${name}.`
      : `${voters} ${cast.length > 1 ? 'have' : 'has'} voted YES on ${name}, which is to ${changes}. ${receivedSentence(trace, coordinator, cast, prefix)}`
  if (host !== coordinator) return null
  if (record.decision === 'commit')
    return `${host} commits ${name}, so ${voters} must ${changesOf(transaction, 'keep')}.`
  if (record.name !== transaction.ids.at(-1))
    return `${host} aborts this attempt at ${transaction.name}, ${transaction.host === host ? 'and' : `so ${transaction.host}`} has to try again.`
  return stale && stale.index < record.index
    ? `${host} aborts ${name}, because ${baseName(stale.path)} has changed since ${name} read it.`
    : `${host} aborts ${name}, so no file changes.`
}
