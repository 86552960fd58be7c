/** Reads named fields from the recorded bytes of a packet or message. */
import type { BytesId } from '../../simulation/trace/record.ts'
import type { ByteField } from '../../simulation/trace/setup.ts'
import type { CodeLabel, LessonRun } from './description.ts'

export class PacketFields {
  private readonly fields: readonly ByteField[]
  private readonly data: Uint8Array | undefined

  constructor({ trace, setup }: LessonRun, id: BytesId | undefined) {
    const bytes = id === undefined ? undefined : trace.bytes(id)
    this.fields = setup.formats[bytes?.format ?? -1]?.fields ?? []
    this.data = bytes?.data
  }

  private bytes(name: string, word = 0, open = 4): Uint8Array | undefined {
    let at = 0
    for (const field of this.fields) {
      if (field.name === name) {
        const from = at + 4 * word
        return this.data?.subarray(from, from + (field.bytes < 0 ? open : field.bytes))
      }
      // A length of -n means all remaining bytes except the last n.
      at = field.bytes < 0 ? Math.max(at, (this.data?.length ?? 0) + field.bytes) : at + field.bytes
    }
    return undefined
  }

  number(name: string, word = 0): number {
    return this.bytes(name, word)?.reduce((sum, byte) => sum * 256 + byte, 0) ?? 0
  }

  /** How many times the packet's request had been forwarded. The count is in the upper six bits of the flags. */
  get forwards(): number {
    return this.number('flags') >> 2
  }

  /** The data that follows the message, and the frame's check. */
  get segment(): Uint8Array {
    return this.bytes('data', 0, this.data?.length) ?? new Uint8Array()
  }

  get code(): CodeLabel {
    const labels = this.fields.find(({ name }) => name === 'code')?.values
    return (labels?.[this.number('code')] ?? '') as CodeLabel
  }

  get text(): string {
    const bytes = this.bytes('text')
    return bytes?.[0] ? (String.fromCharCode(...bytes).split('\0')[0] ?? '') : ''
  }
}
