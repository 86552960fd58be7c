import { MEAN, recordMetrics } from '../../../metrics/record-metrics.ts'
import type { Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'

const metric = recordMetrics('object-home')

/** References to pages that were not resident. */
const pageFaults = metric('pageFaults', 'mappedFault')
/** Mean time to serve a page fault from another node. */
const remoteFaultMs = metric(
  'remoteFaultMs',
  'mappedPageIn',
  ({ durationUs }) => (durationUs < 0 ? null : durationUs / 1000),
  MEAN,
)
/** Page-outs refused because they were based on an old version. */
const clashesReported = metric('clashesReported', 'homeClash')
/** The counter last written at the home node. */
const storedCounter = metric(
  'storedCounter',
  'homeUpdated',
  ({ value }) => value,
  (values) => values.at(-1) ?? 0,
)
/** Loads that differ from the home node's page. */
const staleReads: Metric = {
  name: 'staleReads',
  programs: ['object-home'],
  start(context) {
    const homes = new Map<EntityId, EntityId>()
    const pages = new Map<string, number>()
    let stale = 0
    context.on('mappingOpened', ({ entity, home }) => homes.set(entity, home))
    context.on('homeUpdated', ({ entity, page, value }) => pages.set(`${entity} ${page}`, value))
    context.on('mappedLoad', ({ entity, page, value }) => {
      if (value !== (pages.get(`${homes.get(entity)} ${page}`) ?? 0)) stale++
    })
    return () => stale
  },
}

export const metrics: readonly Metric[] = [
  pageFaults,
  remoteFaultMs,
  clashesReported,
  storedCounter,
  staleReads,
]
