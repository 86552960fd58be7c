/** A writer and caching readers of one named file. */

import type { Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  awaitTime,
  Because,
  contentHash,
  defineProgram,
  Emit,
  fromMs,
  machineOf,
  message,
  Note,
  Show,
  State,
} from '../../../simulation/kernel/api.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import {
  ask,
  type Failure,
  givesUp,
  overwritePart,
  readVersion,
  saveVersion,
} from './immutable-store/client.ts'
import { PART_BYTES, partLength, partsOf, versionName } from './immutable-store/identifiers.ts'
import { FILE_OBJECT } from './immutable-store/names.ts'
import { Request } from './protocol.ts'

/** The name that is saved, and the one that the version before keeps where it keeps any. */
export const NAME = 1
const NAME_BEFORE = 2
export const IN_DOUBT = 'cannot tell whether it has saved'

/** Bytes of a save: all of one colour, so that two saves have no part in common. */
export function paint(bytes: Uint8Array, save: number): void {
  for (let i = 0; i < bytes.length; i++) bytes[i] = (i * 7 + save * 101 + (i >> 8)) & 0xff
  new DataView(bytes.buffer, bytes.byteOffset).setUint8(0, save)
}

/** Records what a save will put into each part. */
export function* traceSave(
  save: number,
  name: number,
  content: Segment,
  length: number,
): Step<void> {
  yield* Emit('saveBegun', { save, entry: name })
  for (let part = 0; part < partsOf(length); part++) {
    const at = part * PART_BYTES
    const bytes = content.bytes.subarray(at, at + partLength(length, part))
    yield* Emit('savePart', { save, part, digest: contentHash(bytes) })
  }
}

interface Writing {
  readonly servers: readonly Pid[]
  readonly length: number
  readonly safe: boolean
  readonly ways: 'immutable' | 'in-place'
  readonly keepsBefore: boolean
  /** When each save begins, ns. */
  readonly saves: readonly number[]
}

export function* versionWriter(writing: Writing): Program {
  const content = yield* Allocate(writing.length)
  for (const [i, time] of writing.saves.entries()) {
    if (!(yield* awaitTime(time))) continue
    const save = i + 1
    paint(content.bytes, save)
    yield* traceSave(save, NAME, content, writing.length)
    const before = yield* ask(writing.servers[0] as Pid, message(Request.lookUp, NAME))
    const overwrites = writing.ways === 'in-place' && before.value !== null
    const version = overwrites
      ? yield* overwrite(writing, content, before.value)
      : yield* replace(writing, content, before.value ?? 0)
    yield* Emit('saveEnded', { save, version })
    if (version !== 0)
      yield* Because(
        'completes its save',
        overwrites
          ? `${machineOf(writing.servers[0] as Pid)} has overwritten every part of the file`
          : `${machineOf(writing.servers[0] as Pid)} has stored the new version under the file’s name`,
      ).concludes()
    yield* Show('saved', version === 0 ? 'no' : versionName(version))
  }
}

/** A new version, and then the name for it. Only the name makes it a save. 0 unless that is confirmed. */
function* replace(
  { servers, length, safe, keepsBefore }: Writing,
  content: Segment,
  before: number,
): Step<number> {
  const server = servers[0] as Pid
  const saved = yield* saveVersion({ server, content, length, safe, as: 0 })
  if (saved.value === null) return yield* failed({ ...saved, isSilent: false })
  if (keepsBefore && before !== 0)
    yield* ask(server, message(Request.link, before, `${NAME_BEFORE}`))
  const linked = yield* ask(server, message(Request.link, saved.value, String(NAME)))
  return linked.value === null ? yield* failed(linked) : saved.value
}

/** Overwrites each part at every server. */
function* overwrite(
  { servers, length, safe }: Writing,
  content: Segment,
  version: number,
): Step<number> {
  for (let part = 0; part < partsOf(length); part++)
    for (const [i, server] of servers.entries()) {
      if (i > 0) yield* Emit('keepsAlike', { version })
      const done = yield* overwritePart({ server, content, length, safe, as: 0 }, version, part)
      if (done.value === null && i === 0) return yield* failed(done)
    }
  return version
}

function* failed(got: Failure): Step<0> {
  yield* givesUp(got.isSilent ? IN_DOUBT : 'cannot save', got)
  yield* Note(`Not saved: ${got.why}`)
  return 0
}

interface Reader {
  readonly servers: readonly Pid[]
  readonly place: number
  readonly length: number
  readonly pauseNs: number
  readonly validates: boolean
  /** When it opens the file, ns. */
  readonly opens: readonly number[]
}

export function* versionReader(reader: Reader): Program {
  const into = yield* Allocate(reader.length)
  /** Versions that it has read: of what never changes a copy is as good as the original. */
  const copies = new Map<number, Uint8Array>()
  for (const time of reader.opens) if (yield* awaitTime(time)) yield* open(reader, into, copies)
}

