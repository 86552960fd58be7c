/** An object's home node: its pages on disk, its version stamp and its lock manager. */
import type { Ground, Pid, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  DiskRead,
  DiskWrite,
  defineProgram,
  Emit,
  GetTime,
  Here,
  logicalHostOf,
  machineOf,
  message,
  PAGE_BYTES,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
} from '../../../simulation/kernel/api.ts'
import { PAGES_MAX } from '../records.ts'
import { Code } from './protocol.ts'

class Home {
  version = 1
  readonly locks = new Map<Pid, string>()
  private readonly granted = new Map<Pid, Ground>()
  private updated: Ground | undefined;

  /** Locks do not queue: a conflicting request is refused. */
  *lock(client: Pid, mode: string, checked: boolean): Step<number> {
    const conflict = [...this.locks].find(
      ([holder, held]) => holder !== client && (held === 'write' || mode === 'write'),
    )
    if (mode === 'none') this.locks.delete(client)
    else if (conflict && checked) {
      const [holder, held] = conflict
      yield* Because(
        `refuses ${machineOf(client)}’s lock`,
        `${machineOf(holder)} holds a conflicting ${held} lock`,
      ).restsOn(this.granted.get(holder))
      return Result.retry
    } else this.locks.set(client, mode)
    yield* Emit('homeLock', { client, mode })
    this.granted.set(client, yield* Here())
    return Result.ok
  }

  *pageOut(client: Pid, stamp: number, bytes: Uint8Array): Step<number> {
    const [version, page] = [Math.floor(stamp / PAGES_MAX), stamp % PAGES_MAX]
    if (version !== this.version) {
      yield* Emit('homeClash', { client, version })
      yield* Because(
        'refuses the page',
        `${machineOf(client)} changed version ${version}, which is no longer current`,
      ).restsOn(this.updated)
      return Code.versionClash
    }
    if ((yield* DiskWrite(page, bytes)).status !== 'good') return Result.failed
    this.version++
    yield* Emit('homeUpdated', { page, value: bytes[0] ?? 0 })
    this.updated = yield* Because('accepts the page', 'the change is based on the current version')
    return Result.ok
  }
}

const MODES: Readonly<Record<number, string>> = {
  [Code.readLockObject]: 'read',
  [Code.writeLockObject]: 'write',
  [Code.unlockObject]: 'none',
}

export const objectHome = defineProgram({
  name: 'object-home',
  args: {
    conflicts: arg.oneOf(
      ['checked', 'ignored'],
      'whether conflicting locks are refused',
      'checked',
    ),
  },
  *create(args, self) {
    // Creation time and node number make 64 bits that are unique without coordination.
    const uid =
      Math.floor((yield* GetTime()) / 1000)
        .toString(16)
        .padStart(11, '0') + logicalHostOf(self).toString(16).padStart(5, '0')
    yield* Emit('homeCreated', { uid })
    const home = new Home()
    const buffer = yield* Allocate(PAGE_BYTES)
    for (;;) {
      const {
        from,
        message: { code, value, text, grant },
      } = yield* ReceiveWithSegment(buffer.start, PAGE_BYTES)
      const mode = MODES[code]
      let result: number = Result.unreadable
      if (code === Code.mapObject) result = Result.ok
      else if (text !== uid) result = Result.noSuchFile
      else if (mode) result = yield* home.lock(from, mode, args.conflicts === 'checked')
      else if (code === Code.pageOut) result = yield* home.pageOut(from, value, buffer.bytes)
      else if (grant) {
        const { bytes } = yield* DiskRead(value)
        if (bytes) {
          buffer.bytes.set(bytes.subarray(0, PAGE_BYTES))
          yield* ReplyWithSegment(
            message(Result.ok, home.version),
            from,
            grant.start,
            buffer.start,
            PAGE_BYTES,
          )
          continue
        }
      }
      yield* Reply(message(result, home.version, uid), from)
    }
  },
})
