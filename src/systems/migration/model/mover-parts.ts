/** Program definitions for migration. */
import type { Arguments, Pid, ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { arg, defineProgram, fromMs, NO_PROCESS } from '../../../simulation/kernel/api.ts'
import { beside } from '../../execution/model/machine-owner.ts'
import { IN_DOUBT, taker } from './hand-over.ts'
import {
  forwarder,
  type Moving,
  mover,
  oldServer,
  returningOwner,
  room,
  steadyClient,
} from './mover.ts'
import { userCalls, userMigrations } from './user-calls.ts'

/** The workload must outlast the migration. */
const MS_PER_KB = 6
const lasting = (args: { readonly workMs: number; readonly kilobytes: number }) =>
  Math.round((args.workMs + MS_PER_KB * args.kilobytes) * 1e6)

const kilobytes = arg.number('address space of the program, KB', 1024)

const MOVING_ARGS = {
  taker: arg.process('the destination’s migration server'),
  room: arg.process('the destination’s memory allocator'),
  kilobytes,
  method: arg.oneOf(['pre-copy', 'freeze-and-copy'], 'pre-copy or stop-and-copy'),
  roundsMax: arg.number('rounds before it is frozen', 3),
  pauseMs: arg.number('pause after 8 KB, while it runs, ms', 10),
  rest: arg.oneOf(['copied', 'left'], 'whether the final dirty pages are copied', 'copied'),
  oldCopy: arg.oneOf(['deleted', 'kept'], 'whether the source copy is deleted', 'deleted'),
  inDoubt: arg.oneOf(IN_DOUBT, 'policy when the handover times out', 'asks'),
  resumesIfGone: arg.flag(
    'for mutation tests: whether “no such process” counts as NOT TAKEN',
    'off',
  ),
  answers: arg.oneOf(['move', 'stay'], 'whether the duplicate filter migrates', 'move'),
  stateMs: arg.number('processor time for the kernel’s state, ms', 14),
  eachMs: arg.number('CPU time per process and address space, ms', 9),
  returns: arg.flag(
    'whether programs can migrate back, so that it gives up on a missing grant',
    'off',
  ),
}

const movingOf = (args: Arguments<typeof MOVING_ARGS>, self: Pid): Moving => ({
  ...args,
  pauseNs: fromMs(args.pauseMs),
  rest: args.rest === 'copied',
  answers: args.answers === 'move',
  stateNs: fromMs(args.stateMs),
  eachNs: fromMs(args.eachMs),
  impatient: args.returns ? self : undefined,
})

const moverProgram = defineProgram({
  name: 'mover',
  guests: ['counter', 'worker'],
  args: {
    ...MOVING_ARGS,
    workingSetKB: arg.number('working set, KB', 64),
    dirtyKBps: arg.number('dirty rate, KB/s', 50),
    workMs: arg.number('running time, ms, plus 6 ms per KB', 2000),
    leansOn: arg.processes('an optional server that the program depends on'),
  },
  create: (args, self) =>
    mover(movingOf(args, self), {
      ...args,
      untilNs: lasting(args),
      leansOn: args.leansOn[0] ?? NO_PROCESS,
    }),
  operations: (args, self) =>
    userMigrations(
      args.namesOf(args.taker)[0] ?? '',
      self,
      beside(self, args.running('forwarder'))[0],
    ),
})

const forwarderProgram = defineProgram({
  name: 'forwarder',
  args: MOVING_ARGS,
  create: (args, self) => forwarder(movingOf(args, self)),
  operations(args, self) {
    const operations = userMigrations(args.namesOf(args.taker)[0] ?? '', undefined, self)
    // A mover on the same machine offers the operation for both.
    const hasMover = beside(self, args.running('mover')).length > 0
    return hasMover ? { ...operations, offers: [] } : operations
  },
})

const roomProgram = defineProgram({
  name: 'room',
  args: { createMs: arg.number('CPU time to allocate memory, ms', 20) },
  create: (args) => room(fromMs(args.createMs)),
})

const takerProgram = defineProgram({
  name: 'taker',
  args: {
    rooms: arg.processes('the allocators of all hosts'),
    kilobytes,
    announce: arg.flag('whether the new location is broadcast', 'on'),
  },
  create: (args, self) =>
    taker({
      room: beside(self, args.rooms)[0] as Pid,
      kilobytes: args.kilobytes,
      announces: args.announce,
    }),
})

const steadyClientProgram = defineProgram({
  name: 'steady-client',
  args: {
    home: arg.process('the mover, which supplies the program’s pid'),
    kilobytes,
    workMs: arg.number('running time, ms, plus 6 ms per KB', 2000),
    everyMs: arg.number('pause between requests, ms', 50),
    byHand: arg.BY_HAND,
  },
  create: (args) => steadyClient(args.home, args.byHand ? 0 : lasting(args), fromMs(args.everyMs)),
  operations: (args) => userCalls(args.home, args.byHand),
})

const returningOwnerProgram = defineProgram({
  name: 'returning-owner',
  args: {
    home: arg.process('the mover'),
    afterMs: arg.number('when the owner comes back, ms', 300),
    byHand: arg.BY_HAND,
  },
  create: (args) => returningOwner(args.home, fromMs(args.afterMs), args.byHand),
})

const oldServerProgram = defineProgram({
  name: 'old-server',
  args: {},
  create: () => oldServer(),
})

export const MOVER_PROGRAMS: readonly ProgramDefinition[] = [
  moverProgram,
  forwarderProgram,
  roomProgram,
  takerProgram,
  steadyClientProgram,
  returningOwnerProgram,
  oldServerProgram,
]
