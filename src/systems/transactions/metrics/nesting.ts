/** What failures cost a flat or nested transaction. */

import { BRANCH_STATES, CHANGE, Field } from '../../../trace/fields.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { firstHost } from '../../storage/metrics/first-host.ts'
import { ClientOutcome } from '../records.ts'
import { meanMs } from './commit-costs.ts'

/** Bookings that had already succeeded in an earlier attempt at the same trip. */
const actionsRedone: Metric = {
  name: 'actionsRedone',
  start(context) {
    const done = new Map<EntityId, Set<string | undefined>>()
    let count = 0
    context.observe([Kind.tripBegun], ({ entity }) => done.set(entity, new Set()))
    context.observe([Kind.bookingMade], ({ a, b }) => {
      const [, task] = context.stringOf(b).split(' ')
      if (done.get(a)?.has(task)) count++
      done.get(a)?.add(task)
    })
    return () => count
  },
}

function aborts(name: string, ofChildren: boolean): Metric {
  return {
    name,
    start(context) {
      let count = 0
      context.observe([Kind.clientEnded], ({ a, b }) => {
        if (a === ClientOutcome.aborted && context.stringOf(b).includes('.') === ofChildren) count++
      })
      return () => count
    },
  }
}

/** Subtransactions that aborted by themselves. */
const childAborts = aborts('childAborts', true)
/** Top-level transactions that aborted. */
const topAborts = aborts('topAborts', false)

/** The mean time to finish a trip, retries included. */
const bookingMs: Metric = {
  name: 'bookingMs',
  start(context) {
    const since = new Map<EntityId, number>()
    const times: number[] = []
    context.observe([Kind.tripBegun], ({ entity, time }) => since.set(entity, time))
    context.observe([Kind.tripEnded], ({ entity, time }) =>
      times.push(time - (since.get(entity) ?? time)),
    )
    return () => meanMs(times)
  },
}

/** `booked` or `free` at the first booking server; `in-doubt` while it has voted without learning the decision. */
export function bookingState(run: FoldContext): () => string | null {
  let state: string | null = null
  const inDoubt = new Set<EntityId>()
  const context = firstHost(run, 'booking-server')
  context.observe([Kind.itemSettled], ({ a }) => {
    state = a > 0 ? 'booked' : 'free'
  })
  context.observe([CHANGE + Field.branchState], ({ entity, b }) =>
    inDoubt[BRANCH_STATES[b] === 'prepared' ? 'add' : 'delete'](entity),
  )
  return () => (state !== null && inDoubt.size > 0 ? 'in-doubt' : state)
}

export const NESTING_METRICS: readonly Metric[] = [actionsRedone, childAborts, topAborts, bookingMs]
