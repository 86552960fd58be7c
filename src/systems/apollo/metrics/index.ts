import {
  counting,
  countOf,
  MEAN,
  metricsFor,
  summaryOf,
} from '../../../simulation/metrics/reducers.ts'
import { ownerOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

export const metrics = metricsFor(['object-home'], {
  /** References to pages that were not resident. */
  pageFaults: countOf('mappedFault'),

  /** Mean time to serve a page fault from another node. */
  remoteFaultMs: summaryOf(
    'mappedPageIn',
    ({ durationUs }) => (durationUs < 0 ? null : durationUs / 1000),
    MEAN,
  ),

  /** Page-outs refused because they were based on an old version. */
  clashesReported: countOf('homeClash'),

  /** The counter last written at the home node; none once the disk has lost it. */
  storedCounter(context) {
    const homes = new Set(
      Object.entries(context.setup.programs ?? {})
        .filter(([, { program }]) => program === 'object-home')
        .map(([identity]) => identity.replace(/\..*/, '')),
    )
    let counter: number | null = 0
    let block = 0
    context.on('homeUpdated', ({ page, value }) => {
      counter = value
      block = page
    })
    context.on(['diskLost', 'diskReplaced', 'blockDecayed', 'blockTorn'], (record) => {
      const isWhole = record.type === 'diskLost' || record.type === 'diskReplaced'
      if (homes.has(ownerOf(context, record.entity)) && (isWhole || record.block === block))
        counter = null
    })
    return () => counter
  },

  /** Loads that differ from the home node's page. */
  staleReads: counting((context, add) => {
    const homes = new Map<EntityId, EntityId>()
    const pages = new Map<string, number>()
    context.on('mappingOpened', ({ entity, home }) => homes.set(entity, home))
    context.on('homeUpdated', ({ entity, page, value }) => pages.set(`${entity} ${page}`, value))
    context.on('mappedLoad', ({ entity, page, value }) => {
      if (value !== (pages.get(`${homes.get(entity)} ${page}`) ?? 0)) add()
    })
  }),
})
