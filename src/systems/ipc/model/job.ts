/** A long job that takes effect halfway, for studying timeouts and orphans. */
import type { Answer, Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Compute,
  Executed,
  GetPid,
  message,
  NO_PROCESS,
  Note,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  SetPid,
  Show,
} from '../../../kernel/api.ts'
import { outcomeOf } from '../../../trace/kinds.ts'

const CONCLUSIONS = {
  executed: 'done',
  'surely-not-executed': 'not executed',
  'maybe-executed': 'outcome unknown',
  'nobody-waits': 'nobody waits',
} as const
const conclusion = ({ result }: Answer) => CONCLUSIONS[outcomeOf(result)]

/** Submits one job, then pings a process that has exited. */
export function* jobClient(logicalId: number, gone: Pid): Program {
  const server = yield* GetPid(logicalId, 'both')
  if (server === NO_PROCESS) {
    yield* Show('job', CONCLUSIONS['surely-not-executed'])
    return yield* Note('No job server was found.')
  }
  const job = yield* Send(server, message(Request.run))
  yield* Show('job', conclusion(job))
  const other = yield* Send(gone, message(Request.areYouAlive))
  yield* Show('printing', conclusion(other))
}

/** Compute returns false if the kernel has killed the job as an orphan. */
export function* jobServer(logicalId: number, serviceNs: number): Program {
  const half = Math.floor(serviceNs / 2)
  let done = 0
  yield* SetPid(logicalId, 'both')
  yield* Show('jobs done', done)
  for (;;) {
    const { from } = yield* Receive()
    if (!(yield* Compute(half))) continue
    yield* Show('jobs done', ++done)
    yield* Executed(from)
    if (!(yield* Compute(serviceNs - half))) continue
    yield* Reply(message(Result.ok, done), from)
  }
}

const logicalId = {
  type: 'number',
  default: 1,
  says: 'the job server’s logical id',
} as const

export const jobClientProgram: ProgramDefinition = {
  name: 'job-client',
  args: { logicalId, gone: { type: 'process', says: 'a process that has ended' } },
  create: (args) => jobClient(args.number('logicalId'), args.process('gone')),
}

export const jobServerProgram: ProgramDefinition = {
  name: 'job-server',
  args: {
    logicalId,
    serviceMs: { type: 'number', default: 0, says: 'processor time for one job, ms' },
  },
  create: (args) => jobServer(args.number('logicalId'), Math.round(args.number('serviceMs') * 1e6)),
}
