/** Lock holders, waiters and deadlock cycles at a cursor. */

import { processName } from '../../../analysis/wording/names.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import type { RunSetup } from '../../../simulation/trace/setup.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'

export interface LockWaits {
  readonly entity: EntityId
  /** `x` of `P2` */
  readonly item: string
  readonly host: string
  /** Such as `T50`. */
  readonly holders: readonly string[]
  readonly isShared: boolean
  /** Transactions and plain readers, in arrival order. */
  readonly waiters: readonly string[]
}

const locksOf = (trace: Trace, host: EntityId): readonly EntityId[] =>
  trace.childrenOf(host).filter((each) => trace.typeOf(each) === EntityType.lock)

export function hasLocks(trace: Trace, setup: RunSetup): boolean {
  return setup.hosts.some(({ entity }) => locksOf(trace, entity).length > 0)
}

/** The locks that are held or awaited. */
export function lockWaitsAt(trace: Trace, setup: RunSetup, prefix: number): readonly LockWaits[] {
  return setup.hosts.flatMap(({ entity: host, name }) =>
    locksOf(trace, host).flatMap((entity): LockWaits[] => {
      const held = trace.value(entity, Field.lockHolder, prefix) ?? -1
      const waiters = waitersOf(trace, entity, prefix)
      if (held < 0 && waiters.length === 0) return []
      const readers = readersOf(trace, entity, prefix)
      const holders = readers ?? (held < 0 ? [] : [trace.localName(held)])
      return [
        {
          entity,
          item: trace.localName(entity),
          host: name,
          holders,
          isShared: readers !== null,
          waiters,
        },
      ]
    }),
  )
}

/** The holders of a shared lock; null if it is exclusive or free. */
export function readersOf(trace: Trace, lock: EntityId, prefix: number): readonly string[] | null {
  const since = Math.max(0, trace.lastChange(lock, Field.lockHolder, prefix))
  let readers: string[] | null = null
  for (const i of trace.recordsOf(lock, since, prefix)) {
    const record = trace.read(i)
    if (record.type === 'lockShared') readers = record.readers.split(', ')
    else if (record.type === 'lockUpgraded') readers = null
  }
  return readers
}

/** The process that stops waiting. */
export const dequeuedProcess = (record: { holder: EntityId } | { waiter: EntityId }): EntityId =>
  'holder' in record ? record.holder : record.waiter

function waitersOf(trace: Trace, lock: EntityId, prefix: number): readonly string[] {
  const count = trace.value(lock, Field.lockWaiters, prefix) ?? 0
  if (count === 0) return []
  const queue: { readonly process: number; name?: string }[] = []
  for (const i of trace.recordsOf(lock, 0, prefix)) {
    const record = trace.read(i)
    const last = queue[queue.length - 1]
    if (record.type === 'lockAwaited') queue.push({ process: record.waiter })
    else if (record.type === 'lockWaitsFor' && last) last.name = `T${record.waiter}`
    else if (record.type === 'lockGranted' || record.type === 'lockDenied')
      queue.splice(
        queue.findLastIndex(({ process }) => process === dequeuedProcess(record)),
        1,
      )
  }
  // Earlier waiters were lost in a crash.
  return queue.slice(-count).map(({ process, name }) => name ?? processName(trace, process))
}

/** A cycle in the wait-for graph, or null. */
export function findCycle(locks: readonly LockWaits[]): readonly string[] | null {
  const waitsFor = new Map<string, Set<string>>()
  for (const { holders, waiters } of locks)
    for (const waiter of waiters)
      for (const holder of holders)
        if (holder !== waiter) waitsFor.set(waiter, (waitsFor.get(waiter) ?? new Set()).add(holder))
  const isOut = new Set<string>()
  const follow = (name: string, way: readonly string[]): readonly string[] | null => {
    const at = way.indexOf(name)
    if (at >= 0) return way.slice(at)
    if (isOut.has(name)) return null
    for (const next of waitsFor.get(name) ?? []) {
      const found = follow(next, [...way, name])
      if (found) return found
    }
    isOut.add(name)
    return null
  }
  for (const name of waitsFor.keys()) {
    const found = follow(name, [])
    if (found) return found
  }
  return null
}
