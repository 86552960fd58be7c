/** Measures how much of a wait a partition or a slowdown has taken up. */

import type { FoldContext } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'
import type { Faults } from './faults.ts'

/** Sums up a share of the time, from 0 to 1, that changes in steps. */
class Shares {
  private readonly steps: { readonly time: number; readonly share: number }[] = []

  set(time: number, share: number): void {
    if (share !== (this.steps.at(-1)?.share ?? 0)) this.steps.push({ time, share })
  }

  between(fromNs: number, toNs: number): number {
    return this.steps.reduce((sum, { time, share }, i) => {
      const endNs = Math.min(this.steps[i + 1]?.time ?? toNs, toNs)
      return sum + share * Math.max(0, endNs - Math.max(time, fromNs))
    }, 0)
  }
}

function sharesOf<Key>(all: Map<Key, Shares>, key: Key): Shares {
  const shares = all.get(key) ?? new Shares()
  all.set(key, shares)
  return shares
}

/** Returns for how many of the nanoseconds between two instants two hosts were separated. */
export function partitionedTime(
  context: FoldContext,
  faults: Faults,
): (one: EntityId, other: EntityId, fromNs: number, toNs: number) => number {
  const pairs = new Map<string, Shares>()
  const hosts = context.setup.hosts.map(({ entity }) => entity)
  context.on(['cableCut', 'cableHealed', 'isolated', 'isolationEnded'], ({ time }) => {
    for (const one of hosts)
      for (const other of hosts)
        sharesOf(pairs, `${one} ${other}`).set(time, Number(faults.arePartitioned(one, other)))
  })
  return (one, other, fromNs, toNs) => pairs.get(`${one} ${other}`)?.between(fromNs, toNs) ?? 0
}

/** Returns how much longer a slowdown has made a host's work between two instants. An idle host loses nothing. */
export function slowedTime(
  context: FoldContext,
  faults: Faults,
): (host: EntityId, fromNs: number, toNs: number) => number {
  const hosts = new Map<EntityId, Shares>()
  const busy = new Set<EntityId>()
  context.on(['burstOpen', 'burstClose', 'slow'], (record) => {
    const host = faults.hostOf(record.entity)
    if (record.type === 'burstOpen' && record.stage !== 'paused') busy.add(host)
    if (record.type === 'burstClose') busy.delete(host)
    const lost = Math.max(0, 1 - faults.speedPercent(host) / 100)
    sharesOf(hosts, host).set(record.time, busy.has(host) ? lost : 0)
  })
  return (host, fromNs, toNs) => hosts.get(host)?.between(fromNs, toNs) ?? 0
}
