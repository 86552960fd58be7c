/** Reads named fields from the recorded bytes of a packet or message. */
import { cached } from '../../base/cached.ts'
import type { BytesId } from '../../simulation/trace/record.ts'
import type { ByteField } from '../../simulation/trace/setup.ts'
import type { CodeLabel, LessonRun } from './description.ts'

const NO_BYTES = new Uint8Array()
const NO_FIELDS: readonly ByteField[] = []

/** One that follows a field of open length begins at the later of its two offsets. */
interface PlacedField extends ByteField {
  readonly fromStart: number
  readonly fromEnd: number
}

const placesIn = cached((fields: readonly ByteField[]) => {
  const places = new Map<string, PlacedField>()
  let [fromStart, fromEnd] = [0, -Infinity]
  for (const field of fields) {
    const { name, bytes } = field
    if (!places.has(name)) places.set(name, { ...field, fromStart, fromEnd })
    // A length of -n means all remaining bytes except the last n.
    fromEnd = bytes < 0 ? Math.max(fromEnd, bytes) : fromEnd + bytes
    fromStart += Math.max(0, bytes)
  }
  return places
})

export class PacketFields {
  private readonly places: ReadonlyMap<string, PlacedField>
  private readonly data: Uint8Array

  constructor({ trace, setup }: LessonRun, id: BytesId | undefined) {
    const bytes = id === undefined ? undefined : trace.bytes(id)
    this.places = placesIn(setup.formats[bytes?.format ?? -1]?.fields ?? NO_FIELDS)
    this.data = bytes?.data ?? NO_BYTES
  }

  /** It is empty if there is no such field. */
  private placeOf(name: string, word = 0, open = 4): { from: number; to: number } {
    const place = this.places.get(name)
    if (!place) return { from: 0, to: 0 }
    const from = Math.max(place.fromStart, this.data.length + place.fromEnd) + 4 * word
    return { from, to: Math.min(this.data.length, from + (place.bytes < 0 ? open : place.bytes)) }
  }

  number(name: string, word = 0): number {
    const { from, to } = this.placeOf(name, word)
    let sum = 0
    for (let at = from; at < to; at++) sum = sum * 256 + (this.data[at] as number)
    return sum
  }

  /** How many times the packet's request had been forwarded. The count is in the upper six bits of the flags. */
  get forwards(): number {
    return this.number('flags') >> 2
  }

  /** The data that follows the message, and the frame's check. */
  get segment(): Uint8Array {
    const { from, to } = this.placeOf('data', 0, this.data.length)
    return this.data.subarray(from, to)
  }

  get code(): CodeLabel {
    const labels = this.places.get('code')?.values
    return (labels?.[this.number('code')] ?? '') as CodeLabel
  }

  get text(): string {
    const { from, to } = this.placeOf('text')
    let text = ''
    for (let at = from; at < to && this.data[at]; at++)
      text += String.fromCharCode(this.data[at] as number)
    return text
  }
}
