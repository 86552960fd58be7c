/** The AFS prototype: whole files, named by path and validated at every open. */

import type { Step } from '../../../simulation/kernel/api.ts'
import { Because } from '../../../simulation/kernel/api.ts'
import {
  bufferedFile,
  FileError,
  type OpenFile,
  type OpenMode,
} from '../../files/model/file-client.ts'
import { type Connection, type DirectoryClient, unlessMissing } from './connection.ts'
import type { DiskCache } from './disk-cache.ts'
import { Request, ROOT } from './protocol.ts'

/** Opens a file of a service that transfers whole files. */
export function* openWhole(
  mode: OpenMode,
  load: Step<Uint8Array>,
  store: (bytes: Uint8Array) => Step,
): Step<OpenFile> {
  const bytes = mode === 'write' ? null : yield* mode === 'read' ? load : unlessMissing(load)
  return bufferedFile(bytes ?? new Uint8Array(0), mode, store)
}

export function afs1Client(server: Connection, cache: DiskCache): DirectoryClient {
  const cached = new Set<string>()
  function* load(path: string): Step<Uint8Array> {
    const copy =
      cached.has(path) && (yield* cache.get(yield* server.call(Request.testAuth, ROOT, path)))
    const rule = 'AFS-1 asks the server at every open'
    if (copy) {
      yield* Because(
        'uses its cached copy',
        `${rule}, and the server reports no change`,
      ).concludes()
      return copy
    }
    yield* Because(
      'fetches the file',
      cached.has(path) ? `${rule}, and its cached copy is out of date` : 'it has no cached copy',
    )
    const fetched = yield* server.read(Request.fetchData, ROOT, path)
    if (fetched.isDirectory) throw new FileError('isDirectory', path)
    yield* cache.put(fetched, fetched.bytes)
    cached.add(path)
    return fetched.bytes
  }
  return {
    stat: (path) => unlessMissing(server.call(Request.getFileStat, ROOT, path)),
    open: (path, mode) =>
      openWhole(mode, load(path), function* (bytes) {
        yield* cache.put(yield* server.write(Request.storeData, ROOT, path, bytes), bytes)
        yield* Because('completes its write', 'the server has stored the whole file').concludes()
        cached.add(path)
      }),
    *makeDirectory(path) {
      yield* server.call(Request.makeDir, ROOT, path)
    },
  }
}
