/** Descriptions of log, lock and commit records. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { entityTitle, processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { BRANCH_WORDS } from '../../../analysis/wording/state-labels.ts'

const SOURCES = {
  votes: 'by the votes',
  coordinator: 'the coordinator says so',
  participant: 'another participant knows it',
  itself: 'it has not voted YES',
  presumption: 'presumed abort',
  impatience: 'a unilateral decision after a timeout',
  log: 'recovered from its log',
}

export const COMMIT_SENTENCES = {
  logAppended: ({ trace, entity, sequence, contents }) =>
    `${entityTitle(trace, entity)} gets record ${sequence}, **${contents}**, not forced.`,
  logForced: ({ trace, entity, sequence, contents }) =>
    `${entityTitle(trace, entity)} gets record ${sequence}, **${contents}**, as a forced write.`,
  logWritten: ({ trace, entity, sequence }) =>
    `${entityTitle(trace, entity)} is **on the disk** up to record ${sequence}.`,
  logFound: ({ trace, entity, sequence, contents }) =>
    `${entityTitle(trace, entity)} still has record ${sequence}, **${contents}**.`,
  commitBegun: ({ trace, entity, host, participants }) =>
    `${host} starts to **commit ${trace.localName(entity)}** with ${count(participants, 'participant')}.`,
  voted: ({ trace, entity, host, vote }) =>
    `${host} **votes ${vote === 'readOnly' ? 'read only' : vote}** on ${trace.localName(entity)}.`,
  decided: ({ trace, entity, host, decision, source }) =>
    `${host} **${decision === 'commit' ? 'commits' : 'aborts'} ${trace.localName(entity)}**: ${SOURCES[source]}.`,
  recordOf: ({ trace, entity, host, sequence, recordType }) =>
    `record ${sequence} of ${host}’s log is about ${trace.localName(entity)}: ${recordType.toUpperCase() || 'a note'}.`,
  inquired: ({ trace, entity, host, recipient }) =>
    `${host} **asks ${processName(trace, recipient)}** how ${trace.localName(entity)} was decided.`,
  recovered: ({ trace, entity, host, state }) =>
    `${host} finds ${trace.localName(entity)} in its log: **${BRANCH_WORDS[state]}**.`,
  forgotten: ({ trace, entity, host }) =>
    `${host} can **forget ${trace.localName(entity)}**: no acknowledgement is outstanding.`,
  inquiriesStopped: ({ trace, entity, host }) =>
    `${host} reaches its retry limit and **stops asking** about ${trace.localName(entity)}.`,
  lockAwaited: ({ trace, entity, waiter, queued }) =>
    `${processName(trace, waiter)} **waits for ${entityTitle(trace, entity)}**; ${count(queued, 'request')} in the queue.`,
  lockWaitsFor: ({ trace, entity, waiter, holder }) =>
    `**T${waiter} waits for T${holder}**, which holds ${entityTitle(trace, entity)}.`,
  lockGranted: ({ trace, entity, holder }) =>
    `${processName(trace, holder)} is granted ${entityTitle(trace, entity)}.`,
  lockShared: ({ trace, entity, readers }) =>
    `${entityTitle(trace, entity)} is **shared** by ${readers}.`,
  lockUpgraded: ({ trace, entity, holder }) =>
    `T${holder} now holds ${entityTitle(trace, entity)} **exclusively**.`,
  lockDenied: ({ trace, entity, waiter }) =>
    `${processName(trace, waiter)} stops waiting for ${entityTitle(trace, entity)}: its transaction has aborted.`,
  userAsked: ({ who, request }) => `${who} starts **${request}**.`,
  userBegan: ({ transaction }) => `the user’s transaction **T${transaction}** begins.`,
  itemSeen: ({ trace, entity, host, reader }) =>
    `${processName(trace, reader)} **reads** ${trace.localName(entity)} of ${host}.`,
} satisfies Descriptions
