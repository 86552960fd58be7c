/** A request names a file by an identifier (the value) and a path relative to it (the text). */
import {
  codesOf,
  type Message,
  message,
  type Protocol,
  Result,
} from '../../../simulation/kernel/api.ts'
import type { FileStatus } from '../../files/model/file-client.ts'
export const protocol = {
  lookup: [1720, 'LOOKUP'],
  getAttributes: [1721, 'GETATTR'],
  createFile: [1722, 'CREATE'],
  /** For these two the text is the offset. */
  readBlock: [1723, 'READ'],
  writeBlock: [1724, 'WRITE'],
  makeDir: [1725, 'MakeDir'],
  testAuth: [1726, 'TestAuth'],
  getFileStat: [1727, 'GetFileStat'],
  fetchStatus: [1728, 'FetchStatus'],
  fetchData: [1729, 'Fetch'],
  storeData: [1730, 'Store'],
  /** The text is the new version. */
  callbackBreak: [1731, 'BreakCallback'],
  callbackReset: [1732, 'ResetCallbacks'],
} as const satisfies Protocol
export const Request = codesOf(protocol)

export const ROOT = 0
export const FILE_BYTES_MAX = 1024 * 1024
/** What a message with a segment has room for. */
export const PATH_MAX = 16

export interface Attributes extends FileStatus {
  readonly fid: number
  readonly version: number
}
export interface Status extends Attributes {
  /** The server's boot time, ms. Callbacks from an earlier boot are void. */
  readonly epoch: number
}

export function statusMessage(
  { fid, version, size, isDirectory, modifiedMs }: Attributes,
  epoch: number,
): Message {
  return message(
    Result.ok,
    fid,
    [version, size * 2 + Number(isDirectory), modifiedMs, epoch].map((n) => n.toString(36)).join(),
  )
}

export function statusOf({ value, text }: Message): Status {
  const [version = 0, packed = 0, modifiedMs = 0, epoch = 0] = text
    .split(',')
    .map((n) => Number.parseInt(n, 36))
  return {
    fid: value,
    version,
    size: packed >> 1,
    isDirectory: packed % 2 === 1,
    modifiedMs,
    epoch,
  }
}

export const namesIn = (path: string): string[] => path.split('/').filter(Boolean)

export function splitPath(path: string): [directory: string, name: string] {
  const at = path.lastIndexOf('/') + 1
  return [path.slice(0, at), path.slice(at)]
}
