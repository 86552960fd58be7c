/** A map whose entries are ordered from the least recently used. Only `set` counts as a use. */
export class LruCache<Key, Value> extends Map<Key, Value> {
  private readonly capacity: number

  /** Without a capacity, the owner evicts. */
  constructor(capacity = Number.POSITIVE_INFINITY) {
    super()
    this.capacity = capacity
  }

  /** Makes this the most recently used entry, and evicts the oldest if there are too many. */
  override set(key: Key, value: Value): this {
    this.delete(key)
    super.set(key, value)
    if (this.size > this.capacity) this.delete(this.oldestKey() as Key)
    return this
  }

  oldestKey(): Key | undefined {
    return this.keys().next().value
  }
}
