/**
 * Totally ordered multicast in Amoeba (Kaashoek and Tanenbaum 1991). This file is the sequencer's half of the
 * protocol, ordered-member.ts is the other members' half, and reset.ts replaces a sequencer that has failed.
 *
 * The sequencer gives each message the next sequence number, and all members deliver in that order.
 *
 *   PB: sender --REQUEST(data)--> sequencer --ORDERED(sequence number, data)--> all
 *   BB: sender --BROADCAST(data)--> all, then sequencer --ACCEPT(sequence number)--> all
 *
 * Members do not acknowledge each message. One that sees a gap in the sequence numbers sends a retransmission request,
 * which the sequencer serves from its history buffer. Every packet says how far its sender has received, so the
 * sequencer learns which entries of the buffer are no longer needed.
 *
 * With resilience degree r > 0 a message is first TENTATIVE, and ACCEPT follows when r members have acknowledged it.
 */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { Because } from '../../../../simulation/kernel/api.ts'
import type { GroupMessage } from './history.ts'
import { type Member, RETRANSMIT_MAX } from './member.ts'
import { suspect } from './reset.ts'

/** A member asks for its message to be ordered, by PB or BB. */
export function* onRequest(sequencer: Member, message: GroupMessage): Step {
  if (sequencer.history.isDuplicate(message)) return yield* onDuplicateRequest(sequencer, message)
  if (isHistoryFull(sequencer)) return yield* synchronise(sequencer)

  const sequenceNumber = yield* sequencer.assignSequenceNumber(message)
  postponeSync(sequencer)
  const isBB = sequencer.usesBB(message) && message.sender !== sequencer.me
  if (sequencer.acknowledgers.length === 0) {
    sequencer.accepted = sequenceNumber
    if (isBB) yield* sequencer.announce('ACCEPT', sequenceNumber)
    else yield* sequencer.sendFromHistory('all', 'ORDERED', sequenceNumber)
  } else {
    if (isBB) yield* sequencer.announce('TENTATIVE', sequenceNumber)
    else yield* sequencer.sendFromHistory('all', 'TENTATIVE', sequenceNumber)
    yield* awaitAcknowledgements(sequencer, sequenceNumber)
  }
}

/** The sender has missed its message's sequence number. */
function* onDuplicateRequest(sequencer: Member, message: GroupMessage): Step {
  const sequenceNumber = sequencer.history.sequenceNumberOf(message)
  if (sequenceNumber > 0 && message.sender !== sequencer.me)
    yield* retransmit(sequencer, message.sender, sequenceNumber)
}

/** A member lacks the messages from `first` on. If there are none, it is only probing the sequencer. */
export function* onRetransmissionRequest(sequencer: Member, member: number, first: number): Step {
  const last = Math.min(sequencer.history.lastInOrder, first + RETRANSMIT_MAX - 1)
  if (last < first)
    return yield* sequencer.send(member, sequencer.timers.isRunning('sync') ? 'SYNC' : 'STABLE')
  for (let sequenceNumber = first; sequenceNumber <= last; sequenceNumber++)
    yield* retransmit(sequencer, member, sequenceNumber)
}

/** A member has received everything up to `sequenceNumber`. It says so in an ACK, or piggybacked on any packet. */
export function* onAcknowledgement(
  sequencer: Member,
  member: number,
  sequenceNumber: number,
): Step {
  const { acknowledged, acknowledgers } = sequencer
  acknowledged.set(member, Math.max(sequenceNumber, acknowledged.get(member) ?? 0))
  const resilient = sequencer.receivedByAll(acknowledgers)
  // A member that lacks part of the inherited history would still vote with its old one.
  if (acknowledgers.length > 0 && resilient > sequencer.accepted && resilient >= sequencer.base)
    yield* accept(sequencer, resilient)
  if (sequencer.syncAttempts > 0 && laggard(sequencer) === undefined) yield* endSync(sequencer)
}

/** The oldest tentative message still lacks an acknowledgement. */
export function* onAckTimeout(sequencer: Member): Step {
  const { history, options, timers } = sequencer
  const oldest = sequencer.accepted + 1
  if (oldest > history.lastInOrder) return
  const silent = laggard(sequencer, sequencer.acknowledgers, Math.max(oldest, sequencer.base))
  if (silent !== undefined && ++sequencer.retries > options.retriesMax)
    return yield* suspect(sequencer, silent)
  yield* Because(
    `resends #${oldest}`,
    'a member has not yet acknowledged its copy',
    'awaits ACK',
  ).onTimer()
  yield* sequencer.sendFromHistory('all', 'TENTATIVE', oldest)
  timers.start('ack', options.retryNs)
}

/**
 * Asks all members how far they have received. This frees a full history buffer, and in an idle group it reveals the
 * loss of the last message, which leaves no gap.
 */
export function* synchronise(sequencer: Member): Step {
  const { options, timers } = sequencer
  const silent = laggard(sequencer)
  if (silent === undefined) return yield* endSync(sequencer)
  if (++sequencer.syncAttempts > options.retriesMax) return yield* suspect(sequencer, silent)
  yield* sequencer.send('all', 'SYNC')
  timers.start('sync', options.retryNs)
}

// Helpers

/** Allows the delivery of everything up to `sequenceNumber`. */
function* accept(sequencer: Member, sequenceNumber: number): Step {
  const { history, options, timers } = sequencer
  sequencer.accepted = sequenceNumber
  sequencer.retries = 0
  yield* sequencer.announce('ACCEPT', sequenceNumber)
  if (sequenceNumber < history.lastInOrder) timers.start('ack', options.retryNs)
  else timers.stop('ack')
}

function* awaitAcknowledgements(sequencer: Member, sequenceNumber: number): Step {
  sequencer.timers.start('ack', sequencer.options.retryNs)
  if (sequencer.options.mutant.acceptsAtOnce) yield* accept(sequencer, sequenceNumber)
}

function* retransmit(sequencer: Member, member: number, sequenceNumber: number): Step {
  const type = sequenceNumber <= sequencer.accepted ? 'ORDERED' : 'TENTATIVE'
  if (sequencer.history.at(sequenceNumber))
    yield* sequencer.isSequencer
      ? Because(`resends #${sequenceNumber}`, 'a member has asked for that message again')
      : Because(`hands #${sequenceNumber} over`, 'the candidate lacks that message')
  yield* sequencer.sendFromHistory(member, type, sequenceNumber)
}

function postponeSync(sequencer: Member): void {
  sequencer.syncAttempts = 0
  sequencer.timers.start('sync', sequencer.options.syncNs)
}

function* endSync(sequencer: Member): Step {
  sequencer.syncAttempts = 0
  sequencer.timers.stop('sync')
  yield* sequencer.send('all', 'STABLE')
}

/** An entry may be overwritten only when every member has received it. */
const isHistoryFull = (sequencer: Member): boolean =>
  sequencer.history.lastInOrder - sequencer.receivedByAll(sequencer.others) >=
  sequencer.history.size

/** The first of `members` that has not acknowledged `sequenceNumber`. */
const laggard = (
  sequencer: Member,
  members = sequencer.others,
  sequenceNumber = sequencer.history.lastInOrder,
): number | undefined =>
  members.find((member) => (sequencer.acknowledged.get(member) ?? 0) < sequenceNumber)
