/** Random small changes to the faults of a protocol's run. None needs a power that the adversary lacks. */

import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Powers } from '../../simulation/protocol/powers.ts'
import { byKind, isOnMessage, messageOf } from '../../simulation/protocol/rebinder.ts'
import { repairOf } from '../../simulation/trace/actions.ts'
import type { Episode, Intervention } from '../../simulation/trace/run-inputs.ts'

const faultOf = (episode: Episode): Intervention => episode[0] as Intervention
const startOf = (episode: Episode): number => faultOf(episode).time
const wholeUs = (ns: number): number => Math.round(ns / NS_PER_US) * NS_PER_US

export class Variations {
  private readonly random: RandomStream
  private readonly powers: Powers

  constructor(powers: Powers, seed: number) {
    this.powers = powers
    this.random = new RandomStream(seed, 'variations')
  }

  /** Usually with fewer faults. Without some of them the others must often move, so changes are combined. */
  shorter(episodes: readonly Episode[]): Episode[] {
    let changed = this.loosened(episodes)
    const kind = this.fraction()
    if (kind < 0.35) changed = changed.toSpliced(this.random.below(changed.length), 1)
    else if (kind < 0.5) changed = this.earlier(changed.slice(1 + this.below(changed.length - 1)))
    else if (kind < 0.75) changed = this.merged(changed)
    else return this.retimed(changed)
    return this.happens(0.7) ? this.retimed(changed) : changed
  }

  /** The same faults at other times. */
  similar(episodes: readonly Episode[]): Episode[] {
    const changed = this.retimed(this.loosened(episodes))
    return this.happens(0.5) ? this.retimed(changed) : changed
  }

  happens(chance: number): boolean {
    return this.fraction() < chance
  }

  private loosened(episodes: readonly Episode[]): Episode[] {
    const sorted = episodes.toSorted((a, b) => startOf(a) - startOf(b))
    if (this.happens(0.2)) return sorted
    // A message that comes slightly early is still the one that was meant.
    const slackNs = this.fraction() * NS_PER_MS
    return sorted.map((each) => (isOnMessage(each) ? this.moved(each.map(byKind), -slackNs) : each))
  }

  private retimed(episodes: Episode[]): Episode[] {
    if (episodes.length === 0) return episodes
    const at = this.below(episodes.length)
    const episode = episodes[at] as Episode
    const kind = this.fraction()
    if (kind < 0.25) return this.earlier(episodes)
    const ns = this.offsetNs(episodes)
    if (kind < 0.5) return episodes.map((each, i) => (i < at ? each : this.moved(each, ns)))
    return episodes.with(at, kind < 0.75 ? this.moved(episode, ns) : this.resized(episode, ns))
  }

  private earlier(episodes: Episode[]): Episode[] {
    const first = episodes.map(startOf).find((time) => time > 0) ?? 0
    const ns = -this.fraction() * first
    return episodes.map((each) => this.moved(each, ns))
  }

  /** From a fraction of a latency to much of the time that the faults span, in either direction. */
  private offsetNs(episodes: readonly Episode[]): number {
    const spanNs = Math.max(10 * NS_PER_MS, ...episodes.flat().map(({ time }) => time))
    return ((2 * this.fraction() - 1) * spanNs) / (2 << this.below(6))
  }

  private moved(episode: Episode, ns: number): Episode {
    const latest = Math.max(0, this.powers.endNs - (episode.at(-1) as Intervention).time)
    const by = Math.min(Math.max(wholeUs(ns), -startOf(episode)), latest)
    return episode.map((fault) => ({ ...fault, time: fault.time + by }))
  }

  private resized(episode: Episode, ns: number): Episode {
    const { powers } = this
    const [fault, repair] = episode as [Intervention, Intervention?]
    const { time, action, amount = 0 } = fault
    if (repair) {
      const end = Math.min(repair.time + wholeUs(ns), Math.max(repair.time, powers.endNs))
      return end > time ? [fault, { ...repair, time: end }] : episode
    }
    // Where messages keep their order, one delay holds up all that follow on its link.
    const delays = ['lose', 'delay', 'hold'].includes(action)
    if (!delays && action !== 'pause' && action !== 'stall') return this.moved(episode, ns)
    const mostNs = Math.min(powers.endNs - time, delays ? powers.delayNs : 1e12, 1e12)
    const us = Math.floor(Math.min(Math.abs(amount * NS_PER_US + ns), mostNs) / NS_PER_US)
    return us < 1
      ? episode
      : [{ ...fault, action: action === 'lose' ? 'delay' : action, amount: us }]
  }

  /** Replaces the faults on one machine's messages, within some period, by one partition, failed link or pause. */
  private merged(episodes: Episode[]): Episode[] {
    const onMessages = episodes.filter(isOnMessage)
    const sample = onMessages[this.below(onMessages.length)]
    const { sender, receiver } = (sample && messageOf(faultOf(sample))) ?? {}
    if (!sender || !receiver) return this.retimed(episodes)
    const [node, peer] = this.happens(0.5) ? [sender, receiver] : [receiver, sender]
    const { victims, heal, endNs } = this.powers
    const possible = (['isolate', 'disconnect', 'pause'] as const).filter(
      (action) => victims[action].some(({ name }) => name === node) && (heal || action === 'pause'),
    )
    const action = possible[this.below(possible.length)]
    if (!action) return this.retimed(episodes)
    const ends = action === 'disconnect' ? [node, peer] : [node]
    const own = onMessages.filter((each) => {
      const message = messageOf(faultOf(each))
      return ends.every((name) => name === message?.sender || name === message?.receiver)
    })
    const from = this.happens(0.5) ? 0 : this.below(own.length)
    const group = own.slice(from, this.happens(0.5) ? undefined : from + 1 + this.below(own.length))
    const time = startOf(group[0] as Episode)
    const lastNs = startOf(group.at(-1) as Episode) + 2 * NS_PER_MS
    const end = Math.min(endNs, wholeUs(lastNs + Math.abs(this.offsetNs(episodes))))
    if (end - time < NS_PER_US) return episodes
    const target = ends.join()
    const episode =
      action === 'pause'
        ? [{ time, action, target, amount: Math.floor(Math.min(end - time, 1e12) / NS_PER_US) }]
        : [{ time, action, target }, repairOf({ action, target }, end)].filter(
            (each) => each !== null,
          )
    return episodes.flatMap((each) =>
      each === group[0] ? [episode] : group.includes(each) ? [] : [each],
    )
  }

  private below(count: number): number {
    return Math.floor(this.fraction() * count)
  }

  private fraction(): number {
    return this.random.bits() / 0x100000000
  }
}
