/** The state of one member of a sequencer group. */
import type { About, Datagram, Pid, Step } from '../../../../kernel/api.ts'
import { Emit, Log } from '../../../../kernel/api.ts'
import type { DatagramType } from '../../../../trace/kinds.ts'
import { type GroupMessage, messageKey } from './history.ts'
import { Peer } from './peer.ts'

/** Times are in ns. */
export interface Ordering {
  /** Messages of at least this size use BB, shorter ones PB. */
  readonly bbFromBytes: number
  /** Whether a pending message is sent again in a new view; off in a mutant. */
  readonly resubmits: boolean
  /** Members besides the sequencer that hold a message before anybody delivers it. */
  readonly resilience: number
  /** Whether the sequencer waits for those members, and whether a new one fetches what it lacks: mutants. */
  readonly acks: 'awaited' | 'not-awaited'
  readonly historyTransfer: 'on' | 'off'
  readonly historySize: number
  readonly retryNs: number
  /** The minimum time between two negative acknowledgements. */
  readonly gapNs: number
  readonly triesMax: number
  /** Idle times before the sequencer polls the members, and before a member probes the sequencer. */
  readonly syncNs: number
  readonly aliveNs: number
  /** Between two invitations to a vote. */
  readonly inviteNs: number
}

/** The words that every packet has, and the message where one comes along. */
export interface Fields {
  readonly view: number
  readonly number: number
  readonly accepted: number
  readonly have: number
  /** Members of a view, a bit each. */
  readonly members: number
  readonly sender: number
  /** Election packets carry this in place of a sender. */
  readonly historyOf: number
  readonly message: number
  readonly text: string
  readonly bytes: number
}

const TIMERS = ['letter', 'retry', 'gap', 'alive', 'ack', 'sync', 'reset'] as const
export type TimerName = (typeof TIMERS)[number]

export class Member extends Peer<TimerName> {
  view = 0
  /** The highest view that it has voted for: it listens to no lower one. */
  promised = 0
  /** Indexes of the members in the view. */
  members: readonly number[]
  sequencer = 0
  /** The view whose history the current one inherited. */
  beganWith = 0
  /** Every number up to this one may be delivered. */
  accepted = 0

  /** Messages without a number yet, and numbers without their message (BB). */
  readonly unnumbered = new Map<string, GroupMessage>()
  readonly awaitingData = new Map<number, string>()
  /** The message of its own that is on its way, and how often it was sent. */
  pending: GroupMessage | null = null
  tries = 0
  /** The next is due. */
  late = false
  /** Questions to the sequencer that were not answered. */
  asked = 0
  askedAt = 0
  /** As the sequencer: how far each member has come. */
  readonly progress = new Map<number, number>()
  syncs = 0
  /** As a candidate: the length of each voter's usable history. */
  votes: Map<number, number> | null = null
  suspect = -1
  /** Consecutive elections that installed no view. */
  elections = 0
  private gaps = 0

  readonly options: Ordering

  constructor(me: number, peers: readonly Pid[], group: Pid, options: Ordering) {
    super(TIMERS, me, peers, group, options.historySize)
    this.options = options
    this.members = peers.map((_, i) => i)
  }

  get isSequencer(): boolean {
    return this.sequencer === this.me && this.promised === this.view
  }
  /** Members that must acknowledge a message: the first `resilience` besides the sequencer. */
  get ackers(): readonly number[] {
    return this.members.filter((i) => i !== this.sequencer).slice(0, this.options.resilience)
  }

  quiet(): void {
    this.allOffBut('letter')
  }

  // Saying -------------------------------------------------------------------------------------------
  /** One packet, with the words that all packets have. */
  *send(
    to: number | 'all',
    type: DatagramType,
    about: About,
    fields: {
      number?: number
      view?: number
      message?: GroupMessage
      whole?: boolean
      historyOf?: number
    } = {},
  ): Step {
    const { message } = fields
    const words = [
      fields.view ?? this.view,
      fields.number ?? this.history.have,
      this.accepted,
      this.history.have,
      this.members.reduce((bits, i) => bits + (1 << i), 0),
      message?.sender ?? fields.historyOf ?? 0,
      message?.number ?? 0,
    ]
    yield* this.transmit(to, type, about, words, fields.whole ? message : undefined)
  }
  /** A message under its number, whole, or by name alone. */
  *sendNumbered(to: number | 'all', type: DatagramType, number: number, whole: boolean): Step {
    const message = this.history.at(number)
    if (message) yield* this.send(to, type, this.aboutMessage(message), { number, message, whole })
  }

  // Delivering ---------------------------------------------------------------------------------------
  *keep(number: number, message: GroupMessage): Step {
    if (this.history.put(number, message)) {
      this.unnumbered.delete(messageKey(message))
      yield* Emit('held', { sequence: number, message: message.text })
    }
  }
  /** Delivers what may be delivered, in order; true where a message of its own was among it. */
  *deliver(): Step<boolean> {
    let own = false
    while (this.isVerified && this.delivered < Math.min(this.history.have, this.accepted)) {
      const message = this.history.at(++this.delivered) as GroupMessage
      yield* Log(this.delivered, message.text)
      const { pending } = this
      if (message.sender !== this.me || message.number !== pending?.number) continue
      this.pending = null
      own = true
    }
    return own
  }
  *ask(): Step {
    this.asked++
    this.askedAt = this.now
    this.set('gap', this.options.retryNs)
    const number = this.history.have + 1
    yield* this.send(this.sequencer, 'RETRANS', this.self('gap', ++this.gaps), { number })
  }
}

export function parse({ words, text, filler }: Datagram): Fields {
  const [view, number, accepted, have, members, sender, message] = words as [
    number,
    number,
    number,
    number,
    number,
    number,
    number,
  ]
  const bytes = text.length + filler
  return { view, number, accepted, have, members, sender, historyOf: sender, message, text, bytes }
}
export function messageOf({ sender, message, text, bytes }: Fields): GroupMessage {
  return { sender, number: message, text, bytes }
}
