import { NS_PER_MS, NS_PER_SECOND } from '../../../base/time-units.ts'
import { defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Stream {
  begun: number | null
  ended: number | null
  printed: number
  sent: number
  sum: number
}

function streamOf(context: FoldContext): Stream {
  const stream: Stream = { begun: null, ended: null, printed: 0, sent: 0, sum: 0x811c9dc5 | 0 }
  const places = new Map<EntityId, number>()
  let last = 0
  context.on('stageKnown', ({ entity, position, time }) => {
    places.set(entity, position)
    last = Math.max(last, position)
    stream.begun ??= time
  })
  context.on('recordPassed', ({ entity, digest }) => {
    const place = places.get(entity)
    if (place === 1) stream.sent++
    if (place !== last) return
    stream.printed++
    for (let shift = 0; shift < 32; shift += 8)
      stream.sum = Math.imul(stream.sum ^ ((digest >>> shift) & 0xff), 0x01000193) | 0
  })
  context.on('streamEnded', ({ position, time }) => {
    if (position === last) stream.ended = time
  })
  return stream
}
const took = ({ begun, ended }: Stream) => (begun === null || ended === null ? null : ended - begun)

/** A metric that is null unless the stream ended. */
function ofStream(of: (stream: Stream, nanos: number) => number | string | null): Measure {
  return (context) => {
    const stream = streamOf(context)
    return () => {
      const nanos = took(stream)
      return nanos === null || nanos === 0 ? null : of(stream, nanos)
    }
  }
}

export const PIPELINE_METRICS = defineMetrics({
  /** Time until the last stage reaches the end of the stream; no value if records were lost. */
  makespanMs: ofStream(({ sent, printed }, nanos) => (printed < sent ? null : nanos / NS_PER_MS)),

  /** Records output by the last stage per second. */
  throughputPerSecond: ofStream(({ printed }, nanos) => (printed * NS_PER_SECOND) / nanos),

  /** Checksum of the output, in hex. */
  outputState: ofStream(({ sum }) => (sum >>> 0).toString(16).padStart(8, '0')),

  /** Records sent by the first stage and never printed by the last. */
  recordsLost(context) {
    const stream = streamOf(context)
    return () => stream.sent - stream.printed
  },

  /** Utilisation of the busiest stage. */
  stageBusyPercent(context) {
    const stream = streamOf(context)
    // By position, because a restarted stage is a new process.
    const stages = new Map<EntityId, number>()
    const since = new Map<EntityId, number>()
    const busy = new Map<number, number>()
    context.on('stageKnown', ({ entity, position, time }) => {
      stages.set(entity, position)
      since.set(entity, time)
    })
    context.on('change:state', ({ entity, after, time }) => {
      const stage = stages.get(entity)
      if (stage === undefined) return
      const from = since.get(entity)
      if (from !== undefined) busy.set(stage, (busy.get(stage) ?? 0) + time - from)
      if (after === 'running') since.set(entity, time)
      else since.delete(entity)
    })
    return () => {
      const nanos = took(stream)
      return nanos === null || nanos === 0 ? null : (100 * Math.max(0, ...busy.values())) / nanos
    }
  },
})
