/** The parts of a replicated file: program definitions. */
import type {
  ArgumentSpec,
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
} from '../../../kernel/api.ts'
import { Delay, message, NO_PROCESS, Notice, Result, Send, Show } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { FILE, type Scheme } from './copies/copy.ts'
import { courier } from './copies/courier.ts'
import { type Reading, readFile } from './copies/reader.ts'
import { type ReplicaOptions, replica } from './copies/replica.ts'
import { type QuorumOptions, writer } from './copies/writer.ts'
import { Request } from './protocol.ts'

const ms = (args: Arguments, key: string) => Math.round(args.number(key) * 1e6)

const SCHEMES = ['lazy', 'available-copies', 'quorum'] as const
const SCHEME = {
  scheme: { type: 'word', words: SCHEMES, says: 'how the copies are kept consistent' },
} as const satisfies Record<string, ArgumentSpec>
const REPLICAS: ArgumentSpec = { type: 'processes', says: 'all servers of a copy, in order' }
const QUORUM_ARGS = {
  ...SCHEME,
  r: { type: 'number', default: 1, says: 'copies that must answer a read, with a quorum' },
  w: { type: 'number', default: 1, says: 'copies that must store a write, with a quorum' },
  whenShort: {
    type: 'word',
    default: 'refuses',
    words: ['refuses', 'goes-on'],
    says: 'what happens if too few replicas answer',
  },
} as const satisfies Record<string, ArgumentSpec>
const CATCH_UP = {
  catchUp: {
    type: 'word',
    default: 'on',
    words: ['on', 'off'],
    says: 'whether a restarted replica catches up before it serves',
  },
} as const satisfies Record<string, ArgumentSpec>

const schemeOf = (args: Arguments): Scheme =>
  SCHEMES.find((scheme) => scheme === args.word('scheme')) ?? 'quorum'
const quorumOptions = (args: Arguments): QuorumOptions => ({
  scheme: schemeOf(args),
  r: args.number('r'),
  w: args.number('w'),
  whenShort: args.word('whenShort') === 'goes-on' ? 'goes-on' : 'refuses',
})

function catchUpOf(args: Arguments): ReplicaOptions['catchUp'] {
  if (args.word('catchUp') === 'off') return 'never'
  return schemeOf(args) === 'quorum' ? 'where-it-forgot' : 'always'
}

export const copyServerProgram: ProgramDefinition = {
  name: 'copy-server',
  args: {
    ...SCHEME,
    ...CATCH_UP,
    replicas: REPLICAS,
    couriers: { type: 'processes', says: 'their couriers, in the same order' },
    accepts: {
      type: 'word',
      default: 'newer',
      words: ['newer', 'any'],
      says: 'whether it accepts only newer versions, or any',
    },
  },
  create: (args, self) =>
    replica({
      courier: args.processes('couriers')[args.processes('replicas').indexOf(self)] ?? NO_PROCESS,
      catchUp: catchUpOf(args),
      passesOn: schemeOf(args) === 'lazy',
      accepts: args.word('accepts') === 'any' ? 'any' : 'newer',
    }),
}

export const copyCourierProgram: ProgramDefinition = {
  name: 'copy-courier',
  args: {
    ...SCHEME,
    replicas: REPLICAS,
    couriers: { type: 'processes', says: 'all couriers, in the same order' },
    writer: { type: 'process', says: 'the process that numbers the versions' },
    lazyMs: { type: 'number', default: 150, says: 'delay before lazy propagation, ms' },
    againMs: { type: 'number', default: 300, says: 'interval between catch-up attempts, ms' },
    rounds: { type: 'number', default: 200, says: 'rounds before it is left to an operator' },
  },
  create: (args, self) => {
    const replicas = args.processes('replicas')
    const isLazy = schemeOf(args) === 'lazy'
    return courier({
      replica: replicas[args.processes('couriers').indexOf(self)] ?? NO_PROCESS,
      replicas,
      writer: args.process('writer'),
      lazyNs: ms(args, 'lazyMs'),
      againNs: ms(args, 'againMs'),
      roundsMax: isLazy ? 1 : args.number('rounds'),
      thenServes: isLazy,
    })
  },
}

export const copyWriterProgram: ProgramDefinition = {
  name: 'copy-writer',
  args: { ...QUORUM_ARGS, replicas: REPLICAS },
  create: (args) =>
    writer({ ...quorumOptions(args), replicas: args.processes('replicas'), fromTheLast: false }),
}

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
  for (let n = 0; n < workload.operations; n++) {
    if (n > 0) yield* Delay(workload.pauseNs)
    if (!isWrite(n, workload)) {
      const copy = yield* readFile(workload)
      yield* Show('reads', copy ? copy.content : 'nothing')
      continue
    }
    const content = `${workload.mark}${n + 1}`
    yield* Show('writes', content)
    const { message: reply } = yield* Send(workload.writer, message(Request.changeFile, 0, content))
    // Refused by the writer it is counted there; nobody but this client knows of a writer that is silent.
    if (!reply) yield* Notice(Kind.copyWriteRefused, FILE)
    if (reply?.code !== Result.ok) yield* Show('writes', 'refused')
  }
}

export const copyClientProgram: ProgramDefinition = {
  name: 'copy-client',
  args: {
    ...QUORUM_ARGS,
    replicas: REPLICAS,
    writer: { type: 'process', says: 'the process that orders the writes' },
    order: {
      type: 'word',
      default: 'first-to-last',
      words: ['first-to-last', 'last-to-first'],
      says: 'in which order it asks the servers',
    },
    writeBack: {
      type: 'word',
      default: 'off',
      words: ['off', 'on'],
      says: 'whether a quorum read stores its result at w replicas before it returns',
    },
    operations: { type: 'number', default: 10, says: 'reads and writes' },
    readPercent: { type: 'number', default: 80, says: 'percentage of reads' },
    shift: { type: 'number', default: 0, says: 'by how many operations they are shifted' },
    pauseMs: { type: 'number', default: 60, says: 'between two operations, ms' },
    mark: { type: 'word', default: 'a', says: 'prefix of the contents that it writes' },
  },
  create: (args) =>
    client({
      ...quorumOptions(args),
      replicas: args.processes('replicas'),
      fromTheLast: args.word('order') === 'last-to-first',
      writer: args.process('writer'),
      writesBack: args.word('writeBack') === 'on',
      operations: args.number('operations'),
      readPercent: args.number('readPercent'),
      shift: args.number('shift'),
      pauseNs: ms(args, 'pauseMs'),
      mark: args.word('mark'),
    }),
}
