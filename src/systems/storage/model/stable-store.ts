/** An account on stable storage: its server, a client and a periodic scrubber. */

import type { Pid, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import {
  Delay,
  Executed,
  GetTime,
  message,
  NameBlock,
  NameContent,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../kernel/api.ts'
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

/** Labels these bytes in the trace. */
function* explain(balance: number): Step<void> {
  for (const disk of DISKS)
    yield* NameContent(ACCOUNT, balanceBytes(balance), String(balance), disk)
}

/** Recovers before it serves requests. */
export function* stableStore(options: StableOptions): Program {
  for (const disk of DISKS) yield* NameBlock(ACCOUNT, 'account', disk)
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
  const bytes = yield* StableGet(ACCOUNT)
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
  yield* Send(store, message(Request.stableGet))
}

/** Periodically runs Cleanup and reads the account. */
export function* scrubber(store: Pid, everyNs: number, days: number): Program {
  while ((yield* GetTime()) + everyNs <= days * DAY_NS) {
    yield* Delay(everyNs)
    yield* Send(store, message(Request.cleanup))
    yield* Send(store, message(Request.stableGet))
  }
}

const ON_OFF = ['on', 'off']

export const stableStoreProgram: ProgramDefinition = {
  name: 'stable-store',
  args: {
    copies: {
      type: 'word',
      default: 'one-after-the-other',
      words: ['one-after-the-other', 'concurrent'],
      says: 'whether the second copy waits until the first is safe',
    },
    readBack: {
      type: 'word',
      default: 'on',
      words: ON_OFF,
      says: 'whether each write is verified',
    },
    reads: {
      type: 'number',
      default: READS_MAX,
      says: 'attempts before Cleanup treats a block as bad; 0 means no limit',
    },
    compares: {
      type: 'word',
      default: 'on',
      words: ON_OFF,
      says: 'whether Cleanup compares two good copies',
    },
  },
  create: (args) =>
    stableStore({
      copies: args.word('copies') === 'concurrent' ? 'concurrent' : 'one-after-the-other',
      readBack: args.word('readBack') === 'on',
      reads: args.number('reads'),
      compares: args.word('compares') === 'on',
    }),
}

export const stableClientProgram: ProgramDefinition = {
  name: 'stable-client',
  args: {
    store: { type: 'process', says: 'the account server' },
    first: { type: 'number', default: 100, says: 'the first balance written' },
    second: { type: 'number', default: 70, says: 'the second balance written' },
    diskMs: { type: 'number', says: 'time of a disk access, ms' },
    accesses: { type: 'number', default: 12, says: 'accesses from one put to the next' },
  },
  create: (args) =>
    stableClient(
      args.process('store'),
      [args.number('first'), args.number('second')],
      Math.round(args.number('accesses') * args.number('diskMs') * 1e6),
    ),
}

export const stableKeeperProgram: ProgramDefinition = {
  name: 'stable-keeper',
  args: {
    store: { type: 'process', says: 'the account server' },
    everyHours: { type: 'number', default: 6, says: 'interval between Cleanups' },
    days: { type: 'number', default: 10, says: 'how long it runs' },
    decayPerDay: {
      type: 'number',
      default: 1,
      says: 'decay rate; with 0 it exits at once',
    },
  },
  create: (args) =>
    scrubber(
      args.process('store'),
      Math.round(Math.max(0.01, args.number('everyHours')) * 3600e9),
      args.number('decayPerDay') > 0 ? args.number('days') : 0,
    ),
}
