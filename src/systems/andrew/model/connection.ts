/** A client's calls to a volume server. */

import type { Message, Pid, Segment, Step } from '../../../simulation/kernel/api.ts'
import { Because, Emit, message, Result, Send, whyNoReply } from '../../../simulation/kernel/api.ts'
import {
  attempt,
  type FileClient,
  FileError,
  type FileErrorCode,
} from '../../files/model/file-client.ts'
import { PATH_MAX, Request, type Status, statusOf } from './protocol.ts'

export interface DirectoryClient extends FileClient {
  makeDirectory(path: string): Step
}

const VALIDATIONS: readonly number[] = [
  Request.getAttributes,
  Request.testAuth,
  Request.getFileStat,
  Request.fetchStatus,
]

export class Connection {
  private readonly server: Pid
  private readonly buffer: Segment

  constructor(server: Pid, buffer: Segment) {
    this.server = server
    this.buffer = buffer
  }

  *call(code: number, fid: number, text = '', grant: Message['grant'] = null): Step<Status> {
    if (text.length > PATH_MAX) throw new FileError('nameTooLong', text)
    const answer = yield* Send(this.server, message(code, fid, text, grant))
    const { message: reply } = answer
    if (!reply) {
      yield* Because(
        'reports an error',
        `it needs the server ${grant?.rights === 'read' ? 'to confirm a write' : 'for this file operation'}, but ${whyNoReply(answer, this.server)}`,
      )
      throw new FileError('unreachable')
    }
    if (reply.code !== Result.ok) throw new FileError(reply.text as FileErrorCode)
    const status = statusOf(reply)
    const type = grant
      ? grant.rights === 'write'
        ? 'read'
        : 'write'
      : VALIDATIONS.includes(code)
        ? 'validate'
        : 'other'
    yield* Emit('fileServerCalled', {
      call: type,
      bytes: status.isDirectory ? 0 : Math.min(status.size, grant?.length ?? 0),
    })
    return status
  }

  *read(code: number, fid: number, text = ''): Step<Status & { bytes: Uint8Array }> {
    const { start, length } = this.buffer
    const status = yield* this.call(code, fid, text, { rights: 'write', start, length })
    return { ...status, bytes: this.buffer.bytes.slice(0, status.size) }
  }

  *write(code: number, fid: number, text: string, bytes: Uint8Array): Step<Status> {
    const { length } = bytes
    if (length > this.buffer.length) throw new FileError('tooLarge')
    this.buffer.bytes.set(bytes)
    return yield* this.call(
      code,
      fid,
      text,
      length > 0 ? { rights: 'read', start: this.buffer.start, length } : null,
    )
  }
}

export function* unlessMissing<T>(step: Step<T>): Step<T | null> {
  const result = yield* attempt(step)
  if (!(result instanceof FileError)) return result
  if (result.code === 'missing') return null
  throw result
}
