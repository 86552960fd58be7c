/**
 * A transaction server on stable storage: write the intentions list, set the commit flag, apply the list, clear the
 * flag.
 */

import type { Message, Pid, Program, Shown, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  Executed,
  IfLost,
  logicalHostOf,
  message,
  Note,
  OpenSpan,
  Receive,
  Reply,
  Result,
  recordRefusal,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { traceState } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'
import { readOperation } from './interface.ts'
import type { ListOptions } from './options.ts'
import {
  type Account,
  accountPage,
  balanceBytes,
  explainIntention,
  type Intention,
  intentionBytes,
  intentionPage,
} from './pages.ts'
import { apply, finish, type Ledger, recover, setFlag } from './recovery.ts'
import { PageLost, putPage } from './storage.ts'

/** What a crash costs, by the state of the commit flag. */
const LOSSES = {
  clear: ['forgets the transaction', 'it has not set the commit flag yet'],
  beingSet: ['loses track of the commit', 'only its disks can now tell whether the flag was set'],
  set: ['loses its place in the list', 'its disks do not record which entries it has applied'],
} as const

interface Active {
  readonly id: number
  readonly span: Shown
  readonly client: Pid
  readonly list: Intention[]
  /** Accounts as the transaction sees them. */
  readonly balances: number[]
  flag: keyof typeof LOSSES
}

/** It stops if stable storage fails: a failed write of the flag may have taken effect, so no reply would be safe. */
export function* transactionServer(accounts: readonly Account[], options: ListOptions): Program {
  try {
    yield* serveAll(accounts, options)
  } catch (error) {
    if (!(error instanceof PageLost)) throw error
    yield* Note(`The server stops, because ${error.message}.`)
  }
}

function* serveAll(accounts: readonly Account[], options: ListOptions): Step<void> {
  const ledger = yield* recover(accounts, options)
  let active: Active | null = null
  yield* IfLost(() => active !== null && LOSSES[active.flag])
  for (;;) {
    const { from, message: request } = yield* Receive()
    const isSameMachine = active && logicalHostOf(from) === logicalHostOf(active.client)
    if (request.code === Request.begin && active && isSameMachine && options.abortsAbandoned) {
      yield* discard(
        ledger,
        active,
        'its client has abandoned that transaction, and begins another',
      )
      active = null
    }
    if (request.code === Request.begin && !active) {
      active = yield* begin(ledger, from)
      yield* Reply(message(Result.ok, active.id), from)
    } else if (request.code === Request.readItem) yield* replyBalance(ledger, request.text, from)
    else if (active && request.value === active.id && request.code !== Request.begin) {
      const goesOn = yield* serve(ledger, active, request, from, options)
      if (!goesOn) active = null
    } else yield* replyNotOpen(ledger, request, from)
  }
}

function* begin(ledger: Ledger, client: Pid): Step<Active> {
  const id = ledger.next++
  const span = yield* OpenSpan(
    'transactionOpen',
    { transaction: id, isRedo: false },
    'T',
    EntityType.transaction,
    id,
  )
  yield* traceState(id, 'active', false)
  return { id, span, client, list: [], balances: [...ledger.balances], flag: 'clear' }
}

function* replyBalance({ accounts, balances }: Ledger, name: string, to: Pid): Step<void> {
  const place = accounts.findIndex((account) => account.name === name)
  const known = place >= 0
  if (!known) yield* recordRefusal(`to tell what ${name} holds`, 'there is no such account')
  yield* Reply(message(known ? Result.ok : Result.refused, balances[place] ?? 0), to)
}

/** Reports the last transaction's outcome. A second begin must be retried. */
function* replyNotOpen(ledger: Ledger, { code, value }: Message, to: Pid): Step<void> {
  const { last } = ledger
  const asksEnd = code === Request.commit || code === Request.abort
  if (asksEnd && value > 0 && value === last.transaction)
    yield* Reply(message(last.committed ? Request.committed : Request.aborted, value), to)
  else if (code === Request.begin) yield* Reply(message(Result.retry, value), to)
  else {
    yield* recordRefusal(`${TO_END[code] ?? 'an operation of'} T${value}`, NONE_SUCH, value)
    yield* Reply(message(Result.refused, value), to)
  }
}
const TO_END: Readonly<Record<number, string>> = {
  [Request.commit]: 'to commit',
  [Request.abort]: 'to abort',
}
const NONE_SUCH = 'there is no such transaction, or none any more'

/** False when the transaction has ended. */
function* serve(
  ledger: Ledger,
  active: Active,
  request: Message,
  from: Pid,
  options: ListOptions,
): Step<boolean> {
  if (request.code === Request.commit) yield* commit(ledger, active, from, options)
  else if (request.code === Request.abort) yield* abort(ledger, active, from, options)
  else {
    yield* operate(ledger, active, request, from, options)
    return true
  }
  return false
}

function* operate(
  { accounts }: Ledger,
  active: Active,
  { code, text }: Message,
  from: Pid,
  options: ListOptions,
): Step<void> {
  const operation = code === Request.update ? readOperation(text) : null
  const place = accounts.findIndex(({ name }) => name === operation?.label)
  if (!operation || place < 0 || active.list.length === options.room) {
    const isNowhere = operation && place < 0
    const why = isNowhere ? `there is no account ${operation.label}` : 'its list is full'
    yield* recordRefusal(
      `an operation of T${active.id}`,
      operation ? why : 'it is malformed',
      active.id,
    )
    if (operation) yield* Because('refuses the update', why)
    return void (yield* Reply(message(Result.refused, active.id), from))
  }
  const old = active.balances[place] ?? 0
  const balance = operation.amount + (operation.isSet ? 0 : old)
  active.balances[place] = balance
  const absolute = options.intentions === 'absolute'
  const amount = absolute ? balance : balance - old
  active.list.push({ transaction: active.id, account: place, absolute, amount })
  yield* Emit('operated', { page: accountPage(place), amount: balance - old }, active.span)
  if (options.flag === 'after-list') yield* intend(accounts, active, active.list.length, options)
  yield* Executed(from)
  yield* Reply(message(Result.ok, balance), from)
}

/** Puts an entry of the list on stable storage. */
function* intend(
  accounts: readonly Account[],
  { list, balances, span }: Active,
  entry: number,
  { stable }: ListOptions,
): Step<void> {
  const intention = list[entry - 1] as Intention
  yield* explainIntention(entry, intention, accounts)
  yield* putPage(intentionPage(entry), intentionBytes(intention), stable)
  const account = accounts[intention.account] as Account
  const after = balanceBytes(account, balances[intention.account] ?? 0)
  yield* Emit('intended', { entry, digest: after }, span)
}

/** The order matters: complete the list, set the flag, reply, apply, clear the flag. */
function* commit(ledger: Ledger, active: Active, from: Pid, options: ListOptions): Step<void> {
  const { list, span, id } = active
  yield* Emit('commitAsked', { operations: list.length }, span)
  if (options.reply === 'before-flag') {
    yield* Because('reports a commit too early', 'this variant replies before it writes the flag')
    yield* report(active, from, 'committed')
  }
  if (options.flag === 'before-list')
    yield* Because(
      'starts to write the flag too early',
      'recovery would need the whole list, but this variant writes that only after the flag',
    )
  active.flag = 'beingSet'
  yield* setFlag(
    span,
    { set: true, transaction: id, entries: list.length, committed: true },
    options,
  )
  active.flag = 'set'
  if (options.flag === 'before-list')
    for (let entry = 1; entry <= list.length; entry++)
      yield* intend(ledger.accounts, active, entry, options)
  if (options.reply === 'after-flag') yield* report(active, from, 'committed')
  for (const [i, intention] of list.entries()) yield* apply(ledger, span, i + 1, intention, options)
  yield* finish(ledger, span, { transaction: id, committed: true }, options)
}

/** Without the flag, the list has no effect. */
function* abort(ledger: Ledger, active: Active, from: Pid, options: ListOptions): Step<void> {
  yield* discard(ledger, active, 'the client has sent ABORT', options.silentAbort ? null : from)
}

function* discard(
  ledger: Ledger,
  active: Active,
  why: string,
  told: Pid | null = null,
): Step<void> {
  ledger.last = { transaction: active.id, committed: false }
  yield* traceState(active.id, 'aborted', true)
  if (told !== null) yield* report(active, told, 'aborted')
  yield* Emit('transactionClose', { outcome: 'aborted' }, active.span)
  yield* Because('discards the intentions list', why)
  yield* Show('last', `T${active.id} aborted`)
}

function* report({ span, id }: Active, to: Pid, outcome: 'committed' | 'aborted'): Step<void> {
  yield* Emit('reported', { outcome }, span)
  yield* Executed(to)
  const code = Request[outcome]
  yield* Reply(message(code, id), to)
}
