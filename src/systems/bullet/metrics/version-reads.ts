/** Transfer times of reads, without the reader's pauses. */
import type { FoldContext, Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Reading {
  /** Total time of completed requests, ns. */
  askedNs: number
  bytes: number
  /** When the request under way was sent, ns; null: none is. */
  since: number | null
}

/** Those that went over the cable to their end, together. */
function transfers(context: FoldContext): () => Reading & { readonly count: number } {
  const open = new Map<EntityId, Reading>()
  const sum = { askedNs: 0, bytes: 0, since: null, count: 0 }
  context.on('versionReading', ({ entity }) => {
    open.set(entity, { askedNs: 0, bytes: 0, since: null })
  })
  context.on('sendOpen', ({ entity, time }) => {
    const its = open.get(context.parentOf(entity))
    if (its) its.since = time
  })
  context.on('sendClose', ({ entity, time }) => {
    const its = open.get(context.parentOf(entity))
    if (its && its.since !== null) its.askedNs += time - its.since
    if (its) its.since = null
  })
  context.on('moveClose', ({ entity, bytes }) => {
    const its = open.get(context.parentOf(context.parentOf(entity)))
    if (its) its.bytes += bytes
  })
  context.on('versionRead', ({ entity, outcome }) => {
    const its = open.get(entity)
    open.delete(entity)
    if (!its || outcome !== 'whole') return
    sum.askedNs += its.askedNs
    sum.bytes += its.bytes
    sum.count++
  })
  return () => sum
}

/** Mean transfer time of a read, ms; null without reads. */
export const transferMs: Measure = (context) => {
  const its = transfers(context)
  return () => (its().count === 0 ? null : its().askedNs / its().count / 1e6)
}
/** Bytes of the versions that were read, over that time, in the unit of Amoeba's papers: 1 KB is 1,000 bytes. */
export const transferKBps: Measure = (context) => {
  const its = transfers(context)
  return () => (its().askedNs === 0 ? null : its().bytes / 1000 / (its().askedNs / 1e9))
}
