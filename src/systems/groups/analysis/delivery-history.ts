import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'

/** The state of a group message, and of its reply, at one member. */
export const Delivery = {
  none: 0,
  missed: 1,
  queued: 2,
  received: 3,
  replied: 4,
  replyLost: 5,
  late: 6,
  arrived: 7,
  thrown: 8,
  taken: 9,
  /** Of a message that members number and deliver: in the history, and in the log. */
  kept: 10,
  delivered: 11,
} as const
export type Delivery = (typeof Delivery)[keyof typeof Delivery]

export interface DeliveryAt {
  readonly heard: Delivery
  /** What made it so; NONE where nothing has happened yet. */
  readonly record: RecordIndex
}

const NOTHING: DeliveryAt = { heard: Delivery.none, record: NONE }

/** One message at one member, from queue to reply: a few records, in order. */
export class DeliveryHistory {
  private readonly records: RecordIndex[] = []
  private readonly states: Delivery[] = []

  get last(): Delivery {
    return this.states[this.states.length - 1] ?? Delivery.none
  }

  add(record: RecordIndex, heard: Delivery): void {
    this.records.push(record)
    this.states.push(heard)
  }

  at(prefix: number): DeliveryAt {
    for (let i = this.records.length - 1; i >= 0; i--) {
      const record = this.records[i] as RecordIndex
      if (record < prefix) return { heard: this.states[i] as Delivery, record }
    }
    return NOTHING
  }
}
