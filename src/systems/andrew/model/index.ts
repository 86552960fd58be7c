import type { Arguments, Pid, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import { Allocate, BadInput, Note, Random } from '../../../kernel/api.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { afs1Client } from './afs1-client.ts'
import { Afs2Client } from './afs2-client.ts'
import { readFile, recorded, sleepUntil, writeFile } from './application.ts'
import { benchmark, sourceTree } from './benchmark.ts'
import { Connection, type DirectoryClient } from './connection.ts'
import { generated } from './contents.ts'
import { DiskCache } from './disk-cache.ts'
import { NfsClient } from './nfs-client.ts'
import { volumeServer } from './server.ts'

const MEMORY_BYTES = 128 * 1024

const SHARED = {
  group: { type: 'process', says: 'the group of the server’s clients' },
  design: { type: 'word', words: ['afs-1', 'afs-2', 'nfs'], says: 'the protocol' },
  callbackSeconds: {
    type: 'number',
    says: 'lifetime of a callback, the same on server and clients',
  },
} as const
const CLIENT = { ...SHARED, server: { type: 'process', says: 'the file server' } } as const
const FILES = {
  type: 'number',
  default: 0,
  says: 'source files of the benchmark, up to 70',
} as const

function bounded(args: Arguments, key: string, max: number): number {
  if (args.number(key) > max) throw new BadInput(`“${key}” must be at most ${max}.`)
  return Math.floor(args.number(key))
}

function* mount(args: Arguments): Step<DirectoryClient> {
  const server = new Connection(args.process('server'), yield* Allocate(64 * 1024))
  if (args.word('design') === 'nfs') return new NfsClient(server, MEMORY_BYTES)
  const cache = new DiskCache(MEMORY_BYTES)
  if (args.word('design') === 'afs-1') return afs1Client(server, cache)
  return yield* new Afs2Client(server, cache, args.number('callbackSeconds') * 1e9).start(
    args.process('group'),
  )
}

const server: ProgramDefinition = {
  name: 'volume-server',
  args: {
    ...SHARED,
    files: FILES,
    homes: { type: 'number', default: 0, says: 'home directories to create, up to 64' },
    cacheMB: { type: 'number', default: 1, says: 'block cache, MB' },
    callMs: { type: 'number', default: 0, says: 'processor time per call, ms' },
    perClientMs: { type: 'number', default: 0, says: 'more for each active client, ms' },
    speedup: { type: 'number', default: 1, says: 'divides both times; at least 1' },
    omit: {
      type: 'word',
      default: 'nothing',
      words: ['nothing', 'break', 'retry', 'store-reply', 'last-byte', 'transfer'],
      says: 'for mutation tests: a step to leave out',
    },
  },
  create(args) {
    const homes = bounded(args, 'homes', 64)
    const ns = 1e6 / Math.max(1, args.number('speedup'))
    return volumeServer({
      group: args.process('group'),
      threads: args.word('design') === 'afs-1' ? homes + 2 : 5,
      cacheBytes: args.number('cacheMB') * 1024 * 1024,
      callbackNs: args.word('design') === 'afs-2' ? args.number('callbackSeconds') * 1e9 : 0,
      callNs: args.number('callMs') * ns,
      perClientNs: args.number('perClientMs') * ns,
      initial: sourceTree(bounded(args, 'files', 70), homes),
      omit: args.word('omit'),
    })
  },
}

function* share(args: Arguments, times: readonly number[], self: Pid): Program {
  const client = yield* mount(args)
  for (const [i, seconds] of times.entries()) {
    yield* sleepUntil(seconds)
    if (args.word('does') === 'read') yield* recorded('/notes', readFile(client, '/notes'))
    else yield* recorded('/notes', writeFile(client, '/notes', generated(self + i, 6000)))
  }
}

const sharer: ProgramDefinition = {
  name: 'file-sharer',
  args: {
    ...CLIENT,
    does: { type: 'word', words: ['read', 'write'], says: 'what it does with the shared file' },
    at: { type: 'operations', says: 'a list of times, s' },
  },
  create(args, self) {
    const times = args.operations('at').map(Number)
    if (!times.every((time) => time <= 1e6))
      throw new BadInput('“at” of a file-sharer must list times of at most 1,000,000 seconds.')
    return share(args, times, self)
  },
}

function* runBenchmark(args: Arguments, files: number, place: number): Program {
  const offset = args.word('commonStart') === 'on' ? 0 : yield* Random(1 + 4 * files)
  const failure = yield* attempt(
    benchmark(yield* mount(args), {
      home: `/w${place + 1}`,
      files,
      isWarm: args.word('cache') === 'warm',
      startSeconds: args.number('startSeconds') + offset,
      callNs: Math.round(args.number('callMs') * 1e6),
    }),
  )
  if (failure instanceof FileError) yield* Note(`The benchmark failed: ${failure.message}`)
}

const loadUnit: ProgramDefinition = {
  name: 'andrew-benchmark',
  args: {
    ...CLIENT,
    files: FILES,
    clients: { type: 'processes', says: 'all benchmark processes; each has a home directory' },
    cache: {
      type: 'word',
      default: 'cold',
      words: ['cold', 'warm'],
      says: 'whether the sources are read beforehand',
    },
    commonStart: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'whether all start together',
    },
    startSeconds: { type: 'number', default: 0, says: 'start of the first phase, s' },
    callMs: { type: 'number', default: 0, says: 'processor time per file call, ms' },
  },
  create: (args, self) =>
    runBenchmark(args, bounded(args, 'files', 70), args.processes('clients').indexOf(self)),
}

export const programs: readonly ProgramDefinition[] = [server, sharer, loadUnit]
