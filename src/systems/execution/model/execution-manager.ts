/** The program manager for remote execution: creates an address space, starts the guest and cleans up after it. */

import type { Message, Pid, Program, Received, Segment } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  ClearEnvironment,
  Compute,
  computeInTurns,
  defineProgram,
  fromMs,
  JoinGroup,
  MakeEnvironment,
  message,
  NO_PROCESS,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { CONTEXT_BYTES, type Context, fileOf, Name, userOf } from './context.ts'
import { guestProgram } from './guest-program.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

interface ManagerOptions {
  readonly self: Pid
  readonly group: Pid
  readonly server: Pid
  /** Defaults for a guest that brings none. */
  readonly names: Pid
  readonly terminal: Pid
  readonly user: number
  /** Whether it answers a multicast query. */
  readonly willing: boolean
  readonly testNs: number
  readonly createNs: number
  readonly destroyNs: number
  readonly clears: boolean
  readonly programBytes: number
  readonly lineNs: number
}

interface Guest {
  readonly creator: Pid
  readonly user: string
  readonly context: Uint8Array
  begun: boolean
  /** The process waiting for its exit. */
  waits: Pid
}

class GuestTable {
  readonly guests = new Map<Pid, Guest>()
  /** Exit statuses. */
  readonly ended = new Map<Pid, Message>()
  hostDefaults: Context
  constructor({ names, terminal, user }: ManagerOptions) {
    this.hostDefaults = { names, terminal, user, input: 0 }
  }
}

export function* executionManager(options: ManagerOptions): Program {
  const { group, server, user } = options
  yield* JoinGroup(group)
  const table = new GuestTable(options)
  const input = message(Request.openFor, fileOf(user, Name.input), String(user))
  const opened = yield* Send(server, input)
  table.hostDefaults = { ...table.hostDefaults, input: opened.message?.value ?? 0 }
  const inbox = yield* Allocate(CONTEXT_BYTES)
  for (;;) {
    const received = yield* ReceiveWithSegment(inbox.start, CONTEXT_BYTES)
    yield* answer(options, table, received, inbox)
    yield* Show('guests', table.guests.size)
  }
}

function* answer(
  options: ManagerOptions,
  table: GuestTable,
  received: Received,
  inbox: Segment,
): Program {
  const { from, message: request } = received
  const about = (request.value >>> 0) as Pid
  if (request.code === Request.whoIsWilling) return yield* offer(options, table, from)
  if (request.code === Request.runThere) return yield* make(options, table, received, inbox)
  if (request.code === Request.awaitStart) return yield* start(table, received, inbox)
  if (request.code === Request.exited) return yield* end(options, table, from, request.value)
  if (request.code === Request.kill) return yield* kill(options, table, about, from)
  if (request.code === Request.waitForEnd) return yield* wait(table, about, from)
  yield* Reply(message(Result.refused), from)
}

/** Computing first makes the least loaded host reply first. */
function* offer({ willing, testNs }: ManagerOptions, table: GuestTable, from: Pid): Program {
  yield* Compute(testNs)
  if (willing && table.guests.size === 0) yield* Reply(message(Result.ok), from)
}

function* make(
  options: ManagerOptions,
  table: GuestTable,
  { from, message: { text } }: Received,
  inbox: Segment,
): Program {
  const context = inbox.bytes.slice()
  const { self: manager, server, programBytes: bytes, lineNs } = options
  const { hostDefaults } = table
  yield* computeInTurns(options.createNs)
  const create = () => guestProgram({ manager, server, bytes, hostDefaults, lineNs })
  const user = Number(text)
  const pid = yield* MakeEnvironment([{ name: 'report', program: 'report', user, create }])
  if (pid === NO_PROCESS) {
    yield* Reply(message(Result.refused), from)
    return
  }
  table.guests.set(pid, { creator: from, user: text, context, begun: false, waits: NO_PROCESS })
}

/** Passes the environment to a loaded program and tells its creator. */
function* start(
  table: GuestTable,
  { from, message: { grant } }: Received,
  inbox: Segment,
): Program {
  const guest = table.guests.get(from)
  if (!guest || !grant) {
    yield* Reply(message(Result.refused), from)
    return
  }
  inbox.bytes.set(guest.context)
  guest.begun = true
  const told = message(Result.ok, guest.creator, guest.user)
  yield* ReplyWithSegment(told, from, grant.start, inbox.start, CONTEXT_BYTES)
  yield* Reply(message(Result.ok, from), guest.creator)
}

function* wait(table: GuestTable, pid: Pid, from: Pid): Program {
  const guest = table.guests.get(pid)
  if (guest) guest.waits = from
  else yield* Reply(table.ended.get(pid) ?? message(Result.refused), from)
}

function* end(options: ManagerOptions, table: GuestTable, pid: Pid, why: number): Program {
  yield* computeInTurns(options.destroyNs)
  // A destroyed process needs no reply.
  if (options.clears) yield* ClearEnvironment(pid)
  else yield* Reply(message(Result.ok), pid)
  yield* tell(table, pid, message(Result.ok, why))
}

function* kill(options: ManagerOptions, table: GuestTable, pid: Pid, from: Pid): Program {
  if (table.guests.has(pid)) {
    yield* computeInTurns(options.destroyNs)
    yield* ClearEnvironment(pid)
  }
  yield* Reply(message(Result.ok), from)
  yield* tell(table, pid, message(Result.killed))
}

/** Reports the exit to the creator, which may still be waiting for the start. */
function* tell(table: GuestTable, pid: Pid, what: Message): Program {
  const guest = table.guests.get(pid)
  if (!guest) return
  table.guests.delete(pid)
  table.ended.set(pid, what)
  const who = guest.begun ? guest.waits : guest.creator
  if (who !== NO_PROCESS) yield* Reply(guest.begun ? what : message(Result.refused), who)
}

export const executionManagerProgram = defineProgram({
  name: 'execution-manager',
  wards: ['report'],
  args: {
    group: arg.process('the group of all program managers'),
    server: arg.process('the file server'),
    names: arg.processes('all name servers, in user order'),
    screens: arg.processes('all terminals'),
    testMicros: arg.number('CPU time to check the load, µs', 1000),
    createMs: arg.number('CPU time to create an environment, ms', 20),
    destroyMs: arg.number('CPU time to destroy it, ms', 20),
    afterwards: arg.oneOf(
      ['cleared', 'left'],
      'whether the environment is freed on exit',
      'cleared',
    ),
    kilobytes: arg.number('size of the program, KB', 100),
    lineMs: arg.number('processor time of one line, ms', 30),
  },
  create: (args, self) =>
    executionManager({
      self,
      group: args.group,
      server: args.server,
      names: beside(self, args.names)[0] ?? NO_PROCESS,
      terminal: beside(self, args.screens)[0] ?? NO_PROCESS,
      user: userOf(self, args.names),
      // The first user's workstation is in use.
      willing: userOf(self, args.names) > 1,
      testNs: Math.round(args.testMicros * 1000),
      createNs: fromMs(args.createMs),
      destroyNs: fromMs(args.destroyMs),
      clears: args.afterwards === 'cleared',
      programBytes: Math.round(args.kilobytes * 1024),
      lineNs: fromMs(args.lineMs),
    }),
})
