/** The parts of a replicated file: program definitions. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  FAN_OUT,
  fromMs,
  IfLost,
  NO_PROCESS,
  Show,
} from '../../../simulation/kernel/api.ts'
import { copyOperations } from './copies/by-hand.ts'
import { courier } from './copies/courier.ts'
import { type Reading, readFile } from './copies/reader.ts'
import { type ReplicaOptions, replica } from './copies/replica.ts'
import { type QuorumOptions, type VersionNumbers, writeFile, writer } from './copies/writer.ts'

const SCHEMES = ['lazy', 'available-copies', 'quorum'] as const
const SCHEME = {
  scheme: arg.oneOf(SCHEMES, 'how the copies are kept consistent'),
}
const REPLICAS = arg.processes('all servers of a copy, in order')
const WRITERS = arg.processes('all writers, in order, if there are several', '')
const QUORUM_ARGS = {
  ...SCHEME,
  r: arg.number('copies that must answer a read, with a quorum', 1),
  w: arg.number('copies that must store a write, with a quorum', 1),
  fanOut: FAN_OUT,
  whenShort: arg.oneOf(
    ['refuses', 'goes-on'],
    'what happens if too few replicas answer',
    'refuses',
  ),
}
const CATCH_UP = {
  catchUp: arg.flag('whether a restarted replica catches up before it serves', 'on'),
}

const quorumOptions = (args: Arguments<typeof QUORUM_ARGS>): QuorumOptions => ({
  scheme: args.scheme,
  r: args.r,
  w: args.w,
  whenShort: args.whenShort,
})

function catchUpOf(args: Arguments<typeof SERVER_ARGS>): ReplicaOptions['catchUp'] {
  if (!args.catchUp) return 'never'
  return args.scheme === 'quorum' ? 'where-it-forgot' : 'always'
}

const SERVER_ARGS = {
  ...SCHEME,
  ...CATCH_UP,
  replicas: REPLICAS,
  couriers: arg.processes('their couriers, in the same order'),
  accepts: arg.oneOf(['newer', 'any'], 'whether it accepts only newer versions, or any', 'newer'),
}

export const copyServerProgram = defineProgram({
  name: 'copy-server',
  args: SERVER_ARGS,
  create: (args, self) =>
    replica({
      courier: args.couriers[args.replicas.indexOf(self)] ?? NO_PROCESS,
      catchUp: catchUpOf(args),
      passesOn: args.scheme === 'lazy',
      accepts: args.accepts,
    }),
})

export const copyCourierProgram = defineProgram({
  name: 'copy-courier',
  args: {
    ...SCHEME,
    replicas: REPLICAS,
    couriers: arg.processes('all couriers, in the same order'),
    writer: arg.process('the process that numbers the versions'),
    writers: WRITERS,
    lazyMs: arg.number('delay before lazy propagation, ms', 150),
    againMs: arg.number('interval between catch-up attempts, ms', 300),
    rounds: arg.number('rounds before it is left to an operator', 200),
  },
  create: (args, self) => {
    const replicas = args.replicas
    const isLazy = args.scheme === 'lazy'
    return courier({
      replica: replicas[args.couriers.indexOf(self)] ?? NO_PROCESS,
      replicas,
      writers: args.writers.length > 0 ? args.writers : [args.writer],
      lazyNs: fromMs(args.lazyMs),
      againNs: fromMs(args.againMs),
      roundsMax: isLazy ? 1 : args.rounds,
      thenServes: isLazy,
    })
  },
})

/** A process has the same arguments after each reboot of one run, so they identify its stable storage. */
const SAVED = new WeakMap<object, VersionNumbers>()

function savedBy(args: object): VersionNumbers {
  const saved = SAVED.get(args) ?? { given: 0, committed: 0 }
  SAVED.set(args, saved)
  return saved
}

export const copyWriterProgram = defineProgram({
  name: 'copy-writer',
  args: { ...QUORUM_ARGS, replicas: REPLICAS, writers: WRITERS },
  create: (args, self) =>
    writer(
      {
        ...quorumOptions(args),
        replicas: args.replicas,
        fanOut: args.fanOut,
        fromTheLast: false,
        writers: Math.max(1, args.writers.length),
        place: Math.max(0, args.writers.indexOf(self)),
      },
      savedBy(args),
    ),
})

interface Workload extends Reading {
  readonly writer: Pid
  readonly operations: number
  readonly readPercent: number
  /** By how many operations its reads and writes are shifted, so that two clients do not do the same. */
  readonly shift: number
  readonly pauseNs: number
  readonly mark: string
}

/** Writes are spread evenly over the operations. */
const isWrite = (n: number, { readPercent, shift }: Workload) =>
  ((n + shift) * (100 - readPercent)) % 100 < 100 - readPercent

function* client(workload: Workload): Program {
  yield* IfLost(() => ['stops reading and writing', 'the crash ends its program'])
  for (let n = 0; n < workload.operations; n++) {
    if (n > 0) yield* Delay(workload.pauseNs)
    if (!isWrite(n, workload)) {
      const copy = yield* readFile(workload)
      yield* Show('reads', copy ? copy.content : 'nothing')
      continue
    }
    const content = `${workload.mark}${n + 1}`
    yield* Show('writes', content)
    if ((yield* writeFile(workload.writer, content)) !== 'committed')
      yield* Show('writes', 'refused')
  }
}

const CLIENT_ARGS = {
  ...QUORUM_ARGS,
  replicas: REPLICAS,
  writer: arg.process('the process that orders the writes'),
  order: arg.oneOf(
    ['first-to-last', 'last-to-first'],
    'in which order it asks the servers',
    'first-to-last',
  ),
  writeBack: arg.flag(
    'whether a quorum read stores its result at w replicas before it returns',
    'off',
  ),
  operations: arg.number('reads and writes', 10),
  readPercent: arg.number('percentage of reads', 80),
  shift: arg.number('by how many operations they are shifted', 0),
  pauseMs: arg.number('between two operations, ms', 60),
  mark: arg.text('prefix of the contents that it writes', 'a'),
  byHand: arg.BY_HAND,
  replicaPrefix: arg.text('what stands before a replica’s number in a user’s call', 'S'),
}

const workloadOf = (args: Arguments<typeof CLIENT_ARGS>, self: Pid): Workload => ({
  ...quorumOptions(args),
  replicas: args.replicas,
  fanOut: args.fanOut,
  fromTheLast: args.order === 'last-to-first',
  writer: args.writer,
  writesBack: args.writeBack,
  operations: args.byHand ? 0 : args.operations,
  readPercent: args.readPercent,
  shift: args.shift,
  pauseNs: fromMs(args.pauseMs),
  mark: args.mark,
  client: self,
})

export const copyClientProgram = defineProgram({
  name: 'copy-client',
  args: CLIENT_ARGS,
  create: (args, self) => client(workloadOf(args, self)),
  operations: (args, self) =>
    copyOperations({ ...workloadOf(args, self), prefix: args.replicaPrefix }),
})
