/** What both protocols share: addressing, the history, and catching up after a missed view. */

import {
  type About,
  arg,
  Because,
  Emit,
  type Pid,
  type Step,
  Timers,
  Transmit,
} from '../../../../simulation/kernel/api.ts'
import type { DatagramType } from '../../../../simulation/trace/kinds.ts'
import type { LeaveReason } from '../../records.ts'
import { type Entry, type GroupMessage, HistoryBuffer, messageKey } from './history.ts'

/** The messages that a member sends, and when. */
export interface Schedule {
  readonly texts: readonly string[]
  readonly bytes: number
  readonly startNs: number
  readonly everyNs: number
}

export interface HistoryOptions {
  /** Sequence numbers that a member keeps. */
  readonly historySize: number
  /** What a member does with its history until it has that of a new view; `erased` is a mutant. */
  readonly oldHistory: 'kept' | 'erased'
}

export const OLD_HISTORY_ARG = arg.oneOf(
  ['kept', 'erased'],
  'what becomes of a history until that of a new view has arrived',
  'kept',
)

export const CATCHES_UP =
  'it has missed a change of the group, and needs the new history before it can replace its own'

/** The local user hands a message over in a datagram without a header. */
export const isSubmission = ({ words }: { readonly words: readonly number[] }): boolean =>
  words.length === 0

const LEAVING = {
  diverged: 'it has delivered a message that the new group has not kept',
  tooFarBehind: 'the messages that it lacks are no longer in the history buffer',
  unstable: 'the members keep suspecting each other',
  noMajority: 'it cannot find a majority of the sites for a new ring',
}

/** Decodes a membership bitmap. */
export const membersIn = (bits: number): readonly number[] =>
  Array.from({ length: 32 }, (_, i) => i).filter((i) => (bits >>> i) & 1)

export class Peer<Timer extends string> {
  readonly timers: Timers<Timer>
  /** This member's index in `peers`. */
  readonly me: number
  readonly peers: readonly Pid[]
  readonly group: Pid
  /** While the member catches up with a missed view, this is only the part of the new history that has arrived. */
  history: HistoryBuffer
  /** The last view whose inherited history it has had in full. Its own history is a prefix of that view's. */
  historyOf = 0
  /** The last sequence number that the current view inherited. */
  base = 0
  delivered = 0
  hasLeft = false
  /** Its own history, which it keeps while it catches up. */
  private oldHistory: HistoryBuffer | null = null
  /** The number after which the new history is fetched, and the views whose histories begin with the fetched part. */
  private fetchedAfter = 0
  private fetchedViews: readonly number[] = []
  /** Fetching resumes in the next view, or a long history might never arrive between two timeouts. */
  private interrupted: {
    readonly history: HistoryBuffer
    readonly fetchedAfter: number
    readonly views: readonly number[]
  } | null = null
  private readonly erasesOldHistory: boolean

  constructor(
    timers: readonly Timer[],
    me: number,
    peers: readonly Pid[],
    group: Pid,
    { historySize, oldHistory }: HistoryOptions,
  ) {
    this.timers = new Timers(timers)
    this.history = new HistoryBuffer(historySize)
    this.erasesOldHistory = oldHistory === 'erased'
    this.me = me
    this.peers = peers
    this.group = group
  }

  *leave(reason: LeaveReason, why: string = LEAVING[reason]): Step {
    this.hasLeft = true
    yield* Emit('memberStopped', { reason })
    yield* Because('leaves the group', why)
  }

  get isCatchingUp(): boolean {
    return this.oldHistory !== null
  }

  /** How much of its history a member takes into a view that continues that of `inheritedFrom` after `base`. */
  lastKept(inheritedFrom: number, base: number): number {
    const { lastInOrder } = this.history
    return inheritedFrom === this.historyOf ? Math.min(lastInOrder, base) : lastInOrder
  }

