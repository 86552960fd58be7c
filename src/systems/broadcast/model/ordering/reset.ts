/**
 * Rebuilds the group after a failure, as Amoeba's ResetGroup does. A member that suspects another calls an election,
 * fetches the longest history among the voters, and becomes the sequencer of a new view. It needs a majority of the
 * original group, so that any two elections share a voter.
 *
 *   candidate --INVITE--> all --VOTE(history length)--> candidate --RESULT(members, last sequence number)--> all
 */

import { Because, Emit, machineOf, type Pid, type Step } from '../../../../simulation/kernel/api.ts'
import { type Member, RETRANSMIT_MAX } from './member.ts'
import type { Packet } from './packet.ts'
import { membersIn } from './peer.ts'

/** A view number includes its sequencer's index, so two candidates never share one. */
const MEMBERS_MAX = 64
/** Elections without a majority before a member gives up. */
const ELECTIONS_MAX = 8
/** Ends a run in which members keep suspecting each other. */
const ROUNDS_MAX = 60
const NOBODY = -1

export function* suspect(member: Member, silent: number): Step {
  yield* Emit('suspected', { suspect: member.peers[silent] as Pid })
  yield* Because(
    `suspects ${machineOf(member.peers[silent] as Pid)}`,
    'its repeated requests get no answer',
  ).waitsFor(member.peers[silent] as Pid)
  yield* callElection(member, silent)
}

/** A restarted member has an empty history. The election admits it, and it then fetches the messages that it lacks. */
export function* rejoin(member: Member): Step {
  yield* Because('calls an election', 'it has restarted, and no longer knows the group’s view')
  yield* callElection(member, NOBODY)
}

/** The candidate does not wait for the vote of `suspected`. */
function* callElection(candidate: Member, suspected: number, aboveView = 0): Step {
  const round = Math.floor(Math.max(candidate.votedFor, aboveView) / MEMBERS_MAX) + 1
  if (++candidate.elections > ELECTIONS_MAX)
    return yield* candidate.leave('noMajority', whyNoMajority(candidate))
  if (round > ROUNDS_MAX) return yield* candidate.leave('unstable')
  leaveView(candidate)
  const { history } = candidate
  // What lies beyond a gap may belong to another view than the history that is about to be fetched.
  yield* truncateHistory(candidate, history.lastInOrder)
  candidate.accepted = Math.min(candidate.accepted, history.lastInOrder)
  candidate.votedFor = round * MEMBERS_MAX + candidate.me
  candidate.votes = new Map([[candidate.me, history.lastInOrder]])
  candidate.suspect = suspected
  candidate.retries = 0
  yield* invite(candidate)
}

export function* onInvite(member: Member, from: number, { view, historyOf }: Packet): Step {
  if (view <= member.view) return yield* sendResult(member, from)
  if (view < member.votedFor) return
  // A candidate that missed a view must not impose its history.
  if (historyOf < member.historyOf) return yield* callElection(member, NOBODY, view)
  if (view > member.votedFor) member.retries = 0
  member.votedFor = view
  member.votes = null
  leaveView(member)
  yield* vote(member)
}

export function* onVote(candidate: Member, from: number, packet: Packet): Step {
  const { votes, peers } = candidate
  if (packet.view <= candidate.view) return yield* sendResult(candidate, from)
  if (!votes || packet.view !== candidate.votedFor) return
  votes.set(from, packet.historyOf === candidate.historyOf ? packet.lastInOrder : 0)
  if (peers.every((_, i) => votes.has(i) || i === candidate.suspect))
    yield* countVotes(candidate, votes)
}

export function* onResetTimeout(member: Member): Step {
  const givesUp = ++member.retries > member.options.retriesMax
  if (member.votes) yield* givesUp ? countVotes(member, member.votes) : invite(member)
  else yield* givesUp ? callElection(member, sequencerOf(member.votedFor)) : vote(member)
}

/** All votes are in, or no more will come. */
function* countVotes(candidate: Member, votes: Map<number, number>): Step {
  const { history, options } = candidate
  if (2 * votes.size <= candidate.peers.length)
    return yield* callElection(candidate, candidate.suspect)
  const holder = voterWithLongerHistory(candidate, votes.set(candidate.me, history.lastInOrder))
  if (holder === undefined) return yield* becomeSequencer(candidate, votes)
  if (candidate.retries > 2 * options.retriesMax) return yield* callElection(candidate, holder)
  candidate.timers.start('reset', options.inviteNs)
  yield* candidate.send(holder, 'RETRANS', {
    view: candidate.votedFor,
    sequenceNumber: history.lastInOrder + 1,
  })
}

export function* onFetchedMessage(candidate: Member, packet: Packet): Step {
  const { votes, history } = candidate
  if (!votes || !packet.hasData) return
  yield* candidate.store(packet.sequenceNumber, packet.message)
  if (history.lastInOrder >= Math.max(...votes.values())) yield* countVotes(candidate, votes)
}

