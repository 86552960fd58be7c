/** An account on stable storage: its server, a client and a periodic scrubber. */

import type { Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  Executed,
  GetTime,
  IfLost,
  message,
  NameBlock,
  NameContent,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { accountOperations } from './by-hand.ts'
import { Request } from './protocol.ts'
import { READS_MAX } from './stable-storage/careful.ts'
import { Cleanup, StableGet, type StableOptions, StablePut } from './stable-storage/stable.ts'

/** The account's block number on both disks. */
const ACCOUNT = 1
const DISKS = [1, 2]
const DAY_NS = 86_400e9

function balanceBytes(balance: number): Uint8Array {
  const bytes = new Uint8Array(4)
  new DataView(bytes.buffer).setInt32(0, balance)
  return bytes
}
function balanceIn(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getInt32(0)
}

/** A balance fills only the first four bytes of its block. */
const nameOf = (bytes: Uint8Array): string =>
  bytes.subarray(4).some(Boolean) ? 'garbage' : String(balanceIn(bytes))

/** Labels these bytes in the trace. */
function* explain(balance: number): Step<void> {
  for (const disk of DISKS)
    yield* NameContent(ACCOUNT, balanceBytes(balance), String(balance), disk)
}

/** Recovers before it serves requests. */
export function* stableStore(options: StableOptions): Program {
  for (const disk of DISKS) yield* NameBlock(ACCOUNT, 'account', disk)
  yield* IfLost(() => ['keeps only what is on its disks', 'a crash erases its memory'])
  yield* explain(0)
  yield* Cleanup([ACCOUNT], options)
  yield* read()
  for (;;) {
    const { from, message: request } = yield* Receive()
    let done = true
    if (request.code === Request.stablePut) {
      yield* explain(request.value)
      done = yield* StablePut(ACCOUNT, balanceBytes(request.value), options)
      if (done) yield* Show('account', request.value)
    } else if (request.code === Request.cleanup) yield* Cleanup([ACCOUNT], options)
    else done = yield* read()
    yield* Executed(from)
    yield* Reply(message(done ? Result.ok : Result.refused), from)
  }
}

function* read(): Step<boolean> {
  const bytes = yield* StableGet(ACCOUNT, nameOf)
  yield* Show('account', bytes ? balanceIn(bytes) : 'no good copy')
  return bytes !== null
}

/** Writes the balances at fixed intervals, then reads the account. */
export function* stableClient(store: Pid, balances: readonly number[], everyNs: number): Program {
  for (const [i, balance] of balances.entries()) {
    const early = i * everyNs - (yield* GetTime())
    if (early > 0) yield* Delay(early)
    yield* Send(store, message(Request.stablePut, balance))
  }
  if (balances.length > 0) yield* Send(store, message(Request.stableGet))
}

/** Periodically runs Cleanup and reads the account. */
export function* scrubber(store: Pid, everyNs: number, days: number): Program {
  while ((yield* GetTime()) + everyNs <= days * DAY_NS) {
    yield* Delay(everyNs)
    yield* Send(store, message(Request.cleanup))
    yield* Send(store, message(Request.stableGet))
  }
}

export const stableStoreProgram = defineProgram({
  name: 'stable-store',
  args: {
    copies: arg.oneOf(
      ['one-after-the-other', 'concurrent'],
      'whether the second copy waits until the first is safe',
      'one-after-the-other',
    ),
    readBack: arg.flag('whether each write is verified', 'on'),
    reads: arg.number('attempts before Cleanup treats a block as bad; 0 means no limit', READS_MAX),
    compares: arg.flag('whether Cleanup compares two good copies', 'on'),
  },
  create: (args) => stableStore({ ...args, nameOf }),
})

export const stableClientProgram = defineProgram({
  name: 'stable-client',
  args: {
    store: arg.process('the account server'),
    first: arg.number('the first balance written', 100),
    second: arg.number('the second balance written', 70),
    diskMs: arg.number('time of a disk access, ms'),
    accesses: arg.number('accesses from one put to the next', 12),
    byHand: arg.BY_HAND,
  },
  operations: (args) => accountOperations(args.store),
  create: (args) =>
    stableClient(
      args.store,
      args.byHand ? [] : [args.first, args.second],
      Math.round(args.accesses * args.diskMs * 1e6),
    ),
})

export const stableKeeperProgram = defineProgram({
  name: 'stable-keeper',
  args: {
    store: arg.process('the account server'),
    everyHours: arg.number('interval between Cleanups', 6),
    days: arg.number('how long it runs', 10),
    decayPerDay: arg.number('decay rate; with 0 it exits at once', 1),
    byHand: arg.BY_HAND,
  },
  create: (args) =>
    scrubber(
      args.store,
      Math.round(Math.max(0.01, args.everyHours) * 3600e9),
      args.decayPerDay > 0 && !args.byHand ? args.days : 0,
    ),
})
