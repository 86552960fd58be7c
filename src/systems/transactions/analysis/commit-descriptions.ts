/** Descriptions of log, lock and commit records. */

import { hostName, processName, thingName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import { BRANCH_WORDS } from '../../../analysis/state-labels.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import { BRANCH_STATES } from '../../../trace/fields.ts'
import { CommitRecord, DecidedBy, Vote } from '../records.ts'

const branchWord = (state: number) => BRANCH_WORDS[BRANCH_STATES[state] ?? ''] ?? 'unknown here'

const VOTES: Readonly<Record<number, string>> = {
  [Vote.no]: 'no',
  [Vote.yes]: 'yes',
  [Vote.readOnly]: 'read only',
}
const BY: Readonly<Record<number, string>> = {
  [DecidedBy.votes]: 'by the votes',
  [DecidedBy.coordinator]: 'the coordinator says so',
  [DecidedBy.participant]: 'another participant knows it',
  [DecidedBy.itself]: 'it has not voted YES',
  [DecidedBy.presumption]: 'presumed abort',
  [DecidedBy.impatience]: 'a unilateral decision after a timeout',
}
const RECORDS = Object.fromEntries(
  Object.entries(CommitRecord).map(([name, type]) => [type, name.toUpperCase()]),
)

export const COMMIT_SENTENCES = {
  logAppended: ({ trace, entity, a, b }) =>
    `${thingName(trace, entity)} gets record ${a}, **${trace.string(b)}**, not forced.`,
  logForced: ({ trace, entity, a, b }) =>
    `${thingName(trace, entity)} gets record ${a}, **${trace.string(b)}**, as a forced write.`,
  logWritten: ({ trace, entity, a }) =>
    `${thingName(trace, entity)} is **on the disk** up to record ${a}.`,
  logFound: ({ trace, entity, a, b }) =>
    `${thingName(trace, entity)} still has record ${a}, **${trace.string(b)}**.`,
  commitBegun: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} starts to **commit ${trace.localName(entity)}** with ${count(a, 'participant')}.`,
  voted: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} **votes ${VOTES[a] ?? 'no'}** on ${trace.localName(entity)}.`,
  decided: ({ trace, entity, a, b }) =>
    `${hostName(trace, entity)} **${a === 1 ? 'commits' : 'aborts'} ${trace.localName(entity)}**: ${BY[b] ?? 'recovered from its log'}.`,
  recordOf: ({ trace, entity, a, b }) =>
    `record ${a} of ${hostName(trace, entity)}’s log is about ${trace.localName(entity)}: ${RECORDS[b] ?? 'a note'}.`,
  inquired: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} **asks ${processName(trace, a)}** how ${trace.localName(entity)} was decided.`,
  recovered: ({ trace, entity, a }) =>
    `${hostName(trace, entity)} finds ${trace.localName(entity)} in its log: **${branchWord(a)}**.`,
  forgotten: ({ trace, entity }) =>
    `${hostName(trace, entity)} can **forget ${trace.localName(entity)}**: no acknowledgement is outstanding.`,
  inquiriesStopped: ({ trace, entity }) =>
    `${hostName(trace, entity)} reaches its retry limit and **stops asking** about ${trace.localName(entity)}.`,
  lockAwaited: ({ trace, entity, a, b }) =>
    `${processName(trace, a)} **waits for ${thingName(trace, entity)}**; ${count(b, 'request')} in the queue.`,
  lockWaitsFor: ({ trace, entity, a, b }) =>
    `**T${a} waits for T${b}**, which holds ${thingName(trace, entity)}.`,
  lockGranted: ({ trace, entity, a }) =>
    `${processName(trace, a)} is granted ${thingName(trace, entity)}.`,
  itemSeen: ({ trace, entity, a }) =>
    `${processName(trace, a)} **reads** ${trace.localName(entity)} of ${hostName(trace, entity)}.`,
} satisfies Descriptions
