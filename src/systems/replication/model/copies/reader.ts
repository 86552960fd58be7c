/** Reads the newest version from a quorum; null if too few replicas answer. */
import {
  Because,
  Delay,
  Emit,
  message,
  NS_PER_MS,
  type Pid,
  SharedMemory,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { type Asking, askCopies, type CopyAnswers, have } from './ask-copies.ts'
import { type Copy, FILE } from './copy.ts'
import { isEnough, mustAnswer, type QuorumOptions } from './writer.ts'

export interface Reading extends Asking, QuorumOptions {
  /** Its workload and its user take turns to read. */
  readonly client: Pid
  /** Whether a read makes its result reach a write quorum before it returns, as in ABD. */
  readonly writesBack?: boolean
}

const readingClients = (): Set<Pid> => new Set()

export function* readFile(reading: Reading): Step<Copy | null> {
  const busy = yield* SharedMemory(readingClients)
  while (busy.has(reading.client)) yield* Delay(5 * NS_PER_MS)
  busy.add(reading.client)
  try {
    return yield* readQuorum(reading)
  } finally {
    busy.delete(reading.client)
  }
}

function* readQuorum(reading: Reading): Step<Copy | null> {
  const needed = mustAnswer(reading)
  yield* Emit('copyReadBegun', { quorum: needed }, FILE)
  const asked = yield* askCopies(reading, message(Request.readCopy), needed, 'read set')
  const { count, newest, holders } = asked
  const { scheme, w, writesBack } = reading
  if (!isEnough(count, needed, reading))
    return yield* fail(
      asked,
      needed,
      `answered, but a read needs ${scheme === 'quorum' ? `R = ${needed}` : 'one'}`,
    )
  let rule = readRule(reading)
  if (writesBack && scheme === 'quorum' && newest.version > 0 && holders < w) {
    const request = message(Request.storeCopy, newest.version, newest.content)
    const stored = yield* askCopies(reading, request, w, 'write-back set')
    if (!isEnough(stored.count, w, reading))
      return yield* fail(
        stored,
        w,
        `confirmed v${newest.version}, but its write-back needs W = ${w}`,
      )
    rule = ', which it has also written back'
  }
  yield* Emit('copyReadEnded', { version: newest.version, copies: count }, FILE)
  yield* Because(
    `returns v${newest.version}`,
    `that is the newest version at ${asked.from}${rule}`,
  ).restsOn(...asked.grounds)
  return newest
}

function readRule({ scheme, r, w, replicas: { length: n } }: Reading): string {
  if (scheme !== 'quorum') return ', the only replica that it asks'
  return r + w > n
    ? ', its read quorum'
    : `, which can miss a write as R + W = ${r + w} is not above N = ${n}`
}

function* fail(answers: CopyAnswers, needed: number, lack: string): Step<null> {
  yield* Emit('copyReadRefused', { copies: answers.count, quorum: needed }, FILE)
  yield* Because('cannot complete the read', `${have(answers, true)} ${lack}`).restsOn(
    ...answers.grounds,
  )
  return null
}
