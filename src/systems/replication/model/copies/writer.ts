/**
 * Takes the writes of its clients, one after the other. With a quorum it asks r copies for their version numbers, and
 * stores a higher one on w of them. Of available copies it writes all that answer; lazily, one.
 */

import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  machineOf,
  message,
  Receive,
  Reply,
  Result,
  Send,
  Show,
  whyNoReply,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { type Asking, askCopies, have } from './ask-copies.ts'
import { FILE, ORIGINAL, reply, type Scheme, type Version } from './copy.ts'

export interface QuorumOptions {
  readonly scheme: Scheme
  /** Copies that must answer, with a quorum. */
  readonly r: number
  readonly w: number
  /** What is done with fewer answers than that: nothing; or, as the mutant, the same as with enough. */
  readonly whenShort: 'refuses' | 'goes-on'
}
export interface Writing extends Asking, QuorumOptions {
  /** The number of writers, and its own place among them, from 0. Each has version numbers that no other uses. */
  readonly writers: number
  readonly place: number
}

/** A write that fails before it has sent its contents to any replica is `not written`. */
type WriteOutcome = 'committed' | 'not written' | 'outcome unknown'
const NOT_WRITTEN = 'not written'

export const mustAnswer = ({ scheme, r }: QuorumOptions) => (scheme === 'quorum' ? r : 1)
export const mustStore = ({ scheme, w }: QuorumOptions) => (scheme === 'quorum' ? w : 1)
/** How many are asked to store it, if all answer. */
const toStore = (writing: Writing) =>
  writing.scheme === 'available-copies' ? writing.replicas.length : mustStore(writing)

export const isEnough = (count: number, needed: number, { whenShort }: QuorumOptions) =>
  count >= needed || (count > 0 && whenShort === 'goes-on')

/** A client's side of a write. */
export function* writeFile(to: Pid, content: string, preferred = 0): Step<WriteOutcome> {
  const { message: answer, result } = yield* Send(
    to,
    message(Request.changeFile, preferred, content),
  )
  // The writer records its own failures, but only the client sees a timeout.
  if (!answer) {
    yield* Emit('copyWriteRefused', { copies: 0, quorum: 0 }, FILE)
    yield* Because(
      'gives up the write',
      `every write must go through ${machineOf(to)}, but ${whyNoReply({ result }, to)}`,
    )
  }
  if (answer?.code === Result.ok) return 'committed'
  return answer?.text === NOT_WRITTEN ? NOT_WRITTEN : 'outcome unknown'
}

/** What a writer keeps in stable storage. Without it, a restarted writer could give two writes the same number. */
export interface VersionNumbers {
  /** The last number it gave: a write that found too few copies has used its number up. */
  given: Version
  committed: Version
}

export function* writer(writing: Writing, saved: VersionNumbers): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.whatIsCommitted) {
      yield* reply(from, Result.ok, { ...ORIGINAL, version: saved.committed })
    } else if (request.code === Request.changeFile) {
      yield* Emit('copyWriteBegun', { quorum: mustStore(writing) }, FILE)
      const asking = { ...writing, preferred: request.value }
      const next = yield* numberNext(asking, saved.given)
      if (next !== null) saved.given = next
      const isDone = next !== null && (yield* storeAll(asking, next, request.text))
      if (isDone) saved.committed = saved.given
      const code = isDone ? Result.ok : Result.refused
      yield* Reply(message(code, saved.given, next === null ? NOT_WRITTEN : ''), from)
    } else yield* reply(from, Result.refused)
  }
}

/** Of two writers, the first uses the odd numbers and the second the even ones. */
function ownNumberAbove(version: Version, { writers, place }: Writing): Version {
  let next = version + 1
  while ((next - 1) % writers !== place) next++
  return next
}

/** Null where too few copies answer. */
function* numberNext(writing: Writing, given: Version): Step<Version | null> {
  if (writing.scheme !== 'quorum') return given + 1
  const needed = mustAnswer(writing)
  const request = message(Request.whichVersion)
  const asked = yield* askCopies(writing, request, needed, 'asks')
  const { count, newest } = asked
  if (isEnough(count, needed, writing)) {
    const next = ownNumberAbove(Math.max(newest.version, given), writing)
    const rule = writing.writers > 1 ? ', and no other writer uses it' : ''
    yield* Because(
      `numbers the write v${next}`,
      `that number is above every version at ${asked.from}${rule}`,
    ).restsOn(...asked.grounds)
    return next
  }
  yield* Emit('copyWriteRefused', { copies: count, quorum: needed }, FILE)
  yield* Because(
    'cannot complete the write',
    `it needs the versions of R = ${needed} replicas, but ${have(asked, true)} answered`,
  ).restsOn(...asked.grounds)
  return null
}

function writeRule({ scheme, w, replicas }: Writing): string {
  if (scheme === 'quorum') return `a write needs W = ${w} of the ${replicas.length} replicas`
  return scheme === 'lazy'
    ? 'a lazy write needs one replica'
    : 'a write needs only the replicas that answer, and at least one'
}

function* storeAll(writing: Writing, version: Version, content: string): Step<boolean> {
  const needed = mustStore(writing)
  const request = message(Request.storeCopy, version, content)
  const stored = yield* askCopies(writing, request, toStore(writing), 'write set')
  const { count } = stored
  const isDone = isEnough(count, needed, writing)
  if (isDone) {
    yield* Emit('copyWriteCommitted', { version, copies: count }, FILE)
    yield* Show('committed', version)
  } else yield* Emit('copyWriteRefused', { copies: count, quorum: needed }, FILE)
  yield* Because(
    isDone ? `commits v${version}` : 'cannot complete the write',
    `${have(stored, !isDone)} confirmed v${version}, ${isDone ? 'and' : 'but'} ${writeRule(writing)}`,
  ).restsOn(...stored.grounds)
  return isDone
}
