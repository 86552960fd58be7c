/**
 * Tells a host which of its watchers, such as invariants, may have another result after a call. Each watcher is one bit.
 * A node's variables are told apart by name. What lies inside them counts as one, because they may share containers.
 */
import { state } from './limits.ts'
import { Float, HostObject, Member, Token, type Value } from './values.ts'

const ALL = -1

/** A token, such as the result of `super()`, may refer to an object. */
const mayChangeInside = (value: Value): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (value instanceof Token ||
    !(value instanceof HostObject || value instanceof Member || value instanceof Float))

/** Those that have read the variables of one node. */
export class Watchers {
  private readonly byName = new Map<string, number>()
  private ofContents = 0
  private outdated = 0
  private hasAssigned = false

  read(name: string, value: Value): void {
    const { watcher } = state
    const known = this.byName.get(name) ?? 0
    if (!(known & watcher)) this.byName.set(name, known | watcher)
    if (!(this.ofContents & watcher) && mayChangeInside(value)) this.ofContents |= watcher
  }

  /** Undefined stands for a variable that is absent, on which any watcher may have relied. */
  assigned(name: string, old: Value | undefined, value: Value | undefined): void {
    this.hasAssigned = true
    if (old === undefined || value === undefined) this.outdated = ALL
    else this.outdated |= this.byName.get(name) ?? 0
  }

  /** Call it before the node's code runs. */
  begin(): void {
    this.outdated = 0
    this.hasAssigned = false
    state.newFrom = ++state.epoch
    state.hasChangedContents = false
  }

  /** Whether any variable has changed since `begin`, even one that no watcher reads. */
  get hasChanged(): boolean {
    return this.hasAssigned || state.hasChangedContents
  }

  /** Those whose reads have changed since `begin`. */
  end(): number {
    return this.outdated | (state.hasChangedContents ? this.ofContents : 0)
  }
}
