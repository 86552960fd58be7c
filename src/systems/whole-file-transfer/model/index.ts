/** The same reads and the same edit on each service. */

import type { Arguments, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import { Allocate, BadInput, contentHash, Delay, Emit, GetTime, Note } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { Afs2Client } from '../../andrew/model/afs2-client.ts'
import { recorded, sleepUntil } from '../../andrew/model/application.ts'
import { Connection } from '../../andrew/model/connection.ts'
import { generated } from '../../andrew/model/contents.ts'
import { DiskCache } from '../../andrew/model/disk-cache.ts'
import { NfsClient } from '../../andrew/model/nfs-client.ts'
import {
  type FileClient,
  FileError,
  type OpenFile,
  readWhole,
  writeWhole,
} from '../../files/model/file-client.ts'
import { FOUND_STATES, SERVICES } from '../records.ts'
import { BULLET_KB_MAX, bulletClient } from './bullet-client.ts'

/** Seconds; far enough apart for the largest file. */
const SCHEDULE = { read: 60, edit: 200, close: 240, inspect: 300 }
const MIXED_KB = [12, 1, 2, 3, 5, 8, 21, 44]
const EDITED = '/f1'

interface Sample {
  readonly files: FileClient
  readonly path: string
  readonly label: string
  readonly bytes: Uint8Array
  readonly readBytes: number
}

function* samplesOf(args: Arguments, caches: boolean): Step<Sample[]> {
  const sizes = (args.word('sizes') === 'mixed' ? MIXED_KB : [args.number('fileKB')]).map((kb) =>
    Math.round(kb * 1024),
  )
  const buffer = yield* Allocate(Math.max(...sizes))
  const whole = new Connection(args.process('wholeFile'), buffer)
  const clients = {
    pages: new NfsClient(new Connection(args.process('pages'), buffer), 0),
    'whole-file': caches
      ? yield* new Afs2Client(whole, new DiskCache(2 << 20), 3600e9).start(args.process('group'))
      : new NfsClient(whole, 0),
    immutable: bulletClient(args.process('immutable'), buffer),
  }
  return SERVICES.filter((service) => ['all', service].includes(args.word('service'))).flatMap(
    (service) =>
      sizes.map((size, i) => ({
        files: clients[service],
        path: `/f${i + 1}`,
        label: `${service}:/f${i + 1}`,
        bytes: generated(i, size),
        readBytes: Math.ceil((size * args.number('readPercent')) / 100),
      })),
  )
}

const rewritten = ({ bytes }: Sample): Uint8Array => generated(-1, bytes.length)

function* read({ files, path, label, readBytes }: Sample, round: number): Step {
  yield* Emit(Kind.sampleOpening, null, round, label)
  const file = yield* files.open(path, 'read')
  yield* Emit(Kind.sampleOpened, null, file.size, label)
  const bytes = yield* file.read(0, readBytes)
  yield* file.close()
  yield* Emit(Kind.sampleRead, null, contentHash(bytes), label)
}

function* beginEdit(sample: Sample): Step<OpenFile> {
  const file = yield* sample.files.open(sample.path, 'update')
  yield* file.write(0, rewritten(sample).subarray(0, sample.bytes.length >> 1))
  yield* Emit(Kind.sampleEdited, null, 0, sample.label)
  return file
}

function* finishEdit(sample: Sample, file: OpenFile): Step {
  const half = sample.bytes.length >> 1
  yield* file.write(half, rewritten(sample).subarray(half))
  yield* file.close()
  yield* Emit(Kind.sampleEdited, null, 1, sample.label)
}

function* client(args: Arguments): Program {
  const samples = yield* samplesOf(args, args.word('cache') === 'on')
  yield* sleepUntil(SCHEDULE.read)
  for (let round = 1; round <= args.number('opens'); round++)
    for (const sample of samples) {
      yield* recorded(sample.label, read(sample, round))
      yield* Delay(10e6)
    }
  yield* sleepUntil(SCHEDULE.edit)
  const open = new Map<Sample, OpenFile | FileError>()
  for (const sample of samples)
    if (sample.path === EDITED) open.set(sample, yield* recorded(sample.label, beginEdit(sample)))
  yield* sleepUntil(SCHEDULE.close)
  for (const [sample, file] of open)
    if (!(file instanceof FileError)) yield* recorded(sample.label, finishEdit(sample, file))
}

function* owner(args: Arguments): Program {
  const installed: Sample[] = []
  for (const sample of yield* samplesOf(args, false)) {
    const { files, path, label, bytes, readBytes } = sample
    const failure = yield* recorded(label, writeWhole(files, path, bytes))
    if (failure instanceof FileError) yield* Note(`Cannot install ${label}: ${failure.message}`)
    else if ((yield* GetTime()) > SCHEDULE.read * 1e9)
      return yield* Note('The files were not installed in time.')
    else {
      yield* Emit(Kind.sampleInstalled, null, contentHash(bytes.subarray(0, readBytes)), label)
      if (path === EDITED) installed.push(sample)
    }
  }
  yield* sleepUntil(SCHEDULE.inspect)
  for (const sample of installed) {
    const found = yield* recorded(sample.label, readWhole(sample.files, sample.path))
    if (found instanceof FileError) continue
    const hash = contentHash(found)
    const state =
      hash === contentHash(sample.bytes)
        ? 'old'
        : hash === contentHash(rewritten(sample))
          ? 'new'
          : 'mixed'
    yield* Emit(Kind.sampleFound, null, FOUND_STATES.indexOf(state), sample.label)
  }
}

const ARGS: ProgramDefinition['args'] = {
  pages: { type: 'process', says: 'the page server' },
  wholeFile: { type: 'process', says: 'the whole-file server' },
  immutable: { type: 'process', says: 'the Bullet server' },
  group: { type: 'process', says: 'the group of the whole-file server’s clients' },
  service: {
    type: 'word',
    default: 'all',
    words: ['all', ...SERVICES],
    says: 'the services to use',
  },
  sizes: {
    type: 'word',
    default: 'fixed',
    words: ['fixed', 'mixed'],
    says: 'one file, or eight with a mean of 12 KB',
  },
  fileKB: { type: 'number', default: 12, says: 'size of the one file, KB' },
  readPercent: { type: 'number', default: 100, says: 'share of each file that is read' },
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'sample-owner',
    args: ARGS,
    create(args) {
      const isTooLarge = args.word('sizes') === 'fixed' && args.number('fileKB') > BULLET_KB_MAX
      if (isTooLarge && args.word('service') === 'immutable')
        throw new BadInput(
          `The Bullet model holds files of up to ${BULLET_KB_MAX} KB. Choose a smaller file or another service.`,
        )
      return owner(args)
    },
  },
  {
    name: 'sample-client',
    args: {
      ...ARGS,
      opens: { type: 'number', default: 1, says: 'times that each file is read' },
      cache: {
        type: 'word',
        default: 'on',
        words: ['on', 'off'],
        says: 'whether the whole-file service is used through its cache',
      },
    },
    create: client,
  },
]
