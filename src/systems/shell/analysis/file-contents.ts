/** Reads the contents of one-line files from the recorded bytes of packets. No record of a file server has them. */
import type { LessonRun, RecordIndex, Trace } from '../../../analysis/api.ts'
import {
  cached,
  groupBy,
  indexesBetween,
  PacketFields,
  pushTo,
  recordsOf,
} from '../../../analysis/api.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { jobsOfCommand } from './jobs.ts'
import { Code } from './message-codes.ts'
import { shortened } from './stage-rows.ts'
import { outputOf } from './work.ts'

/** A longer value would not fit on an arrow. */
const VALUE_CHARACTERS = 12
const ONE_LINE = /^(?=\S)(\P{C}+)(?<=\S)\n?$/u

const onlyLine = (text: string): string | undefined => ONE_LINE.exec(text)?.[1]

/** A line as the pictures show it: whole, or its beginning and an ellipsis. */
export const abridged = (line: string): string => shortened(line, VALUE_CHARACTERS)

export const isShort = (line: string): boolean => abridged(line) === line

/** All that a command prints, if that is one line. The number of a background job is no result. */
export function printedLineOf(trace: Trace, command: number): string | undefined {
  if (jobsOfCommand(trace, command).some(({ number }) => number)) return undefined
  const texts = outputOf(trace, command).map(({ output }) => output)
  return onlyLine(texts.join(''))
}

export function shortOutputOf(trace: Trace, command: number): string | undefined {
  const line = printedLineOf(trace, command)
  return line && isShort(line) ? line : undefined
}

/** A file as a message carries it. `data` has one character for each byte of UTF-8. */
export interface CarriedFile {
  readonly path: string
  readonly version: number
  readonly type: 'file' | 'directory' | 'absent'
  readonly data: string
}

/** The contents of a file of one line. */
export function contentsOf({ type, data }: CarriedFile): string | undefined {
  if (type !== 'file') return undefined
  try {
    const escaped = data.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`)
    return onlyLine(decodeURIComponent(escaped))
  } catch {
    // The bytes are no text.
    return undefined
  }
}

const fieldsAt = (run: LessonRun, sent: RecordIndex): PacketFields =>
  new PacketFields(run, run.trace.field(sent, 'packetOut', 'contents'))

/** The body of the request or reply that is sent at a record. It is undefined unless that one packet has all of it. */
export function bodyAt<Body>(run: LessonRun, sent: RecordIndex): Body | undefined {
  if (run.trace.kind(sent) !== Kind.packetOut) return undefined
  const fields = fieldsAt(run, sent)
  const [length, { segment }] = [fields.number('value'), fields]
  const isWhole = length > 0 && length <= segment.length
  return isWhole ? JSON.parse(String.fromCharCode(...segment.subarray(0, length))) : undefined
}

export interface StagedBody {
  readonly tid: number
  readonly writes: readonly CarriedFile[]
}

interface Attempt {
  readonly process: number
  readonly id: number
  readonly proposed: RecordIndex
  readonly committed: RecordIndex
}

const versionKey = (path: string, version: number): string => `${version} ${path}`

/** The attempts that have committed each version of a file. Those that abort propose the same versions, with other contents. */
const writersOf = cached((trace: Trace): ReadonlyMap<string, Attempt[]> => {
  const commits = groupBy(
    recordsOf(trace, ['decided']).filter(({ decision }) => decision === 'commit'),
    ({ name }) => name,
  )
  const [writers, attempts] = [new Map<string, Attempt[]>(), new Map<number, Attempt | undefined>()]
  for (const record of recordsOf(trace, ['changeProposed', 'changeWrites'])) {
    const { entity: process, index: proposed } = record
    const attempt = attempts.get(process)
    if (record.type === 'changeProposed') {
      const id = record.transaction
      const [commit] = commits.get(`T${id}`) ?? []
      attempts.set(process, commit && { process, id, proposed, committed: commit.index })
    } else if (attempt) pushTo(writers, versionKey(record.path, record.version), attempt)
  }
  return writers
})

/** The files in an attempt's requests to the servers of each site. */
function filesOf(run: LessonRun, { process, id, proposed, committed }: Attempt): CarriedFile[] {
  const { trace } = run
  return indexesBetween(trace, ['packetOut'], proposed, committed)
    .filter((at) => trace.parentOf(trace.parentOf(trace.entity(at))) === process)
    .filter((at) => (fieldsAt(run, at).number('code') & 0xffff) === Code.stageChange)
    .flatMap((at) => bodyAt<StagedBody>(run, at) ?? [])
    .flatMap(({ tid, writes }) => (tid === id ? writes : []))
}

/** Returns a function that gives the contents of a committed version, if they are one line. */
export const committedContents = cached((run: LessonRun) => {
  const files = cached((attempt: Attempt) => filesOf(run, attempt))
  return (path: string, version: number): string | undefined => {
    // After the loss of several logs, two commits can have one version, which then does not tell the contents.
    const [writer, other] = writersOf(run.trace).get(versionKey(path, version)) ?? []
    const file = writer && !other && files(writer).find((each) => each.path === path)
    return file ? contentsOf(file) : undefined
  }
})
