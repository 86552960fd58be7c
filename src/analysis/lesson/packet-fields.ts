/** Reads named fields from the recorded bytes of a packet or message. */
import type { BytesId } from '../../simulation/trace/record.ts'
import type { ByteField } from '../../simulation/trace/setup.ts'
import type { CodeLabel, LessonRun } from './description.ts'

const NO_BYTES = new Uint8Array()

export class PacketFields {
  private readonly fields: readonly ByteField[]
  private readonly data: Uint8Array

  constructor({ trace, setup }: LessonRun, id: BytesId | undefined) {
    const bytes = id === undefined ? undefined : trace.bytes(id)
    this.fields = setup.formats[bytes?.format ?? -1]?.fields ?? []
    this.data = bytes?.data ?? NO_BYTES
  }

  /** It is empty if there is no such field. */
  private placeOf(name: string, word = 0, open = 4): [from: number, to: number] {
    let at = 0
    for (const field of this.fields) {
      if (field.name === name) {
        const from = at + 4 * word
        return [from, from + (field.bytes < 0 ? open : field.bytes)]
      }
      // A length of -n means all remaining bytes except the last n.
      at = field.bytes < 0 ? Math.max(at, this.data.length + field.bytes) : at + field.bytes
    }
    return [0, 0]
  }

  number(name: string, word = 0): number {
    const [from, to] = this.placeOf(name, word)
    let sum = 0
    for (let at = from; at < Math.min(to, this.data.length); at++)
      sum = sum * 256 + (this.data[at] as number)
    return sum
  }

  /** How many times the packet's request had been forwarded. The count is in the upper six bits of the flags. */
  get forwards(): number {
    return this.number('flags') >> 2
  }

  /** The data that follows the message, and the frame's check. */
  get segment(): Uint8Array {
    return this.data.subarray(...this.placeOf('data', 0, this.data.length))
  }

  get code(): CodeLabel {
    const labels = this.fields.find(({ name }) => name === 'code')?.values
    return (labels?.[this.number('code')] ?? '') as CodeLabel
  }

  get text(): string {
    const [from, to] = this.placeOf('text')
    let text = ''
    for (let at = from; at < to && this.data[at]; at++)
      text += String.fromCharCode(this.data[at] as number)
    return text
  }
}
