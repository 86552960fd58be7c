/** The cost of name resolution. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { counting, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { FieldsOf } from '../../../simulation/trace/named-record.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Opening {
  readonly begun: number
  /** Whether the client is multicasting a lookup. */
  asking: boolean
  /** Whether it tried a hint first. */
  readonly hinted: boolean
  stale: boolean
  frames: number
  lookupFrames: number
}

/** Calls back for each open that ended, after the warm-up. */
function opens(
  context: FoldContext,
  ended: (opening: Opening, result: FieldsOf<'nameOpened'>['outcome'], time: number) => void,
): void {
  const open = new Map<EntityId, Opening>()
  const asked = new Set<EntityId>()
  context.on('nameSought', ({ entity, time, method }) => {
    const known = open.get(entity)
    if (known) known.asking = method === 'multicast'
    else
      open.set(entity, {
        begun: time,
        asking: method === 'multicast',
        hinted: method === 'hint',
        stale: false,
        frames: 0,
        lookupFrames: 0,
      })
  })
  context.on('sendOpen', ({ entity }) => {
    if (open.get(context.parentOf(entity))?.asking) asked.add(entity)
  })
  context.on('packetOut', ({ entity }) => {
    const exchange = context.parentOf(entity)
    if (context.typeOf(exchange) !== EntityType.exchange) return
    const opening = open.get(context.parentOf(exchange))
    if (!opening) return
    opening.frames++
    if (asked.has(exchange)) opening.lookupFrames++
  })
  context.on('nameOpened', ({ entity, time, outcome }) => {
    const opening = open.get(entity)
    if (!opening) return
    if (outcome === 'hintFailed') {
      opening.stale = true
      return
    }
    open.delete(entity)
    if (opening.begun >= context.warmUpNs) ended(opening, outcome, time)
  })
}

export const NAME_METRICS = defineMetrics({
  /** Frames used for lookups. */
  lookupFrames(context) {
    let frames = 0
    opens(context, ({ lookupFrames: its }) => {
      frames += its
    })
    return () => frames
  },

  /** Opens that succeeded with a cached hint. */
  hintHits: counting((context, add) => {
    opens(context, ({ hinted, stale }, result) => {
      if (hinted && !stale && result === 'opened') add()
    })
  }),

  /** The most extra frames that a stale hint added to a successful open; none if opens failed and none recovered. */
  staleHintExtraFrames(context) {
    let most: number | null = null
    let anyFailed = false
    opens(context, ({ stale, frames }, result) => {
      if (result !== 'opened') anyFailed = true
      else if (stale) most = Math.max(most ?? 0, frames - 2)
    })
    return () => most ?? (anyFailed ? null : 0)
  },

  /** Opens that did not succeed. */
  opensFailed: counting((context, add) => {
    opens(context, (_, result) => {
      if (result === 'failed') add()
    })
  }),

  /** Mean latency of successful opens, ms. */
  openMs(context) {
    let count = 0
    let nanos = 0
    const add = (begun: number, time: number) => {
      count++
      nanos += time - begun
    }
    opens(context, ({ begun }, result, time) => {
      if (result === 'opened') add(begun, time)
    })
    const files = new Map<EntityId, number>()
    context.on('fileOpening', ({ entity, time }) => files.set(entity, time))
    context.on('fileOpened', ({ entity, time }) => add(files.get(entity) ?? time, time))
    return () => (count === 0 ? null : nanos / count / NS_PER_MS)
  },
})
