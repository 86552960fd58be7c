/** Files that never change, and files that do: what a reader gets, and what it costs to keep copies consistent. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import { counting, defineMetrics, maxOf } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { FieldsOf } from '../../../simulation/trace/named-record.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { BY_STORE } from '../records.ts'

interface Read {
  /** Numbers of the saves that its parts are of. */
  readonly saves: ReadonlySet<number>
  readonly outcome: FieldsOf<'versionRead'>['outcome']
  /** From the name's answer to the last byte, ns. */
  readonly took: number
}

function watchReads(context: FoldContext, ended: (read: Read) => void): void {
  const saveOf = new Map<string, number>()
  const open = new Map<EntityId, { readonly since: number; readonly saves: Set<number> }>()
  context.on('savePart', ({ save, part, digest }) => {
    saveOf.set(`${part} ${digest}`, save)
  })
  context.on('versionReading', ({ entity, time }) =>
    open.set(entity, { since: time, saves: new Set() }),
  )
  context.on('versionPart', ({ entity, part, digest }) => {
    const save = saveOf.get(`${part} ${digest}`)
    if (save !== undefined) open.get(entity)?.saves.add(save)
  })
  context.on('versionRead', ({ entity, outcome, time }) => {
    const its = open.get(entity)
    open.delete(entity)
    if (its) ended({ saves: its.saves, outcome, took: time - its.since })
  })
}

/** Mean of the reads that went over the cable, ms; null where there was none. */
export function wholeReadMs(context: FoldContext): () => number | null {
  let count = 0
  let nanos = 0
  watchReads(context, ({ outcome, took }) => {
    if (outcome !== 'whole') return
    count++
    nanos += took
  })
  return () => (count === 0 ? null : nanos / count / NS_PER_MS)
}

/** The result of the last read: `new` (the latest save), `old`, `mixed` or `lost`. Null without reads. */
export function versionState(context: FoldContext): () => string | null {
  let last = 0
  let found: Read | null = null
  context.on('saveBegun', ({ save }) => {
    last = Math.max(last, save)
  })
  watchReads(context, (read) => {
    found = read
  })
  return () => {
    const read = found as Read | null
    if (!read) return null
    if (read.outcome === 'failed') return 'lost'
    if (read.saves.size > 1) return 'mixed'
    return read.saves.has(last) ? 'new' : 'old'
  }
}

export const VERSION_METRICS = defineMetrics({
  /** Saves of which a reader has bytes in one file, at the worst; null if no read succeeded. */
  versionsMixed(context) {
    let worst: number | null = null
    watchReads(context, ({ saves, outcome }) => {
      if (outcome !== 'failed') worst = Math.max(worst ?? 0, saves.size)
    })
    return () => worst
  },

  /** Frames that go only to learn whether a copy is like the others, or to make it so. */
  consistencyFrames: counting((context, add) => {
    const next = new Set<EntityId>()
    const exchanges = new Set<EntityId>()
    context.on('keepsAlike', ({ entity }) => void next.add(entity))
    context.on('sendOpen', ({ entity }) => {
      if (next.delete(context.parentOf(entity))) exchanges.add(entity)
    })
    context.on('packetOut', ({ entity }) => {
      const parent = context.parentOf(entity)
      if (exchanges.has(parent) || exchanges.has(context.parentOf(parent))) add()
    })
  }),

  /** Versions that some server has when the run ends; those lost in a crash or with a disk do not count. */
  versionsLive(context) {
    const has = new Map<EntityId, Map<number, boolean>>()
    const of = (process: EntityId): Map<number, boolean> => {
      const host = context.parentOf(process)
      const its = has.get(host) ?? new Map<number, boolean>()
      has.set(host, its)
      return its
    }
    context.on(
      'versionCommitted',
      ({ entity, version, isOnDisk }) => void of(entity).set(version, isOnDisk),
    )
    context.on(
      ['versionFound', 'versionOnDisk'],
      ({ entity, version }) => void of(entity).set(version, true),
    )
    context.on('versionGone', ({ entity, version, reason }) => {
      if (reason !== 'neverCommitted') of(entity).delete(version)
    })
    context.on(['crash', 'diskLost', 'diskReplaced'], ({ type, entity }) => {
      const isCrash = type === 'crash'
      const its = has.get(isCrash ? entity : context.parentOf(entity))
      for (const [version, onDisk] of its ?? []) if (onDisk !== isCrash) its?.delete(version)
    })
    return () => new Set([...has.values()].flatMap((its) => [...its.keys()])).size
  },

  /** The longest that a committed version was in memory alone, until it was on the disk, s; null where none was. */
  memoryAloneSeconds(context) {
    const since = new Map<string, number>()
    let longest: number | null = null
    context.on('versionCommitted', ({ entity, version, isOnDisk, time }) => {
      if (!isOnDisk) since.set(`${entity} ${version}`, time)
    })
    context.on('versionOnDisk', ({ entity, version, time }) => {
      const from = since.get(`${entity} ${version}`)
      if (from !== undefined) longest = Math.max(longest ?? 0, (time - from) / 1e9)
    })
    return () => longest
  },

  /** From the moment that the last name was taken from a version until the last of its copies was collected, h. */
  collectedAfterHours: metricPerInstance(BY_STORE, 'mean', (context) => {
    const denoted = new Map<number, number>()
    const since = new Map<number, number>()
    let hours: number | null = null
    context.on('nameLinked', ({ entry, version, time }) => {
      const before = denoted.get(entry)
      if (before !== undefined && before !== version) since.set(before, time)
      denoted.set(entry, version)
    })
    context.on('versionGone', ({ version, reason, time }) => {
      const from = since.get(version)
      if (reason === 'collected' && from !== undefined)
        hours = Math.max(hours ?? 0, (time - from) / 3600e9)
    })
    return () => hours
  }),

  /** Most bytes that one move was asked for. */
  largestMoveBytes: maxOf('moveOpen', ({ bytes }) => bytes),
})
