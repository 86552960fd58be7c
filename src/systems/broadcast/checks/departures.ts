/** Compares the reason for which a member leaves its group with what has happened in the run. */

import {
  type EntityId,
  Faults,
  type FoldContext,
  frameStalls,
  type KnownLimit,
  NS_PER_MS,
  partitionedTime,
  pausedTime,
  programOf,
  slowedTime,
} from '../../../simulation/checks/api.ts'
import type { LeaveReason } from '../records.ts'
import { type GroupLimits, viewNoun } from './group-limits.ts'

const ELECTION_TYPES = ['INVITE', 'VOTE', 'RESULT', 'REFORM', 'JOIN', 'NEW-LIST']
const ELECTION_PACKET = new RegExp(`/(${ELECTION_TYPES.join('|')})\\.\\d+`)
const VOTE_PACKET = /\/(VOTE|JOIN)\.\d+/

/** The violation, if the run has no evidence for a member's reason. */
export const unfounded = (reason: LeaveReason, view: string): string =>
  ({
    noMajority: 'left the group for lack of a majority, although it could reach one',
    diverged: `left the group because a new ${view} lacks a message that it had delivered, although the resilience degree covers every failure`,
    tooFarBehind: 'left the group, although the history buffer could hold all that it had missed',
    unstable: `left the group because the ${view} kept changing, although nothing disturbed it`,
  })[reason]

/** A stretch of the run in which a member waited for answers. */
interface Wait {
  readonly sinceNs: number
  readonly nowNs: number
  /** The time between retransmissions, and the silence after which the member gives up. */
  readonly intervalNs: number
  readonly timeoutNs: number
  /** The packets of a member that bear on the wait, or the member itself for all of them. */
  readonly packetsOf: (sender: EntityId) => readonly EntityId[]
}

export class Departures {
  private readonly context: FoldContext
  private readonly limits: GroupLimits
  private readonly faults: Faults
  private readonly pausedNs: ReturnType<typeof pausedTime>
  private readonly slowedNs: ReturnType<typeof slowedTime>
  private readonly partitionedNs: ReturnType<typeof partitionedTime>
  private readonly delayOf: ReturnType<typeof frameStalls>
  /** When each member entered its view, and when it first called an election after that. */
  private readonly enteredNs = new Map<EntityId, number>()
  private readonly calledNs = new Map<EntityId, number>()
  private readonly endedNs = new Map<EntityId, number>()
  /** By pair of host names: when packets of an election were lost, since a vote last got through. */
  private readonly lostNs = new Map<string, number[]>()
  private readonly electionPackets: { frame: EntityId; sender: EntityId; sentNs: number }[] = []
  /** The other packets that are sent during an election, with which a candidate fetches the longest history. */
  private readonly fetchPackets: { frame: EntityId; sentNs: number }[] = []
  private highestNumber = 0
  private readonly deliveredNumbers = new Map<EntityId, number>()

  constructor(context: FoldContext, limits: GroupLimits) {
    this.context = context
    this.limits = limits
    this.faults = new Faults(context)
    this.pausedNs = pausedTime(context)
    this.slowedNs = slowedTime(context, this.faults)
    this.partitionedNs = partitionedTime(context, this.faults)
    this.delayOf = frameStalls(context)
    const { enteredNs, calledNs, endedNs } = this
    context.on('installed', ({ entity, time }) => {
      enteredNs.set(entity, time)
      calledNs.delete(entity)
    })
    context.on('packetOut', ({ entity, packetType, time }) => {
      if (!ELECTION_TYPES.includes(packetType)) {
        if (calledNs.size > 0) this.fetchPackets.push({ frame: entity, sentNs: time })
        return
      }
      const sender = context.parentOf(context.parentOf(entity))
      this.electionPackets.push({ frame: entity, sender, sentNs: time })
      const isCall = packetType === 'INVITE' || packetType === 'REFORM'
      if (isCall && !calledNs.has(sender)) calledNs.set(sender, time)
    })
    context.on('processDestroyed', ({ entity, time }) => void endedNs.set(entity, time))
    this.watchLosses()
    this.watchNumbers()
  }

  /** Returns null if nothing that has been observed supports the member's reason. */
  limitOf(member: EntityId, reason: LeaveReason, nowNs: number): KnownLimit | null {
    const evidence = {
      diverged: () => this.limits.lostDeliveryOf(member),
      noMajority: () => this.noMajority(member, nowNs) ?? this.overrun(member),
      tooFarBehind: () => this.overrun(member),
      unstable: () => this.unstable(member, nowNs),
    }[reason]()
    const name = this.limits.hostName(member)
    return evidence && { ...evidence, says: `${name} left the group. ${evidence.says}` }
  }

  private noMajority(member: EntityId, nowNs: number): KnownLimit | null {
    const { program, args } = programOf(this.context, member) ?? {}
    const intervalMs = program === 'token-site' ? (args?.reformMs ?? 50) : (args?.inviteMs ?? 200)
    const timers = this.timersOf(member, Number(intervalMs))
    // A late packet of an earlier election has been replaced by others since.
    const latest = this.electionPackets.filter(({ sentNs }) => sentNs >= nowNs - timers.timeoutNs)
    const wait: Wait = {
      ...timers,
      sinceNs: this.calledNs.get(member) ?? nowNs,
      nowNs,
      packetsOf: (each) => latest.filter(({ sender }) => sender === each).map(({ frame }) => frame),
    }
    const members = this.limits.currentMembers()
    const obstacles = members.flatMap((peer) => {
      if (peer === member) return []
      return this.limits.endOf(peer) ?? this.obstacle(member, peer, wait) ?? []
    })
    if (2 * obstacles.length < members.length) return this.lateHistory(wait)
    return {
      limit: 'no-majority',
      says: `It had no timely answers from a majority: ${[...new Set(obstacles)].join('; ')}.`,
    }
  }

