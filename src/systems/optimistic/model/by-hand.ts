/** A user's own transactions, one request at a time. A read or a write begins one if none is open. */

import type { Operations, Pid, Step, Turn } from '../../../simulation/kernel/api.ts'
import { Because, Emit, Here, Refuse } from '../../../simulation/kernel/api.ts'
import type { Call } from '../../../simulation/trace/calls.ts'
import type { Fate, Operation, Wait } from '../../../simulation/trace/work.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { type ATTEMPT_ENDS, BY_HAND } from '../records.ts'
import { commit, giveUp, readPage, writePage } from './clerk.ts'
import { call, Request } from './protocol.ts'

type Ending = Exclude<(typeof ATTEMPT_ENDS)[number], 'audited'>

const FATES: Readonly<Record<Ending, Fate>> = {
  committed: { state: 'done', result: 'committed' },
  abandoned: { state: 'done', result: 'aborted' },
  conflict: { state: 'failed', result: 'aborted' },
  failed: { state: 'failed', result: 'error' },
  unknown: { state: 'failed', result: 'outcome unknown' },
}

const STEPS = [
  ['begin', 'begins'],
  ['read', 'reads the page'],
  ['write', 'writes the page'],
  ['commit', 'asks to commit'],
] as const

const withWaits = (fate: Fate, waits: readonly Wait[]): Fate & Pick<Operation, 'waits'> => ({
  ...fate,
  waits,
})

class Transaction {
  private readonly server: Pid
  private version: number | null = null

  constructor(server: Pid) {
    this.server = server
  }

  *perform(request: Call): Step<Fate> {
    const { name } = request
    const { server, version } = this
    if (name === 'commit' || name === 'abort') {
      if (version === null) return yield* Refuse(request, 'no transaction is open')
      return yield* this.end(name === 'abort' ? 'abandoned' : yield* commit(server, version))
    }
    if (name === 'begin' && version !== null) return yield* Refuse(request, 'a transaction is open')
    const result = yield* attempt(this.access(request))
    if (!(result instanceof FileError)) return { state: 'done', result }
    yield* giveUp(this.server, result)
    return yield* this.end('failed')
  }

  /** A whole transaction, which adds 1 to a page. A step that fails ends it. */
  *increment(request: Call, { report }: Turn): Step<Fate> {
    if (this.version !== null) return yield* Refuse(request, 'a transaction is open')
    const [page = ''] = request.args
    const waits: Wait[] = []
    let fate: Fate = { state: 'done', result: '' }
    for (const [name, words] of STEPS) {
      waits.push({ at: yield* Here(), words })
      report(withWaits({ state: 'waiting', result: 'the file server' }, waits))
      fate = yield* this.perform({ ...request, name, args: [page, `${Number(fate.result) + 1}`] })
      if (fate.state !== 'done') break
    }
    return withWaits(fate, waits)
  }

  private *access({ name, args }: Call): Step<string> {
    const [page = 0, value = 0] = args.map(Number)
    if (this.version === null) {
      yield* Emit('bookingBegun', { round: BY_HAND, attempt: 1 })
      this.version = (yield* call(this.server, Request.beginVersion)).value
    }
    if (name === 'begin')
      yield* Because('takes no lock', 'it works on a private version of the file')
    else if (name === 'write') {
      yield* writePage(this.server, this.version, page, value)
      yield* Because('writes a private copy', 'others may see a write only after the commit')
    } else {
      const found = yield* readPage(this.server, this.version, page)
      yield* Because(
        `reads ${found}`,
        'a transaction sees only its own writes and the file as it was at the start',
        'reads',
      )
      return String(found)
    }
    return ''
  }

  private *end(outcome: Ending): Step<Fate> {
    this.version = null
    yield* Emit('bookingEnded', { outcome, attempt: 1 })
    return FATES[outcome]
  }
}

export function clerkOperations(server: Pid, pages: number): Operations {
  const page = { name: 'page', usual: '0', range: [0, pages - 1] } as const
  const value = { name: 'value', usual: '1', range: [0, 9999], isOptional: true } as const
  return {
    offers: [
      { name: 'begin', label: 'Begin a transaction', args: [] },
      { name: 'read', label: 'Read a page', entry: 'Read page {page}', args: [page] },
      {
        name: 'write',
        label: 'Write a page',
        entry: 'Write page {page} =',
        summary: 'Write page {page} = {value}',
        args: [page, value],
      },
      { name: 'commit', label: 'Commit', args: [] },
      { name: 'abort', label: 'Abort', args: [] },
      {
        name: 'increment',
        label: 'Add 1 to a page, and commit',
        entry: 'Add 1 to page {page}, and commit',
        args: [page],
      },
    ],
    start() {
      const transaction = new Transaction(server)
      return (request, turn) =>
        request.name === 'increment'
          ? transaction.increment(request, turn)
          : transaction.perform(request)
    },
  }
}
