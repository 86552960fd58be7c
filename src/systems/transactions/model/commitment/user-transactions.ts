/**
 * A user's transactions: T and U go step by step, and `run` and `update` are whole ones. Each has a process of its own, so that one goes
 * on while another waits.
 */

import type { Call, Fate, Offer, Operations, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  machineOf,
  message,
  Refuse,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { isWholeTransaction, itemsAmong, participantOfItem } from '../../records.ts'
import { Request } from '../protocol.ts'
import { beginAt, endAt, itemKey } from './client-calls.ts'
import { NO_SITES, type Tid, withSite } from './transaction.ts'

class UserTransaction {
  private readonly coordinator: Pid
  private readonly participants: readonly Pid[]
  private tid: Tid | null = null
  /** The rest of an aborted transaction must not run as a new one. */
  private hasFailed = false
  /** The number of operations sent to each participant. */
  private readonly sent = new Map<number, number>()

  constructor(coordinator: Pid, participants: readonly Pid[]) {
    this.coordinator = coordinator
    this.participants = participants
  }

  /** Returns only a refusal. The records tell the fate of every other call. */
  *perform(call: Call): Step<Fate | undefined> {
    const { name, args, text } = call
    const [label = '', item, value] = args
    const isEnd = name === 'commit' || name === 'abort'
    if (this.hasFailed && name !== 'begin') {
      this.hasFailed = !isEnd
      return yield* Refuse(call, `${label} has aborted`)
    }
    if (isEnd && this.tid === null) return yield* Refuse(call, `${label} is not open`)
    if (name === 'begin' && this.tid !== null)
      return yield* Refuse(call, `${label} is open already`)
    yield* Emit('userAsked', { transaction: this.tid ?? 0, request: text })
    const tid = this.tid ?? (yield* this.begin(label))
    if (tid === null) return undefined
    if (isEnd) yield* this.end(tid, name === 'commit')
    else if (item) yield* this.access(tid, this.placeOf(item), item, value)
    return undefined
  }

  /** Writes one value to every item, or to each participant's `sharedItem`, and commits. It has no label, so the page numbers it. */
  *run({ args: [value, order], text }: Call, sharedItem?: string): Step<undefined> {
    yield* Emit('userAsked', { transaction: 0, request: text })
    const tid = yield* this.begin('')
    if (tid === null) return
    const writes = sharedItem
      ? this.participants.map((_, place) => ({ item: sharedItem, place }))
      : itemsAmong(this.participants.length).map((item) => ({ item, place: this.placeOf(item) }))
    for (const { item, place } of order === 'backwards' ? writes.toReversed() : writes) {
      yield* this.access(tid, place, item, value)
      if (this.hasFailed) return
    }
    yield* this.end(tid, true)
  }

  private *begin(label: string): Step<Tid | null> {
    this.tid = yield* beginAt(this.coordinator)
    this.hasFailed = this.tid === null
    this.sent.clear()
    if (this.tid !== null) yield* Emit('userBegan', { transaction: this.tid, label })
    else {
      yield* Emit('clientEnded', { outcome: 'aborted', transaction: label })
      yield* Because(
        `cannot begin ${label || 'the transaction'}`,
        'the coordinator does not answer',
      )
    }
    return this.tid
  }

  private placeOf(item: string): number {
    return participantOfItem(item, this.participants.length)
  }

  private *access(tid: Tid, place: number, item: string, value: string | undefined): Step {
    const site = this.participants[place] as Pid
    const nth = (this.sent.get(place) ?? 0) + 1
    this.sent.set(place, nth)
    const text = `${item}${value === undefined ? '?shared' : `=${Number(value)}`} ${nth}`
    const { message: reply } = yield* Send(site, message(Request.update, tid, text))
    if (reply?.code === Result.ok) {
      const access = `T${tid} ${itemKey(site, item)}`
      yield* Emit(value === undefined ? 'clientRead' : 'clientWrote', {
        value: Number(value ?? reply.value),
        access,
      })
      return
    }
    const failure = reply ? 'has aborted or forgotten the transaction' : 'does not answer'
    yield* Because('asks for an abort', `${machineOf(site)} ${failure}`)
    this.hasFailed = true
    yield* this.end(tid, false)
  }

  private *end(tid: Tid, wantsCommit: boolean): Step {
    this.tid = null
    yield* endAt(
      this.coordinator,
      tid,
      wantsCommit,
      [...this.sent.keys()].reduce(withSite, NO_SITES),
      this.participants.map((_, place) => this.sent.get(place) ?? 0),
    )
  }
}

const VALUE = { name: 'value', usual: '1', range: [0, 9999], isOptional: true } as const
const ORDER = {
  name: 'order',
  usual: 'forwards',
  choices: ['forwards', 'backwards'],
  isOptional: true,
} as const

function stepOffers(participants: number): Offer[] {
  const transaction = { name: 'transaction', usual: 'T', choices: ['T', 'U'] }
  const item = { name: 'item', usual: 'a', choices: itemsAmong(participants) }
  return [
    {
      name: 'begin',
      label: 'Begin a transaction',
      entry: 'Begin {transaction}',
      args: [transaction],
    },
    {
      name: 'read',
      label: 'Read an item',
      entry: 'Read {item}',
      summary: '{transaction} reads {item}',
      args: [transaction, item],
    },
    {
      name: 'write',
      label: 'Write an item',
      entry: 'Write {item} =',
      summary: '{transaction} writes {item} = {value}',
      args: [transaction, item, VALUE],
    },
    { name: 'commit', label: 'Commit', entry: 'Commit {transaction}', args: [transaction] },
    { name: 'abort', label: 'Abort', entry: 'Abort {transaction}', args: [transaction] },
  ]
}

/** `lessonItem` is what the lesson's own transaction updates at every participant, if it runs. */
export function userTransactions(
  coordinator: Pid,
  participants: readonly Pid[],
  offersSteps: boolean,
  lessonItem: string | undefined,
): Operations {
  return {
    offers: [
      ...(offersSteps ? stepOffers(participants.length) : []),
      { name: 'run', label: 'Run a whole transaction', args: [VALUE, ORDER] },
      ...(lessonItem ? [{ name: 'update', label: `Update ${lessonItem}`, args: [VALUE] }] : []),
    ],
    processOf: ({ name, args }) => `user-${isWholeTransaction(name) ? 'run' : args[0]}`,
    isDescribed: true,
    start() {
      const own = new UserTransaction(coordinator, participants)
      return (call, turn) => {
        if (!isWholeTransaction(call.name)) return own.perform(call)
        turn.stepAside()
        return own.run(call, call.name === 'update' ? lessonItem : undefined)
      }
    },
  }
}
