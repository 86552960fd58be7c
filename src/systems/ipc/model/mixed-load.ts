/** The 1983 file server workload: page reads with occasional program loads. */
import type { Grant, Pid, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import {
  Allocate,
  Compute,
  Delay,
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
} from '../../../kernel/api.ts'
import { resultWords } from '../../../trace/send-results.ts'
import { fillPages } from './page-content.ts'
import { sendPage } from './send-page.ts'

const PAGE_BYTES = 512
const KB = 1024

interface ClientOptions {
  readonly server: Pid
  readonly rounds: number
  readonly pagesPerLoad: number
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

export const mixedClientProgram: ProgramDefinition = {
  name: 'mixed-client',
  args: {
    server: { type: 'process', says: 'the file server' },
    rounds: { type: 'number', default: 2, says: 'programs that it loads, each after its pages' },
    pagesPerLoad: { type: 'number', default: 9, says: 'pages it reads before each program' },
    kilobytes: { type: 'number', default: 64, says: 'size of a program, KB' },
    pauseMicros: { type: 'number', default: 0, says: 'pause after each request, µs' },
  },
  create: (args) =>
    mixedClient({
      server: args.process('server'),
      rounds: args.number('rounds'),
      pagesPerLoad: args.number('pagesPerLoad'),
      programBytes: Math.round(args.number('kilobytes') * KB),
      pauseNs: Math.round(args.number('pauseMicros') * 1000),
    }),
}

export const mixedServerProgram: ProgramDefinition = {
  name: 'mixed-server',
  args: {
    kilobytes: { type: 'number', default: 64, says: 'size of the program it keeps, KB' },
    pageMicros: { type: 'number', default: 0, says: 'work of its own for a page, µs' },
    loadMicros: { type: 'number', default: 0, says: 'work of its own for a program, µs' },
  },
  create: (args) =>
    mixedServer({
      programBytes: Math.round(args.number('kilobytes') * KB),
      pageNs: Math.round(args.number('pageMicros') * 1000),
      loadNs: Math.round(args.number('loadMicros') * 1000),
    }),
}
