/** 0-, 1-, k- and all-reliable multicast, built on Send and GetReply. */

import type {
  Arguments,
  Message,
  Operations,
  Pid,
  Program,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  count,
  Delay,
  defineProgram,
  fromMs,
  GetReply,
  GetTime,
  machineOf,
  message,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import { NO_ANSWER } from './replica.ts'

export const RELIABILITY = ['0', '1', 'k', 'all'] as const

type Updater = Arguments<typeof UPDATER_ARGS>
interface UpdaterOptions extends Updater {
  /** A restarted client has the same pid and numbers from 1 again; its start time keeps update ids unique. */
  readonly incarnation: string
}
/** Offsets of the replicas' clocks from the client's, µs. */
type Offsets = number[]

export function* updater(options: Updater): Program {
  const updating = { ...options, incarnation: String(micros(yield* GetTime())) }
  const { updates, periodMs } = updating
  for (let n = 1; n <= updates; n++) {
    yield* update(updating, n)
    if (n < updates) yield* Delay(fromMs(periodMs))
  }
}

function* update(updating: UpdaterOptions, n: number): Program {
  const { sureOf } = updating
  const offsets: Offsets = []
  yield* Show('query', n)
  // Only changes are recorded, so without a reset the checks would miss a repeated result.
  if (n > 1) yield* Show('outcome', 'waiting')
  if (n > 1 && (sureOf === 'k' || sureOf === 'all')) yield* Show('replies', 0)
  if (sureOf === '0') yield* zeroReliable(updating, n)
  else if (sureOf === '1') yield* oneReliable(updating, n, offsets)
  else if (sureOf === 'k') yield* kReliable(updating, n, offsets)
  else yield* allReliable(updating, n, offsets)
  // The client's own clock is exact, so the median offset is the error.
  if (offsets.length > 0) yield* Show('micros-off', median(offsets))
}

const updaterOperations = (options: Updater): Operations => ({
  offers: [{ name: 'send', label: 'Send an update to the group', args: [] }],
  isDescribed: true,
  start() {
    // The user's updates are numbered after the workload's.
    let n = options.updates
    return function* () {
      yield* update({ ...options, incarnation: String(micros(yield* GetTime())) }, ++n)
      return undefined
    }
  },
})

/** Soft state: the next message repairs a loss. A local echo completes the Send. */
function* zeroReliable({ group, about, incarnation }: UpdaterOptions, n: number): Program {
  const state =
    about === 'time'
      ? message(Request.setClock, micros(yield* GetTime()), NO_ANSWER)
      : message(Request.write, n, `${NO_ANSWER} ${incarnation}`)
  yield* Send(group, state)
  yield* Because(
    'waits for no reply',
    'every message carries the whole state, so the next one repairs a loss',
  )
  yield* Show('outcome', 'unknown')
}

function* oneReliable(updating: UpdaterOptions, n: number, offsets: Offsets): Program {
  const first = yield* Send(updating.group, question(updating, n))
  yield* read(updating, first, offsets)
  if (first.message)
    yield* Because('reports OK', 'a group Send ends at the first reply').concludes()
  yield* Show('outcome', first.result === 'replied' ? 'one-heard' : 'no-answer')
}

function* kReliable(updating: UpdaterOptions, n: number, offsets: Offsets): Program {
  const { group, k, deadlineMs, rounds, counts } = updating
  const heard = new Set<Pid>()
  let replies = 0
  const enough = () => (counts === 'members' ? heard.size : replies) >= k
  for (let round = 1; round <= rounds && !enough(); round++) {
    if (round > 1)
      yield* Because(
        'multicasts again',
        `it has fewer than the ${count(k, 'reply', 'replies')} that it needs by the deadline`,
      )
    const deadline = (yield* GetTime()) + fromMs(deadlineMs)
    const first = yield* Send(group, question(updating, n))
    if (first.result !== 'replied') continue
    let next: Answered | null = first
    while (next) {
      if (!heard.has(next.from)) yield* read(updating, next, offsets)
      heard.add(next.from)
      yield* Show('replies', counts === 'members' ? heard.size : ++replies)
      const left: number = deadline - (yield* GetTime())
      next = enough() || left <= 0 ? null : yield* GetReply(left)
    }
  }
  const counted = count(counts === 'members' ? heard.size : replies, 'reply', 'replies')
  yield* Because(
    enough() ? 'reports OK' : 'reports failure',
    enough()
      ? `it has the ${count(k, 'reply', 'replies')} that it needs`
      : `it has only ${counted} of the ${k} that it needs`,
  )
  yield* Show('outcome', enough() ? 'enough' : 'too-few')
}

interface Answered {
  readonly from: Pid
  readonly message: Message | null
}

function question({ about, incarnation }: UpdaterOptions, n: number): Message {
  return message(about === 'time' ? Request.whatTime : Request.add, n, incarnation)
}

/** Records a clock offset, without correcting for message delay. */
function* read({ about }: UpdaterOptions, answer: Answered, offsets: Offsets): Program {
  if (about === 'time' && answer.message)
    offsets.push(answer.message.value - micros(yield* GetTime()))
}

function median(values: Offsets): number {
  const sorted = [...values].sort((x, y) => x - y)
  const lower = sorted[Math.floor((sorted.length - 1) / 2)] as number
  const upper = sorted[Math.floor(sorted.length / 2)] as number
  return Math.round((lower + upper) / 2)
}

const micros = (nanos: number) => Math.round(nanos / 1000)

/** Collects replies until the deadline, then unicasts to each missing member. */
function* allReliable(updating: UpdaterOptions, n: number, offsets: Offsets): Program {
  const { group, members, deadlineMs } = updating
  const missing = new Set(members)
  const update = question(updating, n)
  const deadline = (yield* GetTime()) + fromMs(deadlineMs)
  const first = yield* Send(group, update)
  let next: Answered | null = first.result === 'replied' ? first : null
  while (next) {
    yield* read(updating, next, offsets)
    missing.delete(next.from)
    yield* Show('replies', members.length - missing.size)
    const left: number = deadline - (yield* GetTime())
    next = missing.size === 0 || left <= 0 ? null : yield* GetReply(left)
  }
  for (const member of [...missing]) {
    yield* Because(
      'retries by unicast',
      `the deadline has passed before it could collect ${machineOf(member)}’s reply`,
    )
    const answer = yield* Send(member, update)
    yield* read(updating, answer, offsets)
    if (answer.result === 'replied') missing.delete(member)
    yield* Show('replies', members.length - missing.size)
  }
  yield* missing.size === 0
    ? Because('reports OK', 'every replica on its list has replied').concludes()
    : Because(
        'reports failure',
        `it needs every replica’s reply, but has none from ${machineOf(...missing)}`,
      ).concludes()
  yield* Show('outcome', missing.size === 0 ? 'all-heard' : 'some-missing')
}

const UPDATER_ARGS = {
  group: arg.process('the group of replicas'),
  members: arg.processes('the application’s list of them'),
  sureOf: arg.oneOf(RELIABILITY, 'replies required', '1'),
  k: arg.number('the value of k', 1),
  deadlineMs: arg.number('time for the replies to one Send, ms', 50),
  rounds: arg.number('attempts per update', 3),
  counts: arg.oneOf(
    ['members', 'replies'],
    'whether k counts distinct members or all replies',
    'members',
  ),
  about: arg.oneOf(
    ['counter', 'time'],
    'whether it updates counters or synchronises clocks',
    'counter',
  ),
  updates: arg.number('how many updates', 1),
  periodMs: arg.number('pause between two updates, ms', 100),
}

export const updaterProgram = defineProgram({
  name: 'updater',
  args: UPDATER_ARGS,
  create: (args) => updater({ ...args }),
  operations: (args) => updaterOperations({ ...args }),
})
