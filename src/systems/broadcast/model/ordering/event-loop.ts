/** Waits for a packet or a timer, and calls the protocol's handler for it. */
import {
  Emit,
  JoinGroup,
  type Program,
  ReceiveDatagram,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import type { Member } from './member.ts'
import {
  checkForGap,
  deliverInOrder,
  noteProgress,
  onAccept,
  onBroadcast,
  onGapTimeout,
  onRequestTimeout,
  onSequencerSilent,
  onStable,
  onSync,
  onTentative,
  sendPending,
} from './ordered-member.ts'
import { decode, type Packet } from './packet.ts'
import { isSubmission, type Schedule } from './peer.ts'
import { onFetchedMessage, onInvite, onResetTimeout, onResult, onVote, rejoin } from './reset.ts'
import {
  onAcknowledgement,
  onAckTimeout,
  onRequest,
  onRetransmissionRequest,
  synchronise,
} from './sequencer.ts'

const TIMEOUT_HANDLERS = {
  request: onRequestTimeout,
  gap: onGapTimeout,
  probe: onSequencerSilent,
  ack: onAckTimeout,
  sync: synchronise,
}

export function* runMember(member: Member, schedule: Schedule, isRestarted = false): Program {
  const { timers } = member
  yield* JoinGroup(member.group)
  timers.now = (yield* ReceiveDatagram(0)).time
  if (schedule.texts.length > 0) timers.start('nextMessage', schedule.startNs - timers.now)
  if (isRestarted) yield* rejoin(member)
  while (!member.hasLeft) {
    const { datagram, time } = yield* ReceiveDatagram(timers.untilNext())
    timers.now = time
    const { view } = member
    if (datagram && isSubmission(datagram.content)) member.submitted.push(datagram.content.text)
    else if (datagram)
      yield* onPacket(member, member.peers.indexOf(datagram.from), decode(datagram.content))
    if (!member.isResetting) yield* member.completeHistory(member.view)
    if (member.hasLeft) return
    for (const timer of timers.takeExpired()) {
      if (timer === 'nextMessage') yield* onMessageDue(member, schedule)
      else if (timer === 'reset') yield* onResetTimeout(member)
      else if (!member.isResetting) yield* TIMEOUT_HANDLERS[timer](member)
    }
    if (member.view !== view && !member.options.mutant.forgetsPending) yield* sendPending(member)
    if (member.hasLeft) return
    yield* deliverInOrder(member)
    while (!member.pending && member.submitted.length > 0) {
      yield* beginMulticast(member, member.submitted.shift() as string, schedule.bytes)
      yield* sendPending(member)
      yield* deliverInOrder(member)
    }
    yield* checkForGap(member)
  }
}

/** Sending blocks, as in Amoeba: the next message waits until the previous one has been delivered. */
function* onMessageDue(member: Member, { texts, bytes, everyNs }: Schedule): Step {
  member.isNextMessageDue = member.pending !== null
  if (member.isNextMessageDue) return
  yield* beginMulticast(member, texts[member.scheduledSent++] as string, bytes)
  if (member.scheduledSent < texts.length) member.timers.start('nextMessage', everyNs)
  yield* sendPending(member)
}

function* beginMulticast(member: Member, text: string, bytes: number): Step {
  member.pending = { sender: member.me, id: ++member.messagesSent, text, bytes }
  yield* Emit('broadcast', { bytes, message: text }, member.aboutMessage(member.pending))
}

function* onPacket(member: Member, from: number, packet: Packet): Step {
  const { type } = packet
  if (type === 'INVITE') yield* onInvite(member, from, packet)
  else if (type === 'VOTE') yield* onVote(member, from, packet)
  else if (type === 'RESULT') yield* onResult(member, packet)
  else if (packet.view !== member.view || member.isResetting)
    yield* onOtherView(member, from, packet)
  else if (member.isSequencer) yield* onPacketForSequencer(member, from, packet)
  else if (type === 'BROADCAST') yield* onBroadcast(member, packet.message)
  else if (type === 'ORDERED' || type === 'ACCEPT') yield* onAccept(member, packet)
  else if (type === 'TENTATIVE') yield* onTentative(member, packet)
  else if (type === 'SYNC') yield* onSync(member, packet)
  else if (type === 'STABLE') onStable(member, packet)
  else noteProgress(member, packet.sequenceNumber, packet.accepted)
}

function* onPacketForSequencer(sequencer: Member, from: number, packet: Packet): Step {
  const { type, sequenceNumber, lastInOrder, message } = packet
  yield* onAcknowledgement(sequencer, from, lastInOrder)
  if (type === 'REQUEST' || type === 'BROADCAST') yield* onRequest(sequencer, message)
  else if (type === 'RETRANS') yield* onRetransmissionRequest(sequencer, from, sequenceNumber)
}

/** Handles the transfer of the history during a reset, and packets from a view that the member has missed. */
function* onOtherView(member: Member, from: number, packet: Packet): Step {
  if (packet.view > member.votedFor) yield* member.send(from, 'VOTE', { view: packet.view })
  else if (packet.view < member.votedFor) return
  else if (packet.type === 'RETRANS') {
    // The answers must carry the candidate's view, or it would ignore them.
    const { view } = member
    member.view = packet.view
    yield* onRetransmissionRequest(member, from, packet.sequenceNumber)
    member.view = view
  } else yield* onFetchedMessage(member, packet)
}
