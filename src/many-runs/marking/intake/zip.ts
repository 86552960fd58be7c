/** Lists the files of a zip archive. Each is unpacked only when it is read, and counts against the job's limits. */
import { type Entry, Uint8ArrayReader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js'
import { Refusal } from '../../../scenario/document/refusal.ts'
import type { Decoder } from './encodings.ts'
import type { Budget } from './limits.ts'

const STORED = 0
const DEFLATED = 8
/** An archive may have bytes after its end, as from a server's script, and any names, because no file is written. */
const OPTIONS = { strictness: 'tolerant', checkCrc32: true, useWebWorkers: false } as const

export interface ListFile {
  /** With `/` between folders. A folder's own entry ends with one. Empty for pasted text. */
  readonly path: string
  read(): Uint8Array | Promise<Uint8Array>
}

export const isZip = ([p, k, kind = 9]: Uint8Array): boolean => p === 0x50 && k === 0x4b && kind < 6

function refuseAsDamaged(): never {
  throw new Refusal('', 'The archive is damaged or incomplete.')
}

async function unpack(entry: Entry, budget: Budget): Promise<Uint8Array> {
  if (entry.directory) return new Uint8Array()
  if (entry.encrypted) throw new Refusal('', 'The archive has a password. Unpack it first.')
  if (![STORED, DEFLATED].includes(entry.compressionMethod))
    throw new Refusal('', 'The archive’s compression is not supported. Unpack it first.')
  // Entries may overlap, so the packed bytes count too.
  budget.spend('packedBytes', entry.compressedSize)
  // The library stops at the size that an entry declares, so that size can be trusted.
  budget.spend('unpackedBytes', entry.uncompressedSize)
  return new Uint8Array(await entry.arrayBuffer().catch(refuseAsDamaged))
}

export async function zipEntries(
  bytes: Uint8Array,
  budget: Budget,
  decoder: Decoder,
): Promise<ListFile[]> {
  const entries = new ZipReader(new Uint8ArrayReader(bytes), OPTIONS).getEntriesGenerator()
  const files: ListFile[] = []
  for (;;) {
    const { done, value: entry } = await entries.next().catch(refuseAsDamaged)
    if (done) return files
    budget.spend('files')
    const path = decoder.decode(entry.rawFilename, 'cp437').replaceAll('\\', '/').normalize()
    files.push({ path, read: () => unpack(entry, budget) })
  }
}
