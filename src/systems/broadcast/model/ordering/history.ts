/** The history buffer: the latest messages, by sequence number. */

/** The `id`-th multicast of the member with index `sender`. */
export interface GroupMessage {
  readonly sender: number
  readonly id: number
  readonly text: string
  readonly bytes: number
}

export type Entry = readonly [sequenceNumber: number, message: GroupMessage]

export class HistoryBuffer {
  /** Every message up to this sequence number has been received. */
  lastInOrder = 0
  /** The highest sequence number known to have been assigned. */
  highestSeen = 0
  readonly size: number
  private readonly messages = new Map<number, GroupMessage>()
  /** The id of each sender's last evicted message. */
  private readonly evicted = new Map<number, number>()

  constructor(size: number) {
    this.size = size
  }

  get hasGap(): boolean {
    return this.lastInOrder < this.highestSeen
  }

  at(sequenceNumber: number): GroupMessage | undefined {
    return this.messages.get(sequenceNumber)
  }

  /** Returns false for a duplicate. */
  put(sequenceNumber: number, message: GroupMessage): boolean {
    this.highestSeen = Math.max(this.highestSeen, sequenceNumber)
    if (sequenceNumber <= this.lastInOrder || this.messages.has(sequenceNumber)) return false
    this.messages.set(sequenceNumber, message)
    while (this.messages.has(this.lastInOrder + 1)) this.lastInOrder++
    const oldest = this.messages.get(this.lastInOrder - this.size)
    if (oldest) this.evicted.set(oldest.sender, oldest.id)
    this.messages.delete(this.lastInOrder - this.size)
    return true
  }

  /** Returns 0 if the message is not in the buffer. */
  sequenceNumberOf({ sender, id }: GroupMessage): number {
    for (const [sequenceNumber, message] of this.messages)
      if (message.sender === sender && message.id === id) return sequenceNumber
    return 0
  }

  /** The id of the sender's last sequenced message. */
  lastIdFrom(sender: number): number {
    let last = this.evicted.get(sender) ?? 0
    for (const message of this.messages.values())
      if (message.sender === sender) last = Math.max(last, message.id)
    return last
  }

  isDuplicate({ sender, id }: GroupMessage): boolean {
    return id <= this.lastIdFrom(sender)
  }

  /** A copy that ends with `last`. */
  upTo(last: number): HistoryBuffer {
    const copy = new HistoryBuffer(this.size)
    for (const [sequenceNumber, message] of this.messages)
      copy.messages.set(sequenceNumber, message)
    for (const [sender, id] of this.evicted) copy.evicted.set(sender, id)
    copy.lastInOrder = this.lastInOrder
    copy.truncate(last)
    return copy
  }

  /** The messages from `first` on, in the order of their numbers. An entry that only passes a token is none. */
  messagesFrom(first: number): Entry[] {
    return [...this.messages]
      .filter(([sequenceNumber, { id }]) => sequenceNumber >= first && id > 0)
      .sort(([one], [other]) => one - other)
  }

  /** Discards the messages after `last`, and returns how many there were. */
  truncate(last: number): number {
    const later = [...this.messages.keys()].filter((sequenceNumber) => sequenceNumber > last)
    for (const sequenceNumber of later) this.messages.delete(sequenceNumber)
    const discarded = later.filter((sequenceNumber) => sequenceNumber <= this.highestSeen).length
    this.lastInOrder = Math.min(this.lastInOrder, last)
    this.highestSeen = last
    return discarded
  }
}

/** Identifies a message that has no sequence number yet. */
export const messageKey = ({ sender, id }: Pick<GroupMessage, 'sender' | 'id'>): string =>
  `${sender} ${id}`