function* becomeSequencer(member: Member, votes: ReadonlyMap<number, number>): Step {
  const { options, timers } = member
  const base = member.history.lastInOrder
  const voters = [...votes.keys()].sort((x, y) => x - y)
  const wasSequencer = member.sequencer === member.me
  yield* installView(member, member.votedFor, voters, member.historyOf, base)
  yield* Because(
    wasSequencer ? 'remains the sequencer' : 'becomes the new sequencer',
    `a majority, ${voters.length} of ${member.peers.length} members, has voted for it`,
  )
  // A vote is no ACK. Until the voter has entered this view, its copy can lose to a history from another one.
  for (const [voter, length] of votes)
    if (!member.acknowledgers.includes(voter) || options.mutant.countsVotesAsAcks)
      member.acknowledged.set(voter, length)
  member.accepted = Math.max(member.delivered, member.receivedByAll(member.acknowledgers))
  timers.start('sync', options.syncNs)
  yield* member.completeHistory(member.view)
  if (member.hasLeft) return
  yield* sendResult(member, 'all')
  yield* proposeInherited(member)
}

/** A new sequencer needs ACKs for the messages that it has inherited but not delivered. An ACK covers all earlier ones. */
function* proposeInherited(sequencer: Member): Step {
  const { accepted, base, options } = sequencer
  if (accepted >= base) return
  sequencer.timers.start('ack', options.retryNs)
  const last = Math.min(base, accepted + RETRANSMIT_MAX)
  for (let sequenceNumber = accepted + 1; sequenceNumber <= last; sequenceNumber++)
    yield* sequencer.sendFromHistory('all', 'TENTATIVE', sequenceNumber)
}

export function* onResult(member: Member, packet: Packet): Step {
  const { view, historyOf, sequenceNumber } = packet
  if (view <= member.view || view < member.votedFor) return
  const members = membersIn(packet.members)
  // A restarted sequencer cannot resume its old view, because it has lost the history.
  if (!members.includes(member.me) || sequencerOf(view) === member.me)
    return yield* callElection(member, NOBODY, view)
  yield* installView(member, view, members, historyOf, sequenceNumber)
  member.accepted = packet.accepted
  member.timers.start('probe', member.options.probeNs)
}

// Helpers

const sequencerOf = (view: number): number => view % MEMBERS_MAX

function leaveView(member: Member): void {
  member.timers.stopAllExcept('nextMessage')
  // What the view has accepted says nothing about the numbers in the old history.
  if (member.interruptCatchingUp()) member.accepted = member.delivered
}

function whyNoMajority({ votes, peers }: Member): string {
  const needed = Math.floor(peers.length / 2) + 1
  const voters = [...(votes?.keys() ?? [])].map((i) => peers[i] as Pid)
  const few =
    voters.length > 1 ? `only ${machineOf(...voters)} have voted` : 'nobody else has voted for it'
  return `a new group needs ${needed} of the ${peers.length} members, but ${votes && voters.length < needed ? few : 'its elections keep failing'}`
}

function* invite(candidate: Member): Step {
  const { votedFor: view, historyOf } = candidate
  candidate.timers.start('reset', candidate.options.inviteNs)
  yield* candidate.send('all', 'INVITE', { view, historyOf })
}

function* vote(member: Member): Step {
  const { votedFor: view, historyOf } = member
  member.timers.start('reset', 3 * member.options.inviteNs)
  yield* member.send(sequencerOf(view), 'VOTE', { view, historyOf })
}

function* sendResult(member: Member, to: number | 'all'): Step {
  yield* member.send(to, 'RESULT', { sequenceNumber: member.base, historyOf: member.inheritedFrom })
}

function voterWithLongerHistory(
  { history, options }: Member,
  votes: ReadonlyMap<number, number>,
): number | undefined {
  const longest = Math.max(...votes.values())
  if (history.lastInOrder >= longest || options.mutant.skipsHistoryTransfer) return undefined
  return [...votes.keys()].find((voter) => votes.get(voter) === longest)
}

/** The new view continues the history of view `historyOf` after sequence number `base`. */
function* installView(
  member: Member,
  view: number,
  members: readonly number[],
  historyOf: number,
  base: number,
): Step {
  member.timers.stopAllExcept('nextMessage')
  member.view = view
  member.votedFor = view
  member.sequencer = sequencerOf(view)
  member.members = members
  member.inheritedFrom = historyOf
  yield* truncateHistory(member, member.lastKept(historyOf, base))
  member.adopt(view, historyOf, base)
  member.awaitingData.clear()
  member.acknowledged.clear()
  member.votes = null
  member.elections = 0
  member.retries = 0
  member.unansweredRequests = 0
  member.syncAttempts = 0
  yield* Emit('installed', { view, members: members.length })
}

function* truncateHistory({ history }: Member, last: number): Step {
  const discarded = history.truncate(last)
  if (discarded > 0) yield* Emit('historyCut', { timestamp: last, discarded })
}
