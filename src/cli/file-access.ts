/** Reads and writes the files that are named on the command line, and says why that fails. */
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  openSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { DOCUMENT_BYTES_MAX } from '../scenario/document/limits.ts'
import { BadInput } from '../simulation/engine/assert.ts'

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
  ENOSPC: 'the disk is full',
  EFBIG: 'it is larger than this system allows',
}
/** In place of a file's name, it stands for standard input, or for standard output. */
export const STANDARD_STREAM = '-'
const STANDARD_INPUT = 0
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
  const descriptor = openSync(path, mode)
  try {
    return work(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** Null at the limit, also for a pipe, whose size is not known beforehand. */
function readUpTo(descriptor: number, limit: number): Uint8Array | null {
  const buffer = Buffer.allocUnsafe(limit)
  for (let size = 0; size < limit;) {
    const count = readSync(descriptor, buffer, size, limit - size, null)
    size += count
    if (count === 0) return buffer.subarray(0, size)
  }
  return null
}

/** Null if the file has at least `limit` bytes. */
export const readBytes = (path: string, limit: number): Uint8Array | null =>
  accessFile(path, 'read', () => withOpen(path, 'r', (descriptor) => readUpTo(descriptor, limit)))

/** Reads the file that `--file` names, or one that it includes. */
export function readInput(path: string): Uint8Array {
  const bytes =
    path === STANDARD_STREAM
      ? accessFile(path, 'read', () => readUpTo(STANDARD_INPUT, BYTES_MAX))
      : readBytes(path, BYTES_MAX)
  if (!bytes) throw new BadInput(`The file ${path} is longer than a megabyte.`)
  return bytes
}

type Parts = Iterable<string | Uint8Array>

function writeInPlace(path: string, parts: Parts): void {
  withOpen(path, 'w', (descriptor) => {
    for (const part of parts) writeFileSync(descriptor, part)
  })
}

/**
 * A file gets its name only when it is complete. If the disk fills up halfway, the earlier file therefore stays,
 * and make does not take a stub for a finished figure. A pipe or a device has nothing to keep, and must not be replaced.
 */
export function writeParts(path: string, parts: Parts): void {
  accessFile(path, 'written', () => {
    const earlier = statSync(path, { throwIfNoEntry: false })
    if (earlier && !earlier.isFile()) return writeInPlace(path, parts)
    if (earlier) accessSync(path, constants.W_OK)
    const target = earlier ? realpathSync(path) : path
    const unfinished = `${target}.${process.pid}.part`
    try {
      writeInPlace(unfinished, parts)
      if (earlier) chmodSync(unfinished, earlier.mode)
      renameSync(unfinished, target)
    } finally {
      rmSync(unfinished, { force: true })
    }
  })
}
