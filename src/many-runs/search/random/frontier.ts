/** What the runs of one setting have reached, and a shortest schedule that reaches each such milestone. */
import type { RandomStream } from '../../../simulation/engine/random.ts'
import type { Episode } from '../../../simulation/trace/run-inputs.ts'
import { REPEATS_MAX, type RunEvent, type RunEvents } from './run-events.ts'
import { pick } from './sampling.ts'

/** A run that is worth extending. */
export interface Lead {
  readonly episodes: readonly Episode[]
  readonly events: readonly RunEvent[]
  /** The place among `events` of the one that reaches the milestone. */
  readonly at: number
}

interface Milestone {
  lead: Lead
  /** How often a run has reached it, or the search has set out from it. */
  visits: number
}

const CANDIDATES = 4

export class Frontier {
  private readonly milestones = new Map<string, Milestone>()
  private readonly faultless: RunEvents
  private readonly hasOwnEvents: boolean
  /** The types of event that any run has had. */
  private readonly types = new Set<string>()

  constructor(faultless: RunEvents) {
    this.faultless = faultless
    this.hasOwnEvents = faultless.events.some(({ isOwn }) => isOwn)
    this.add([], faultless.events, Number.POSITIVE_INFINITY)
  }

  /** Counts what the run reaches before `untilNs`. It replaces a lead with as many faults, so that the leads keep varying. */
  add(episodes: readonly Episode[], events: readonly RunEvent[], untilNs: number): void {
    for (const [name, at] of this.milestonesIn(events, untilNs)) {
      const lead = { episodes, events, at }
      const known = this.milestones.get(name) ?? { lead, visits: 0 }
      known.visits++
      if (episodes.length <= known.lead.episodes.length) known.lead = lead
      this.milestones.set(name, known)
    }
  }

  /**
   * Chooses the number of faults first, because long schedules soon have most of the milestones. Then it takes the
   * least visited of a few milestones.
   */
  choose(random: RandomStream): Lead {
    const all = [...this.milestones.values()]
    const lengths = [...new Set(all.map(({ lead }) => lead.episodes.length))]
    const length = pick(random, lengths)
    const equal = all.filter(({ lead }) => lead.episodes.length === length)
    const [rarest] = Array.from({ length: CANDIDATES }, () => pick(random, equal))
      .filter((each) => each !== undefined)
      .sort((a, b) => a.visits - b.visits)
    if (!rarest) return { episodes: [], events: this.faultless.events, at: 0 }
    rarest.visits++
    return rarest.lead
  }

  /**
   * An event beyond those of the faultless run belongs to a recovery. It makes a milestone with the count of each type
   * so far, such as “a second view, before the last message has its number”. The first repeats of any other event are
   * milestones by themselves. The kernel's events count only where a system has none of its own.
   */
  private milestonesIn(events: readonly RunEvent[], untilNs: number): Map<string, number> {
    const reached = new Map<string, number>()
    const counts = new Map<string, number>()
    const excessOf = (type: string): number =>
      Math.max(-1, (counts.get(type) ?? 0) - (this.faultless.counts.get(type) ?? 0))
    for (const [at, { time, type, ordinal, isOwn }] of events.entries()) {
      if (time >= untilNs) break
      if (this.hasOwnEvents && !isOwn) continue
      this.types.add(type)
      counts.set(type, ordinal)
      const excess = excessOf(type)
      if (excess <= 0 && ordinal <= REPEATS_MAX) reached.set(`${type} ${ordinal}`, at)
      if (excess <= 0 || excess > REPEATS_MAX) continue
      for (const other of this.types)
        reached.set(`${type} +${excess} ${other} ${Math.min(REPEATS_MAX, excessOf(other))}`, at)
    }
    return reached
  }
}
