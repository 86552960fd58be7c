/** Named timers for a protocol whose main loop waits for a packet or the earliest deadline. */
export const NEVER = Number.POSITIVE_INFINITY

export class Timers<Name extends string> {
  /** When the program last woke, ns. */
  now = 0
  private readonly names: readonly Name[]
  private readonly times = new Map<Name, number>()

  /** Timers that are due together fire in the order of `names`. */
  constructor(names: readonly Name[]) {
    this.names = names
  }

  /** Starts or restarts a timer, which expires `delay` ns from now. */
  start(name: Name, delay: number): void {
    this.times.set(name, this.now + delay)
  }
  stop(name: Name): void {
    this.times.delete(name)
  }
  isRunning(name: Name): boolean {
    return this.times.has(name)
  }
  /** Returns the time until the next deadline, ns. */
  untilNext(): number {
    return Math.max(0, Math.min(NEVER, ...this.times.values()) - this.now)
  }
  /** Returns the expired timers and clears them. */
  takeExpired(): readonly Name[] {
    const due = this.names.filter((name) => (this.times.get(name) ?? NEVER) <= this.now)
    for (const name of due) this.times.delete(name)
    return due
  }
  stopAllExcept(kept: Name): void {
    for (const name of this.names) if (name !== kept) this.times.delete(name)
  }
}