  /**
   * Begins to take over the history of `view`, which continues that of `inheritedFrom` after the number `base`.
   * After a missed view the same numbers may denote other messages, so even delivered ones are fetched again, as far
   * back as the others still have them. `history` must have been cut after `lastKept`.
   */
  adopt(view: number, inheritedFrom: number, base: number): void {
    const { interrupted } = this
    this.base = base
    this.interrupted = null
    if (inheritedFrom !== this.historyOf) {
      const old = this.oldHistory ?? this.history
      // The group may number a message for each member before it has to wait for this one.
      const margin = Math.min(this.peers.length, Math.floor(old.size / 2))
      const oldestKept = Math.max(0, base - old.size + margin)
      this.fetchedAfter = Math.min(this.delivered, oldestKept)
      this.oldHistory = old
      this.history = old.upTo(this.fetchedAfter)
      if (interrupted?.views.includes(inheritedFrom)) {
        this.fetchedAfter = interrupted.fetchedAfter
        this.history = interrupted.history.upTo(Math.min(interrupted.history.lastInOrder, base))
      }
      if (this.erasesOldHistory) this.historyOf = inheritedFrom
    }
    this.fetchedViews = [inheritedFrom, view]
    this.history.highestSeen = base
  }

  /**
   * A vote must describe a whole history, because the voter may be the only one with a delivered message. So an
   * election brings the old history back. Returns whether it did.
   */
  interruptCatchingUp(): boolean {
    const { history, oldHistory, fetchedAfter, fetchedViews: views } = this
    if (!oldHistory || this.erasesOldHistory) return false
    this.interrupted = { history, fetchedAfter, views }
    this.history = oldHistory
    this.oldHistory = null
    return true
  }

  /** Makes the history of `view` its own once that is complete. Call it before anyone is told of a stored message. */
  *completeHistory(view: number): Step {
    const { history, oldHistory, base } = this
    if (this.hasLeft) return
    if (base - history.lastInOrder > history.size) return yield* this.leave('tooFarBehind')
    if (history.lastInOrder < base) return
    this.historyOf = view
    if (oldHistory) yield* this.replace(oldHistory)
  }

  /** A delivery cannot be undone: a member whose log is no prefix of the view's history must stop. */
  private *replace(old: HistoryBuffer): Step {
    const first = this.fetchedAfter + 1
    const [before, after] = [old.messagesFrom(first), this.history.messagesFrom(first)]
    const delivered = before.filter(([sequence]) => sequence <= this.delivered)
    const isKept = ([, message]: Entry, i: number): boolean => {
      const [sequence = 0, other] = after[i] ?? []
      return (
        other !== undefined && sequence <= this.base && messageKey(other) === messageKey(message)
      )
    }
    if (!delivered.every(isKept)) return yield* this.leave('diverged')
    this.oldHistory = null
    this.delivered = after[delivered.length - 1]?.[0] ?? this.fetchedAfter
    const changed = before.findIndex((entry, i) => !isKept(entry, i) || entry[0] !== after[i]?.[0])
    const same = changed < 0 ? before.length : changed
    const timestamp = before[same - 1]?.[0] ?? this.fetchedAfter
    if (changed >= 0) yield* Emit('historyCut', { timestamp, discarded: before.length - same })
    for (const [sequence, { text }] of after.slice(same))
      yield* Emit('held', { sequence, message: text })
  }

  *traceGap(): Step {
    yield* Emit('gapSeen', { first: this.history.lastInOrder + 1, last: this.history.highestSeen })
  }

  aboutOwn(what: string, count: number): About {
    return { of: this.peers[this.me] as Pid, what, number: count }
  }
  aboutMessage({ sender, id }: GroupMessage): About {
    return { of: this.peers[sender] as Pid, what: 'letter', number: id }
  }

  /** Sends to a peer or the group. `data` is the payload, if the packet carries one. */
  protected *transmit(
    to: number | 'all',
    type: DatagramType,
    about: About,
    words: readonly number[],
    data: GroupMessage | undefined,
  ): Step {
    const text = data?.text ?? ''
    const filler = data ? Math.max(0, data.bytes - text.length) : 0
    const destination = to === 'all' ? this.group : (this.peers[to] as Pid)
    yield* Transmit(destination, { type, words, text, filler, about })
  }
}
