/** Descriptions of commit variants, client histories, nested transactions and recovery management. */

import type { Described, Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName, processName } from '../../../analysis/wording/names.ts'

export const PROTOCOL_LABELS = {
  stateless: 'stateless',
  immediate: 'one-phase immediate',
  standard: 'one-phase standard',
  delayed: 'one-phase delayed',
  twoPhase: 'two-phase',
}

const host = ({ trace, entity }: Described): string => hostName(trace, entity)
const branch = ({ trace, entity }: Described): string => trace.localName(entity)
/** A word of a text field, without the server that qualifies an item. */
const word = (text: string, n = 0): string => text.split(' ')[n]?.replace(/@.*/, '') ?? ''

export const MANAGER_SENTENCES = {
  outcomePresumed: (t) =>
    `${host(t)} has no record of ${branch(t)} and **presumes ${t.decision}**.`,
  pageUpdated: (t) =>
    `${host(t)} changes page ${t.page} in memory, as log record ${t.sequence} describes.`,
  pageFlushBegun: (t) => `${host(t)} starts **writing page ${t.page}** to its data disk.`,
  clientRead: (t) => `Transaction ${word(t.access)} reads ${word(t.access, 1)} = ${t.value}.`,
  clientWrote: (t) => `Transaction ${word(t.access)} writes ${word(t.access, 1)} = ${t.value}.`,
  clientEnded: (t) => `The client records the outcome of ${t.transaction}: **${t.outcome}**.`,
  clientConfirmed: (t) => `${host(t)} reads ${word(t.item)} = ${t.value} outside any transaction.`,
  tripBegun: (t) => `${host(t)} starts booking trip ${t.trip}.`,
  tripEnded: (t) => `${host(t)} finishes the trip: **${t.outcome}**.`,
  treeNodeBegun: (t) => `${host(t)} begins **${word(t.label)}** (${word(t.label, 1)}).`,
  bookingMade: (t) => `Transaction ${word(t.label)} has a tentative booking (${word(t.label, 1)}).`,
  tentativeWrite: (t) =>
    `Transaction ${t.transaction} **locks** the bookings at ${host(t)} and raises them to ${t.value}.`,
  lockInherited: (t) => `At ${host(t)}, the parent of ${t.transaction} **inherits** its lock.`,
  childUndone: (t) => `${host(t)} **undoes** ${t.transaction} and restores the value ${t.value}.`,
  itemSettled: (t) => `The committed value of ${word(t.item)} at ${host(t)} is ${t.value}.`,
  resourceHeld: (t) => `${host(t)} **tags** the ${t.resource} with T${t.transaction}.`,
  resourceReleased: (t) => `${host(t)} **releases** the ${t.resource} of T${t.transaction}.`,
  serverJoined: (t) =>
    `${processName(t.trace, t.server)} joins ${branch(t)} as a ${PROTOCOL_LABELS[t.participation]} participant.`,
  serverVoted: (t) => `${processName(t.trace, t.entity)} votes on T${t.transaction}.`,
  superiorIs: (t) =>
    `${host(t)} becomes a **subordinate** of ${processName(t.trace, t.superior)} for ${branch(t)}.`,
  managerCalled: (t) => `${host(t)} calls a subordinate about T${t.transaction}.`,
  ownerLost: (t) => `${host(t)} concludes that ${branch(t)} has **lost its owner**.`,
  ownerCommits: (t) => `The owner asks to **commit T${t.transaction}**.`,
} satisfies Descriptions
