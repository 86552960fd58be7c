/** A vote is cast on its server. The coordinator has it only once the reply to its PREPARE has arrived. */
import type { LessonRecord, RecordIndex, Trace } from '../../../analysis/api.ts'
import {
  cached,
  countWhile,
  groupBy,
  hostName,
  NONE,
  programsOf,
  recordsOf,
} from '../../../analysis/api.ts'
import { listOrCount } from './work.ts'

type Vote = LessonRecord<'voted'>

const requestsByServer = cached((trace: Trace) =>
  groupBy(
    recordsOf(trace, ['received']).filter(
      ({ receiver }) => programsOf(trace).get(receiver) === 'file-replica',
    ),
    ({ receiver }) => hostName(trace, receiver),
  ),
)

/** The record at which the coordinator's Send returns with the vote. NONE if it never does. */
export function voteReceivedAt(trace: Trace, { host, index }: Vote): RecordIndex {
  const requests = requestsByServer(trace).get(host) ?? []
  // A server takes one request at a time, so its latest is the PREPARE.
  const prepare = requests[countWhile(requests, (each) => each.index < index) - 1]
  const returned =
    prepare &&
    trace.recordsOf(prepare.entity, index).find((at) => {
      const record = trace.read(at)
      return record.type === 'sendClose' && record.result === 'replied'
    })
  return returned ?? NONE
}

/** Which of these votes the coordinator has after `prefix` records, as a sentence. */
export function receivedSentence(
  trace: Trace,
  coordinator: string,
  votes: readonly Vote[],
  prefix: number,
): string {
  const senders = votes
    .filter((vote) => voteReceivedAt(trace, vote) < prefix)
    .map(({ host }) => host)
  const hasAll = senders.length === votes.length
  if (votes.length === 1) return `${coordinator} has ${hasAll ? '' : 'not '}received that vote.`
  if (hasAll) return `${coordinator} has received these votes.`
  if (senders.length === 0) return `${coordinator} has received none of these votes.`
  const noun = senders.length > 1 ? 'votes' : 'vote'
  return `${coordinator} has received only the ${noun} of ${listOrCount(senders, 'servers')}.`
}
