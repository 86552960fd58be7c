/** A workstation’s callbacks. This is a separate process, because invalidations arrive while the user is blocked. */
import type { Message, Pid, Program, Step, Words } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  JoinGroup,
  machineOf,
  message,
  Receive,
  Reply,
  Result,
  SharedMemory,
  Show,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { fileOf, versionOf } from './versions.ts'

/** The value of a reply about a version for which INVALIDATE has come. */
export const INVALIDATED = 1

/** How many RESTARTED notices a workstation has handled. Its users read this as they begin a request. */
export interface Notices {
  count: number
}
export const restartNotices = (): Notices => ({ count: 0 })

class Callbacks {
  /** The cached version of each file that has a callback. */
  private readonly held = new Map<number, number>()

  /** An invalidation can overtake the reply that grants a callback for an older version. */
  private readonly announced = new Map<number, number>()

  private readonly notices: Notices
  private readonly checksNotices: boolean

  constructor(notices: Notices, checksNotices: boolean) {
    this.notices = notices
    this.checksNotices = checksNotices
  }

  get count(): number {
    return this.held.size
  }

  isOld(value: number): boolean {
    return versionOf(value) < (this.announced.get(fileOf(value)) ?? 0)
  }

  *handle(from: Pid, { code, value, text }: Message): Step<boolean> {
    const file = fileOf(value)
    const version = versionOf(value)
    if (code === Request.askCallback) return this.held.get(file) === version
    if (code === Request.serverRestarted) {
      this.notices.count++
      for (const each of [...this.held.keys()])
        yield* this.giveUp(
          each,
          'gives up its callback',
          `${machineOf(from)} has announced a restart, which erases the callback table`,
        )
      return true
    }
    if (code === Request.breakCallback) {
      this.announced.set(file, Math.max(version, this.announced.get(file) ?? 0))
      yield* this.giveUp(
        file,
        'stops trusting its copy',
        `${machineOf(from)} has sent INVALIDATE, as the callback promised`,
      )
      return true
    }
    if (code !== Request.noteCallback || this.isOld(value)) return false
    // RESTARTED can overtake the user's note of a callback that the server granted before it crashed.
    if (this.checksNotices && Number(text) < this.notices.count) return false
    const had = this.held.has(file)
    this.held.set(file, version)
    if (!had) yield* Emit('believes', { file, hasCallback: true })
    return true
  }

  private *giveUp(file: number, ...words: Words): Step<void> {
    if (!this.held.delete(file)) return
    yield* Emit('believes', { file, hasCallback: false })
    yield* Because(...words)
  }
}

export function* receiveCallbacks(
  group: Pid,
  acknowledges: boolean,
  checksNotices: boolean,
): Program {
  const callbacks = new Callbacks(yield* SharedMemory(restartNotices), checksNotices)
  yield* JoinGroup(group)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const before = callbacks.count
    const done = yield* callbacks.handle(from, request)
    if (callbacks.count !== before) yield* Show('promises', callbacks.count)
    if (request.code === Request.breakCallback && !acknowledges) continue
    const old = callbacks.isOld(request.value) ? INVALIDATED : 0
    yield* Reply(message(done ? Result.ok : Result.refused, old), from)
  }
}
