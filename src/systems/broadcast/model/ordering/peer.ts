/** What both protocols share: addressing, the history, and catching up after a missed view. */

import { type About, Emit, type Pid, type Step, Timers, Transmit } from '../../../../kernel/api.ts'
import type { DatagramType } from '../../../../trace/kinds.ts'
import type { LeaveReason } from '../../records.ts'
import { type GroupMessage, History, messageKey } from './history.ts'

export class Peer<Timer extends string> extends Timers<Timer> {
  /** This member's index in `peers`. */
  readonly me: number
  readonly peers: readonly Pid[]
  readonly group: Pid
  readonly history: History
  /** The view whose sequence this history is a prefix of. */
  historyOf = 0
  /** The last sequence number that the current view inherited. */
  base = 0
  delivered = 0
  gone = false
  /** Messages delivered in an older view that have yet to be found in the current history. */
  private unverified: string[] = []

  constructor(
    timers: readonly Timer[],
    me: number,
    peers: readonly Pid[],
    group: Pid,
    historySize: number,
  ) {
    super(timers)
    this.history = new History(historySize)
    this.me = me
    this.peers = peers
    this.group = group
  }

  *stop(reason: LeaveReason): Step {
    this.gone = true
    yield* Emit('memberStopped', { reason })
  }

  /**
   * Returns how much of the history a new view can keep. After a missed view the same numbers may denote other
   * messages, so even delivered ones are fetched again, as far back as the others still have them.
   */
  adopt(historyOf: number, base: number): number {
    const { history } = this
    if (historyOf === this.historyOf) return Math.min(history.have, base)
    this.historyOf = historyOf
    const oldest = Math.max(0, Math.max(base, history.have) - Math.floor(history.size / 2))
    for (; this.delivered > oldest; this.delivered--) {
      const message = history.at(this.delivered)
      if (message && message.number > 0) this.unverified.unshift(messageKey(message))
    }
    return this.delivered
  }

  get isVerified(): boolean {
    return this.unverified.length === 0
  }

  /** A delivery cannot be undone: a member whose log is no prefix of the view's history must stop. */
  *verify(view: number): Step {
    const { history, base, unverified } = this
    if (base - history.have > history.size) return yield* this.stop('tooFarBehind')
    if (history.have < base) return
    this.historyOf = view
    while (unverified.length > 0) {
      const message = ++this.delivered <= base ? history.at(this.delivered) : undefined
      if (message?.number === 0) continue
      if (!message || messageKey(message) !== unverified.shift())
        return yield* this.stop('diverged')
    }
  }

  self(what: string, number: number): About {
    return { of: this.peers[this.me] as Pid, what, number }
  }
  aboutMessage({ sender, number }: Pick<GroupMessage, 'sender' | 'number'>): About {
    return { of: this.peers[sender] as Pid, what: 'letter', number }
  }

  /** Sends to a peer or the group. `whole` is the payload, if the packet carries one. */
  protected *transmit(
    to: number | 'all',
    type: DatagramType,
    about: About,
    words: readonly number[],
    whole: GroupMessage | undefined,
  ): Step {
    const text = whole?.text ?? ''
    const filler = whole ? Math.max(0, whole.bytes - text.length) : 0
    const whom = to === 'all' ? this.group : (this.peers[to] as Pid)
    yield* Transmit(whom, { type, words, text, filler, about })
  }
}
