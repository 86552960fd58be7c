/** The cost of keeping client caches consistent. */
import { counting, countOf, defineMetrics } from '../../../metrics/reducers.ts'
import type { EntityId } from '../../../trace/record.ts'

export const CLIENT_CACHE_METRICS = defineMetrics({
  /** Frames of validation requests and their replies. */
  validationFrames: counting((context, add) => {
    const asking = new Set<EntityId>()
    const exchanges = new Set<EntityId>()
    context.on('fileChecking', ({ entity }) => void asking.add(entity))
    context.on('sendOpen', ({ entity }) => {
      if (asking.delete(context.parentOf(entity))) exchanges.add(entity)
    })
    context.on('packetOut', ({ entity }) => {
      if (exchanges.has(context.parentOf(entity))) add()
    })
  }),

  /** Invalidations that were acknowledged or timed out. */
  callbacksBroken: countOf('promiseBroken'),
  /** Successful opens. */
  filesOpened: countOf('fileOpened'),
})
