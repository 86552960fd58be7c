import type { Message, Pid, Protocol, Step } from '../../../simulation/kernel/api.ts'
import { codesOf, message, Result, Send } from '../../../simulation/kernel/api.ts'
import type { FileErrorCode } from '../../files/model/file-client.ts'
import { FileError } from '../../files/model/file-client.ts'

export const protocol = {
  /** To the file server. The value is the version; the text is a page number and its contents. */
  beginVersion: [1800, 'new version'],
  readLeaf: [1801, 'read leaf'],
  writeLeaf: [1802, 'write leaf'],
  removeLeaves: [1803, 'remove leaves'],
  commitTree: [1804, 'commit tree'],
  /** To the block server. The value is a block. */
  getTreeBlock: [1805, 'get block'],
  putTreeBlock: [1806, 'put block'],
  getSuccessor: [1807, 'get successor'],
  setSuccessor: [1808, 'set successor'],
  testAndSetSuccessor: [1809, 'test-and-set'],
} as const satisfies Protocol
export const Request = codesOf(protocol)

/** Block numbers have three base-36 digits, so that an index page fits in a message. */
export const BLOCKS = 36 * 36 * 36

export function* call(server: Pid, code: number, value = 0, text = ''): Step<Message> {
  const { message: reply } = yield* Send(server, message(code, value, text))
  if (!reply) throw new FileError('unreachable')
  if (reply.code !== Result.ok) throw new FileError(reply.text as FileErrorCode)
  return reply
}
