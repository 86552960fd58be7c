/** A transfer that takes several writes, and an auditor that reads the result. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  GetPid,
  IfLost,
  message,
  NO_PROCESS,
  Note,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import type { WorkEnd } from '../records.ts'
import { FROM_DISK, NEVER_WRITTEN } from './number-server/server.ts'
import { Request } from './protocol.ts'

/** Two accounts, then bookkeeping. */
export const ITEMS = ['debit', 'credit', 'log', 'receipt', 'index', 'counter'] as const
const ACCOUNTS = 2
const OPENING = 100
const AMOUNT = 5

export interface Work {
  readonly logicalId: number
  /** 2 to 6. */
  readonly writes: number
  /** Files on the disk. */
  readonly files: number
}

/** Spreads the items evenly over the disk. */
const fileOf = ({ writes, files }: Work, item: number): number =>
  Math.floor(((item + 0.5) * files) / writes)

/** Null on failure. */
function* getItem(server: Pid, work: Work, item: number, text = ''): Step<number | null> {
  const answer = yield* Send(server, message(Request.getNumber, fileOf(work, item), text))
  const { message: said } = answer
  if (said?.code !== Result.ok) return null
  if (said.text !== NEVER_WRITTEN) return said.value
  return item < ACCOUNTS ? OPENING : 0
}

function after(item: number, before: number): number {
  if (item === 0) return before - AMOUNT
  return item === 1 ? before + AMOUNT : AMOUNT
}

export interface TransferOptions extends Work {
  readonly atomic: boolean
  readonly ending: 'commit' | 'abort'
}

export function* transfer(options: TransferOptions): Program {
  yield* IfLost(() => ['abandons the transfer', 'the client’s program has died'])
  const server = yield* GetPid(options.logicalId, 'both')
  if (server === NO_PROCESS) {
    yield* Because(
      'cannot begin the transfer',
      'it finds no server, and so cannot read the old values',
    )
    return yield* Note('The item server is unavailable.')
  }
  const numbers: number[] = []
  for (let item = 0; item < options.writes; item++) {
    const before = yield* getItem(server, options, item)
    if (before === null) {
      yield* Because('cannot begin the transfer', 'it cannot read the old values')
      return yield* Note('The transfer did not start: the initial values could not be read.')
    }
    numbers.push(before)
  }
  yield* Emit('workBegun', { items: options.writes, accounts: ACCOUNTS })
  for (const [item, before] of numbers.entries()) {
    yield* Emit('workBefore', { item, value: before })
    yield* Emit('workPlanned', { item, value: after(item, before) })
  }
  const end = yield* writeAll(server, options, numbers)
  yield* Emit('workEnded', { outcome: end })
  if (end === 'aborted') yield* Because('aborts', 'its program ends the transaction with ABORT')
  if (end === 'interrupted') yield* Because('stops the transfer', 'one of its requests has failed')
  if (end === 'interrupted') yield* Note('The work was interrupted: how much of it is done?')
}

function* writeAll(
  server: Pid,
  options: TransferOptions,
  numbers: readonly number[],
): Step<keyof typeof WorkEnd> {
  let transaction: number | null = null
  if (options.atomic) {
    const begun = yield* Send(server, message(Request.begin))
    if (begun.message?.code !== Result.ok) return 'interrupted'
    transaction = begun.message.value
  }
  for (const [item, before] of numbers.entries()) {
    const of = transaction === null ? '' : ` of ${transaction}`
    const text = `${fileOf(options, item)}${of}`
    const answer = yield* Send(server, message(Request.putNumber, after(item, before), text))
    if (answer.message?.code !== Result.ok) return 'interrupted'
    yield* Show('written', item + 1)
  }
  if (transaction === null) return 'done'
  const ending = options.ending === 'abort' ? Request.abort : Request.commit
  const ended = yield* Send(server, message(ending, transaction))
  if (ended.message?.code !== Result.ok) return 'interrupted'
  return options.ending === 'abort' ? 'aborted' : 'done'
}

const TRIES_MAX = 6
const PAUSE_NS = 200e6

/** Retries until one pass reads every item. */
export function* auditor(work: Work): Program {
  for (let n = 0; n < TRIES_MAX; n++) {
    const server = yield* GetPid(work.logicalId, 'both')
    const found = server === NO_PROCESS ? null : yield* readAll(server, work)
    if (found) {
      yield* reportAudit(found)
      yield* Because(
        'completes the audit',
        `the server has read all ${found.length} values from its disk`,
      ).concludes()
      return
    }
    yield* Delay(PAUSE_NS)
  }
  yield* reportAudit(Array.from({ length: work.writes }, () => null))
  yield* Because('gives up the audit', 'no attempt gets all the values from the server')
}

/** Null if any read fails. */
function* readAll(server: Pid, work: Work): Step<(number | null)[] | null> {
  const found: (number | null)[] = []
  for (let item = 0; item < work.writes; item++) {
    const number = yield* getItem(server, work, item, FROM_DISK)
    if (number === null) return null
    found.push(number)
  }
  return found
}

function* reportAudit(found: readonly (number | null)[]): Step<void> {
  for (const [item, number] of found.entries()) {
    if (number === null) yield* Emit('numberMissing', { item })
    else yield* Emit('numberFound', { item, value: number })
    yield* Show(ITEMS[item] ?? 'number', number ?? 'not there')
  }
  yield* Emit('audited', { items: found.filter((number) => number !== null).length })
}

/** Reads a file to move the disk arm. */
export function* passerBy(logicalId: number, file: number): Program {
  const server = yield* GetPid(logicalId, 'both')
  if (server !== NO_PROCESS) yield* Send(server, message(Request.getNumber, file))
}

const WORK = {
  logicalId: arg.number('the server’s logical id', 2),
  writes: arg.number('writes in the transfer, 2 to 6', 3),
  files: arg.number('files on the disk', 100),
}
const workOf = (args: Arguments<typeof WORK>): Work => ({
  logicalId: args.logicalId,
  writes: Math.max(2, Math.min(ITEMS.length, Math.round(args.writes))),
  files: Math.round(args.files),
})

export const transferProgram = defineProgram({
  name: 'transfer',
  args: {
    ...WORK,
    atomic: arg.flag('in one transaction', 'off'),
    ending: arg.oneOf(['commit', 'abort'], 'how the transaction ends', 'commit'),
  },
  create: (args) => transfer({ ...workOf(args), atomic: args.atomic, ending: args.ending }),
})

export const auditorProgram = defineProgram({
  name: 'auditor',
  args: WORK,
  create: (args) => auditor(workOf(args)),
})

export const passerByProgram = defineProgram({
  name: 'passer-by',
  args: {
    logicalId: arg.number('the server’s logical id', 2),
    percent: arg.number('how far into the disk the file is', 0),
    files: arg.number('files on the disk', 100),
  },
  create: (args) => passerBy(args.logicalId, Math.floor((args.percent * args.files) / 100)),
})
