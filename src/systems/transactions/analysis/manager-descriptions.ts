/** Descriptions of commit variants, client histories, nested transactions and recovery management. */
import { hostName, processName } from '../../../analysis/names.ts'
import type { Descriptions, Told } from '../../../analysis/told.ts'
import { ClientOutcome } from '../records.ts'

const OUTCOMES = Object.keys(ClientOutcome)
export const PROTOCOL_LABELS = [
  'stateless',
  'one-phase immediate',
  'one-phase standard',
  'one-phase delayed',
  'two-phase',
]

const host = ({ trace, entity }: Told): string => hostName(trace, entity)
const branch = ({ trace, entity }: Told): string => trace.localName(entity)
/** A word of column b, without the server that qualifies an item. */
const word = ({ trace, b }: Told, n = 0): string =>
  trace.string(b).split(' ')[n]?.replace(/@.*/, '') ?? ''

export const MANAGER_SENTENCES = {
  outcomePresumed: (t) =>
    `${host(t)} has no record of ${branch(t)} and **presumes ${t.a === 1 ? 'commit' : 'abort'}**.`,
  pageUpdated: (t) => `${host(t)} changes page ${t.a} in memory, as log record ${t.b} describes.`,
  pageFlushBegun: (t) => `${host(t)} starts **writing page ${t.a}** to its data disk.`,
  clientRead: (t) => `Transaction ${word(t)} reads ${word(t, 1)} = ${t.a}.`,
  clientWrote: (t) => `Transaction ${word(t)} writes ${word(t, 1)} = ${t.a}.`,
  clientEnded: (t) =>
    `The client records the outcome of ${word(t)}: **${OUTCOMES[t.a] ?? 'unknown'}**.`,
  clientConfirmed: (t) => `${host(t)} reads ${word(t)} = ${t.a} outside any transaction.`,
  tripBegun: (t) => `${host(t)} starts booking trip ${t.a}.`,
  tripEnded: (t) => `${host(t)} finishes the trip: **${OUTCOMES[t.a] ?? 'unknown'}**.`,
  treeNodeBegun: (t) => `${host(t)} begins **${word(t)}** (${word(t, 1)}).`,
  bookingMade: (t) => `Transaction ${word(t)} has a tentative booking (${word(t, 1)}).`,
  tentativeWrite: (t) =>
    `Transaction ${word(t)} **locks** the bookings at ${host(t)} and raises them to ${t.a}.`,
  lockInherited: (t) => `At ${host(t)}, the parent of ${word(t)} **inherits** its lock.`,
  childUndone: (t) => `${host(t)} **undoes** ${word(t)} and restores the value ${t.a}.`,
  itemSettled: (t) => `The committed value of ${word(t)} at ${host(t)} is ${t.a}.`,
  resourceHeld: (t) => `${host(t)} **tags** the ${word(t)} with T${t.a}.`,
  resourceReleased: (t) => `${host(t)} **releases** the ${word(t)} of T${t.a}.`,
  serverJoined: (t) =>
    `${processName(t.trace, t.a)} joins ${branch(t)} as a ${PROTOCOL_LABELS[t.b] ?? 'commit'} participant.`,
  serverVoted: (t) => `${processName(t.trace, t.entity)} votes on T${t.a}.`,
  superiorIs: (t) =>
    `${host(t)} becomes a **subordinate** of ${processName(t.trace, t.a)} for ${branch(t)}.`,
  managerCalled: (t) => `${host(t)} calls a subordinate about T${t.b}.`,
  ownerLost: (t) => `${host(t)} concludes that ${branch(t)} has **lost its owner**.`,
  ownerCommits: (t) => `The owner asks to **commit T${t.a}**.`,
} satisfies Descriptions