  /** An election with enough votes fails too if the candidate cannot fetch the longest history. */
  private lateHistory({ sinceNs, nowNs, intervalNs, timeoutNs }: Wait): KnownLimit | null {
    const latest = this.fetchPackets.filter(({ sentNs }) => sentNs >= nowNs - timeoutNs)
    const frames = latest.map(({ frame }) => frame)
    const delay = this.delayOf(frames, sinceNs, nowNs, intervalNs)
    if (!delay) return null
    return {
      limit: 'no-majority',
      says: `Its last election could not fetch the voters’ messages in time: ${delay}.`,
    }
  }

  private unstable(member: EntityId, nowNs: number): KnownLimit | null {
    const sinceNs = this.enteredNs.get(member) ?? 0
    const retryMs = Number(programOf(this.context, member)?.args.retryMs ?? 50)
    const wait: Wait = {
      ...this.timersOf(member, retryMs),
      sinceNs,
      nowNs,
      packetsOf: (each) => [each],
    }
    const [obstacle] = this.limits.currentMembers().flatMap((peer) => {
      if (peer === member) return []
      const hasJustEnded = (this.endedNs.get(peer) ?? -1) >= sinceNs
      const end = hasJustEnded ? this.limits.endOf(peer) : null
      return this.obstacle(member, peer, wait) ?? end ?? []
    })
    if (!obstacle) return null
    return {
      limit: 'unstable-view',
      says: `The ${viewNoun(this.context, member)} had changed too often, and its last one was disturbed too: ${obstacle}.`,
    }
  }

  private overrun(member: EntityId): KnownLimit | null {
    const { program, args } = programOf(this.context, member) ?? {}
    const size = Number(args?.historySize ?? (program === 'token-site' ? 512 : 128))
    const behind = this.highestNumber - (this.deliveredNumbers.get(member) ?? 0)
    if (behind <= size) return null
    return {
      limit: 'history-overrun',
      says: `It was ${behind} numbers behind, and a history buffer holds ${size}.`,
    }
  }

  private timersOf(member: EntityId, intervalMs: number): Pick<Wait, 'intervalNs' | 'timeoutNs'> {
    const tries = Number(programOf(this.context, member)?.args.tries ?? 10)
    const intervalNs = intervalMs * NS_PER_MS
    return { intervalNs, timeoutNs: Math.max(1, tries) * intervalNs }
  }

  /**
   * What has kept two running members from answering each other in time. A pause of 100 ms does not explain why a
   * candidate that waits for 2 s heard nothing, and a packet is as good as lost only once it has been sent again.
   */
  private obstacle(member: EntityId, peer: EntityId, wait: Wait): string | null {
    const { sinceNs, nowNs, intervalNs, timeoutNs, packetsOf } = wait
    const { faults, limits } = this
    // A partition must last from the first retransmission to the last.
    const beyond = limits
      .currentMembers()
      .filter(
        (each) =>
          this.partitionedNs(faults.hostOf(member), faults.hostOf(each), sinceNs, nowNs) >
          timeoutNs - intervalNs,
      )
    if (beyond.includes(peer)) return `a partition cut it off from ${limits.named(beyond)}`
    for (const each of [member, peer]) {
      const name = limits.hostName(each)
      if (this.pausedNs(faults.hostOf(each), sinceNs, nowNs) >= timeoutNs)
        return `${name} was paused`
      if (this.slowedNs(faults.hostOf(each), sinceNs, nowNs) >= intervalNs)
        return `${name} was slowed down`
    }
    // Every retransmission must have failed, so one loss explains nothing.
    const losses = this.lostNs.get(this.pairOf(member, peer))?.filter((ns) => ns >= sinceNs) ?? []
    if (losses.length >= Math.round(timeoutNs / intervalNs))
      return `an election’s packets to or from ${limits.hostName(peer)} kept being lost`
    return this.delayOf([member, peer].flatMap(packetsOf), sinceNs, nowNs, intervalNs)
  }

  private pairOf(one: EntityId, other: EntityId): string {
    return [one, other]
      .map((each) => this.faults.hostOf(each))
      .sort()
      .join()
  }

  /** An election's packet is an entity of the member that sends it. */
  private watchLosses(): void {
    const { context, lostNs } = this
    context.on(['lost', 'frameDropped'], ({ entity, receiver, time }) => {
      if (!ELECTION_PACKET.test(context.nameOf(entity))) return
      for (const each of receiver < 0 ? this.limits.currentMembers() : [receiver]) {
        const pair = this.pairOf(entity, each)
        lostNs.set(pair, [...(lostNs.get(pair) ?? []), time])
      }
    })
    context.on('packetIn', ({ entity, receiver }) => {
      if (lostNs.size > 0 && VOTE_PACKET.test(context.nameOf(entity)))
        lostNs.delete(this.pairOf(entity, receiver))
    })
  }

  private watchNumbers(): void {
    const numbers = new Map<string, number>()
    this.context.on('held', ({ entity, message, sequence }) => {
      numbers.set(`${entity} ${message}`, sequence)
      this.highestNumber = Math.max(this.highestNumber, sequence)
    })
    this.context.on('tokenPassed', ({ timestamp }) => {
      this.highestNumber = Math.max(this.highestNumber, timestamp)
    })
    this.context.on('logged', ({ entity, message }) => {
      this.deliveredNumbers.set(entity, numbers.get(`${entity} ${message}`) ?? 0)
    })
  }
}
