/** The cost of keeping client caches consistent. */
import { counting, countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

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

  /** `failed` if an open never succeeded, else `stale` if one missed an acknowledged store, else `current`. Null without opens. */
  worstOpen(context) {
    const acknowledged = new Map<number, number>()
    const due = new Map<EntityId, number>()
    let [begun, done, isStale] = [0, 0, false]
    context.on('fileSaved', ({ file, version }) => void acknowledged.set(file, version))
    context.on('fileOpening', ({ entity, file }) => {
      begun++
      due.set(entity, acknowledged.get(file) ?? 0)
    })
    context.on('fileOpened', ({ entity, version }) => {
      done++
      if (version < (due.get(entity) ?? 0)) isStale = true
    })
    return () => {
      if (begun === 0) return null
      if (done < begun) return 'failed'
      return isStale ? 'stale' : 'current'
    }
  },
})
