/** What a token list costs and how long its messages take. */

import type { Metric } from '../../../trace/fold.ts'
import { Kind, PacketType } from '../../../trace/kinds.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import { NS_PER_MS } from '../../../trace/time-units.ts'
import { BY_GROUP } from '../records.ts'

/** From a message’s broadcast until a site has delivered it: the mean over messages and sites. */
export const deliveryDelayMs: Metric = {
  name: 'deliveryDelayMs',
  start(context) {
    const since = new Map<number, number>()
    let total = 0
    let count = 0
    context.observe([Kind.broadcast], ({ b, time }) => void since.set(b, time))
    context.observe([Kind.logged], ({ b, time }) => {
      const begun = since.get(b)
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
  start(context) {
    let count = 0
    context.observe([Kind.packetOut], ({ entity, a }) => {
      const about = context.localName(context.parentOf(entity))
      if (a === PacketType.LETTER_NACK && about.startsWith('gap')) count++
    })
    return () => count
  },
}

/** New lists, each counted once. */
export const reformations: Metric = {
  name: 'reformations',
  start(context) {
    const lists = new Set<number>()
    context.observe([Kind.installed], ({ a }) => void lists.add(a))
    return () => lists.size
  },
}

export const TOKEN_SITE_METRICS: readonly Metric[] = [
  metricPerInstance(BY_GROUP, 'mean', deliveryDelayMs),
  nacks,
  metricPerInstance(BY_GROUP, 'sum', reformations),
]
