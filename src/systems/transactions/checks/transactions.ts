/** Tracks intentions list transactions and their pages on disk. */
import type { BlockState, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { EntityType } from '../../../simulation/checks/api.ts'
import { watchBlockStates } from '../../storage/checks/block-states.ts'

interface Operation {
  readonly page: number
  /** The page's hash before the update. */
  readonly before: number | null
  /** Its hash afterwards, once known. */
  after: number | null
  /** The balance that the page must have afterwards. */
  readonly balance: number
}

export class Transaction {
  /** `T1` */
  readonly name: string
  readonly host: EntityId
  readonly operations: Operation[] = []
  /** Entries of its list that are stable. */
  intended = 0
  flagSet = false
  /** The outcome that its client received. */
  reported: 'committed' | 'aborted' | null = null
  /** By entry: the page's hash after its first application. */
  readonly carriedOut = new Map<number, number>()

  constructor(name: string, host: EntityId) {
    this.name = name
    this.host = host
  }
}

export interface TransactionWatch {
  flagBegun?(of: Transaction, entries: number, index: number): void
  reported?(of: Transaction, end: 'committed' | 'aborted', index: number): void
  /** `before` is the page's hash after the entry's first application. */
  carriedOut?(
    of: Transaction,
    entry: number,
    page: number,
    before: number | undefined,
    index: number,
  ): void
  /** Replaces `settled` once the server has lost both copies of a page. */
  lost?(of: Transaction, page: number): void
  /** The transaction has ended, or recovery has dealt with it. */
  settled?(of: Transaction, pages: (page: number) => number | null, index: number): void
}

/** A transaction keeps its identity across server restarts. */
export function watchTransactions(context: FoldContext, watch: TransactionWatch): void {
  const all = new Map<string, Transaction>()
  const last = new Map<EntityId, Transaction>()
  const pages = platters(context)
  const of = (entity: EntityId): Transaction => {
    const host = context.parentOf(context.parentOf(entity))
    const key = `${host} ${context.localName(entity)}`
    const known = all.get(key) ?? new Transaction(context.localName(entity), host)
    all.set(key, known)
    last.set(host, known)
    return known
  }
  const settle = (transaction: Transaction, index: number): void => {
    const { host } = transaction
    const lost = pages.lostOn(host)
    if (lost !== undefined) watch.lost?.(transaction, lost)
    else watch.settled?.(transaction, (page) => pages.of(host, page), index)
  }
  context.on('transactionOpen', ({ entity }) => void of(entity))
  watchOperations(context, of, pages)
  context.on('flagBegun', ({ entity, entries, index }) =>
    watch.flagBegun?.(of(entity), entries, index),
  )
  context.on('flagSet', ({ entity }) => {
    of(entity).flagSet = true
  })
  context.on('reported', ({ entity, outcome, index }) => {
    const transaction = of(entity)
    transaction.reported = outcome
    watch.reported?.(transaction, outcome, index)
  })
  context.on('carriedOut', ({ entity, entry, digest, index }) => {
    const transaction = of(entity)
    watch.carriedOut?.(transaction, entry, digest, transaction.carriedOut.get(entry), index)
    if (!transaction.carriedOut.has(entry)) transaction.carriedOut.set(entry, digest)
  })
  context.on('transactionClose', ({ entity, outcome, index }) => {
    const transaction = of(entity)
    if (outcome === 'committed') transaction.flagSet = true
    settle(transaction, index)
  })
  context.on('recoveryClose', ({ entity, outcome, index }) => {
    const transaction = last.get(context.parentOf(context.parentOf(entity)))
    if (!transaction) return
    if (outcome === 'replayed') transaction.flagSet = true
    settle(transaction, index)
  })
}

function watchOperations(
  context: FoldContext,
  of: (entity: EntityId) => Transaction,
  pages: Platters,
): void {
  const balances = new Map<string, number>()
  context.on('operated', ({ entity, page, amount }) => {
    const { operations, host } = of(entity)
    const old =
      operations.findLast((each) => each.page === page)?.balance ??
      balances.get(`${host} ${page}`) ??
      0
    operations.push({ page, before: pages.of(host, page), after: null, balance: old + amount })
  })
  context.on('intended', ({ entity, entry, digest }) => {
    const transaction = of(entity)
    transaction.intended++
    const operation = transaction.operations[entry - 1]
    if (operation) operation.after = digest
  })
  context.on('balanceIs', ({ entity, page, balance }) => {
    const host = context.parentOf(context.parentOf(entity))
    balances.set(`${host} ${page}`, balance)
    if (context.typeOf(entity) !== EntityType.transaction) return
    // An entry can survive a crash that came before its write was reported as stable.
    for (const operation of of(entity).operations)
      if (operation.page === page && operation.balance === balance)
        operation.after ??= pages.of(host, page)
  })
}

interface Platters {
  /** The hash of the first good copy, or null. */
  of(host: EntityId, page: number): number | null
  /** Whether both copies of a page were ever bad, other than by torn writes. */
  lostOn(host: EntityId): number | undefined
}

function platters(context: FoldContext): Platters {
  const pages = new Map<string, EntityId[]>()
  const pageOf = new Map<
    EntityId,
    { readonly host: EntityId; readonly number: number; readonly copies: EntityId[] }
  >()
  const states = new Map<EntityId, BlockState>()
  const contents = new Map<EntityId, number>()
  const lost = new Map<EntityId, number>()
  const stateOf = (block: EntityId): BlockState => states.get(block) ?? 'good'
  context.on('blockNamed', ({ entity, block }) => {
    const host = context.parentOf(context.parentOf(entity))
    const key = `${host} ${block}`
    const copies = pages.get(key) ?? []
    pages.set(key, copies)
    if (!copies.includes(entity)) copies.push(entity)
    pageOf.set(entity, { host, number: block, copies })
  })
  watchBlockStates(context, (block, state) => {
    states.set(block, state)
    const page = pageOf.get(block)
    // The copies are named one after the other.
    if (!page || page.copies.length < 2) return
    const bad = page.copies.map(stateOf)
    if (bad.every((each) => each !== 'good') && bad.some((each) => each !== 'torn'))
      lost.set(page.host, page.number)
  })
  context.on('change:blockContent', ({ entity, after }) => void contents.set(entity, after))
  return {
    of: (host, page) => {
      const good = pages.get(`${host} ${page}`)?.find((each) => stateOf(each) === 'good')
      return good === undefined ? null : (contents.get(good) ?? null)
    },
    lostOn: (host) => lost.get(host),
  }
}
