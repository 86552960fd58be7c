/** Messages as a protocol's functions see them. Figures make thousands of these dicts, and read only a few keys of each. */
import { NS_PER_MS } from '../../base/time-units.ts'
import { Dict, Float, type Key, type Keywords, keyOf, type Value } from '../python/values.ts'
import type { Cluster } from './cluster.ts'
import { type Delivery, messageId } from './network.ts'

export function dictOf(entries: readonly (readonly [string, Value])[]): Dict {
  const dict = new Dict()
  for (const [key, value] of entries) dict.set(key, value)
  return dict
}

/** It builds its table only if more is asked of it than the value of a key. The names are their own keys. */
class NamedValues extends Dict {
  private readonly names: readonly string[]
  private readonly items: readonly Value[]

  constructor(names: readonly string[], items: readonly Value[]) {
    super()
    this.names = names
    this.items = items
  }
  protected read(place: number): Value {
    return this.items[place] ?? null
  }
  protected override newTable(): Map<Key, Value> {
    return new Map(this.names.map((name, place) => [name, this.read(place)]))
  }
  override get(key: Value): Value | undefined {
    if (this.table) return super.get(key)
    const place = this.names.indexOf(keyOf(key) as string)
    return place < 0 ? undefined : this.read(place)
  }
}

/** See `keyOf`. After `**`, any string can name a field. */
const isOwnKey = (name: string): boolean => name.length <= 64 && name.charCodeAt(0) !== 0

export function fieldsDict(fields: Keywords | null): Dict {
  if (!fields) return new Dict()
  const { names, values } = fields
  if (names.every(isOwnKey)) return new NamedValues(names, values)
  return dictOf(names.map((name, i) => [name, values[i] ?? null]))
}

const KEYS = ['id', 'name', 'sender', 'receiver', 'fields', 'state', 'sent', 'ended']

export class DeliveryDict extends NamedValues {
  private readonly delivery: Delivery
  private readonly onFateRead: Cluster['onFateRead']

  constructor(delivery: Delivery, onFateRead: Cluster['onFateRead'] = null) {
    const { message, receiver, state, endedNs } = delivery
    const { name, sender, fields, sentNs } = message
    const sent = new Float(sentNs / NS_PER_MS)
    const ended = endedNs === null ? null : new Float(endedNs / NS_PER_MS)
    super(KEYS, [
      messageId(message),
      name,
      sender,
      receiver,
      fieldsDict(fields),
      state,
      sent,
      ended,
    ])
    this.delivery = delivery
    this.onFateRead = onFateRead
  }
  protected override read(place: number): Value {
    if (KEYS[place] === 'state' || KEYS[place] === 'ended') this.onFateRead?.(this.delivery)
    return super.read(place)
  }
}
