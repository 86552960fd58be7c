import type { EntityId } from '../trace/record.ts'

/**
 * A map of what is in progress, such as the frames on a cable. A `Map` allocates a new table whenever it becomes empty,
 * which most of these do for every frame, so the newest entry is kept beside it.
 */
export class BriefMap<Value extends NonNullable<unknown>> {
  /** The last key to be added. It is never among the older ones, and has no value once it is deleted. */
  private key: EntityId = -1
  private value: Value | undefined
  private older: Map<EntityId, Value> | null = null

  get(key: EntityId): Value | undefined {
    return key === this.key ? this.value : this.older?.get(key)
  }

  set(key: EntityId, value: Value): void {
    if (this.older?.has(key)) return void this.older.set(key, value)
    if (key !== this.key && this.value !== undefined) {
      this.older ??= new Map()
      this.older.set(this.key, this.value)
    }
    this.key = key
    this.value = value
  }

  /** Deletes an entry, and returns its value. */
  take(key: EntityId): Value | undefined {
    const value = this.get(key)
    if (key === this.key) this.value = undefined
    else this.older?.delete(key)
    return value
  }

  /** In the order in which they were added. */
  keys(): EntityId[] {
    return [...(this.older?.keys() ?? []), ...(this.value === undefined ? [] : [this.key])]
  }
}