function* open(reader: Reader, into: Segment, copies: Map<number, Uint8Array>): Step<void> {
  const { servers } = reader
  const denoted = yield* ask(servers[0] as Pid, message(Request.lookUp, NAME))
  if (denoted.value === null) {
    yield* givesUp('cannot open the file', denoted)
    yield* Note(`The name cannot be looked up: ${denoted.why}`)
    return
  }
  const version = denoted.value
  yield* Emit('versionReading', { version, entry: NAME })
  const copy = copies.get(version)
  if (copy && (!reader.validates || (yield* isCurrent(reader, version, copy)))) {
    for (let part = 0; part < partsOf(copy.length); part++) yield* seen(version, part, copy)
    yield* Emit('versionRead', { version, outcome: 'ownCopy' })
    yield* Because(
      'uses its cached copy',
      reader.validates
        ? 'the server reports that the file is unchanged'
        : 'the name still points to the cached version',
    ).concludes()
    yield* State(FILE_OBJECT, Field.denotes, version, 0)
    return
  }
  const near = nearestFirst(reader)
  const part = (n: number) => seen(version, n, into.bytes)
  const got = yield* readVersion(version, { servers: near, into, pauseNs: reader.pauseNs, part })
  if (got.value === null) yield* Note(`Version ${versionName(version)}: ${got.why}`)
  else copies.set(version, into.bytes.slice(0, got.value))
  const outcome = got.value === null ? 'failed' : 'whole'
  yield* Emit('versionRead', { version, outcome })
  if (got.value === null) yield* givesUp('abandons the read', got)
  else
    yield* Because(
      reader.validates ? 'may read parts of different saves' : 'reads all parts from one version',
      reader.validates
        ? 'a save can overwrite the file between two of its requests'
        : 'a version never changes once it has been created',
    )
  if (got.value !== null) yield* State(FILE_OBJECT, Field.denotes, version, 0)
}

function nearestFirst({ servers, place }: Reader): readonly Pid[] {
  const first = place % servers.length
  return [...servers.slice(first), ...servers.slice(0, first)]
}

function* isCurrent(reader: Reader, version: number, copy: Uint8Array): Step<boolean> {
  yield* Emit('keepsAlike', { version })
  const server = nearestFirst(reader)[0] as Pid
  const hash = yield* ask(server, message(Request.checkVersion, version))
  return hash.value === contentHash(copy)
}

function* seen(version: number, part: number, bytes: Uint8Array): Step<void> {
  const at = part * PART_BYTES
  const its = bytes.subarray(at, at + partLength(bytes.length, part))
  yield* Emit('versionPart', { version, part, digest: contentHash(its) })
}

const FILE_ARGS = {
  servers: arg.processes('the file servers; the first stores the name'),
  fileKB: arg.number('size of the file, KB', 64),
  files: arg.oneOf(
    ['immutable', 'in-place'],
    'whether a save makes a new version or overwrites the file',
    'immutable',
  ),
}
const bytesOf = (kilobytes: number) => Math.max(1, Math.round(kilobytes * 1024))
const msOf = (times: readonly number[]) => times.map((ms) => Math.round(ms * 1e6))

export const versionWriterProgram = defineProgram({
  name: 'version-writer',
  args: {
    ...FILE_ARGS,
    safe: arg.flag('whether it waits for the disk', 'on'),
    keepsBefore: arg.oneOf(['on', 'off'], 'whether the version before keeps a name', 'off'),
    firstMs: arg.number('when it saves the file first', 1000),
    secondMs: arg.number('when it saves the file again', 4000),
    secondAfterMs: arg.number('and how much later', 0),
  },
  create: (args) =>
    versionWriter({
      servers: args.servers,
      length: bytesOf(args.fileKB),
      safe: args.safe,
      ways: args.files,
      keepsBefore: args.keepsBefore === 'on',
      saves: msOf([args.firstMs, args.secondMs + args.secondAfterMs]),
    }),
})

export const versionReaderProgram = defineProgram({
  name: 'version-reader',
  args: {
    ...FILE_ARGS,
    readers: arg.processes('all readers'),
    pauseMs: arg.number('how long it looks at each part', 700),
    apartMs: arg.number('from one reader to the next', 150),
    firstMs: arg.number('when the first of them opens it', 4000),
    secondMs: arg.number('and again', 14000),
    thirdMs: arg.number('and once more', 23000),
  },
  create: (args, self) => {
    const place = args.readers.indexOf(self)
    const opens = [args.firstMs, args.secondMs, args.thirdMs].map((ms) => ms + place * args.apartMs)
    return versionReader({
      servers: args.servers,
      place,
      length: bytesOf(args.fileKB),
      pauseNs: fromMs(args.pauseMs),
      validates: args.files === 'in-place',
      opens: msOf(opens),
    })
  },
})
