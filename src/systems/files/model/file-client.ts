/** The file interface: a program written against it runs on any file service. Failures throw FileError. */
import type { Step } from '../../../simulation/kernel/api.ts'

export interface FileStatus {
  readonly isDirectory: boolean
  readonly size: number
  readonly modifiedMs: number
}

/** `write` creates or truncates the file; `update` creates it or keeps its contents. */
export type OpenMode = 'read' | 'write' | 'update'

export interface OpenFile {
  /** Bytes when it was opened. */
  readonly size: number
  /** Returns fewer bytes at the end of the file. */
  read(offset: number, count: number): Step<Uint8Array>
  write(offset: number, bytes: Uint8Array): Step
  /** The service decides when others see the writes: at once, here, or at a commit. */
  close(): Step
}

export interface FileClient {
  /** Null if there is no such file. */
  stat(path: string): Step<FileStatus | null>
  open(path: string, mode: OpenMode): Step<OpenFile>
}

/** A file service that also has directories. */
export interface FileSystem extends FileClient {
  /** Sorted names, without their directory. */
  list(path: string): Step<readonly string[]>
  makeDirectory(path: string): Step
  /** Removes a file or an empty directory. */
  remove(path: string): Step
}

const REASONS = {
  missing: 'No such file or directory',
  exists: 'File exists',
  isDirectory: 'Is a directory',
  notDirectory: 'Not a directory',
  notEmpty: 'Directory not empty',
  readOnly: 'Operation not permitted',
  nameTooLong: 'File name too long',
  tooLarge: 'File too large',
  full: 'No space left on device',
  io: 'Input/output error',
  unreachable: 'Server not responding',
  noQuorum: 'No quorum: a majority of the file servers is unreachable',
  locked: 'Locked by a transaction that has not finished',
  conflict: 'Conflict with another transaction',
  aborted: 'Transaction aborted',
  transactionTooLarge: 'Too many files changed in one transaction',
  requestTooLarge: 'Too much data in one transaction',
  logFull: 'No space left in a file server’s log',
  recovering: 'No quorum: a file server with a damaged disk has yet to catch up from the others',
  fenced: 'Refused, because the program was given up for lost',
  unknown: 'Lost contact during commit: the outcome is unknown',
} as const
export type FileErrorCode = keyof typeof REASONS

export class FileError extends Error {
  readonly code: FileErrorCode
  readonly detail: string

  constructor(code: FileErrorCode, path = '', detail = '') {
    super(`${path && `${path}: `}${REASONS[code]}${detail && ` (${detail})`}`)
    this.detail = detail
    this.code = code
  }
}

export function* readWhole(files: FileClient, path: string): Step<Uint8Array> {
  const file = yield* files.open(path, 'read')
  const bytes = yield* file.read(0, file.size)
  yield* file.close()
  return bytes
}

export function* writeWhole(
  files: FileClient,
  path: string,
  bytes: Uint8Array,
  append = false,
): Step {
  const file = yield* files.open(path, append ? 'update' : 'write')
  yield* file.write(file.size, bytes)
  yield* file.close()
}

/** An open file held in memory, for services that transfer whole files. `store` runs at close unless it was opened for reading. */
export function bufferedFile(
  contents: Uint8Array,
  mode: OpenMode,
  store: (bytes: Uint8Array) => Step,
): OpenFile {
  let bytes = mode === 'write' ? new Uint8Array(0) : contents.slice()
  return {
    size: bytes.length,
    *read(offset, count) {
      return bytes.slice(offset, offset + count)
    },
    *write(offset, written) {
      if (mode === 'read') throw new FileError('readOnly')
      if (offset + written.length > bytes.length) {
        const grown = new Uint8Array(offset + written.length)
        grown.set(bytes)
        bytes = grown
      }
      bytes.set(written, offset)
    },
    *close() {
      if (mode !== 'read') yield* store(bytes)
    },
  }
}

/** Returns a FileError instead of throwing it. */
export function* attempt<T>(step: Step<T>): Step<T | FileError> {
  try {
    return yield* step
  } catch (error) {
    if (error instanceof FileError) return error
    throw error
  }
}
