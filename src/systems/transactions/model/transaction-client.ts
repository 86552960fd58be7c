/** Clients of two-phase commit: one updates an item at every participant, the other only reads. */
import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  fromMs,
  message,
  Note,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { sitesText } from './commitment/transaction.ts'
import { userTransactions } from './commitment/user-transactions.ts'
import { Request } from './protocol.ts'

type ClientOptions = Arguments<typeof CLIENT_ARGS>

export function* application(options: ClientOptions): Program {
  if (options.byHand || options.idle) return
  const { coordinator, participants, readOnly, item, value } = options
  const begun = yield* Send(coordinator, message(Request.begin))
  if (!begun.message) return yield* Show('outcome', 'unknown')
  const tid = begun.message.value
  let sites = 0
  const places = participants.map((_, place) => place)
  for (const place of options.order === 'last-to-first' ? places.reverse() : places) {
    const participant = participants[place] as Pid
    const isRead = place >= participants.length - readOnly
    const text = isRead ? `${item}? 1` : `${item}=${value} 1`
    const done = yield* Send(participant, message(Request.update, tid, text))
    if (done.result !== 'replied') yield* Note(`T${tid} goes on without an answer.`)
    sites |= 1 << place
  }
  const ended = yield* Send(coordinator, message(Request.commit, tid, sitesText(sites)))
  const code = ended.message?.code
  const known = code === Request.committed ? 'committed' : 'aborted'
  yield* Show('outcome', code === undefined ? 'unknown' : known)
}

/** Reads an item repeatedly, waiting while it is locked. */
export function* observer(participant: Pid, item: string, looks: number, pauseNs: number): Program {
  for (let n = 1; n <= looks; n++) {
    yield* Show('look', n)
    const seen = yield* Send(participant, message(Request.readItem, 0, item))
    yield* Show('sees', seen.message ? seen.message.value : 'nothing')
    if (n < looks) yield* Delay(pauseNs)
  }
}

const item = arg.text('the item’s name', 'x')

const CLIENT_ARGS = {
  coordinator: arg.process('the coordinator'),
  participants: arg.processes('where the item is changed'),
  readOnly: arg.number('how many of them, from the last, are only read', 0),
  order: arg.oneOf(
    ['first-to-last', 'last-to-first'],
    'in which order it changes them',
    'first-to-last',
  ),
  item,
  value: arg.number('the item’s new value', 7),
  idle: arg.flag('whether it runs only the transactions that the user asks for', 'off'),
  byHand: arg.BY_HAND,
}

export const applicationProgram = defineProgram({
  name: 'transaction-client',
  args: CLIENT_ARGS,
  create: (args) => application({ ...args }),
  operations: (args, self) => {
    // A run has one T and one U, so only its first client offers them.
    const isFirst = args.running('transaction-client')[0] === self
    const lessonItem = args.byHand ? undefined : args.item
    return userTransactions(args.coordinator, args.participants, isFirst, lessonItem)
  },
})

export const readerProgram = defineProgram({
  name: 'item-reader',
  args: {
    participant: arg.process('the participant that stores the item'),
    item,
    looks: arg.number('number of reads', 1),
    pauseMs: arg.number('pause between reads, ms', 100),
  },
  create: (args) => observer(args.participant, args.item, args.looks, fromMs(args.pauseMs)),
})
