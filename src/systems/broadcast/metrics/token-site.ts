/** What a token list costs and how long its messages take. */

import { countOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { BY_GROUP } from '../records.ts'

/** From a message’s broadcast until a site has delivered it: the mean over messages and sites. */
export const deliveryDelayMs: Metric = {
  name: 'deliveryDelayMs',
  start(context) {
    const since = new Map<string, number>()
    let total = 0
    let count = 0
    context.on('broadcast', ({ message, time }) => void since.set(message, time))
    context.on('logged', ({ message, time }) => {
      const begun = since.get(message)
      if (begun === undefined) return
      total += time - begun
      count++
    })
    return () => (count === 0 ? null : total / count / NS_PER_MS)
  },
}

/** Negative acknowledgements sent. */
export const nacks: Metric = {
  name: 'nacks',
  start: countOf(
    'packetOut',
    ({ entity, packetType }, context) =>
      packetType === 'LETTER-NACK' && context.localName(context.parentOf(entity)).startsWith('gap'),
  ),
}

/** New lists, each counted once. */
export const reformations: Metric = {
  name: 'reformations',
  start(context) {
    const lists = new Set<number>()
    context.on('installed', ({ view }) => void lists.add(view))
    return () => lists.size
  },
}

export const TOKEN_SITE_METRICS: readonly Metric[] = [
  metricPerInstance(BY_GROUP, 'mean', deliveryDelayMs),
  nacks,
  metricPerInstance(BY_GROUP, 'sum', reformations),
]
