/** Runs one thread per processor against the caches, or replays a list of accesses. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  BadInput,
  Compute,
  Delay,
  defineProgram,
  Emit,
  Fork,
  GetTime,
  IfLost,
  Join,
  SetAffinity,
} from '../../../simulation/kernel/api.ts'
import { type MemoryAccess, SnoopingCaches } from './caches.ts'

const HIT_NS = 100
const ADDRESS_NS = 200
const BYTE_NS = 25
const WORK_NS = 8000
const POLLS = 32
/** Bytes between the processors' counters. */
const STRIDES: Readonly<Record<string, number>> = { shared: 0, neighbours: 8, private: 128 }
const STATE_KINDS = { M: 'lineModified', S: 'lineShared', I: 'lineInvalid' } as const

type Perform = (access: MemoryAccess) => Step<number>

/** Accesses take effect in the order of their bus requests; a processor stalls until its transaction ends. */
function timedBus(lineBytes: number, coherent: boolean): Perform {
  const caches = new SnoopingCaches(lineBytes, coherent)
  let freeAt = 0
  return function* (access) {
    const { before, after, bus, changes, ...result } = caches.access(access)
    // Records hold signed numbers.
    const [line, address] = [result.line | 0, access.address | 0]
    const now = yield* GetTime()
    for (const type of bus) {
      freeAt = Math.max(freeAt, now) + ADDRESS_NS + (type === 'BusUpgr' ? 0 : lineBytes * BYTE_NS)
      yield* Emit('busTransaction', { line, operation: type })
    }
    for (const [cpu, state] of changes) yield* Emit(STATE_KINDS[state], { line, processor: cpu })
    if (access.op !== 'write') yield* Emit('cpuLoaded', { address, value: before })
    if (access.op !== 'read') yield* Emit('cpuStored', { address, value: after })
    yield* Compute(HIT_NS + (bus.length > 0 ? freeAt - now : 0))
    return after
  }
}

/** Processor 1 sets a flag that the others poll, with exponential backoff. False if it is never seen. */
function* signal(perform: Perform, cpu: number): Step<boolean> {
  if (cpu === 1) {
    yield* Compute(2 * WORK_NS)
    yield* perform({ cpu, op: 'write', address: 0 })
    return true
  }
  for (let poll = 0, pause = 1000; poll < POLLS; poll++, pause *= 2) {
    if (yield* perform({ cpu, op: 'read', address: 0 })) return true
    if (pause < 1e6) yield* Compute(pause)
    else yield* Delay(pause)
  }
  return false
}

function* increment(
  perform: Perform,
  cpu: number,
  args: Arguments<typeof WORKLOAD_ARGS>,
): Step<boolean> {
  const address = (cpu - 1) * (STRIDES[args.data] ?? 0)
  yield* perform({ cpu, op: 'read', address })
  for (let i = 0; i < args.increments; i++) {
    yield* Compute(WORK_NS)
    yield* perform({ cpu, op: 'add', address })
  }
  return true
}

function parseAccess(item: unknown, position: number, processors: number): MemoryAccess {
  const { cpu, op, address, value = 1 } = (item ?? {}) as MemoryAccess
  const whole = cpu === (cpu | 0) && address === address >>> 0 && value === (value | 0)
  if (whole && cpu >= 1 && cpu <= processors && ['read', 'write', 'add'].includes(op))
    return { cpu, op, address, value }
  throw new BadInput(
    `Access ${position} needs a cpu from 1 to ${processors}, an op (read, write or add), a whole address from 0 to 4294967295, and a signed 32-bit whole number as value.`,
    'accesses',
  )
}

function* run(args: Arguments<typeof WORKLOAD_ARGS>, accesses: readonly MemoryAccess[]): Program {
  yield* IfLost(() => [
    'loses all its threads',
    'its processors share one memory and fail together',
  ])
  const lineBytes = Math.max(1, Math.floor(args.lineBytes))
  const perform = timedBus(lineBytes, args.coherence)
  for (const access of accesses) yield* perform(access)
  if (accesses.length > 0) return
  // Start together, once every thread has been dispatched.
  const start = (yield* GetTime()) + 3e6
  const threads: Pid[] = []
  for (let cpu = 1; cpu <= args.processors; cpu++)
    threads.push(
      yield* Fork('cpu', function* () {
        yield* SetAffinity(cpu)
        yield* Compute(1)
        yield* Compute(Math.max(1, start + cpu * HIT_NS - (yield* GetTime())))
        yield* Emit('cpuStarted', { processor: cpu, lineBytes })
        const done = yield* args.data === 'flag'
          ? signal(perform, cpu)
          : increment(perform, cpu, args)
        if (done) yield* Emit('cpuFinished', { processor: cpu })
      }),
    )
  for (const thread of threads) yield* Join(thread)
}

const WORKLOAD_ARGS = {
  processors: arg.number('processors to use', 1),
  coherence: arg.flag('whether the caches snoop', 'on'),
  data: arg.oneOf(
    ['neighbours', 'private', 'shared', 'flag'],
    'counters 8 or 128 bytes apart, one counter, or a polled flag',
    'neighbours',
  ),
  lineBytes: arg.number('size of a cache line', 32),
  increments: arg.number('increments per processor', 10),
  accesses: arg.list(
    'accesses to replay instead, each with cpu, op, address and optionally value',
    '',
  ),
}

export const cacheWorkload = defineProgram({
  name: 'cache-workload',
  args: WORKLOAD_ARGS,
  create: (args) =>
    run(
      args,
      args.accesses.map((item, i) => parseAccess(item, i + 1, args.processors)),
    ),
})
