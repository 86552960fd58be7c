/** What failures cost a flat or nested transaction. */

import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { firstHost } from '../../storage/metrics/first-host.ts'
import { meanMs } from './commit-costs.ts'

const aborts = (ofChildren: boolean): Measure =>
  countOf(
    'clientEnded',
    ({ outcome, transaction }) => outcome === 'aborted' && transaction.includes('.') === ofChildren,
  )

/** `booked` or `free` at the first booking server; `in-doubt` while it has voted without learning the decision. */
export function bookingState(run: FoldContext): () => string | null {
  let state: string | null = null
  const inDoubt = new Set<EntityId>()
  const context = firstHost(run, 'booking-server')
  context.on('itemSettled', ({ value }) => {
    state = value > 0 ? 'booked' : 'free'
  })
  context.on('change:branchState', ({ entity, after }) =>
    inDoubt[after === 'prepared' ? 'add' : 'delete'](entity),
  )
  return () => (state !== null && inDoubt.size > 0 ? 'in-doubt' : state)
}

export const NESTING_METRICS = defineMetrics({
  /** Bookings that had already succeeded in an earlier attempt at the same trip. */
  actionsRedone: counting((context, add) => {
    const done = new Map<EntityId, Set<string | undefined>>()
    context.on('tripBegun', ({ entity }) => done.set(entity, new Set()))
    context.on('bookingMade', ({ client, label }) => {
      const [, task] = label.split(' ')
      if (done.get(client)?.has(task)) add()
      done.get(client)?.add(task)
    })
  }),

  /** Subtransactions that aborted by themselves. */
  childAborts: aborts(true),
  /** Top-level transactions that aborted. */
  topAborts: aborts(false),

  /** The mean time to book a trip, retries included. */
  bookingMs(context) {
    const since = new Map<EntityId, number>()
    const times: number[] = []
    context.on('tripBegun', ({ entity, time }) => since.set(entity, time))
    context.on('tripEnded', ({ entity, outcome, time }) => {
      if (outcome === 'committed') times.push(time - (since.get(entity) ?? time))
    })
    return () => meanMs(times)
  },
})
