/** What a token list costs and how long its messages take. */

import { countOf, defineMetrics, meanDuration } from '../../../simulation/metrics/reducers.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { BY_GROUP } from '../records.ts'

export const TOKEN_SITE_METRICS = defineMetrics({
  /** From a message’s broadcast until a site has delivered it: the mean over messages and sites. */
  deliveryDelayMs: metricPerInstance(
    BY_GROUP,
    'mean',
    meanDuration((context, add) => {
      const since = new Map<string, number>()
      context.on('broadcast', ({ message, time }) => void since.set(message, time))
      context.on('logged', ({ message, time }) => {
        const begun = since.get(message)
        if (begun === undefined) return
        add(time - begun)
      })
    }),
  ),

  /** The number of sites, crashed or not, that delivered the message that the fewest delivered. */
  fewestDeliveries: metricPerInstance(BY_GROUP, 'mean', (context) => {
    const sites = new Map<string, Set<EntityId>>()
    context.on('broadcast', ({ message }) => void sites.set(message, new Set()))
    context.on('logged', ({ message, entity }) => void sites.get(message)?.add(entity))
    return () => (sites.size > 0 ? Math.min(...[...sites.values()].map(({ size }) => size)) : null)
  }),

  /** Negative acknowledgements sent. */
  nacks: countOf(
    'packetOut',
    ({ entity, packetType }, context) =>
      packetType === 'LETTER-NACK' && context.localName(context.parentOf(entity)).startsWith('gap'),
  ),

  /** New lists, each counted once. */
  reformations: metricPerInstance(BY_GROUP, 'sum', (context) => {
    const lists = new Set<number>()
    context.on('installed', ({ view }) => void lists.add(view))
    return () => lists.size
  }),
})
