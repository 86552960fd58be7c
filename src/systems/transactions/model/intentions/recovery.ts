/** Crash recovery, and the commit steps that it may redo. */

import type { Shown, Step } from '../../../../simulation/kernel/api.ts'
import { Because, Emit, GetTime, Note, OpenSpan, Show } from '../../../../simulation/kernel/api.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { Cleanup } from '../../../storage/model/stable-storage/stable.ts'
import type { RecoveryFound } from '../../records.ts'
import { traceState } from '../commitment/transaction.ts'
import type { ListOptions } from './options.ts'
import {
  type Account,
  accountPage,
  balanceBytes,
  explainBalance,
  explainFlag,
  explainIntention,
  FLAG_PAGE,
  type Flag,
  flagBytes,
  type Intention,
  intentionPage,
  namePages,
  readBalance,
  readFlag,
  readIntention,
} from './pages.ts'
import { getPage, putPage } from './storage.ts'

/** Volatile state, rebuilt from stable storage. */
export interface Ledger {
  readonly accounts: readonly Account[]
  readonly balances: number[]
  /** The number of the next transaction. */
  next: number
  /** The last finished transaction, or 0. */
  last: Pick<Flag, 'transaction' | 'committed'>
}

export function* recover(accounts: readonly Account[], options: ListOptions): Step<Ledger> {
  // Clients may still hold ids from before the crash.
  const bornMs = Math.floor((yield* GetTime()) / 1e6)
  yield* nameAll(accounts, options.room)
  const span = yield* OpenSpan('recoveryOpen', {}, 'recovery')
  yield* Cleanup(pagesOf(accounts, options.room), options.stable)
  const flag = readFlag(yield* getPage(FLAG_PAGE))
  const first = readIntention(yield* getPage(intentionPage(1)))
  const ledger: Ledger = {
    accounts,
    balances: [],
    next: Math.max(bornMs, flag.transaction, first.transaction) + 1,
    last: flag,
  }
  let found: keyof typeof RecoveryFound = 'nothing'
  let about = 0
  if (flag.set) {
    found = 'replayed'
    about = flag.transaction
    yield* replay(ledger, flag, first, options)
  } else if (first.transaction > flag.transaction) {
    found = 'discarded'
    about = first.transaction
    ledger.last = { transaction: about, committed: false }
    yield* clearFlag(ledger.last, options)
    yield* traceState(about, 'aborted', true)
  }
  yield* readBalances(ledger, span)
  yield* Emit('recoveryClose', { outcome: found, transaction: about }, span)
  if (found === 'discarded')
    yield* Because('discards the intentions list', 'the commit flag on its disks is not set')
  else if (found === 'nothing' && bornMs > 0)
    yield* Because('has nothing to redo', 'the commit flag on its disks is not set')
  return ledger
}

function pagesOf(accounts: readonly Account[], room: number): number[] {
  const entries = Array.from({ length: room }, (_, i) => intentionPage(i + 1))
  return [FLAG_PAGE, ...entries, ...accounts.map((_, i) => accountPage(i))]
}

function* nameAll(accounts: readonly Account[], room: number): Step<void> {
  yield* namePages(accounts, room)
  yield* explainFlag({ set: false, transaction: 0, entries: 0, committed: false })
  const empty = { transaction: 0, account: 0, absolute: false, amount: 0 }
  for (let entry = 1; entry <= room; entry++) yield* explainIntention(entry, empty, accounts)
  for (const [i, account] of accounts.entries()) yield* explainBalance(i, account, account.opening)
}

/** Skips entries left by another transaction. */
function* replay(
  ledger: Ledger,
  { transaction, entries }: Flag,
  first: Intention,
  options: ListOptions,
): Step<void> {
  const type = EntityType.transaction
  const span = yield* OpenSpan(
    'transactionOpen',
    { transaction, isRedo: true },
    'T',
    type,
    transaction,
  )
  yield* Because('redoes the whole intentions list', 'the commit flag on its disks is set')
  yield* traceState(transaction, 'committed', true)
  for (let entry = 1; entry <= entries; entry++) {
    const intention = entry === 1 ? first : readIntention(yield* getPage(intentionPage(entry)))
    if (intention.transaction === transaction) {
      yield* explainIntention(entry, intention, ledger.accounts)
      yield* apply(ledger, span, entry, intention, options)
      if (!intention.absolute)
        yield* Because(
          `${intention.amount < 0 ? 'debits' : 'credits'} account ${ledger.accounts[intention.account]?.name}`,
          'the list holds amounts to add, and recovery cannot tell which it has already added',
        )
    } else {
      yield* Note(`Entry ${entry} of T${transaction} is not there.`)
      yield* Because(`omits entry ${entry}`, 'the flag was set before the list was complete')
    }
  }
  yield* finish(ledger, span, { transaction, committed: true }, options)
}

function* readBalances({ accounts, balances }: Ledger, span: Shown): Step<void> {
  for (const [i, account] of accounts.entries()) {
    const balance = readBalance(account, yield* getPage(accountPage(i)))
    balances[i] = balance
    yield* Emit('balanceIs', { page: accountPage(i), balance }, span)
    yield* Show(account.name, balance)
  }
}

/** The commit point is the write of the flag's first copy. */
export function* setFlag(span: Shown, flag: Flag, { stable }: ListOptions): Step<void> {
  yield* explainFlag(flag)
  yield* Emit('flagBegun', { entries: flag.entries }, span)
  yield* putPage(FLAG_PAGE, flagBytes(flag), stable)
  yield* Emit('flagSet', {}, span)
  yield* Because('commits', 'it has written the commit flag to stable storage')
  yield* traceState(flag.transaction, 'committed', true)
}

/** Idempotent only for absolute entries. */
export function* apply(
  { accounts, balances }: Ledger,
  span: Shown,
  entry: number,
  { account: place, absolute, amount }: Intention,
  { stable }: ListOptions,
): Step<void> {
  const account = accounts[place] as Account
  const page = accountPage(place)
  const balance = absolute ? amount : readBalance(account, yield* getPage(page)) + amount
  yield* explainBalance(place, account, balance)
  yield* putPage(page, balanceBytes(account, balance), stable)
  balances[place] = balance
  yield* Emit('carriedOut', { entry, digest: balanceBytes(account, balance) }, span)
  yield* Emit('balanceIs', { page, balance }, span)
  yield* Show(account.name, balance)
}

/** Clearing the flag discards the list. */
export function* finish(
  ledger: Ledger,
  span: Shown,
  last: Ledger['last'],
  options: ListOptions,
): Step<void> {
  yield* clearFlag(last, options)
  ledger.last = last
  yield* Emit('transactionClose', { outcome: 'committed' }, span)
  yield* Because('clears the commit flag', 'it has applied the whole intentions list')
  yield* Show('last', `T${last.transaction} committed`)
}

function* clearFlag(
  { transaction, committed }: Ledger['last'],
  { stable }: ListOptions,
): Step<void> {
  const flag: Flag = { set: false, transaction, entries: 0, committed }
  yield* explainFlag(flag)
  yield* putPage(FLAG_PAGE, flagBytes(flag), stable)
}
