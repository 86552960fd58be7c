/** A long job that takes effect halfway, for studying timeouts and orphans. */

import type { Answer, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  defineProgram,
  Executed,
  fromMs,
  GetPid,
  IfLost,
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
} from '../../../simulation/kernel/api.ts'
import { outcomeOf } from '../../../simulation/trace/kinds.ts'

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
  let stage: string | undefined
  yield* IfLost(
    () =>
      stage !== undefined && [
        'loses the job',
        `its server process died ${stage} the job took effect`,
      ],
  )
  yield* SetPid(logicalId, 'both')
  yield* Show('jobs done', done)
  for (;;) {
    stage = undefined
    const { from } = yield* Receive()
    stage = 'before'
    if (!(yield* Compute(half))) continue
    yield* Show('jobs done', ++done)
    yield* Executed(from)
    stage = 'after'
    if (!(yield* Compute(serviceNs - half))) continue
    yield* Reply(message(Result.ok, done), from)
  }
}

const logicalId = arg.number('the job server’s logical id', 1)

export const jobClientProgram = defineProgram({
  name: 'job-client',
  args: { logicalId, gone: arg.process('a process that has ended') },
  create: (args) => jobClient(args.logicalId, args.gone),
})

export const jobServerProgram = defineProgram({
  name: 'job-server',
  args: {
    logicalId,
    serviceMs: arg.number('processor time for one job, ms', 0),
  },
  create: (args) => jobServer(args.logicalId, fromMs(args.serviceMs)),
})
