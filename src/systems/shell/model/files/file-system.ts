/** The file interface on top of a transaction. Paths are absolute. */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { byteString, bytesOf } from '../../../files/model/byte-string.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import {
  bufferedFile,
  FileError,
  type FileErrorCode,
  type FileStatus,
  type OpenFile,
  type OpenMode,
} from '../../../files/model/file-client.ts'
import { FILE_BYTES_MAX } from '../../records.ts'
import { toUtf8 } from '../encoding.ts'
import {
  absentEntry,
  baseName,
  directoryOf,
  type Entry,
  PATH_BYTES_MAX,
  type Store,
} from './store.ts'
import { Workspace } from './workspace.ts'

class TransactionalFiles implements FileSystem {
  private readonly workspace: Workspace

  constructor(workspace: Workspace) {
    this.workspace = workspace
  }

  private *entry(path: string): Step<Entry> {
    if (toUtf8(path).length > PATH_BYTES_MAX) throw new FileError('nameTooLong', path)
    return path === '/'
      ? { ...absentEntry(path), type: 'directory' }
      : yield* this.workspace.get(path)
  }

  private *requireDirectory(directory: string, path: string): Step {
    const { type } = yield* this.entry(directory)
    if (type !== 'directory')
      throw new FileError(type === 'file' ? 'notDirectory' : 'missing', path)
  }

  *stat(path: string): Step<FileStatus | null> {
    const { type, data, modifiedMs } = yield* this.entry(path)
    return type === 'absent'
      ? null
      : { isDirectory: type === 'directory', size: data.length, modifiedMs }
  }

  *open(path: string, mode: OpenMode): Step<OpenFile> {
    const { type, data } = yield* this.entry(path)
    if (type === 'directory') throw new FileError('isDirectory', path)
    if (type === 'absent' && mode === 'read') throw new FileError('missing', path)
    if (type === 'absent') yield* this.requireDirectory(directoryOf(path), path)
    return bufferedFile(bytesOf(data), mode, (bytes) => {
      if (bytes.length > FILE_BYTES_MAX) throw new FileError('tooLarge', path)
      return this.workspace.put(path, 'file', byteString(bytes))
    })
  }

  *list(path: string): Step<readonly string[]> {
    yield* this.requireDirectory(path, path)
    const entries = yield* this.workspace.children(path)
    return entries
      .filter(({ type }) => type !== 'absent')
      .map((entry) => baseName(entry.path))
      .sort()
  }

  *makeDirectory(path: string): Step {
    if (yield* this.stat(path)) throw new FileError('exists', path)
    yield* this.requireDirectory(directoryOf(path), path)
    yield* this.workspace.put(path, 'directory')
  }

  *remove(path: string): Step {
    if (path === '/') throw new FileError('readOnly', path)
    const status = yield* this.stat(path)
    if (!status) throw new FileError('missing', path)
    if (status.isDirectory && (yield* this.list(path)).length > 0)
      throw new FileError('notEmpty', path)
    yield* this.workspace.put(path, 'absent')
  }
}

const ATTEMPTS = 10
/** Errors that state something about the files, and so must come from consistent reads. */
const OBSERVATIONS: readonly FileErrorCode[] = [
  'missing',
  'exists',
  'isDirectory',
  'notDirectory',
  'notEmpty',
]

/** Runs `body` as a transaction, and again if another one got in between. */
export function* atomically<T>(store: Store, body: (files: FileSystem) => Step<T>): Step<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return yield* runOnce(new Workspace(store), body)
    } catch (error) {
      if (!(error instanceof FileError) || error.code !== 'conflict' || attempt === ATTEMPTS)
        throw error
    }
  }
}

function* runOnce<T>(workspace: Workspace, body: (files: FileSystem) => Step<T>): Step<T> {
  try {
    const result = yield* body(new TransactionalFiles(workspace))
    yield* workspace.finish()
    return result
  } catch (error) {
    if (error instanceof FileError && OBSERVATIONS.includes(error.code))
      yield* workspace.finish(true)
    throw error
  }
}
