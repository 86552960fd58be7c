/** Reads and writes the files that are named on the command line, and says why that fails. */
import { closeSync, openSync, readSync, writeFileSync } from 'node:fs'
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import { DOCUMENT_BYTES_MAX } from '../scenario/document/limits.ts'
import { BadInput } from '../simulation/engine/assert.ts'

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
  ENOSPC: 'the disk is full',
}
/** The document's limit is in characters, which take up to three bytes each. */
const BYTES_MAX = 3 * DOCUMENT_BYTES_MAX

export function accessFile<T>(path: string, verb: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw code
      ? new BadInput(`The file ${path} cannot be ${verb}: ${REASONS[code] ?? code}.`)
      : error
  }
}

function withOpen<T>(path: string, mode: 'r' | 'w', work: (descriptor: number) => T): T {
  return accessFile(path, mode === 'r' ? 'read' : 'written', () => {
    const descriptor = openSync(path, mode)
    try {
      return work(descriptor)
    } finally {
      closeSync(descriptor)
    }
  })
}

/** Null at the limit, also for a pipe, whose size is not known beforehand. */
export function readBytes(path: string, limit: number): Uint8Array | null {
  return withOpen(path, 'r', (descriptor) => {
    const buffer = Buffer.allocUnsafe(limit)
    for (let size = 0; size < limit;) {
      const count = readSync(descriptor, buffer, size, limit - size, null)
      size += count
      if (count === 0) return buffer.subarray(0, size)
    }
    return null
  })
}

/** Reads UTF-8, or UTF-16 if a byte order mark says so. */
export function readText(path: string): string {
  const bytes = readBytes(path, BYTES_MAX)
  if (!bytes) throw new BadInput(`The file ${path} is longer than a megabyte.`)
  return legacyHookDecode(bytes)
}

export function writeParts(path: string, parts: Iterable<string | Uint8Array>): void {
  withOpen(path, 'w', (descriptor) => {
    for (const part of parts) writeFileSync(descriptor, part)
  })
}
