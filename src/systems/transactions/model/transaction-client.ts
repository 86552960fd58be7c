/** Clients of two-phase commit: one updates an item at every participant, the other only reads. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Delay, message, Note, Send, Show } from '../../../kernel/api.ts'
import { Request } from './protocol.ts'

interface ClientOptions {
  readonly coordinator: Pid
  readonly participants: readonly Pid[]
  /** From the last participant to the first. */
  readonly backwards: boolean
  /** How many, from the last, are only read. */
  readonly readOnly: number
  readonly item: string
  readonly value: number
}

export function* application(options: ClientOptions): Program {
  const { coordinator, participants, readOnly, item, value } = options
  const begun = yield* Send(coordinator, message(Request.begin))
  if (!begun.message) return yield* Show('outcome', 'unknown')
  const tid = begun.message.value
  let sites = 0
  const places = participants.map((_, place) => place)
  for (const place of options.backwards ? places.reverse() : places) {
    const participant = participants[place] as Pid
    const isRead = place >= participants.length - readOnly
    const text = isRead ? `${item}? 1` : `${item}=${value} 1`
    const done = yield* Send(participant, message(Request.update, tid, text))
    if (done.result !== 'replied') yield* Note(`T${tid} goes on without an answer.`)
    sites |= 1 << place
  }
  const ended = yield* Send(coordinator, message(Request.commit, tid, String(sites)))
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

const item = { type: 'word', default: 'x', says: 'the item’s name' } as const

export const applicationProgram: ProgramDefinition = {
  name: 'transaction-client',
  args: {
    coordinator: { type: 'process', says: 'the coordinator' },
    participants: { type: 'processes', says: 'where the item is changed' },
    readOnly: {
      type: 'number',
      default: 0,
      says: 'how many of them, from the last, are only read',
    },
    order: {
      type: 'word',
      default: 'first-to-last',
      words: ['first-to-last', 'last-to-first'],
      says: 'in which order it changes them',
    },
    item,
    value: { type: 'number', default: 7, says: 'the item’s new value' },
  },
  create: (args) =>
    application({
      coordinator: args.process('coordinator'),
      participants: args.processes('participants'),
      backwards: args.word('order') === 'last-to-first',
      readOnly: args.number('readOnly'),
      item: args.word('item'),
      value: args.number('value'),
    }),
}

export const readerProgram: ProgramDefinition = {
  name: 'item-reader',
  args: {
    participant: { type: 'process', says: 'the participant that stores the item' },
    item,
    looks: { type: 'number', default: 1, says: 'number of reads' },
    pauseMs: { type: 'number', default: 100, says: 'pause between reads, ms' },
  },
  create: (args) =>
    observer(
      args.process('participant'),
      args.word('item'),
      args.number('looks'),
      Math.round(args.number('pauseMs') * 1e6),
    ),
}
