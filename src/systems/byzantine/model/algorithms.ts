/** OM(m) and SM(m) as one lieutenant sees them, without I/O. Generals are numbered from 1. */

import { ORDERS, type OrderValue } from '../records.ts'

export const COMMANDER = 1

export interface Order {
  readonly value: OrderValue
  /** The generals that it has passed, the commander first. */
  readonly path: readonly number[]
  readonly signatures: readonly number[]
}

export interface Algorithm {
  accept(order: Order): void
  /** The orders to pass on that have so far passed `length` generals. */
  relays(length: number): readonly Order[]
  decide(): OrderValue
  /** Why it decides so. */
  reason(): string
}

/** What a lieutenant decides when its votes are equal. `commander` is the order that it received directly. */
export type TieRule = OrderValue | 'commander'

export function oralMessages(others: readonly number[], m: number, tie: TieRule): Algorithm {
  const received = new Map<string, OrderValue>()
  const valueAt = (path: readonly number[]): OrderValue => received.get(path.join()) ?? 'retreat'
  const children = (path: readonly number[]): number[][] =>
    others.filter((each) => !path.includes(each)).map((each) => [...path, each])
  const paths = (length: number): number[][] =>
    length === 1 ? [[COMMANDER]] : paths(length - 1).flatMap(children)
  /** The result of the sub-instance commanded by the last general of `path`. */
  const resolve = (path: readonly number[]): OrderValue => {
    if (path.length > m) return valueAt(path)
    const votes = [valueAt(path), ...children(path).map(resolve)]
    const lead = 2 * votes.filter((vote) => vote === 'attack').length - votes.length
    if (lead === 0) return tie === 'commander' ? valueAt(path) : tie
    return lead > 0 ? 'attack' : 'retreat'
  }
  return {
    accept: ({ path, value }) => received.set(path.join(), value),
    relays: (length) =>
      paths(length).map((path) => ({ path, value: valueAt(path), signatures: [] })),
    decide: () => resolve([COMMANDER]),
    reason() {
      const relayed = m > 0 ? children([COMMANDER]) : []
      const votes = [valueAt([COMMANDER]), ...relayed.map(resolve)]
      const attacks = votes.filter((vote) => vote === 'attack').length
      const verdict =
        2 * attacks === votes.length && tie !== 'retreat'
          ? `and a tie means ${tie === 'attack' ? 'ATTACK' : 'obeying the commander'}`
          : `which is ${2 * attacks > votes.length ? 'a' : 'not a'} majority`
      const rule =
        m > 0
          ? `${attacks} of ${votes.length} orders ${attacks === 1 ? 'says' : 'say'} ATTACK, ${verdict}`
          : 'with m = 0 it relies on the commander alone'
      const isComplete = [[COMMANDER], ...relayed].every((path) => received.has(path.join()))
      return isComplete ? rule : `${rule} (a missing order counts as RETREAT)`
    },
  }
}

export function signedMessages(): Algorithm {
  const byValue = new Map<OrderValue, Order>()
  return {
    accept(order) {
      if (!byValue.has(order.value)) byValue.set(order.value, order)
    },
    relays: (length) => [...byValue.values()].filter(({ path }) => path.length === length),
    decide: () => (byValue.has('attack') && !byValue.has('retreat') ? 'attack' : 'retreat'),
    reason: () =>
      byValue.size === 1
        ? 'that is the only signed order that it has accepted'
        : `RETREAT is the default when it has accepted ${byValue.size === 0 ? 'no order' : 'both orders'}`,
  }
}

/** A toy signature by the last general of `path`. It is unforgeable only because `sign` refuses to forge it. */
const signature = (value: OrderValue, path: readonly number[]): number =>
  path.reduce(
    (hash, general) => (hash * 8191 + general * 7919) % 1_000_003,
    ORDERS.indexOf(value) + 1,
  )

/** Signs for the generals whose keys the caller has, and copies the other signatures. */
export const sign = (
  { value, path, signatures }: Order,
  hasKey: (general: number) => boolean,
): number[] =>
  path.map((general, i) =>
    hasKey(general) ? signature(value, path.slice(0, i + 1)) : (signatures[i] ?? 0),
  )

export const isAuthentic = ({ value, path, signatures }: Order): boolean =>
  path.every((_, i) => signatures[i] === signature(value, path.slice(0, i + 1)))
