/** Program definitions for migration. */
import type { Arguments, Pid, ProgramDefinition } from '../../../kernel/api.ts'
import { NO_PROCESS } from '../../../kernel/api.ts'
import { beside } from '../../execution/model/machine-owner.ts'
import { IN_DOUBT, taker } from './hand-over.ts'
import { mover, oldServer, returningOwner, room, steadyClient } from './mover.ts'

/** The workload must outlast the migration. */
const MS_PER_KB = 6
const lasting = (args: Arguments) =>
  Math.round((args.number('workMs') + MS_PER_KB * args.number('kilobytes')) * 1e6)

const kilobytes = {
  type: 'number',
  default: 1024,
  says: 'address space of the program, KB',
} as const

const moverProgram: ProgramDefinition = {
  name: 'mover',
  guests: ['counter', 'worker'],
  args: {
    taker: { type: 'process', says: 'the destination’s migration server' },
    room: { type: 'process', says: 'the destination’s memory allocator' },
    kilobytes,
    workingSetKB: { type: 'number', default: 64, says: 'working set, KB' },
    dirtyKBps: { type: 'number', default: 50, says: 'dirty rate, KB/s' },
    workMs: { type: 'number', default: 2000, says: 'running time, ms, plus 6 ms per KB' },
    method: {
      type: 'word',
      words: ['pre-copy', 'freeze-and-copy'],
      says: 'pre-copy or stop-and-copy',
    },
    roundsMax: { type: 'number', default: 3, says: 'rounds before it is frozen' },
    pauseMs: { type: 'number', default: 10, says: 'pause after 8 KB, while it runs, ms' },
    rest: {
      type: 'word',
      default: 'copied',
      words: ['copied', 'left'],
      says: 'whether the final dirty pages are copied',
    },
    oldCopy: {
      type: 'word',
      default: 'deleted',
      words: ['deleted', 'kept'],
      says: 'whether the source copy is deleted',
    },
    inDoubt: {
      type: 'word',
      default: 'asks',
      words: IN_DOUBT,
      says: 'policy when the handover times out',
    },
    answers: {
      type: 'word',
      default: 'move',
      words: ['move', 'stay'],
      says: 'whether the duplicate filter migrates',
    },
    leansOn: { type: 'processes', says: 'an optional server that the program depends on' },
    stateMs: { type: 'number', default: 14, says: 'processor time for the kernel’s state, ms' },
    eachMs: { type: 'number', default: 9, says: 'CPU time per process and address space, ms' },
  },
  create: (args) =>
    mover(
      {
        taker: args.process('taker'),
        room: args.process('room'),
        kilobytes: args.number('kilobytes'),
        method: args.word('method'),
        roundsMax: args.number('roundsMax'),
        pauseNs: Math.round(args.number('pauseMs') * 1e6),
        rest: args.word('rest') === 'copied',
        oldCopy: args.word('oldCopy'),
        inDoubt: args.word('inDoubt'),
        answers: args.word('answers') === 'move',
        stateNs: Math.round(args.number('stateMs') * 1e6),
        eachNs: Math.round(args.number('eachMs') * 1e6),
      },
      {
        kilobytes: args.number('kilobytes'),
        workingSetKB: args.number('workingSetKB'),
        dirtyKBps: args.number('dirtyKBps'),
        untilNs: lasting(args),
        leansOn: args.processes('leansOn')[0] ?? NO_PROCESS,
      },
    ),
}

const roomProgram: ProgramDefinition = {
  name: 'room',
  args: { createMs: { type: 'number', default: 20, says: 'CPU time to allocate memory, ms' } },
  create: (args) => room(Math.round(args.number('createMs') * 1e6)),
}

const takerProgram: ProgramDefinition = {
  name: 'taker',
  args: {
    rooms: { type: 'processes', says: 'the allocators of all hosts' },
    kilobytes,
    announce: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'whether the new location is broadcast',
    },
  },
  create: (args, self) =>
    taker(
      beside(self, args.processes('rooms'))[0] as Pid,
      args.number('kilobytes'),
      args.word('announce') === 'on',
    ),
}

const steadyClientProgram: ProgramDefinition = {
  name: 'steady-client',
  args: {
    home: { type: 'process', says: 'the mover, which supplies the program’s pid' },
    kilobytes,
    workMs: { type: 'number', default: 2000, says: 'running time, ms, plus 6 ms per KB' },
    everyMs: { type: 'number', default: 50, says: 'pause between requests, ms' },
  },
  create: (args) =>
    steadyClient(args.process('home'), lasting(args), Math.round(args.number('everyMs') * 1e6)),
}

const returningOwnerProgram: ProgramDefinition = {
  name: 'returning-owner',
  args: {
    home: { type: 'process', says: 'the mover' },
    afterMs: { type: 'number', default: 300, says: 'when the owner comes back, ms' },
  },
  create: (args) => returningOwner(args.process('home'), Math.round(args.number('afterMs') * 1e6)),
}

const oldServerProgram: ProgramDefinition = {
  name: 'old-server',
  args: {},
  create: () => oldServer(),
}

export const MOVER_PROGRAMS: readonly ProgramDefinition[] = [
  moverProgram,
  roomProgram,
  takerProgram,
  steadyClientProgram,
  returningOwnerProgram,
  oldServerProgram,
]
