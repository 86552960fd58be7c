/** Recovery metrics of an intentions list. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { firstHost } from '../../storage/metrics/first-host.ts'

/** The longest recovery, or null without a restart. */
export function bankRecovery(context: FoldContext): () => number | null {
  const since = new Map<EntityId, number>()
  let longest: number | null = null
  context.on('reboot', ({ entity, time }) => void since.set(entity, time))
  context.on('recoveryClose', ({ entity, time }) => {
    const begun = since.get(context.parentOf(context.parentOf(entity)))
    if (begun !== undefined) longest = Math.max(longest ?? 0, (time - begun) / NS_PER_MS)
  })
  return () => longest
}

interface Books {
  /** By page: the balance last read or written since the last crash. */
  readonly now: ReadonlyMap<number, number>
  readonly before: ReadonlyMap<number, number>
  readonly after: ReadonlyMap<number, number>
  isCommitted(): boolean
  /** There are accounts in this run. */
  isKept(): boolean
}

/** The accounts before the last transaction, after it, and as they are. */
function books(run: FoldContext): Books {
  const context = firstHost(run, 'transaction-server')
  const now = new Map<number, number>()
  const before = new Map<number, number>()
  const after = new Map<number, number>()
  let last = ''
  let committed = false
  let kept = false
  const lostDisks = new Set<EntityId>()
  context.on('balanceIs', ({ page, balance }) => {
    kept = true
    if (lostDisks.size < 2) now.set(page, balance)
  })
  // Without either disk, the balances in memory are not the accounts.
  context.on('diskLost', ({ entity }) => {
    if (lostDisks.add(entity).size === 2) now.clear()
  })
  context.on('diskReplaced', ({ entity }) => void lostDisks.delete(entity))
  context.on('crash', () => now.clear())
  context.on(['stablePutClose', 'stableGetClose'], ({ outcome }) => {
    if (outcome === 'lost') now.clear()
  })
  context.on('transactionOpen', ({ entity }) => {
    const name = context.localName(entity)
    if (name === last) return
    last = name
    committed = false
    before.clear()
    after.clear()
    for (const [page, balance] of now) {
      before.set(page, balance)
      after.set(page, balance)
    }
  })
  context.on(
    'operated',
    ({ page, amount }) => void after.set(page, (after.get(page) ?? 0) + amount),
  )
  context.on('flagSet', () => {
    committed = true
  })
  context.on('transactionClose', ({ outcome }) => {
    committed = outcome === 'committed'
  })
  context.on('recoveryClose', ({ outcome }) => {
    if (outcome !== 'nothing') committed = outcome === 'replayed'
  })
  return { now, before, after, isCommitted: () => committed, isKept: () => kept }
}

/** `before`, `after`, `half` (a mixture), `wrong` (neither) or `unread` since a crash or the loss of both disks. Null without accounts. */
export function transactionState(context: FoldContext): () => string | null {
  const { now, before, after, isKept } = books(context)
  return () => {
    if (!isKept()) return null
    if (now.size === 0) return 'unread'
    if (before.size === 0) return 'before'
    const all = [...now]
    if (all.every(([page, balance]) => before.get(page) === balance)) return 'before'
    if (all.every(([page, balance]) => after.get(page) === balance)) return 'after'
    const isEither = ([page, balance]: [number, number]): boolean =>
      before.get(page) === balance || after.get(page) === balance
    return all.every(isEither) ? 'half' : 'wrong'
  }
}

/** The total absolute error, or null if the accounts are unread. */
export function bankError(context: FoldContext): () => number | null {
  const { now, before, after, isCommitted } = books(context)
  return () => {
    if (now.size === 0) return null
    if (before.size === 0) return 0
    const should = isCommitted() ? after : before
    let error = 0
    for (const [page, balance] of now) error += Math.abs(balance - (should.get(page) ?? 0))
    return error
  }
}

export const TRANSACTION_METRICS = defineMetrics({
  /** Redos started, including interrupted ones. */
  replays: countOf('transactionOpen', ({ isRedo }) => isRedo),

  /** Entries of intentions lists that were written to their accounts, including those that were redone. */
  entriesApplied: countOf('carriedOut'),

  /** Uncommitted lists that recovery discarded. */
  listsDiscarded: countOf('recoveryClose', ({ outcome }) => outcome === 'discarded'),
})
