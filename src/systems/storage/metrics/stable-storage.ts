/** The cost and outcome of stable writes. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { firstHost } from './first-host.ts'

interface Put {
  readonly host: EntityId
  readonly from: number
  operations: number
}

/** Calls `ended` for each completed StablePut. */
function stablePuts(context: FoldContext, ended: (put: Put, time: number) => void): void {
  const open = new Map<EntityId, Put>()
  context.on('stablePutOpen', ({ entity, time }) => {
    const host = context.parentOf(context.parentOf(entity))
    open.set(entity, { host, from: time, operations: 0 })
  })
  context.on('diskOpen', ({ entity }) => {
    const host = context.parentOf(entity)
    for (const put of open.values()) if (put.host === host) put.operations++
  })
  context.on('stablePutClose', ({ entity, outcome, time }) => {
    const put = open.get(entity)
    open.delete(entity)
    if (put && outcome === 'done') ended(put, time)
  })
  // A crash ends the StablePut.
  context.on('crash', ({ entity }) => {
    for (const [operation, { host }] of open) if (host === entity) open.delete(operation)
  })
}

/** The mean duration of completed StablePuts. */
export const stablePutMs: Measure = (context) => {
  let total = 0
  let count = 0
  stablePuts(context, ({ from }, time) => {
    total += time - from
    count++
  })
  return () => (count === 0 ? null : total / count / NS_PER_MS)
}

/** Disk operations of the first completed StablePut. */
export const diskOps: Measure = (context) => {
  let first: number | null = null
  stablePuts(context, ({ operations }) => {
    first ??= operations
  })
  return () => first
}

/**
 * What the last StableGet since the last crash returned: `new`, `old`, `older`, `mixed` (never written) or `lost`.
 */
export function stableState(run: FoldContext): () => string | null {
  const context = firstHost(run, 'stable-store')
  const puts: number[] = []
  const formatted = new Set<number>()
  let last: number | 'lost' | null = null
  context.on('change:blockContent', ({ before, after }) => {
    if (before === after) formatted.add(after)
  })
  context.on('stablePutOpen', ({ digest }) => puts.push(digest))
  context.on('crash', () => {
    last = null
  })
  context.on('stableGetClose', ({ outcome, digest }) => {
    last = outcome === 'done' ? digest : 'lost'
  })
  return () => {
    if (last === null || last === 'lost') return last
    const known = puts.lastIndexOf(last)
    if (known === puts.length - 1) return puts.length > 0 ? 'new' : 'old'
    if (known === puts.length - 2 && known >= 0) return 'old'
    if (known >= 0) return 'older'
    if (!formatted.has(last)) return 'mixed'
    return puts.length <= 1 ? 'old' : 'older'
  }
}
