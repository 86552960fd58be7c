/** A server of numbers in files. A write inside a transaction is buffered until the commit. */
import type { Message, Program, Step, Words } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  count,
  Executed,
  IfLost,
  message,
  Note,
  Receive,
  Reply,
  Result,
  recordRefusal,
  SetPid,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { INTENTIONS_MAX, type Intention } from './number-blocks.ts'
import { type FileOptions, NumberFiles } from './number-files.ts'

export interface ServerOptions extends FileOptions {
  readonly logicalId: number
  /** Mutant: an abort gets no reply. */
  readonly silentAbort?: boolean
}

const REFUSED = message(Result.refused)
const OK = message(Result.ok)
/** The reply text for an empty file. */
export const NEVER_WRITTEN = 'never written'
/** The request text for a read that bypasses the cache. */
export const FROM_DISK = 'from disk'

export function* numberServer(options: ServerOptions): Program {
  yield* SetPid(options.logicalId, 'both')
  const files = yield* NumberFiles.mount(options)
  if (!files) return yield* Note('There is no disk to serve from.')
  const server = new NumberServer(files)
  yield* IfLost(() => server.loss())
  for (;;) {
    const { from, message: request } = yield* Receive()
    const { answer, then } = yield* server.answer(request)
    yield* Executed(from)
    if (!(options.silentAbort && request.code === Request.abort)) yield* Reply(answer, from)
    // The journal is applied after the reply.
    yield* files.apply(then)
  }
}

interface Answered {
  readonly answer: Message
  readonly then: readonly Intention[]
}
const said = (answer: Message, then: readonly Intention[] = []): Answered => ({ answer, then })
const NONE_SUCH = 'there is no such transaction, or none any more'
const NO_FILE = 'it is not there, or the disk cannot read it'

class NumberServer {
  private readonly files: NumberFiles
  private readonly open = new Map<number, Intention[]>()
  private last = 0

  constructor(files: NumberFiles) {
    this.files = files
  }

  loss(): Words | false {
    const writes = [...this.open.values()].flat().length
    if (writes > 0)
      return [
        `loses ${count(writes, 'write')}`,
        'a transaction stays in memory until COMMIT',
        'loses writes',
      ]
    return (
      this.files.dirty > 0 && ['loses its cache', 'write-back keeps acknowledged writes in memory']
    )
  }

  *answer({ code, value, text }: Message): Step<Answered> {
    switch (code) {
      case Request.getNumber:
        return yield* this.get(value, text)
      case Request.putNumber:
        return yield* this.put(value, text)
      case Request.sync:
        return said((yield* this.files.flush()) ? OK : REFUSED)
      case Request.begin:
        this.open.set(++this.last, [])
        yield* Show('transaction', `${this.last} has begun`)
        return said(message(Result.ok, this.last))
      case Request.commit:
        return yield* this.commit(value)
      case Request.abort:
        yield* Show('transaction', `${value} is aborted`)
        if (!this.open.delete(value)) return yield* this.refuse('to abort', value, NONE_SUCH)
        return said(OK)
      default:
        return said(REFUSED)
    }
  }

  private *refuse(what: string, which: number, why: string): Step<Answered> {
    yield* recordRefusal(`${what} ${which}`, why, which)
    return said(REFUSED)
  }

  private *get(file: number, text: string): Step<Answered> {
    const number = yield* text === FROM_DISK ? this.files.getFromDisk(file) : this.files.get(file)
    if (number === undefined) return yield* this.refuse('to read file', file, NO_FILE)
    return said(number === null ? message(Result.ok, 0, NEVER_WRITTEN) : message(Result.ok, number))
  }

  /** `text` is the file and optionally the transaction: `16 of 1`. */
  private *put(number: number, text: string): Step<Answered> {
    const [file = -1, transaction] = text.split(' of ').map(Number)
    if (transaction === undefined) {
      if (yield* this.files.put(file, number)) return said(OK)
      return yield* this.refuse('to write file', file, NO_FILE)
    }
    const list = this.open.get(transaction)
    if (!list || list.length === INTENTIONS_MAX) {
      const why = list ? 'its list is full' : NONE_SUCH
      return yield* this.refuse('a write of transaction', transaction, why)
    }
    // After the commit point it would be too late to report a missing file.
    if ((yield* this.files.get(file)) === undefined)
      return yield* this.refuse('to write file', file, NO_FILE)
    list.push({ file, number })
    yield* Because(
      `keeps the new value ${number} off the disk`,
      'a transaction stays in memory until COMMIT',
    )
    return said(OK)
  }

  private *commit(transaction: number): Step<Answered> {
    const list = this.open.get(transaction)
    if (!list) return yield* this.refuse('to commit transaction', transaction, NONE_SUCH)
    this.open.delete(transaction)
    if (!(yield* this.files.commit(transaction, list)))
      return yield* this.refuse(
        'to commit transaction',
        transaction,
        'its intentions list cannot be written',
      )
    yield* Show('transaction', `${transaction} is committed`)
    return said(OK, list)
  }
}
