/** The program manager for host selection. It waits for the CPU like any program, so a loaded host replies later. */
import type { Pid, Program, Received } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  computeInTurns,
  defineProgram,
  Emit,
  fromMs,
  GetTime,
  JoinGroup,
  logicalHostOf,
  message,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

/** Lifetime of an unused reservation; our choice. */
const HELD_NS = 200_000_000

interface ManagerOptions {
  readonly group: Pid
  readonly policy: 'delayed' | 'polled' | 'first'
  /** Slots for guest programs. */
  readonly environments: readonly Pid[]
  /** No offer at or above this load. */
  readonly limit: number
  /** CPU time to check the load; 0 replies at once. */
  readonly testNs: number
  readonly createNs: number
  readonly destroyNs: number
  /** Whether a start rechecks the load. */
  readonly rechecksLoad: boolean
  /** Whether an offer reserves a slot. */
  readonly holds: boolean
}

interface Held {
  readonly environment: Pid
  readonly untilNs: number
}

class Places {
  owners = 0
  readonly free: Pid[]
  readonly held = new Map<number, Held>()
  private readonly all: number
  private readonly limit: number

  constructor({ environments, limit }: ManagerOptions) {
    this.free = [...environments]
    this.all = environments.length
    this.limit = limit
  }
  load(): number {
    return this.owners + this.all - this.free.length
  }
  willing(): boolean {
    return this.load() < this.limit && this.free.length > 0
  }
}

export function* programManager(options: ManagerOptions): Program {
  const places = new Places(options)
  if (options.policy !== 'polled') yield* JoinGroup(options.group)
  for (;;) {
    const received = yield* Receive()
    yield* expireReservations(places)
    yield* answer(options, places, received)
    yield* Show('load', places.load())
  }
}

function* answer(options: ManagerOptions, places: Places, received: Received): Program {
  const { from, message: request } = received
  if (request.code === Request.whoIsWilling) return yield* offer(options, places, from)
  if (request.code === Request.start) return yield* begin(options, places, received)
  if (request.code === Request.finished) return yield* end(options, places, received)
  if (request.code === Request.owners) places.owners += request.value
  yield* Reply(message(Result.ok, places.load()), from)
}

function* offer(options: ManagerOptions, places: Places, from: Pid): Program {
  const program = logicalHostOf(from)
  if (options.testNs > 0) yield* Compute(options.testNs)
  const willing = places.willing() || places.held.has(program)
  yield* Emit('hostOffered', { load: places.load(), program: willing ? program : -program })
  if (!willing) return
  if (options.holds && !places.held.has(program)) {
    const environment = places.free.pop() as Pid
    yield* Send(environment, message(Request.hold, program))
    places.held.set(program, { environment, untilNs: (yield* GetTime()) + HELD_NS })
  }
  yield* Reply(message(Result.ok, places.load()), from)
}

function* expireReservations(places: Places): Program {
  if (places.held.size === 0) return
  const now = yield* GetTime()
  for (const [program, { environment, untilNs }] of [...places.held]) {
    if (now < untilNs) continue
    places.held.delete(program)
    yield* Send(environment, message(Request.hold, 0))
    places.free.push(environment)
  }
}

function* begin(
  options: ManagerOptions,
  places: Places,
  { from, message: { value } }: Received,
): Program {
  const program = logicalHostOf(from)
  const before = places.load()
  const mayStart = !options.rechecksLoad || places.willing()
  const environment =
    places.held.get(program)?.environment ?? (mayStart ? places.free.pop() : undefined)
  if (environment === undefined) {
    yield* Reply(message(Result.refused), from)
    return
  }
  places.held.delete(program)
  yield* Emit('programStarted', { program, load: before })
  yield* computeInTurns(options.createNs)
  yield* Send(environment, message(Request.run, value, String(program)))
  yield* Reply(message(Result.ok), from)
}

function* end(
  options: ManagerOptions,
  places: Places,
  { from, message: { value } }: Received,
): Program {
  yield* Emit('programEnded', { program: value, load: places.load() - 1 })
  yield* computeInTurns(options.destroyNs)
  places.free.push(from)
  yield* Reply(message(Result.ok), from)
}

/** A slot for one guest program. */
export function* environment(manager: Pid): Program {
  let place = 0
  for (;;) {
    const { from, message: request } = yield* Receive()
    const runs = request.code === Request.run
    const program = runs ? Number(request.text) : request.value
    if (program !== place) yield* Emit('change:placeFor', { before: place, after: program })
    if (!runs && program > 0)
      yield* Because('reserves a slot', 'it must have room if its offer is chosen')
    place = program
    yield* Reply(message(Result.ok), from)
    if (!runs) continue
    yield* computeInTurns(request.value * 1e6)
    yield* Send(manager, message(Request.finished, program))
    yield* Emit('change:placeFor', { before: place, after: 0 })
    place = 0
  }
}

export const programManagerProgram = defineProgram({
  name: 'program-manager',
  args: {
    group: arg.process('the group of all program managers'),
    policy: arg.oneOf(
      ['polled', 'first', 'delayed'],
      'polled, replying at once, or replying after waiting for the CPU',
    ),
    environments: arg.processes('the guest slots of all hosts'),
    limit: arg.number('load at which it stops offering', 2),
    testMicros: arg.number('CPU time to check the load, µs', 1000),
    createMs: arg.number('CPU time to create an environment, ms', 20),
    destroyMs: arg.number('CPU time to destroy it, ms', 20),
    atStart: arg.oneOf(
      ['looks-again', 'takes'],
      'whether a start rechecks the load',
      'looks-again',
    ),
    offer: arg.oneOf(['nothing', 'place'], 'what an offer reserves', 'nothing'),
  },
  create: (args, self) =>
    programManager({
      group: args.group,
      policy: args.policy,
      environments: beside(self, args.environments),
      limit: args.limit,
      testNs: args.policy === 'delayed' ? Math.round(args.testMicros * 1000) : 0,
      createNs: fromMs(args.createMs),
      destroyNs: fromMs(args.destroyMs),
      rechecksLoad: args.policy !== 'polled' && args.atStart === 'looks-again',
      holds: args.offer === 'place',
    }),
})

export const environmentProgram = defineProgram({
  name: 'environment',
  args: { managers: arg.processes('all program managers') },
  create: (args, self) => environment(beside(self, args.managers)[0] as Pid),
})
