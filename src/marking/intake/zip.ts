/**
 * Lists a zip archive and inflates single entries. fflate's own readers either believe the sizes that an archive
 * declares or search the data for headers, which goes wrong when one archive holds another.
 */
import { Inflate } from 'fflate'
import { concatenate } from '../../base/concatenate.ts'
import { Refusal } from '../../document/refusal.ts'
import type { Decoder } from './encodings.ts'
import type { Budget } from './limits.ts'

const END = 0x06054b50
const ZIP64_LOCATOR = 0x07064b50
const ENTRY = 0x02014b50
const IN_ZIP64_FIELD = 0xffffffff
/** Inflates to 4 MB at most. */
const CHUNK_BYTES = 4096

export interface ListFile {
  /** With `/` between folders. A folder's own entry ends with one. Empty for pasted text. */
  readonly path: string
  read(): Uint8Array
}

export const isZip = ([p, k, kind = 9]: Uint8Array): boolean => p === 0x50 && k === 0x4b && kind < 6

function unlessDamaged<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refusal) throw error
    throw new Refusal('', 'The archive is damaged or incomplete.')
  }
}

function inflate(packed: Uint8Array, budget: Budget): Uint8Array {
  const parts: Uint8Array[] = []
  const stream = new Inflate((part) => {
    budget.spend('unpackedBytes', part.length)
    parts.push(part)
  })
  for (let at = 0; at < packed.length; at += CHUNK_BYTES)
    stream.push(packed.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= packed.length)
  return concatenate(parts)
}

export function zipEntries(bytes: Uint8Array, budget: Budget, decoder: Decoder): ListFile[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const u16 = (at: number): number => view.getUint16(at, true)
  const u32 = (at: number): number => view.getUint32(at, true)
  const u64 = (at: number): number => Number(view.getBigUint64(at, true))

  /** The entry's packed size and the place of its local header. */
  function extentOf(entry: number): [number, number] {
    const values = [u32(entry + 24), u32(entry + 20), u32(entry + 42)]
    let field = entry + 46 + u16(entry + 28)
    if (values.includes(IN_ZIP64_FIELD)) while (u16(field) !== 1) field += 4 + u16(field + 2)
    let used = 0
    const [, size = 0, header = 0] = values.map((value) =>
      value === IN_ZIP64_FIELD ? u64(field + 4 + 8 * used++) : value,
    )
    return [size, header]
  }

  function contentOf(entry: number): Uint8Array {
    if (u16(entry + 8) & 1) throw new Refusal('', 'The archive has a password. Unpack it first.')
    const method = u16(entry + 10)
    if (method !== 0 && method !== 8)
      throw new Refusal('', 'The archive’s compression is not supported. Unpack it first.')
    const [size, header] = extentOf(entry)
    const start = header + 30 + u16(header + 26) + u16(header + 28)
    const packed = bytes.subarray(start, start + size)
    // Entries may overlap, so the packed bytes count too.
    budget.spend(method === 0 ? 'unpackedBytes' : 'packedBytes', packed.length)
    return method === 0 ? packed : inflate(packed, budget)
  }

  return unlessDamaged(() => {
    let end = bytes.length - 22
    while (u32(end) !== END) end--
    const end64 = end >= 20 && u32(end - 20) === ZIP64_LOCATOR ? u64(end - 12) : null
    const files: ListFile[] = []
    let next = end64 === null ? u32(end + 16) : u64(end64 + 48)
    while (u32(next) === ENTRY) {
      const entry = next
      const name = bytes.subarray(entry + 46, entry + 46 + u16(entry + 28))
      const path = decoder.decode(name, 'cp437').replaceAll('\\', '/').normalize()
      budget.spend('files')
      files.push({ path, read: () => unlessDamaged(() => contentOf(entry)) })
      next += 46 + name.length + u16(entry + 30) + u16(entry + 32)
    }
    return files
  })
}
