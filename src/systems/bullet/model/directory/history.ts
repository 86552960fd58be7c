/** What a server has seen its names refer to, so that it can recognize a swap that is sent again. A restart forgets it. */
import { isSame, type Row, type Swap } from './rows.ts'

export class History {
  /** For each name, its versions after each swap that this server has seen. */
  private readonly seen = new Map<number, Map<number, readonly number[]>>()

  add({ name, versions, swaps }: Row): void {
    this.seen.set(name, this.of(name).set(swaps, versions))
  }

  forget(): void {
    this.seen.clear()
  }

  /**
   * Whether the swap was made, and another has replaced its version since. A server that starts with the third version
   * of a name cannot tell who made the second.
   */
  wasSuperseded(
    { name, before, after }: Swap,
    current: Row,
    hasPartner: boolean,
  ): 'yes' | 'no' | 'unknown' {
    const seen = this.of(name)
    const hasSeenBase = [...seen.values()].some((versions) => isSame(versions, before))
    // It has seen every swap, but not the base. So it is behind its partner, which may have made this swap too.
    if (hasPartner && !hasSeenBase && seen.size > current.swaps) return 'unknown'
    let isPossible = false
    for (let swaps = 1; swaps < current.swaps; swaps++) {
      const [from, to] = [seen.get(swaps - 1), seen.get(swaps)]
      if (from ? !isSame(from, before) : hasSeenBase) continue
      if (!to) isPossible = true
      else if (isSame(to, after)) return 'yes'
    }
    return isPossible && !isSame(current.versions, after) ? 'unknown' : 'no'
  }

  private of(name: number): Map<number, readonly number[]> {
    return this.seen.get(name) ?? new Map([[0, []]])
  }
}
