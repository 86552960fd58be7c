/**
 * What one run of the search concentrates on. Runs differ widely, because a bug that needs several faults of one sort
 * is hidden by faults of other sorts. `npm run sweep:protocols` measures the effect of these figures.
 */
import { RandomStream } from '../engine/random.ts'
import { MACHINE_FAULTS, type MachineFault, type Powers } from './powers.ts'

/** Each is a chance from 0 to 1. */
export interface MessageRates {
  /** A message to several nodes reaches only one. */
  readonly narrow: number
  readonly lose: number
  readonly delay: number
  readonly duplicate: number
}

const NONE: MessageRates = { narrow: 0, lose: 0, delay: 0, duplicate: 0 }

/** What a run may do to one kind of message, when it treats each kind differently. */
const TREATMENTS: readonly MessageRates[] = [
  NONE,
  NONE,
  NONE,
  NONE,
  { ...NONE, lose: 0.33 },
  { ...NONE, delay: 0.33 },
  { ...NONE, delay: 0.6 },
  { ...NONE, lose: 0.33, delay: 0.5 },
  { ...NONE, narrow: 0.8 },
  { ...NONE, narrow: 0.6, delay: 0.4 },
  { ...NONE, lose: 0.2, duplicate: 0.5 },
]

/** Where a run's faults strike. */
const FOCUSES = ['messages', 'messages', 'machines', 'both'] as const

/** The fault that follows one kind of step. */
export interface Trigger {
  readonly fault: MachineFault
  /** Otherwise it strikes any machine. */
  readonly strikesItself: boolean
  /** It comes within so many latencies. */
  readonly lag: number
}

export class Plan {
  /** Faults begin before this time. */
  readonly lastNs: number
  /** The chance that a trigger fires. */
  readonly eagerness: number
  /** The share of delays that last until the message's next round. */
  readonly holds: number
  private readonly random: RandomStream
  private readonly powers: Powers
  /** For all kinds of message; null if each has its own. */
  private readonly rates: MessageRates | null
  private readonly kinds: readonly MachineFault[]
  /** The share of the kinds of step that are triggers. */
  private readonly triggers: number
  /** Null if each trigger has its own. */
  private readonly lag: number | null
  /** Faults last up to so many timeouts; if it is 0, for any part of the run. */
  private readonly timeouts: number

  constructor(powers: Powers, seed: number) {
    this.random = new RandomStream(seed, 'check')
    this.powers = powers
    this.lastNs = powers.endNs / this.pick([1, 1, 1, 1, 2, 4])
    const possible = MACHINE_FAULTS.filter((fault) => powers.victims[fault].length > 0)
    const focus = possible.length > 0 ? this.pick(FOCUSES) : 'messages'
    this.rates = focus === 'machines' ? NONE : this.commonRates(focus === 'both')
    // Partitions count twice, because they change who leads.
    const weighted = possible.includes('isolate') ? [...possible, 'isolate' as const] : possible
    this.kinds = this.happens(0.7) && possible.length > 0 ? [this.pick(weighted)] : weighted
    this.triggers = focus === 'messages' ? 0 : this.pick([0.2, 0.35, 0.6])
    this.eagerness = this.pick([0.3, 0.6, 0.95, 0.95])
    this.holds = this.pick([0, 0.4, 0.8, 0.8])
    this.lag = this.pick([0, 0, null])
    this.timeouts = this.pick([0, 1, 2, 4, 4, 8])
  }

  /** A storm, in which about half of all messages are late, finds the deepest bugs. It is too much beside failing machines. */
  private commonRates(isCalmer: boolean): MessageRates | null {
    if (this.happens(isCalmer ? 0.1 : 0.7))
      return { ...NONE, lose: this.pick([0, 0.1, 0.1, 0.2]), delay: this.pick([0.35, 0.45, 0.55]) }
    if (this.happens(0.5)) return null
    return {
      narrow: 0,
      lose: this.pick([0, 0, 0.03, 0.12, 0.25, 0.4]),
      delay: this.pick([0, 0.03, 0.12, 0.25]),
      duplicate: this.pick([0, 0.06, 0.25, 0.5]),
    }
  }

  /** The rates of one more kind of message. */
  messageRates(): MessageRates {
    const { powers } = this
    const { narrow, lose, delay, duplicate } = this.rates ?? this.pick(TREATMENTS)
    return {
      narrow: powers.lose ? narrow : 0,
      lose: powers.lose ? lose : 0,
      // A long delay does much of what a loss would.
      delay: powers.delayNs > 0 ? Math.max(delay, powers.lose ? 0 : lose) : 0,
      duplicate: powers.duplicate ? duplicate : 0,
    }
  }

  get failsMachines(): boolean {
    return this.triggers > 0
  }

  /** The trigger of one more kind of step. A step that sends nothing seldom matters to the others. */
  trigger(sends: boolean): Trigger | null {
    if (!this.happens(sends ? this.triggers : this.triggers / 3)) return null
    return {
      fault: this.pick(this.kinds),
      strikesItself: this.happens(0.85),
      lag: this.lag ?? this.pick([0, 1, 3]),
    }
  }

  /** How long a machine's fault or a partition lasts, ns. */
  outageNs(timeoutNs: number, mostNs: number): number {
    return this.fraction() * Math.min(mostNs, this.timeouts * timeoutNs || mostNs)
  }

  /** A delay lets a message be overtaken by a few others, by a timeout, or by much more. */
  delayNs(latencyNs: number, timeoutNs: number, mostNs: number): number {
    const scale = this.pick([0, 0.5, 1, 1, 1, 2, Math.max(2, this.timeouts)])
    const longest = this.timeouts === 0 && scale > 1 ? mostNs : scale * timeoutNs || 5 * latencyNs
    return this.fraction() * Math.min(mostNs, longest)
  }

  fraction(): number {
    return this.random.bits() / 0x100000000
  }

  happens(chance: number): boolean {
    return chance > 0 && this.fraction() < chance
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.fraction() * items.length)] as T
  }
}
