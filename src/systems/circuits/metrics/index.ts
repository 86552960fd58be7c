import { sum } from '../../../base/arithmetic.ts'
import { counting, metricsFor, totalOf } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import { programOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

/** From opening the first link to the first or last record of a kind. */
function elapsed(kind: 'linkWritten' | 'linkRead', which: 'first' | 'last'): Measure {
  return (context) => {
    let beganNs: number | undefined
    let took: number | null = null
    context.on(['linkCreated', kind], (record) => {
      beganNs ??= record.time
      if (record.type === kind && (took === null || which === 'last'))
        took = (record.time - beganNs) / 1e6
    })
    return () => took
  }
}

/** Gives a metric no value unless the writer closed its link and everything written was read. */
function ofFinished(measure: Measure): Measure {
  return (context) => {
    const value = measure(context)
    let unread = 0
    let isClosed = false
    context.on(['linkWritten', 'linkRead'], ({ type, bytes }) => {
      unread += type === 'linkWritten' ? bytes : -bytes
    })
    context.on('linkState', ({ entity, state }) => {
      if (programOf(context, entity)?.program === 'link-writer') isClosed = state === 'closed'
    })
    return (endNs) => (isClosed && unread <= 0 ? value(endNs) : null)
  }
}

export const metrics = metricsFor(['link-writer'], {
  /** All frames, divided by the writer's writes, if the transfer finished. */
  framesPerRequest: ofFinished((context) => {
    const writers = new Set<EntityId>()
    let frames = 0
    let writes = 0
    context.on('processCreated', ({ entity, program }) => {
      if (program === 'link-writer') writers.add(entity)
    })
    context.on('packetOut', () => frames++)
    context.on('linkWritten', ({ entity }) => {
      if (writers.has(entity)) writes++
    })
    return () => (writes === 0 ? null : frames / writes)
  }),

  /** Packet buffers that surviving processes hold at the end. */
  buffersHeld(context) {
    const held = new Map<EntityId, number>()
    context.on('linkBuffers', ({ entity, buffers }) => held.set(entity, buffers))
    context.on('processDestroyed', ({ entity }) => held.delete(entity))
    return () => sum([...held.values()])
  },

  /** When the writer's peer frees its last buffer; null if it never has one, or still holds one. */
  buffersFreedMs(context) {
    let isHolding = false
    let freedMs: number | null = null
    context.on('linkBuffers', ({ entity, buffers, time }) => {
      if (programOf(context, entity)?.program === 'link-writer') return
      if (isHolding && buffers === 0) freedMs = time / 1e6
      isHolding = buffers > 0
    })
    return () => (isHolding ? null : freedMs)
  },

  /** Packets that hold bytes of more than one write. */
  straddles: counting((context, add) => {
    const unsent = new Map<EntityId, number[]>()
    context.on('linkCreated', ({ entity }) => unsent.set(entity, []))
    context.on('linkWritten', ({ entity, bytes }) => unsent.get(entity)?.push(bytes))
    context.on('packetFilled', ({ entity, bytes }) => {
      const writes = unsent.get(entity) ?? []
      if (bytes > (writes[0] ?? bytes)) add()
      let rest = bytes
      while (rest > 0) rest -= writes.shift() ?? rest
      if (rest < 0) writes.unshift(-rest)
    })
  }),

  /** Bytes copied between user, stream and packet buffers, at both ends. */
  bytesCopied: totalOf('linkBuffers', ({ copiedBytes }) => copiedBytes),
  /** Time from opening to the first write. */
  setupMs: elapsed('linkWritten', 'first'),
  /** Time from opening to the last read, if the transfer finished. */
  transferMs: ofFinished(elapsed('linkRead', 'last')),
})
