/** Metrics of every run: time, processors, and what passed on the cable. */

import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import type { Measure } from '../trace/fold.ts'
import { frameNetworks } from '../trace/networks.ts'
import type { EntityId } from '../trace/record.ts'
import { Bursts } from './busy.ts'
import { countOf } from './reducers.ts'

/** How long the run was, in simulated time. */
export const simulatedMs: Measure = () => (endNs) => endNs / NS_PER_MS

/** All processors together, after the warm-up. */
export const cpuBusyMs: Measure = (context) => {
  let busy = 0
  const bursts = new Bursts(context, (_, since, until) => {
    busy += Math.max(0, until - Math.max(since, context.warmUpNs))
  })
  return (endNs) => {
    bursts.end(endNs)
    return busy / NS_PER_MS
  }
}

/** Frames that left an interface whole, counted once however many attempts it took. */
export const framesSent = countOf(
  'frameDone',
  ({ time, outcome }, { warmUpNs }) => time >= warmUpNs && outcome === 'sent',
)

/** Frames that missed at least one recipient: lost, damaged, overrun or never fully sent. Each counts once. */
export const framesLost: Measure = (context) => {
  const lost = new Set<EntityId>()
  context.on(['lost', 'damaged', 'overrun'], ({ time, entity }) => {
    if (time >= context.warmUpNs) lost.add(entity)
  })
  context.on('frameDone', ({ time, entity, outcome }) => {
    if (time >= context.warmUpNs && outcome !== 'sent') lost.add(entity)
  })
  return () => lost.size
}

/** Bytes from the first address to the check, of frames that were sent whole: no preambles and no fragments. */
export const bytesOnWire: Measure = (context) => {
  let sentBits = 0
  const networkOf = frameNetworks(context)
  context.on('transmitClose', ({ time, entity, bits, outcome }) => {
    if (time >= context.warmUpNs && outcome === 'whole')
      sentBits += bits - networkOf(context.parentOf(entity)).preambleBits
  })
  return () => sentBits / 8
}

/** Mean transmission time of fully sent frames. */
export const frameMicros: Measure = (context) => {
  const begun = new Map<EntityId, number>()
  let frames = 0
  let total = 0
  context.on('transmitOpen', ({ time, entity }) => begun.set(entity, time))
  context.on('transmitClose', ({ time, entity, outcome }) => {
    const since = begun.get(entity)
    begun.delete(entity)
    if (since === undefined || outcome !== 'whole' || time < context.warmUpNs) return
    frames++
    total += time - since
  })
  return () => (frames === 0 ? null : total / frames / NS_PER_US)
}

/** V8 makes a literal slowly once its times have outgrown the small integers, but not an instance. */
class Transmission {
  readonly attempt: EntityId
  readonly begin: number
  end = Number.POSITIVE_INFINITY
  tangled = false

  constructor(attempt: EntityId, begin: number) {
    this.attempt = attempt
    this.begin = begin
  }
}

/** Transmissions that ended by then cannot overlap a current one. */
function forgetUntil(time: number, recent: Transmission[]): void {
  let kept = 0
  for (const each of recent) if (each.end > time) recent[kept++] = each
  while (recent.length > kept) recent.pop()
}

/** Counts each collision once, however many stations detect it. */
export const collisions: Measure = (context) => {
  let count = 0
  const recent: Transmission[] = []
  context.on('transmitOpen', ({ time, entity }) => recent.push(new Transmission(entity, time)))
  context.on('transmitClose', ({ time, entity }) => {
    let oldest = time
    for (const each of recent) {
      if (each.attempt === entity) each.end = time
      else if (each.end === Number.POSITIVE_INFINITY) oldest = Math.min(oldest, each.begin)
    }
    forgetUntil(oldest, recent)
  })
  context.on('collision', ({ time, entity }) => {
    const own = recent.find(({ attempt }) => attempt === entity)
    if (!own || own.tangled) return
    const known = recent.some((each) => each.tangled && each.end > own.begin)
    own.tangled = true
    if (!known && time >= context.warmUpNs) count++
  })
  return () => count
}
