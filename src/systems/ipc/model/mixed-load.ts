/** The 1983 file server workload: page reads with occasional program loads. */
import type { Arguments, Grant, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Compute,
  Delay,
  defineProgram,
  Executed,
  MoveTo,
  message,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'
import { fillPages } from './page-content.ts'
import { sendPage } from './send-page.ts'

const PAGE_BYTES = 512
const KB = 1024

interface ClientOptions extends Arguments<typeof CLIENT_ARGS> {
  readonly programBytes: number
  readonly pauseNs: number
}

export function* mixedClient(options: ClientOptions): Program {
  const { server, rounds, pagesPerLoad, programBytes, pauseNs } = options
  const page = yield* Allocate(PAGE_BYTES)
  const room = yield* Allocate(programBytes)
  const granting = ({ start, length }: { start: number; length: number }): Grant => ({
    rights: 'write',
    start,
    length,
  })
  for (let round = 0; round < rounds; round++) {
    for (let n = 0; n <= pagesPerLoad; n++) {
      const request =
        n < pagesPerLoad
          ? message(Request.readPage, n, '', granting(page))
          : message(Request.loadProgram, programBytes, '', granting(room))
      const answer = yield* Send(server, request)
      if (answer.message?.code !== Result.ok)
        yield* Note(`Request failed: ${resultWords(answer.result)}.`)
      if (pauseNs > 0) yield* Delay(pauseNs)
    }
    yield* Show('programs loaded', round + 1)
  }
}

interface ServerOptions {
  readonly programBytes: number
  /** The file system's work beside the kernel's, ns. */
  readonly pageNs: number
  readonly loadNs: number
}

export function* mixedServer({ programBytes, pageNs, loadNs }: ServerOptions): Program {
  const page = yield* Allocate(PAGE_BYTES)
  const program = yield* Allocate(programBytes)
  fillPages(page.bytes, PAGE_BYTES, 1)
  fillPages(program.bytes, KB, 3)
  for (;;) {
    const { from, message: request } = yield* Receive()
    const { grant, code } = request
    if (!grant) yield* Reply(message(Result.refused), from)
    else if (code === Request.loadProgram) {
      yield* Compute(loadNs)
      yield* load(from, grant, program)
    } else {
      yield* Compute(pageNs)
      yield* sendPage(from, grant, page.start, PAGE_BYTES, true)
    }
  }
}

function* load(from: Pid, grant: Grant, program: { start: number; length: number }): Step {
  const count = Math.min(grant.length, program.length)
  const moved = yield* MoveTo(from, grant.start, program.start, count)
  yield* Executed(from)
  yield* Reply(message(moved === 'done' ? Result.ok : Result.refused, count), from)
}

const CLIENT_ARGS = {
  server: arg.process('the file server'),
  rounds: arg.number('programs that it loads, each after its pages', 2),
  pagesPerLoad: arg.number('pages it reads before each program', 9),
  kilobytes: arg.number('size of a program, KB', 64),
  pauseMicros: arg.number('pause after each request, µs', 0),
}

export const mixedClientProgram = defineProgram({
  name: 'mixed-client',
  args: CLIENT_ARGS,
  create: (args) =>
    mixedClient({
      ...args,
      programBytes: Math.round(args.kilobytes * KB),
      pauseNs: Math.round(args.pauseMicros * 1000),
    }),
})

export const mixedServerProgram = defineProgram({
  name: 'mixed-server',
  args: {
    kilobytes: arg.number('size of the program it keeps, KB', 64),
    pageMicros: arg.number('work of its own for a page, µs', 0),
    loadMicros: arg.number('work of its own for a program, µs', 0),
  },
  create: (args) =>
    mixedServer({
      programBytes: Math.round(args.kilobytes * KB),
      pageNs: Math.round(args.pageMicros * 1000),
      loadNs: Math.round(args.loadMicros * 1000),
    }),
})
