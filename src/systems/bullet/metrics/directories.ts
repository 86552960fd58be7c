/** Metrics of directory updates. */

import { countOf, defineMetrics, meanDuration } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { BY_DIRECTORY } from '../records.ts'

/** Returns whether every directory server that held a name has since lost its disk. */
function allDisksLost(context: FoldContext): () => boolean {
  const hasNames = new Map<EntityId, boolean>()
  context.on('nameLinked', ({ entity }) => void hasNames.set(context.parentOf(entity), true))
  context.on(['diskLost', 'diskReplaced'], ({ entity }) => {
    if (hasNames.has(context.parentOf(entity))) hasNames.set(context.parentOf(entity), false)
  })
  return () => hasNames.size > 0 && ![...hasNames.values()].includes(true)
}

/**
 * What the first name denotes at the server that was the last to start again, when it serves; at the end, where none
 * has: `new` a version made from another, `old` the first one, `nothing` where it denotes nothing. `waits` where that
 * server does not serve yet. Null without servers of a directory.
 */
export function directoryState(context: FoldContext): () => string | null {
  const denotes = new Map<EntityId, number>()
  let last = 0
  let restarted: EntityId | null = null
  let found: string | null = null
  let any = false
  const madeFrom = new Map<number, number>()
  context.on('basedOn', ({ version, base }) => void madeFrom.set(version, base))
  context.on('nameLinked', ({ entity, entry, version }) => {
    if (entry !== 1) return
    denotes.set(context.parentOf(entity), version)
    last = version
  })
  const servers = new Set<EntityId>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'directory') servers.add(context.parentOf(entity))
  })
  context.on('reboot', ({ entity }) => {
    if (!servers.has(entity)) return
    restarted = entity
    // Its state is unknown until it has read its disk.
    found = 'waits'
  })
  const stateOf = (version: number): string =>
    version === 0 ? 'nothing' : madeFrom.get(version) ? 'new' : 'old'
  context.on('directoryMode', ({ entity, mode }) => {
    any = true
    const host = context.parentOf(entity)
    if (host !== restarted) return
    found = mode === 'waits' ? 'waits' : stateOf(denotes.get(host) ?? 0)
  })
  const isLost = allDisksLost(context)
  return () => (any ? (found ?? stateOf(isLost() ? 0 : last)) : null)
}

export const DIRECTORY_METRICS = defineMetrics({
  /** Saves that were acknowledged, but whose versions are no ancestors of the final one; all of them if no disk is left. */
  lostUpdates: metricPerInstance(BY_DIRECTORY, 'sum', (context) => {
    const madeFrom = new Map<number, number>()
    const denoted = new Map<number, Set<number>>()
    const last = new Map<number, number>()
    const acknowledged = new Set<number>()
    const atServer = new Map<string, number>()
    const alone = new Set<EntityId>()
    const isLost = allDisksLost(context)
    context.on('saveEnded', ({ version }) => void acknowledged.add(version))
    context.on('directoryMode', ({ entity, mode }) => {
      if (mode === 'oneCopy') alone.add(context.parentOf(entity))
      else alone.delete(context.parentOf(entity))
    })
    context.on('crash', ({ entity }) => void alone.delete(entity))
    context.on('basedOn', ({ version, base }) => void madeFrom.set(version, base))
    context.on('nameLinked', ({ entity, entry, version }) => {
      if (version === 0) return
      atServer.set(`${context.parentOf(entity)} ${entry}`, version)
      const its = denoted.get(entry) ?? new Set<number>()
      denoted.set(entry, its)
      its.add(version)
      last.set(entry, version)
    })
    const missingFrom = (final: number | undefined, versions: ReadonlySet<number>): number => {
      const kept = new Set<number>()
      for (let each = final; each; each = madeFrom.get(each)) kept.add(each)
      return [...versions].filter((each) => acknowledged.has(each) && !kept.has(each)).length
    }
    return () => {
      let lost = 0
      for (const [name, versions] of denoted) {
        // Two servers that serve alone have a final version each. The one that keeps more saves counts.
        const finals = [
          last.get(name),
          ...[...alone].map((host) => atServer.get(`${host} ${name}`)),
        ]
        lost += Math.min(
          ...finals.map((each) => missingFrom(isLost() ? undefined : each, versions)),
        )
      }
      return lost
    }
  }),

  /** The editors whose edits lead to the last version of the first name, such as `E1, E2`; `none` if no disk is left. */
  editsKept(context) {
    const edits = new Map<number, { base: number; editor: string }>()
    const isLost = allDisksLost(context)
    let last = 0
    context.on('basedOn', ({ entity, version, base }) => {
      edits.set(version, { base, editor: context.nameOf(context.parentOf(entity)) })
    })
    context.on('nameLinked', ({ entry, version }) => {
      if (entry === 1) last = version
    })
    return () => {
      if (edits.size === 0) return null
      const editors = new Set<string>()
      for (let edit = edits.get(isLost() ? 0 : last); edit?.base; edit = edits.get(edit.base))
        editors.add(edit.editor)
      return [...editors].sort().join(', ') || 'none'
    }
  },

  /** Changes of a name that a server refused. */
  swapsRefused: countOf('swapRefused'),
  /** Intentions applied. */
  rollForwards: countOf('rolledForward'),

  /** Names that denoted one version at one server and another at the other, while each served alone. */
  namesForked: metricPerInstance(BY_DIRECTORY, 'sum', (context) => {
    const alone = new Set<EntityId>()
    const denotes = new Map<EntityId, Map<number, number>>()
    const forked = new Set<number>()
    const compare = (): void => {
      const [one, other] = [...alone].map((host) => denotes.get(host))
      if (!one || !other) return
      for (const [name, version] of one)
        if (other.has(name) && other.get(name) !== version) forked.add(name)
    }
    context.on('nameLinked', ({ entity, entry, version }) => {
      const host = context.parentOf(entity)
      const its = denotes.get(host) ?? new Map<number, number>()
      denotes.set(host, its)
      its.set(entry, version)
      compare()
    })
    context.on('directoryMode', ({ entity, mode }) => {
      const host = context.parentOf(entity)
      if (mode === 'oneCopy') alone.add(host)
      else alone.delete(host)
      compare()
    })
    return () => forked.size
  }),

  /** From an editor's request for the swap to its answer: the mean of those that were not refused, ms. */
  updateMs: meanDuration((context, add) => {
    const since = new Map<EntityId, number>()
    context.on('basedOn', ({ entity, time }) => void since.set(entity, time))
    context.on('saveEnded', ({ entity, version, time }) => {
      const from = since.get(entity)
      since.delete(entity)
      if (version === 0 || from === undefined) return
      add(time - from)
    })
  }),

  /** From the first silence of a partner until its server goes on alone, s: the longest. */
  oneCopySeconds(context) {
    const since = new Map<EntityId, number>()
    let longest: number | null = null
    context.on('partnerSilent', ({ entity, time }) => void since.set(entity, time))
    context.on('directoryMode', ({ entity, mode, time }) => {
      const from = since.get(entity)
      if (mode === 'oneCopy' && from !== undefined)
        longest = Math.max(longest ?? 0, (time - from) / 1e9)
    })
    return () => longest
  },
})
