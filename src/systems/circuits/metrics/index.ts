import type { Metric } from '../../../trace/fold.ts'
import type { EntityId } from '../../../trace/record.ts'
import { tally } from '../../rpc/metrics/tally.ts'

/** All frames, divided by the writer's writes. */
const framesPerRequest: Metric = {
  name: 'framesPerRequest',
  start(context) {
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
  },
}

/** Packet buffers that surviving processes hold at the end. */
const buffersHeld: Metric = {
  name: 'buffersHeld',
  start(context) {
    const held = new Map<EntityId, number>()
    context.on('linkBuffers', ({ entity, buffers }) => held.set(entity, buffers))
    context.on('processDestroyed', ({ entity }) => held.delete(entity))
    return () => [...held.values()].reduce((sum, count) => sum + count, 0)
  },
}

/** Packets that hold bytes of more than one write. */
const straddles: Metric = {
  name: 'straddles',
  start(context) {
    const unsent = new Map<EntityId, number[]>()
    let count = 0
    context.on('linkCreated', ({ entity }) => unsent.set(entity, []))
    context.on('linkWritten', ({ entity, bytes }) => unsent.get(entity)?.push(bytes))
    context.on('packetFilled', ({ entity, bytes }) => {
      const writes = unsent.get(entity) ?? []
      if (bytes > (writes[0] ?? bytes)) count++
      let rest = bytes
      while (rest > 0) rest -= writes.shift() ?? rest
      if (rest < 0) writes.unshift(-rest)
    })
    return () => count
  },
}

/** From opening the first link to the first or last record of a kind. */
function elapsed(name: string, kind: 'linkWritten' | 'linkRead', which: 'first' | 'last'): Metric {
  return {
    name,
    start(context) {
      let beganNs: number | undefined
      let took: number | null = null
      context.on(['linkCreated', kind], (record) => {
        beganNs ??= record.time
        if (record.type === kind && (took === null || which === 'last'))
          took = (record.time - beganNs) / 1e6
      })
      return () => took
    },
  }
}

/** Bytes copied between user, stream and packet buffers, at both ends. */
const bytesCopied = tally('bytesCopied', 'linkBuffers', ({ copiedBytes }) => copiedBytes)
/** Time from opening to the first write. */
const setupMs = elapsed('setupMs', 'linkWritten', 'first')
/** Time from opening to the last read. */
const transferMs = elapsed('transferMs', 'linkRead', 'last')

export const metrics: readonly Metric[] = [
  framesPerRequest,
  buffersHeld,
  straddles,
  bytesCopied,
  setupMs,
  transferMs,
].map((metric) => ({ ...metric, programs: ['link-writer'] }))
