/** The same reads and the same edit on each service. */

import type { Arguments, Program, ProgramDefinition, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  BadInput,
  contentHash,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  Note,
  sleepUntil,
} from '../../../simulation/kernel/api.ts'
import { Afs2Client } from '../../andrew/model/afs2-client.ts'
import { recordCall } from '../../andrew/model/application.ts'
import { Connection } from '../../andrew/model/connection.ts'
import { generateContents } from '../../andrew/model/contents.ts'
import { DiskCache } from '../../andrew/model/disk-cache.ts'
import { NfsClient } from '../../andrew/model/nfs-client.ts'
import {
  type FileClient,
  FileError,
  type OpenFile,
  readWhole,
  writeWhole,
} from '../../files/model/file-client.ts'
import { SERVICES } from '../records.ts'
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

function* samplesOf(args: Arguments<typeof ARGS>, caches: boolean): Step<Sample[]> {
  const sizes = (args.sizes === 'mixed' ? MIXED_KB : [args.fileKB]).map((kb) =>
    Math.round(kb * 1024),
  )
  const buffer = yield* Allocate(Math.max(...sizes))
  const whole = new Connection(args.wholeFile, buffer)
  const clients = {
    pages: new NfsClient(new Connection(args.pages, buffer), 0),
    'whole-file': caches
      ? yield* new Afs2Client(whole, new DiskCache(2 << 20), 3600e9).start(args.group)
      : new NfsClient(whole, 0),
    immutable: bulletClient(args.immutable, buffer),
  }
  return SERVICES.filter((service) => ['all', service].includes(args.service)).flatMap((service) =>
    sizes.map((size, i) => ({
      files: clients[service],
      path: `/f${i + 1}`,
      label: `${service}:/f${i + 1}`,
      bytes: generateContents(i, size),
      readBytes: Math.ceil((size * args.readPercent) / 100),
    })),
  )
}

const rewritten = ({ bytes }: Sample): Uint8Array => generateContents(-1, bytes.length)

function* read({ files, path, label, readBytes }: Sample, round: number): Step {
  yield* Emit('sampleOpening', { round, path: label })
  const file = yield* files.open(path, 'read')
  yield* Emit('sampleOpened', { bytes: file.size, path: label })
  const bytes = yield* file.read(0, readBytes)
  yield* file.close()
  yield* Emit('sampleRead', { digest: contentHash(bytes), path: label })
}

function* beginEdit(sample: Sample): Step<OpenFile> {
  const file = yield* sample.files.open(sample.path, 'update')
  yield* file.write(0, rewritten(sample).subarray(0, sample.bytes.length >> 1))
  yield* Emit('sampleEdited', { isClosed: false, path: sample.label })
  return file
}

function* finishEdit(sample: Sample, file: OpenFile): Step {
  const half = sample.bytes.length >> 1
  yield* file.write(half, rewritten(sample).subarray(half))
  yield* file.close()
  yield* Emit('sampleEdited', { isClosed: true, path: sample.label })
}

function* client(args: Arguments<typeof CLIENT_ARGS>): Program {
  const samples = yield* samplesOf(args, args.cache)
  yield* sleepUntil(SCHEDULE.read * 1e9)
  for (let round = 1; round <= args.opens; round++)
    for (const sample of samples) {
      yield* recordCall(sample.label, read(sample, round))
      yield* Delay(10e6)
    }
  yield* sleepUntil(SCHEDULE.edit * 1e9)
  const open = new Map<Sample, OpenFile | FileError>()
  for (const sample of samples)
    if (sample.path === EDITED) open.set(sample, yield* recordCall(sample.label, beginEdit(sample)))
  yield* sleepUntil(SCHEDULE.close * 1e9)
  for (const [sample, file] of open)
    if (!(file instanceof FileError)) yield* recordCall(sample.label, finishEdit(sample, file))
}

function* owner(args: Arguments<typeof ARGS>): Program {
  const installed: Sample[] = []
  for (const sample of yield* samplesOf(args, false)) {
    const { files, path, label, bytes, readBytes } = sample
    const failure = yield* recordCall(label, writeWhole(files, path, bytes))
    if (failure instanceof FileError) yield* Note(`Cannot install ${label}: ${failure.message}`)
    else if ((yield* GetTime()) > SCHEDULE.read * 1e9)
      return yield* Note('The files were not installed in time.')
    else {
      yield* Emit('sampleInstalled', {
        digest: contentHash(bytes.subarray(0, readBytes)),
        path: label,
      })
      if (path === EDITED) installed.push(sample)
    }
  }
  yield* sleepUntil(SCHEDULE.inspect * 1e9)
  for (const sample of installed) {
    const found = yield* recordCall(sample.label, readWhole(sample.files, sample.path))
    if (found instanceof FileError) continue
    const hash = contentHash(found)
    const state =
      hash === contentHash(sample.bytes)
        ? 'old'
        : hash === contentHash(rewritten(sample))
          ? 'new'
          : 'mixed'
    yield* Emit('sampleFound', { state, path: sample.label })
  }
}

const ARGS = {
  pages: arg.process('the page server'),
  wholeFile: arg.process('the whole-file server'),
  immutable: arg.process('the Bullet server'),
  group: arg.process('the group of the whole-file server’s clients'),
  service: arg.oneOf(['all', ...SERVICES], 'the services to use', 'all'),
  sizes: arg.oneOf(['fixed', 'mixed'], 'one file, or eight with a mean of 12 KB', 'fixed'),
  fileKB: arg.number('size of the one file, KB', 12),
  readPercent: arg.number('share of each file that is read', 100),
}

const CLIENT_ARGS = {
  ...ARGS,
  opens: arg.number('times that each file is read', 1),
  cache: arg.flag('whether the whole-file service is used through its cache', 'on'),
}

export const programs: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'sample-owner',
    args: ARGS,
    create(args) {
      const isTooLarge = args.sizes === 'fixed' && args.fileKB > BULLET_KB_MAX
      if (isTooLarge && args.service === 'immutable')
        throw new BadInput(
          `The Bullet model holds files of up to ${BULLET_KB_MAX} KB. Choose a smaller file or another service.`,
        )
      return owner(args)
    },
  }),
  defineProgram({ name: 'sample-client', args: CLIENT_ARGS, create: client }),
]
