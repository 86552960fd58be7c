/** A mapped object: demand paging with LRU replacement, validated by version when it is locked. */

import { LruCache } from '../../../base/lru-cache.ts'
import type {
  Arguments,
  Message,
  Pid,
  Rights,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Delay,
  Emit,
  GetTime,
  logicalHostOf,
  message,
  PAGE_BYTES,
  Result,
  Send,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { PAGES_MAX } from '../records.ts'
import { Code } from './protocol.ts'

export const MAPPER_ARGS = {
  home: arg.process('the object’s home'),
  place: arg.number('position among the clients', 1),
  readersPerObject: arg.number('clients up to this position scan the object', 1),
  adds: arg.number('what it adds to the counter', 0),
  pages: arg.number('size of the object', 4),
  residentPages: arg.number('pages that fit in memory', 64),
  access: arg.oneOf(['sequential', 'random'], 'order of a scan', 'sequential'),
  lockWait: arg.oneOf(
    ['bounded', 'unbounded'],
    'whether it gives up on a lock after 100 attempts',
    'bounded',
  ),
  locking: arg.flag('whether it locks the object', 'on'),
  validate: arg.flag('whether locking discards stale pages', 'on'),
  updates: arg.flag('whether anything follows the scans', 'on'),
}

export class MappingError extends Error {}

function* abandon(outcome: string, reason: string): Step<never> {
  yield* Because('abandons the access', reason).concludes()
  throw new MappingError(outcome)
}

const LOCK_ATTEMPTS = 100
const LOCK_RETRY_NS = 200e6

interface ResidentPage {
  readonly bytes: Uint8Array
  version: number
}

export class Mapping {
  private readonly resident = new LruCache<number, ResidentPage>()
  private readonly args: Arguments<typeof MAPPER_ARGS>
  private readonly buffer: Segment
  private readonly remote: boolean
  private uid = ''

  constructor(args: Arguments<typeof MAPPER_ARGS>, self: Pid, buffer: Segment) {
    this.args = args
    this.buffer = buffer
    this.remote = logicalHostOf(self) !== logicalHostOf(args.home)
  }

  private *call(code: number, value = 0, rights?: Rights): Step<Message> {
    const grant = rights ? { rights, start: this.buffer.start, length: PAGE_BYTES } : null
    const { home } = this.args
    const answer = yield* Send(home, message(code, value, this.uid, grant))
    const { message: reply } = answer
    if (!reply)
      return yield* abandon(
        'unreachable',
        `only the object’s home node can serve it, but ${whyNoReply(answer, home)}`,
      )
    if (reply.code === Result.noSuchFile)
      yield* abandon('object gone', 'the home no longer knows the object’s identifier')
    if (reply.code === Result.failed || reply.code === Result.unreadable)
      yield* abandon('disk error', 'the home’s disk could not transfer the page')
    return reply
  }

  *map(): Step {
    this.uid ||= (yield* this.call(Code.mapObject)).text
  }

  *lock(write: boolean): Step {
    for (
      let attempt = 0;
      attempt < LOCK_ATTEMPTS || this.args.lockWait === 'unbounded';
      attempt++
    ) {
      const { code, value } = yield* this.call(write ? Code.writeLockObject : Code.readLockObject)
      if (code === Result.ok) {
        for (const [page, { version }] of this.resident)
          if (version !== value && this.args.validate) {
            yield* this.drop(page, 'stale')
            yield* Because(
              'discards a cached page',
              'it has learned, on taking the lock, that the object has changed',
            )
          }
        return
      }
      yield* Delay(LOCK_RETRY_NS)
    }
    yield* abandon('still locked', 'another node has held the lock at every attempt')
  }

  *unlock(): Step {
    yield* Send(this.args.home, message(Code.unlockObject, 0, this.uid))
  }

  private *drop(page: number, reason: string): Step {
    if (this.resident.delete(page)) yield* Emit('mappedPageDropped', { page, reason })
  }

  /** Loads the first byte of a page. */
  *touch(page: number): Step<ResidentPage> {
    const held = this.resident.get(page)
    const copy = held ?? (yield* this.fault(page))
    this.resident.set(page, copy)
    yield* Compute(1000)
    yield* Emit('mappedLoad', { page, value: copy.bytes[0] ?? 0 })
    if (held) yield* Because(`uses its copy of page ${page}`, this.whyTrusted).concludes()
    return copy
  }

  private get whyTrusted(): string {
    if (!this.args.locking) return 'without a lock, nothing checks whether a cached page is current'
    return this.args.validate
      ? 'the object’s version was unchanged when it took the lock'
      : 'it ignores the version that comes with the lock'
  }

  private *fault(page: number): Step<ResidentPage> {
    const start = yield* GetTime()
    yield* Emit('mappedFault', { page })
    yield* Because(`fetches page ${page}`, 'that page is not in its memory')
    const oldest = this.resident.oldestKey() ?? 0
    if (this.resident.size >= this.args.residentPages) {
      yield* this.drop(oldest, 'evicted')
      yield* Because('evicts its least recently used page', 'its memory is full')
    }
    const { value } = yield* this.call(Code.pageIn, page, 'write')
    yield* Emit('mappedPageIn', {
      page,
      durationUs: this.remote ? Math.round(((yield* GetTime()) - start) / 1000) : -1,
    })
    return { bytes: this.buffer.bytes.slice(), version: value }
  }

  /** Stores into a resident page and writes it back. */
  *store(page: number, copy: ResidentPage, value: number): Step {
    copy.bytes[0] = value
    yield* Emit('mappedStore', { page, value })
    this.buffer.bytes.set(copy.bytes)
    try {
      const reply = yield* this.call(Code.pageOut, copy.version * PAGES_MAX + page, 'read')
      if (reply.code === Code.versionClash)
        yield* abandon(
          'clash',
          'the home accepts only a change that is based on the current version',
        )
      for (const each of this.resident.values())
        if (each.version === reply.value - 1) each.version = reply.value
    } catch (error) {
      yield* this.drop(page, 'unconfirmed')
      throw error
    }
  }
}
