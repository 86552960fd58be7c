/** The migrating program: a worker that dirties pages and a counter that serves requests. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Compute,
  Executed,
  FIRST_ADDRESS,
  GetTime,
  Load,
  message,
  PAGE_BYTES,
  Random,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
  Store,
} from '../../../simulation/kernel/api.ts'

/** CPU time between writes. */
const STEP_NS = 2_000_000
/** Longer stalls are not made up with extra writes. */
const CATCHES_UP_NS = 40_000_000
/** The first page is the counter's, and the worker leaves it alone. */
const COUNTER = FIRST_ADDRESS

export interface Working {
  readonly kilobytes: number
  /** Follows the counter's page. */
  readonly workingSetKB: number
  readonly dirtyKBps: number
  readonly untilNs: number
  /** A server that it reads from periodically; 0 for none. */
  readonly leansOn: Pid
}

/** Read into the end of memory, outside the working set. */
export const SERVER_READ_BYTES = 4096

/** Reply n answers request n exactly when each is executed once. A user's calls beside the workload have a second counter. */
export function* countRequests({ kilobytes }: Working): Program {
  yield* Allocate(kilobytes * 1024)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const isSecond = request.text === 'calls'
    const address = COUNTER + (isSecond ? 4 : 0)
    const count = (yield* Load(address)) + 1
    yield* Store(address, count)
    yield* Executed(from)
    yield* Show(isSecond ? 'calls' : 'count', count)
    yield* Reply(message(Result.ok, count), from)
  }
}

/** Dirties random pages of the working set at the given rate. */
export function* dirtyWorkingSet(work: Working): Program {
  const { dirtyKBps, untilNs, leansOn, kilobytes } = work
  const data = FIRST_ADDRESS + kilobytes * 1024 - SERVER_READ_BYTES
  const free = kilobytes - 1 - (leansOn === 0 ? 0 : SERVER_READ_BYTES / 1024)
  const pages = Math.max(1, Math.min(work.workingSetKB, free))
  let owed = 0
  let before = yield* GetTime()
  for (let step = 1; before < untilNs; step++) {
    yield* Compute(STEP_NS)
    const now = yield* GetTime()
    for (owed += (dirtyKBps * Math.min(now - before, CATCHES_UP_NS)) / 1e9; owed >= 1; owed--) {
      const page = 1 + (yield* Random(pages))
      yield* Store(FIRST_ADDRESS + page * PAGE_BYTES, step)
    }
    before = now
    if (leansOn === 0 || step % 20 > 0) continue
    const grant = { rights: 'write', start: data, length: SERVER_READ_BYTES } as const
    const told = yield* Send(leansOn, message(Request.read, 0, '', grant))
    if (told.message?.code !== Result.ok) return void (yield* Show('worker', 'stuck'))
    const first = yield* Load(data)
    const last = yield* Load(data + SERVER_READ_BYTES - 4)
    if (first !== told.message.value || last !== first)
      return void (yield* Show('worker', 'other data'))
  }
}
