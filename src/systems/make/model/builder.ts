/** A worker: requests a job, reads its inputs, computes and writes the target. */
import type { Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  computeInTurns,
  defineProgram,
  Emit,
  message,
  Note,
  OpenSpan,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'
import { addToChecksum, sumOf } from './contents.ts'
import { type Paging, readFile, tryWithRetries, writeFile } from './file-pages.ts'
import { decodeSheet, type JobDescription } from './order.ts'
import { Request } from './protocol.ts'

export const EXISTING = ['made-anew', 'taken'] as const

interface Building {
  readonly takesExisting: boolean
  /** Time slice. */
  readonly turnNs: number
}
interface Asking extends Building {
  readonly master: Pid
  readonly server: Pid
  readonly pages: number
  readonly pageBytes: number
  /** Bytes of a job's description, at most. */
  readonly sheetBytes: number
}

export function* builder(building: Asking): Program {
  const sheet = yield* Allocate(building.sheetBytes)
  const room = yield* Allocate(building.pageBytes)
  const paging: Paging = { server: building.server, pages: building.pages, room }
  let finished = 0
  for (let jobs = 0; ; jobs++) {
    yield* Show('jobs done', jobs)
    yield* Show('builds', '–')
    const file = yield* askForJob(building.master, finished, sheet)
    if (file === null) return
    const job = decodeSheet(sheet.bytes)
    yield* Show('builds', job.name)
    const isMade = yield* build(building, paging, file, job)
    if (!isMade) yield* Send(building.master, message(Request.jobFailed, file))
    finished = isMade ? file : 0
  }
}

/** The next target, or null if there is no more work. */
export function* askForJob(master: Pid, finished: number, sheet: Segment): Step<number | null> {
  const grant = { rights: 'write', start: sheet.start, length: sheet.length } as const
  const request = message(Request.buildWork, finished, '', grant)
  let answer = yield* Send(master, request)
  // The request is idempotent, and a partition may heal.
  if (answer.result === 'noAnswer')
    yield* tryWithRetries(function* () {
      answer = yield* Send(master, request)
      return answer.result === 'noAnswer' ? resultWords(answer.result) : null
    })
  if (answer.message?.code === Result.ok) return answer.message.value
  if (!answer.message) yield* Note(`No work: ${resultWords(answer.result)}`)
  return null
}

/** False where the file server did not answer any more. */
export function* build(
  building: Building,
  paging: Paging,
  file: number,
  job: JobDescription,
): Step<boolean> {
  const span = yield* OpenSpan('jobOpen', { file, label: job.name }, 'job')
  const sum = yield* made(building, paging, file, job)
  yield* Emit('jobClose', { wasBuilt: sum !== null, checksum: sum ?? 0 }, span)
  return sum !== null
}

function* made(
  building: Building,
  paging: Paging,
  file: number,
  job: JobDescription,
): Step<number | null> {
  if (building.takesExisting) return yield* readFile(paging, file)
  let read = sumOf(job.name)
  for (const each of job.reads) {
    yield* Emit('inputOpened', { file: each })
    const sum = yield* readFile(paging, each)
    if (sum === null) return null
    yield* Emit('inputRead', { file: each, checksum: sum })
    read = addToChecksum(read, sum)
  }
  yield* computeInTurns(Math.round(job.ms * 1e6), building.turnNs)
  return yield* writeFile(paging, file, read)
}

export const builderProgram = defineProgram({
  name: 'builder',
  args: {
    master: arg.process('the make master'),
    server: arg.process('the file server'),
    filePages: arg.number('pages of each file', 4),
    pageBytes: arg.number('bytes of a page', 4096),
    sheetBytes: arg.number('bytes of a job’s description, at most', 60_064),
    existing: arg.oneOf(EXISTING, 'whether an existing target is rebuilt', 'made-anew'),
  },
  create: (args) =>
    builder({
      master: args.master,
      server: args.server,
      pages: args.filePages,
      pageBytes: args.pageBytes,
      sheetBytes: args.sheetBytes,
      takesExisting: args.existing === 'taken',
      // It has the processor to itself.
      turnNs: Number.POSITIVE_INFINITY,
    }),
})
