/** How a member sends, receives and delivers in Amoeba's protocol. sequencer.ts has the overview. */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { Because } from '../../../../simulation/kernel/api.ts'
import { type GroupMessage, messageKey } from './history.ts'
import type { Member } from './member.ts'
import type { Packet } from './packet.ts'
import { CATCHES_UP } from './peer.ts'
import { suspect } from './reset.ts'
import { onRequest } from './sequencer.ts'

/** Sends or retransmits the member's own message. It stays pending until the member itself has delivered it. */
export function* sendPending(member: Member): Step {
  const { pending: message, history, options, timers } = member
  if (!message || member.isResetting) return
  if (member.isSequencer) {
    yield* onRequest(member, message)
    // A full history buffer defers it.
    if (history.sequenceNumberOf(message) === 0) timers.start('request', options.retryNs)
    return
  }
  timers.start('request', options.retryNs)
  if (member.usesBB(message)) {
    member.awaitingSequenceNumber.set(messageKey(message), message)
    yield* member.send('all', 'BROADCAST', { message })
  } else yield* member.send(member.sequencer, 'REQUEST', { message })
}

export function* onRequestTimeout(member: Member): Step {
  if (!member.pending) return
  if (!member.isSequencer && ++member.retries > member.options.retriesMax)
    return yield* suspect(member, member.sequencer)
  if (!member.isSequencer && !member.isResetting)
    yield* Because(
      `resends ${member.pending.text}`,
      'the sequencer has not confirmed the message in time',
      'resends',
    ).onTimer()
  yield* sendPending(member)
}

/** BB: the data comes from its sender, before or after the sequence number. */
export function* onBroadcast(member: Member, message: GroupMessage): Step {
  const key = messageKey(message)
  if (member.history.sequenceNumberOf(message) === 0)
    member.awaitingSequenceNumber.set(key, message)
  // A copy, because pairing may put an entry back.
  for (const [sequenceNumber, awaited] of [...member.awaitingData])
    if (awaited === key) yield* pairWithData(member, sequenceNumber, key)
}

/** ORDERED or ACCEPT: the message has its sequence number and may be delivered. */
export function* onAccept(member: Member, packet: Packet): Step {
  yield* storeSequenced(member, packet)
  noteProgress(member, packet.sequenceNumber, packet.sequenceNumber)
}

/** The message has its sequence number, but r members must store it before it is delivered. */
export function* onTentative(member: Member, packet: Packet): Step {
  yield* storeSequenced(member, packet)
  noteProgress(member, packet.sequenceNumber, packet.accepted)
  if (member.hasLeft) return
  if (!member.history.hasGap && member.acknowledgers.includes(member.me))
    yield* member.send(member.sequencer, 'ACK', { answers: packet })
}

/** The sequencer asks how far the member has received. A member with a gap answers with a retransmission request. */
export function* onSync(member: Member, packet: Packet): Step {
  noteProgress(member, packet.sequenceNumber, packet.accepted)
  if (!member.history.hasGap) yield* member.send(member.sequencer, 'STATUS', { answers: packet })
}

/** All members have all messages, so the sequencer need not be watched any longer. */
export function onStable(member: Member, packet: Packet): void {
  noteProgress(member, packet.sequenceNumber, packet.accepted)
  if (!member.history.hasGap) member.timers.stop('probe')
}

/** Delivers the accepted messages in the order of their sequence numbers, as far as the first gap. */
export function* deliverInOrder(member: Member): Step {
  const last = Math.min(member.history.lastInOrder, member.accepted)
  while (!member.isCatchingUp && member.delivered < last) yield* member.deliverNext()
}

/** A sequence number beyond the next one expected means that a message was lost. */
export function* checkForGap(member: Member): Step {
  const { history, options, timers } = member
  if (!history.hasGap || member.isSequencer || member.isResetting) return
  if (timers.isRunning('gap') && timers.now - member.lastRequestNs < options.gapNs) return
  yield* member.traceGap()
  const { lastInOrder, highestSeen: last } = history
  const gap = history.at(last)
    ? `the arrival of #${last} reveals a gap in the numbers`
    : `it learns that the sequencer has already reached #${last}`
  yield* Because(`asks for #${lastInOrder + 1}`, member.isCatchingUp ? CATCHES_UP : gap)
  yield* requestRetransmission(member)
}

export function* onGapTimeout(member: Member): Step {
  if (member.history.hasGap || member.unansweredRequests > 0) yield* onSequencerSilent(member)
}

/** A retransmission request also serves as a probe. */
export function* onSequencerSilent(member: Member): Step {
  if (member.unansweredRequests >= member.options.retriesMax)
    yield* suspect(member, member.sequencer)
  else yield* requestRetransmission(member)
}

// Helpers

function* requestRetransmission(member: Member): Step {
  member.unansweredRequests++
  member.lastRequestNs = member.timers.now
  member.timers.start('gap', member.options.retryNs)
  yield* member.send(member.sequencer, 'RETRANS', {
    sequenceNumber: member.history.lastInOrder + 1,
  })
}

function* storeSequenced(member: Member, { sequenceNumber, message, hasData }: Packet): Step {
  if (hasData) yield* member.store(sequenceNumber, message)
  else if (!member.history.at(sequenceNumber))
    yield* pairWithData(member, sequenceNumber, messageKey(message))
}

/** BB: stores a message once both its data and its sequence number have arrived. */
function* pairWithData(member: Member, sequenceNumber: number, key: string): Step {
  const message = member.awaitingSequenceNumber.get(key)
  member.awaitingData.delete(sequenceNumber)
  if (message) yield* member.store(sequenceNumber, message)
  else if (sequenceNumber > member.history.lastInOrder) member.awaitingData.set(sequenceNumber, key)
}

/** Every packet from the sequencer shows that it is alive, and how far it has numbered and accepted. */
export function noteProgress(member: Member, sequenced: number, accepted: number): void {
  member.unansweredRequests = 0
  member.timers.start('probe', member.options.probeNs)
  member.history.highestSeen = Math.max(member.history.highestSeen, sequenced)
  member.accepted = Math.max(member.accepted, accepted)
}
