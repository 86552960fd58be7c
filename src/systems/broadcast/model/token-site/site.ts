/** The state of one site of a token list. */
import {
  type About,
  Because,
  Emit,
  Log,
  type Pid,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import type { DatagramType } from '../../../../simulation/trace/kinds.ts'
import { type GroupMessage, messageKey } from '../ordering/history.ts'
import { Peer } from '../ordering/peer.ts'
import type { TokenOptions } from './options.ts'
import { lastStable } from './resilience.ts'

/** The entry of an acknowledgement that only passes the token. */
export const NO_MESSAGE: GroupMessage = { sender: -1, id: 0, text: '', bytes: 0 }

const TIMERS = [
  'nextMessage',
  'retry',
  'pass',
  'confirm',
  'tour',
  'gap',
  'alive',
  'reform',
] as const
export type SiteTimer = (typeof TIMERS)[number]

/** Fields that vary by packet type. */
export interface PacketFields {
  readonly list?: number
  readonly stamp?: number
  readonly message?: GroupMessage
  /** With the message's text, not by name alone. */
  readonly whole?: boolean
  /** The index of the next token site. */
  readonly next?: number
  readonly historyOf?: number
}

export class Site extends Peer<SiteTimer> {
  /** Number of the token list, and the highest that it has agreed to: it listens to no lower one. */
  list = 0
  promised = 0

  /** Indexes of the list's sites, in token order. */
  sites: readonly number[]
  /** The first token site of the list. */
  first = 0

  /** The list whose history it began with. */
  beganWith = 0

  /** The token is known to have been accepted with a history complete up to here. */
  confirmed = -1
  /** Timestamp of the last message in the history; what follows it acknowledges nothing. */
  lastMessage = 0
  /** With the token, which it accepted at this timestamp. */
  holds = false
  acceptedAt = -1
  /** The timestamp with which it last passed the token on. */
  passedAt = -1
  /** Timestamps up to here may be delivered, and are. */
  stable = 0

  position = 0
  /** Messages that have come and have no timestamp here, in order of arrival. */
  readonly unnumbered = new Map<string, GroupMessage>()
  /** Timestamps whose message has not come. */
  readonly awaitingData = new Map<number, string>()
  /** Its own messages that it has not delivered. */
  mine: GroupMessage[] = []
  /** Number of the one that is on its way. */
  submitted = 0
  /** Retry counts for messages, reformations, token passes and NACKs. */
  tries = 0
  calls = 0
  passes = 0
  asked = 0
  /** As the initiator of a reformation: the sites that joined, and their histories. */
  joined: Map<number, Joined> | null = null
  without = -1
  attempts = 0
  /** The list that it calls is sent until its token is seen. */
  announcing = false

  private questions = 0

  readonly options: TokenOptions

  constructor(me: number, peers: readonly Pid[], group: Pid, options: TokenOptions) {
    super(TIMERS, me, peers, group, options)
    this.options = options
    this.sites = peers.map((_, i) => i)
  }

  get isListening(): boolean {
    return this.promised === this.list
  }
  /** The site that assigns a timestamp. */
  turnOf(stamp: number): number {
    const { sites, first, base } = this
    const turn = sites.indexOf(first) + Math.max(0, stamp - base - 1)
    return sites[turn % sites.length] as number
  }
  /** The message under a timestamp, or the passing of the token where there is none. */
  aboutStamp(stamp: number): About {
    const message = this.history.at(stamp)
    return message && message.id > 0 ? this.aboutMessage(message) : this.aboutOwn('token', stamp)
  }

  /** One packet, with the words that all packets have. */
  *send(to: number | 'all', type: DatagramType, about: About, fields: PacketFields = {}): Step {
    const { message } = fields
    const words = [
      fields.list ?? this.list,
      fields.stamp ?? this.history.highestSeen,
      this.confirmed,
      this.history.lastInOrder,
      this.sites.reduce((bits, i) => bits + (1 << i), 0),
      Math.max(0, message?.sender ?? 0),
      message?.id ?? 0,
      fields.next ?? 0,
      fields.historyOf ?? this.historyOf,
    ]
    yield* this.transmit(to, type, about, words, fields.whole ? message : undefined)
  }
  /** Sends a history entry and names the next token site. */
  *sendStamped(
    to: number | 'all',
    type: DatagramType,
    stamp: number,
    about = this.aboutStamp(stamp),
  ): Step {
    const message = this.history.at(stamp)
    const whole = type === 'REPAIR'
    const next = this.turnOf(stamp + 1)
    if (message) yield* this.send(to, type, about, { stamp, message, whole, next })
  }
  /** Sends a NACK, which also serves as a probe. */
  *ask(whom: number, what: 'gap' | 'question'): Step {
    this.asked++
    this.timers.start('gap', this.options.retryNs)
    const stamp = this.history.lastInOrder + 1
    yield* this.send(whom, 'LETTER_NACK', this.aboutOwn(what, ++this.questions), { stamp })
  }

  /** Stores a history entry. */
  *keep(stamp: number, message: GroupMessage): Step {
    if (!this.history.put(stamp, message)) return
    this.asked = 0
    if (message.id === 0) return
    this.unnumbered.delete(messageKey(message))
    this.lastMessage = Math.max(this.lastMessage, stamp)
    if (!this.isCatchingUp) yield* Emit('held', { sequence: stamp, message: message.text })
  }
  /** Acquires or releases the token. */
  *setToken(holds: boolean): Step {
    if (this.holds === holds) return
    this.holds = holds
    yield* Emit('change:tokenHeld', { before: holds ? 'no' : 'yes', after: holds ? 'yes' : 'no' })
  }
  /** Delivers, in order, what enough sites hold. */
  *deliver(): Step {
    const { options, history } = this
    this.stable = Math.max(this.stable, lastStable(this))
    const limit = options.delivery === 'resilient' ? this.stable : history.highestSeen
    while (!this.isCatchingUp && this.delivered < Math.min(history.lastInOrder, limit)) {
      const message = history.at(++this.delivered) as GroupMessage
      if (message.id === 0) continue
      yield* Log(++this.position, message.text)
      const copies =
        options.delivery === 'resilient' ? Math.min(options.resilience + 1, this.sites.length) : 1
      yield* Because(
        `delivers ${message.text}`,
        copies > 1
          ? `that message is next in order and ${copies} sites now hold it`
          : 'that message is next in order',
        'delivers',
      )
      if (message.sender === this.me) this.mine = this.mine.filter(({ id }) => id !== message.id)
    }
  }
}

export interface Joined {
  readonly historyOf: number
  readonly lastInOrder: number
}
