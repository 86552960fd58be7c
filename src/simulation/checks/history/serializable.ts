/** Serializability, judged from the values that clients read and wrote. */
import type { Value } from '../../trace/linearizable.ts'

export interface Access {
  readonly kind: 'read' | 'write'
  readonly key: string
  readonly value: Value
}

export interface Transaction {
  /** `unknown`: the client never learned the outcome, so it may count as either. */
  readonly outcome: 'committed' | 'aborted' | 'unknown'
  /** In program order. */
  readonly accesses: readonly Access[]
}

type Store = Readonly<Record<string, Value>>

export type Serialization<T> =
  | { readonly result: 'serializable'; readonly order: readonly T[] }
  | { readonly result: 'not serializable' | 'undecided' }

export interface SerialOptions {
  readonly initial: Store
  /** Values found after all transactions, where known. */
  readonly final?: Store
  /** The problem is NP-complete: after this many search states the result is `undecided`. */
  readonly statesMax?: number
}

/** Finds a serial order that explains every committed read. It tries the given order first, so pass commit order. */
export function serialize<T extends Transaction>(
  history: readonly T[],
  { initial, final = {}, statesMax = 20_000 }: SerialOptions,
): Serialization<T> {
  const seen = new Set<string>()
  const search = (left: readonly (readonly [number, T])[], store: Store): readonly T[] | null => {
    const complete = left.every(([, { outcome }]) => outcome === 'unknown')
    if (complete && Object.entries(final).every(([key, value]) => store[key] === value)) return []
    const state = JSON.stringify([left.map(([id]) => id), store])
    if (seen.has(state) || seen.size > statesMax) return null
    seen.add(state)
    for (const [id, transaction] of left) {
      const next = execute(transaction, store)
      const rest =
        next &&
        search(
          left.filter(([other]) => other !== id),
          next,
        )
      if (rest) return [transaction, ...rest]
    }
    return null
  }
  const order = search(
    [...history.filter(({ outcome }) => outcome !== 'aborted').entries()],
    initial,
  )
  if (order) return { result: 'serializable', order }
  return { result: seen.size > statesMax ? 'undecided' : 'not serializable' }
}

/** Null if a read would return something other than what the client saw. */
function execute({ accesses }: Transaction, store: Store): Store | null {
  const next = { ...store }
  for (const { kind, key, value } of accesses) {
    if (kind === 'write') next[key] = value
    else if (next[key] !== value) return null
  }
  return next
}
