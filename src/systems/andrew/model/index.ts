import type {
  Arguments,
  Operations,
  Pid,
  Program,
  ProgramDefinition,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  BadInput,
  defineProgram,
  FAN_OUT,
  fromMs,
  Note,
  Random,
  sleepUntil,
} from '../../../simulation/kernel/api.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { afs1Client } from './afs1-client.ts'
import { Afs2Client } from './afs2-client.ts'
import { readFile, recordCall, writeFile } from './application.ts'
import { benchmark, sourceTree } from './benchmark.ts'
import { Connection, type DirectoryClient } from './connection.ts'
import { generateContents } from './contents.ts'
import { DiskCache } from './disk-cache.ts'
import { NfsClient } from './nfs-client.ts'
import { volumeServer } from './server.ts'
import { userFile } from './user-file.ts'

const MEMORY_BYTES = 128 * 1024

const SHARED = {
  group: arg.process('the group of the server’s clients'),
  design: arg.oneOf(['afs-1', 'afs-2', 'nfs'], 'the protocol'),
  callbackSeconds: arg.number('lifetime of a callback, the same on server and clients'),
}
const CLIENT = { ...SHARED, server: arg.process('the file server'), byHand: arg.BY_HAND }
const FILES = arg.number('source files of the benchmark, up to 70', 0)

function bounded(value: number, key: string, max: number): number {
  if (value > max) throw new BadInput(`“${key}” must be at most ${max}.`)
  return Math.floor(value)
}

function* mount(args: Arguments<typeof CLIENT>): Step<DirectoryClient> {
  const server = new Connection(args.server, yield* Allocate(64 * 1024))
  if (args.design === 'nfs') return new NfsClient(server, MEMORY_BYTES)
  const cache = new DiskCache(MEMORY_BYTES)
  if (args.design === 'afs-1') return afs1Client(server, cache)
  return yield* new Afs2Client(server, cache, args.callbackSeconds * 1e9).start(args.group)
}

const operations = (args: Arguments<typeof CLIENT>): Operations =>
  userFile(() => mount(args), args.design !== 'nfs')

const server = defineProgram({
  name: 'volume-server',
  args: {
    ...SHARED,
    files: FILES,
    homes: arg.number('home directories to create, up to 64', 0),
    cacheMB: arg.number('block cache, MB', 1),
    callMs: arg.number('processor time per call, ms', 0),
    perClientMs: arg.number('more for each active client, ms', 0),
    speedup: arg.number('divides both times; at least 1', 1),
    fanOut: FAN_OUT,
    omit: arg.oneOf(
      ['nothing', 'break', 'retry', 'store-reply', 'late-break', 'last-byte', 'transfer'],
      'for mutation tests: a step to leave out',
      'nothing',
    ),
  },
  create(args) {
    const homes = bounded(args.homes, 'homes', 64)
    const ns = 1e6 / Math.max(1, args.speedup)
    return volumeServer({
      group: args.group,
      threads: args.design === 'afs-1' ? homes + 2 : 5,
      cacheBytes: args.cacheMB * 1024 * 1024,
      callbackNs: args.design === 'afs-2' ? args.callbackSeconds * 1e9 : 0,
      callNs: args.callMs * ns,
      perClientNs: args.perClientMs * ns,
      initial: sourceTree(bounded(args.files, 'files', 70), homes),
      fanOut: args.fanOut,
      omit: args.omit,
    })
  },
})

function* share(args: Arguments<typeof SHARER_ARGS>, times: readonly number[], self: Pid): Program {
  if (args.byHand) return
  const client = yield* mount(args)
  for (const [i, seconds] of times.entries()) {
    yield* sleepUntil(seconds * 1e9)
    if (args.does === 'read') yield* recordCall('/notes', readFile(client, '/notes'))
    else yield* recordCall('/notes', writeFile(client, '/notes', generateContents(self + i, 6000)))
  }
}

const SHARER_ARGS = {
  ...CLIENT,
  does: arg.oneOf(['read', 'write'], 'what it does with the shared file'),
  at: arg.list('a list of times, s'),
}

const sharer = defineProgram({
  name: 'file-sharer',
  args: SHARER_ARGS,
  create(args, self) {
    const times = args.at.map(Number)
    if (!times.every((time) => time <= 1e6))
      throw new BadInput('“at” of a file-sharer must list times of at most 1,000,000 seconds.')
    return share(args, times, self)
  },
  operations,
})

function* runBenchmark(
  args: Arguments<typeof BENCHMARK_ARGS>,
  files: number,
  place: number,
): Program {
  if (args.byHand) return
  const offset = args.commonStart ? 0 : yield* Random(1 + 4 * files)
  const failure = yield* attempt(
    benchmark(yield* mount(args), {
      home: `/w${place + 1}`,
      files,
      isWarm: args.cache === 'warm',
      startSeconds: args.startSeconds + offset,
      callNs: fromMs(args.callMs),
    }),
  )
  if (failure instanceof FileError) yield* Note(`The benchmark failed: ${failure.message}`)
}

const BENCHMARK_ARGS = {
  ...CLIENT,
  files: FILES,
  clients: arg.processes('all benchmark processes; each has a home directory'),
  cache: arg.oneOf(['cold', 'warm'], 'whether the sources are read beforehand', 'cold'),
  commonStart: arg.flag('whether all start together', 'on'),
  startSeconds: arg.number('start of the first phase, s', 0),
  callMs: arg.number('processor time per file call, ms', 0),
}

const loadUnit = defineProgram({
  name: 'andrew-benchmark',
  args: BENCHMARK_ARGS,
  create: (args, self) =>
    runBenchmark(args, bounded(args.files, 'files', 70), args.clients.indexOf(self)),
  operations,
})

export const programs: readonly ProgramDefinition[] = [server, sharer, loadUnit]
