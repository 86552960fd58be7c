/** The state of a member of a sequencer group, and how its packets and deliveries reach the network and the trace. */
import type { Ground } from '../../../../simulation/kernel/api.ts'
import {
  type About,
  Because,
  Emit,
  Here,
  Log,
  type Pid,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import type { DatagramType } from '../../../../simulation/trace/kinds.ts'
import { type GroupMessage, messageKey } from './history.ts'
import type { Packet } from './packet.ts'
import { type HistoryOptions, Peer } from './peer.ts'

export interface MemberOptions extends HistoryOptions {
  /** Messages of at least this size use BB, shorter ones PB. */
  readonly bbFromBytes: number
  /** How many members besides the sequencer store a message before it is delivered. */
  readonly resilience: number
  readonly retryNs: number
  readonly retriesMax: number
  /** The minimum time between two retransmission requests. */
  readonly gapNs: number
  /** Idle times before the sequencer polls the members, and before a member probes the sequencer. */
  readonly syncNs: number
  readonly probeNs: number
  readonly inviteNs: number
  /** Deliberate mistakes, which the checks must catch. */
  readonly mutant: Readonly<
    Record<
      'acceptsAtOnce' | 'countsVotesAsAcks' | 'forgetsPending' | 'skipsHistoryTransfer',
      boolean
    >
  >
}

/** What a packet carries in place of the member's own state. */
type Contents = Partial<
  Pick<Packet, 'view' | 'sequenceNumber' | 'historyOf' | 'message' | 'hasData'>
> & {
  /** Only groups the packets in the trace. */
  readonly answers?: Packet
}

/** Messages that are sent again in one go. */
export const RETRANSMIT_MAX = 8

const TIMERS = ['nextMessage', 'request', 'gap', 'probe', 'ack', 'sync', 'reset'] as const

/** Members are identified by their index in `peers`. */
export class Member extends Peer<(typeof TIMERS)[number]> {
  readonly options: MemberOptions
  view = 0
  members: readonly number[]
  sequencer = 0
  /** Every message up to this sequence number may be delivered. */
  accepted = 0
  retries = 0

  // As a sender
  messagesSent = 0
  scheduledSent = 0
  /** The user's messages, which wait for the pending one. */
  readonly submitted: string[] = []
  pending: GroupMessage | null = null
  isNextMessageDue = false

  // As a receiver. With BB, the data and the sequence number arrive separately.
  readonly awaitingSequenceNumber = new Map<string, GroupMessage>()
  readonly awaitingData = new Map<number, string>()
  unansweredRequests = 0
  lastRequestNs = 0
  private gapsTraced = 0
  /** Where each undelivered message was stored. */
  private readonly arrivals = new Map<number, Ground>()

  // As the sequencer
  /** How far each member is known to have received. */
  readonly acknowledged = new Map<number, number>()
  syncAttempts = 0

  // In a reset
  /** The highest view that it has voted for. It takes no part in a lower one. */
  votedFor = 0
  /** As a candidate: the length of each voter's usable history. */
  votes: Map<number, number> | null = null
  suspect = -1
  /** Consecutive elections that installed no view. */
  elections = 0
  /** The view whose history the current one inherited. */
  inheritedFrom = 0

  constructor(me: number, peers: readonly Pid[], group: Pid, options: MemberOptions) {
    super(TIMERS, me, peers, group, options)
    this.options = options
    this.members = peers.map((_, i) => i)
  }

  get isResetting(): boolean {
    return this.votedFor !== this.view
  }
  get isSequencer(): boolean {
    return this.sequencer === this.me && !this.isResetting
  }
  /** The members other than the sequencer. */
  get others(): readonly number[] {
    return this.members.filter((member) => member !== this.sequencer)
  }
  /** The r members that acknowledge a tentative message, or all others in a smaller view. */
  get acknowledgers(): readonly number[] {
    return this.others.slice(0, this.options.resilience)
  }
  /** As the sequencer: how far all of `members` are known to have received. */
  receivedByAll(members: readonly number[]): number {
    const received = members.map((member) => this.acknowledged.get(member) ?? 0)
    return Math.min(this.history.lastInOrder, ...received)
  }
  usesBB({ bytes }: GroupMessage): boolean {
    return bytes >= this.options.bbFromBytes
  }

  *assignSequenceNumber(message: GroupMessage): Step<number> {
    const sequence = this.history.lastInOrder + 1
    yield* this.store(sequence, message)
    const sequencer = this.peers[this.me] as Pid
    yield* Emit('numbered', { sequencer, sequence }, this.aboutMessage(message))
    yield* Because(
      `numbers ${message.text} as #${sequence}`,
      'the sequencer orders messages as they reach it',
      'numbers',
    )
    return sequence
  }

  *store(sequence: number, message: GroupMessage): Step {
    if (!this.history.put(sequence, message)) return
    this.awaitingSequenceNumber.delete(messageKey(message))
    if (this.isCatchingUp) return yield* this.completeHistory(this.view)
    yield* Emit('held', { sequence, message: message.text })
    const missing = this.history.lastInOrder + 1
    this.arrivals.set(
      sequence,
      yield* missing < sequence
        ? Because(`holds #${sequence} back`, `it must deliver #${missing} first`)
        : Here(),
    )
  }

  /** Hands the next message to the application. Delivering its own message unblocks the sender. */
  *deliverNext(): Step {
    const message = this.history.at(++this.delivered) as GroupMessage
    yield* Log(this.delivered, message.text)
    yield* Because(`delivers ${message.text}`, this.whyDelivered, 'delivers').restsOn(
      this.arrivals.get(this.delivered),
    )
    this.arrivals.delete(this.delivered)
    if (message.sender !== this.me || message.id !== this.pending?.id) return
    this.pending = null
    this.retries = 0
    this.timers.stop('request')
    if (this.isNextMessageDue) this.timers.start('nextMessage', 0)
    this.isNextMessageDue = false
  }

  private get whyDelivered(): string {
    const awaitsCopies = this.acknowledgers.length > 0 && !this.options.mutant.acceptsAtOnce
    if (!this.isSequencer)
      return `#${this.delivered} is the next in sequence${awaitsCopies ? ', and the sequencer has accepted it' : ''}`
    return awaitsCopies
      ? 'enough other members have acknowledged their copies'
      : 'this sequencer does not wait until another member has a copy'
  }

  /** Sends an entry of the history buffer, with its data. */
  *sendFromHistory(to: number | 'all', type: DatagramType, sequenceNumber: number): Step {
    const message = this.history.at(sequenceNumber)
    if (message) yield* this.send(to, type, { sequenceNumber, message })
  }

  /** Multicasts a message's sequence number without its data. */
  *announce(type: DatagramType, sequenceNumber: number): Step {
    const message = this.history.at(sequenceNumber)
    if (message) yield* this.send('all', type, { sequenceNumber, message, hasData: false })
  }

  /** `decode` in packet.ts reads these words. */
  *send(to: number | 'all', type: DatagramType, contents: Contents = {}): Step {
    const { lastInOrder } = this.history
    const {
      view = this.view,
      sequenceNumber = lastInOrder,
      historyOf = 0,
      message,
      hasData = true,
    } = contents
    const members = this.members.reduce((bits, member) => bits + (1 << member), 0)
    const words = [
      view,
      sequenceNumber,
      this.accepted,
      lastInOrder,
      members,
      message?.sender ?? historyOf,
      message?.id ?? 0,
    ]
    yield* this.transmit(
      to,
      type,
      this.subjectOf(type, contents),
      words,
      hasData ? message : undefined,
    )
  }

  /** The exchange under which the trace shows a packet. */
  private subjectOf(type: DatagramType, { view, message, answers }: Contents): About {
    if (message) return this.aboutMessage(message)
    if (answers && type === 'ACK') return this.aboutMessage(answers.message)
    if (view !== undefined) return this.aboutOwn('reset', view)
    if (type === 'RESULT') return this.aboutOwn('view', this.view)
    if (type === 'RETRANS') return this.aboutOwn('gap', ++this.gapsTraced)
    return this.aboutOwn('sync', answers?.sequenceNumber ?? this.history.lastInOrder)
  }
}
