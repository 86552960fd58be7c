/** The file interface on a Bullet server, whose names are numbers: `/f1`, `/f2`, … */
import { Emit, message, type Pid, type Segment, type Step } from '../../../simulation/kernel/api.ts'
import { SendResult } from '../../../simulation/trace/kinds.ts'
import { openWhole } from '../../andrew/model/afs1-client.ts'
import { unlessMissing } from '../../andrew/model/connection.ts'
import { ask, readVersion, saveVersion } from '../../bullet/model/immutable-store/client.ts'
import { PART_BYTES, PARTS_MAX } from '../../bullet/model/immutable-store/identifiers.ts'
import { Refused } from '../../bullet/model/immutable-store/server.ts'
import { Request } from '../../bullet/model/protocol.ts'
import { type FileClient, FileError } from '../../files/model/file-client.ts'

export const BULLET_KB_MAX = Math.floor((PART_BYTES * PARTS_MAX) / 1024)

function* orThrow(call: ReturnType<typeof ask>): Step<number> {
  const got = yield* call
  if (got.value !== null) return got.value
  if (got.why === Refused.noSuchName) throw new FileError('missing')
  throw new FileError(
    got.why === Refused.full ? 'full' : got.why in SendResult ? 'unreachable' : 'io',
  )
}

export function bulletClient(server: Pid, buffer: Segment): FileClient {
  function* load(path: string): Step<Uint8Array> {
    const version = yield* orThrow(ask(server, message(Request.lookUp, Number(path.slice(2)))))
    const size = yield* orThrow(
      readVersion(version, { servers: [server], into: buffer, pauseNs: 0 }),
    )
    yield* Emit('fileServerCalled', { call: 'read', bytes: size })
    return buffer.bytes.slice(0, size)
  }
  return {
    *stat(path) {
      const bytes = yield* unlessMissing(load(path))
      return bytes && { isDirectory: false, size: bytes.length, modifiedMs: 0 }
    },
    open: (path, mode) =>
      openWhole(mode, load(path), function* (bytes) {
        if (bytes.length > Math.min(buffer.length, PART_BYTES * PARTS_MAX))
          throw new FileError('tooLarge', path)
        buffer.bytes.set(bytes)
        const version = yield* orThrow(
          saveVersion({ server, content: buffer, length: bytes.length, safe: true, as: 0 }),
        )
        yield* orThrow(ask(server, message(Request.link, version, path.slice(2))))
      }),
  }
}
