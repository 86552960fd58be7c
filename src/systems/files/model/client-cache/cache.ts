/** A client’s whole-file cache: fetch on open, store on close. The policy decides when a copy is validated. */
import type { Answer, Pid, Segment, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  contentHash,
  Emit,
  GetTime,
  machineOf,
  message,
  Result,
  Send,
  SharedMemory,
  whyNoReply,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { INVALIDATED, restartNotices } from './callbacks.ts'
import { fileAndVersion, HEADER_BYTES, versionIn, versionOf } from './versions.ts'

export const POLICIES = ['none', 'time-out', 'check-on-open', 'callback'] as const
export type Policy = (typeof POLICIES)[number]

export interface ClientCaching {
  readonly policy: Policy
  /** Time to live. */
  readonly timeoutNs: number
  readonly server: Pid
  /** This machine’s callback handler. */
  readonly callbacks: Pid
}

export interface Copy {
  bytes: Uint8Array
  version: number
  /** Time of the last validation, ns. */
  asOf: number
}

/** When a request to the server began, and how many RESTARTED notices had come by then. */
interface Begun {
  readonly asOf: number
  readonly notices: number
}

function* beginRequest(): Step<Begun> {
  const asOf = yield* GetTime()
  return { asOf, notices: (yield* SharedMemory(restartNotices)).count }
}

function* use({ version }: Copy, reason: string): Step<true> {
  yield* Because(`uses its cached v${version}`, reason).concludes()
  return true
}

export class ClientCache {
  private readonly caching: ClientCaching
  private readonly buffer: Segment
  private readonly copies: Map<number, Copy>

  constructor(caching: ClientCaching, buffer: Segment, copies: Map<number, Copy>) {
    this.copies = copies
    this.caching = caching
    this.buffer = buffer
  }

  get isEmpty(): boolean {
    return this.copies.size === 0
  }

  /** Null if the fetch fails. */
  *open(file: number): Step<Copy | null> {
    yield* Emit('fileOpening', { file })
    const copy = this.copies.get(file)
    if (!copy) yield* Because('fetches the file', 'it has no cached copy')
    const found = copy && (yield* this.mayUse(file, copy)) ? copy : yield* this.fetch(file)
    if (!found) return null
    yield* Emit('fileOpened', { file, version: found.version })
    yield* Emit('fileBytes', { file, digest: contentHash(found.bytes.subarray(HEADER_BYTES)) })
    return found
  }

  private *mayUse(file: number, copy: Copy): Step<boolean> {
    const { policy, timeoutNs, callbacks } = this.caching
    const server = machineOf(this.caching.server)
    const seconds = `${timeoutNs / 1e9} s`
    if (policy === 'none')
      return yield* use(copy, `it never asks ${server} whether a copy is still current`)
    if (policy === 'check-on-open')
      return yield* this.isCurrent(
        file,
        copy,
        `it asks ${server} for the latest version at every open`,
      )
    if (policy === 'time-out')
      return (yield* GetTime()) - copy.asOf < timeoutNs
        ? yield* use(copy, `it trusts a copy for ${seconds} without asking ${server}`)
        : yield* this.isCurrent(file, copy, `the copy’s time to live of ${seconds} has run out`)
    const asked = message(Request.askCallback, fileAndVersion(file, copy.version))
    const { message: answer } = yield* Send(callbacks, asked)
    if (answer?.code === Result.ok)
      return yield* use(
        copy,
        `${server} has promised to report any change, and no report has arrived`,
      )
    if (answer?.value !== INVALIDATED)
      return yield* this.isCurrent(file, copy, 'only a callback lets it use a copy without asking')
    yield* Because('fetches the file', `${server} has invalidated its cached v${copy.version}`)
    return false
  }

  private *isCurrent(file: number, copy: Copy, why: string): Step<boolean> {
    yield* Emit('fileChecking', { file, version: copy.version })
    yield* Because(`validates its v${copy.version}`, why)
    const { asOf, notices } = yield* beginRequest()
    const request = message(
      Request.checkFile,
      fileAndVersion(file, copy.version),
      this.callbackAddress,
    )
    const answer = yield* Send(this.caching.server, request)
    const [server, cached] = [machineOf(this.caching.server), `its cached v${copy.version}`]
    const latest = answer.message?.code === Result.ok ? versionOf(answer.message.value) : null
    if (latest !== copy.version) {
      yield* Because(
        'fetches the file',
        latest === null
          ? `it could not validate ${cached}`
          : `${server} reports that ${cached} is out of date`,
      )
      return false
    }
    copy.asOf = asOf
    yield* this.noteCallback(file, copy.version, notices)
    return yield* use(copy, `${server} confirms that the copy is current`)
  }

  private *fetch(file: number): Step<Copy | null> {
    const { buffer } = this
    const before = this.copies.get(file)
    const { asOf, notices } = yield* beginRequest()
    const grant = { rights: 'write', start: buffer.start, length: buffer.length } as const
    const request = message(Request.fetchFile, fileAndVersion(file, 0), this.callbackAddress, grant)
    const answer = yield* Send(this.caching.server, request)
    if (answer.message?.code !== Result.ok) {
      const need = before
        ? `it must not use its cached v${before.version} unchecked`
        : 'it has no cached copy'
      yield* Because('cannot open the file', `${need}, and ${this.whyFailed(answer)}`).concludes()
      return null
    }
    const copy = { bytes: buffer.bytes.slice(), version: versionIn(buffer.bytes), asOf }
    yield* this.keep(file, copy, before, notices)
    return copy
  }

  /** Stores the whole file. False if the outcome is a failure or unknown. */
  *save(file: number, bytes: Uint8Array): Step<boolean> {
    const { buffer } = this
    const before = this.copies.get(file)
    buffer.bytes.set(bytes)
    yield* Emit('fileSaving', { file, digest: contentHash(bytes.subarray(HEADER_BYTES)) })
    const { asOf, notices } = yield* beginRequest()
    const grant = { rights: 'read', start: buffer.start, length: buffer.length } as const
    const request = message(Request.storeFile, fileAndVersion(file, 0), this.callbackAddress, grant)
    const answer = yield* Send(this.caching.server, request)
    if (answer.message?.code !== Result.ok) {
      this.copies.delete(file)
      yield* Because(
        'gives up storing the file',
        `it needs the server’s ACK, but ${this.whyFailed(answer)}`,
      ).concludes()
      return false
    }
    const version = versionOf(answer.message.value)
    yield* this.keep(file, { bytes: bytes.slice(), version, asOf }, before, notices)
    yield* Emit('fileSaved', { file, version })
    if (before && before.version < version - 1)
      yield* Because(
        `overwrites v${version - 1}`,
        `its store replaces the whole file with an edit of v${before.version}`,
      )
    return true
  }

  private whyFailed(answer: Answer): string {
    const { server } = this.caching
    return answer.message ? `${machineOf(server)} reports an error` : whyNoReply(answer, server)
  }

  /** Another process of this machine may have cached a newer version during the request. */
  private *keep(file: number, copy: Copy, before: Copy | undefined, notices: number): Step<void> {
    const present = this.copies.get(file)
    if (present && present !== before && present.version > copy.version) return
    this.copies.set(file, copy)
    yield* this.noteCallback(file, copy.version, notices)
  }

  private get callbackAddress(): string {
    const { policy, callbacks } = this.caching
    return policy === 'callback' ? String(callbacks) : ''
  }

  private *noteCallback(file: number, version: number, notices: number): Step<void> {
    if (this.caching.policy !== 'callback') return
    yield* Send(
      this.caching.callbacks,
      message(Request.noteCallback, fileAndVersion(file, version), String(notices)),
    )
  }
}
