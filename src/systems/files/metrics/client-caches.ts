/** The cost of keeping client caches consistent. */
import { countOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'

/** Frames of validation requests and their replies. */
export const validationFrames: Metric = {
  name: 'validationFrames',
  start(context) {
    const asking = new Set<EntityId>()
    const exchanges = new Set<EntityId>()
    let frames = 0
    context.on('fileChecking', ({ entity }) => void asking.add(entity))
    context.on('sendOpen', ({ entity }) => {
      if (asking.delete(context.parentOf(entity))) exchanges.add(entity)
    })
    context.on('packetOut', ({ entity }) => {
      if (exchanges.has(context.parentOf(entity))) frames++
    })
    return () => frames
  },
}

/** Invalidations that were acknowledged or timed out. */
export const callbacksBroken: Metric = { name: 'callbacksBroken', start: countOf('promiseBroken') }
/** Successful opens. */
export const filesOpened: Metric = { name: 'filesOpened', start: countOf('fileOpened') }

export const CLIENT_CACHE_METRICS: readonly Metric[] = [
  validationFrames,
  callbacksBroken,
  filesOpened,
]
