/** Lists the files of a zip archive. Each is unpacked only when it is read, and counts against the job's limits. */
import { unzipRaw, type ZipEntry } from 'unzipit'
import { Refusal } from '../../document/refusal.ts'
import type { Decoder } from './encodings.ts'
import type { Budget } from './limits.ts'

const STORED = 0
const DEFLATED = 8

export interface ListFile {
  /** With `/` between folders. A folder's own entry ends with one. Empty for pasted text. */
  readonly path: string
  read(): Uint8Array | Promise<Uint8Array>
}

export const isZip = ([p, k, kind = 9]: Uint8Array): boolean => p === 0x50 && k === 0x4b && kind < 6

function refuseAsDamaged(): never {
  throw new Refusal('', 'The archive is damaged or incomplete.')
}

async function unpack(entry: ZipEntry, budget: Budget): Promise<Uint8Array> {
  if (entry.encrypted) throw new Refusal('', 'The archive has a password. Unpack it first.')
  if (![STORED, DEFLATED].includes(entry.compressionMethod))
    throw new Refusal('', 'The archive’s compression is not supported. Unpack it first.')
  // Entries may overlap, so the packed bytes count too.
  budget.spend('packedBytes', entry.compressedSize)
  // The library stops at the size that an entry declares, so that size can be trusted.
  budget.spend('unpackedBytes', entry.size)
  return new Uint8Array(await entry.arrayBuffer().catch(refuseAsDamaged))
}

export async function zipEntries(
  bytes: Uint8Array,
  budget: Budget,
  decoder: Decoder,
): Promise<ListFile[]> {
  const { entries } = await unzipRaw(bytes).catch(refuseAsDamaged)
  budget.spend('files', entries.length)
  return entries.map((entry) => ({
    path: decoder.decode(entry.nameBytes, 'cp437').replaceAll('\\', '/').normalize(),
    read: () => unpack(entry, budget),
  }))
}
