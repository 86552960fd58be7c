/** Declares a packet layout once, for both the inspector and the encoder. */
import type { ByteFormat } from '../../trace/setup.ts'
import type { FrameContent } from './frames.ts'

export interface PacketFormat<Field extends string> extends ByteFormat {
  /** Everything but the data. */
  readonly headerBytes: number
  content(type: string, values: Readonly<Record<Field, number>>, data: Uint8Array): FrameContent
}

/** Fills in the last two bytes. A stream has megabytes of data, for which `reduce` is too slow. */
function putSum(bytes: Uint8Array): void {
  const end = bytes.length - 2
  let sum = 0
  for (let i = 0; i < end; i++) sum += bytes[i] as number
  bytes[end] = sum >>> 8
  bytes[end + 1] = sum
}

/** A type byte, big-endian fields of the given widths, the data and a 16-bit sum. */
export function packetFormat<Field extends string>(
  protocol: string,
  types: readonly string[],
  widths: Readonly<Record<Field, number>>,
): PacketFormat<Field> {
  const header = Object.entries(widths) as [Field, number][]
  const headerBytes = header.reduce((sum, [, bytes]) => sum + bytes, 3)
  const encode = (
    type: string,
    values: Readonly<Record<Field, number>>,
    data: Uint8Array,
  ): Uint8Array => {
    const bytes = new Uint8Array(headerBytes + data.length)
    bytes[0] = types.indexOf(type)
    let at = 1
    for (const [name, width] of header) {
      for (let i = width - 1, rest = values[name]; i >= 0; i--, rest = Math.floor(rest / 256))
        bytes[at + i] = rest % 256
      at += width
    }
    bytes.set(data, at)
    putSum(bytes)
    return bytes
  }
  return {
    name: protocol,
    headerBytes,
    fields: [
      { name: 'kind', bytes: 1, part: 'header', as: 'enum', values: types },
      ...header.map(([name, bytes]) => ({ name, bytes, part: 'header', as: 'number' as const })),
      { name: 'data', bytes: -2, part: 'message', as: 'hex' },
      { name: 'sum', bytes: 2, part: 'check', as: 'hex' },
    ],
    content: (type, values, data) => ({
      protocol,
      bytes: headerBytes + data.length,
      encoded: {
        format: protocol,
        // Only recorded runs need the bytes.
        get data(): Uint8Array {
          return encode(type, values, data)
        },
      },
    }),
  }
}
