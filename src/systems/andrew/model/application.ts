/** File calls as an application makes them, with the records that the checks judge. */
import { Emit, type Step } from '../../../simulation/kernel/api.ts'
import {
  attempt,
  type FileClient,
  FileError,
  readWhole,
  writeWhole,
} from '../../files/model/file-client.ts'
import { digestOf } from './contents.ts'

export function* recordCall<T>(path: string, call: Step<T>): Step<T | FileError> {
  yield* Emit('fileCallBegun', { path })
  return yield* recordCallEnd(path, call)
}

export function* recordCallEnd<T>(path: string, call: Step<T>): Step<T | FileError> {
  const result = yield* attempt(call)
  const failed = result instanceof FileError
  yield* Emit('fileCallEnded', { isSuccess: !failed, detail: failed ? result.message : path })
  return result
}

export function* readFile(files: FileClient, path: string): Step<Uint8Array> {
  const bytes = yield* readWhole(files, path)
  yield* Emit('contentsRead', { digest: digestOf(bytes), path })
  return bytes
}

export function* writeFile(files: FileClient, path: string, bytes: Uint8Array): Step {
  const digest = digestOf(bytes)
  yield* Emit('contentsWriting', { digest, path })
  yield* writeWhole(files, path, bytes)
  yield* Emit('contentsWritten', { digest, path })
}
