/** A pool host's manager forwards each job to a free slot. Slots share the CPU and reply directly. */
import type {
  Arguments,
  Message,
  Pid,
  Program,
  Segment,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  defineProgram,
  Emit,
  Forward,
  LONG_TURN_NS,
  MoveFrom,
  message,
  QueryProcess,
  Receive,
  Reply,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { beside } from '../../execution/model/machine-owner.ts'
import { build } from './builder.ts'
import type { Paging } from './file-pages.ts'
import { decodeSheet } from './order.ts'
import { Request } from './protocol.ts'

const ANSWERS = ['when-done', 'when-begun'] as const

/** A client's latest job. */
interface Sent {
  readonly file: number
  readonly place: Pid
  /** Null while running. */
  result: number | null
}

export function* jobManager(places: readonly Pid[]): Program {
  const free = [...places]
  const sent = new Map<Pid, Sent>()
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.runJob) yield* passOn(free, sent, from, request)
    else if (request.code === Request.whatBecame) {
      yield* Reply(message(yield* whatBecame(sent, from, request.value), request.value), from)
    } else if (request.code === Request.jobEnded) {
      for (const job of sent.values())
        if (job.place === from && job.result === null) job.result = Number(request.text)
      free.push(from)
      yield* Reply(message(Result.ok), from)
    } else yield* Reply(message(Result.ok, jobsOf(sent)), from)
    yield* Show('jobs', jobsOf(sent))
  }
}

function* passOn(free: Pid[], sent: Map<Pid, Sent>, from: Pid, request: Message): Step<void> {
  // The lowest free slot keeps busy slots adjacent on screen.
  const place = free.sort((one, other) => one - other).shift()
  if (place === undefined) {
    yield* Reply(message(Result.retry), from)
    return
  }
  sent.set(from, { file: request.value, place, result: null })
  if (yield* Forward(request, from, place)) {
    yield* Emit('jobTaken', { jobs: jobsOf(sent), file: request.value })
    return
  }
  sent.delete(from)
  free.push(place)
}

const jobsOf = (sent: ReadonlyMap<Pid, Sent>): number =>
  [...sent.values()].filter(({ result }) => result === null).length

/** `ok`, `failed`, `retry` while running, or `unheardOf`. */
function* whatBecame(sent: Map<Pid, Sent>, from: Pid, file: number): Step<number> {
  const job = sent.get(from)
  if (job?.file !== file) return Result.unheardOf
  if (job.result !== null) return job.result
  const { result } = yield* QueryProcess(job.place)
  if (result === 'replied') return Result.retry
  sent.delete(from)
  return Result.unheardOf
}

interface SlotOptions extends Arguments<typeof PLACE_ARGS> {
  readonly manager: Pid
  readonly pages: number
}

export function* jobPlace({ manager, server, pages, pageBytes, answers }: SlotOptions): Program {
  // Most slots are never used, so allocate lazily.
  let paging: Paging | null = null
  let sheet: Segment = yield* Allocate(0)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const length = request.grant?.length ?? 0
    if (sheet.length < length) sheet = yield* Allocate(length)
    paging ??= { server, pages, room: yield* Allocate(pageBytes) }
    const moved = yield* MoveFrom(from, sheet.start, request.grant?.start ?? 0, length)
    const early = moved === 'done' && answers === 'when-begun'
    if (early) yield* Reply(message(Result.ok), from)
    let result: number = Result.refused
    if (moved === 'done') {
      const job = decodeSheet(sheet.bytes)
      yield* Show('builds', job.name)
      const made = { takesExisting: false, turnNs: LONG_TURN_NS }
      result = (yield* build(made, paging, request.value, job)) ? Result.ok : Result.failed
      yield* Show('builds', '–')
    }
    yield* Send(manager, message(Request.jobEnded, request.value, String(result)))
    if (!early) yield* Reply(message(result), from)
  }
}

export const jobManagerProgram = defineProgram({
  name: 'job-manager',
  args: { places: arg.processes('the job slots of all hosts') },
  create: (args, self) => jobManager(beside(self, args.places)),
})

const PLACE_ARGS = {
  managers: arg.processes('managers of all machines'),
  server: arg.process('the file server'),
  filePages: arg.number('pages of each file', 4),
  pageBytes: arg.number('bytes of a page', 4096),
  answers: arg.oneOf(ANSWERS, 'when it replies', 'when-done'),
}

export const jobPlaceProgram = defineProgram({
  name: 'job-place',
  args: PLACE_ARGS,
  create: (args, self) =>
    jobPlace({ ...args, manager: beside(self, args.managers)[0] as Pid, pages: args.filePages }),
})
