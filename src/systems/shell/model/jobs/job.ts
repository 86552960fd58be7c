/** A job on its workstation: a leader, one process that waits for each stage, and the pipes between stages. */

import type { GuestProcess, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  ClearEnvironment,
  GetTime,
  message,
  NO_PROCESS,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { FAULT, LAST_STAGE } from '../../records.ts'
import { COMMANDS } from '../commands/index.ts'
import { exitStatusOf } from '../faults.ts'
import { failTransaction } from '../files/transaction-server.ts'
import { Request } from '../protocol.ts'
import { type Incoming, Rpc, replyOk } from '../rpc.ts'
import { display, joinJob, type Session } from '../session.ts'
import { errorText, outputFiles, type ParsedJob, type SimpleCommand } from '../syntax.ts'
import { HostLost, runTask, type Task, unknownOutcome } from './launch.ts'
import { guestProcess } from './migration.ts'
import { textPipe } from './pipes.ts'

/** Sent with the request to wait for a background job, which then does not announce its end. */
export const TO_FOREGROUND = 'fg'

export const jobText = ({ stages }: ParsedJob): string =>
  stages.map(({ words }) => words.join(' ')).join(' | ')

export function* elapsedSince(startNs: number): Step<string> {
  return `real ${(((yield* GetTime()) - startNs) / 1e9).toFixed(3)} s\n`
}

const mayWrite = (stage: SimpleCommand): boolean =>
  outputFiles(stage).size > 0 || COMMANDS.get(stage.words[0] ?? '')?.writes === true

/** `others` are the other stages of its pipeline. */
function* waitForStage(task: Task, leader: Pid, others: readonly SimpleCommand[]): Program {
  const { session, words, pipeIn, pipeOut } = task
  const rpc = yield* Rpc.open(4096)
  yield* joinJob(session)
  let status: number
  try {
    status = yield* runTask(rpc, task)
  } catch (error) {
    status = exitStatusOf(error)
    // The other stages go on, so the user must not read that the line is safe to repeat.
    const isUnsafe = error instanceof HostLost && others.some(mayWrite)
    const text = errorText(isUnsafe ? unknownOutcome(error.loss) : error)
    yield* display(rpc, session, `${words[0]}: ${text}\n`)
  }
  if (status === FAULT) yield* failTransaction(rpc, session)
  // A stage that crashed cannot close its pipes itself.
  if (pipeOut) yield* Send(pipeOut, message(Request.streamCut))
  if (pipeIn) yield* Send(pipeIn, message(Request.readerGone))
  yield* Send(leader, message(Request.exited, status, pipeOut ? '' : LAST_STAGE))
}

function* lead(self: Pid, job: ParsedJob, session: Session, number: number): Program {
  const rpc = yield* Rpc.open(4096)
  const startNs = yield* GetTime()
  yield* joinJob(session)
  let shell: Incoming | null = null
  let status = 0
  for (let running = job.stages.length; running > 0 || !(shell || job.isBackground);) {
    const request = yield* rpc.receive()
    if (request.message.code === Request.waitForEnd) {
      shell = request
      continue
    }
    running--
    if (request.message.text === LAST_STAGE) status = request.message.value
    yield* replyOk(request)
  }
  if (job.isTimed) yield* display(rpc, session, yield* elapsedSince(startNs))
  if (job.isBackground && shell?.body !== TO_FOREGROUND)
    yield* display(
      rpc,
      session,
      `[${number}] ${status === 0 ? 'Done' : `Exit ${status}`}  ${jobText(job)}\n`,
    )
  if (shell) yield* rpc.reply(shell, { status, volumes: session.volumes })
  yield* ClearEnvironment(self)
}

/** Stands in for a background job in the foreground, so that Ctrl-C ends the waiting and not the job. */
export function waiterProcess(leader: Pid, { volumes }: Session): GuestProcess {
  return guestProcess('wait', function* (self) {
    const rpc = yield* Rpc.open(4096)
    const shell = yield* rpc.receive()
    const result = yield* rpc.call(leader, Request.waitForEnd, '', { replyBytes: 320 })
    yield* rpc.reply(shell, result.ok ? result.body : { status: 1, volumes })
    yield* ClearEnvironment(self)
  })
}

export function jobProcesses(job: ParsedJob, session: Session, number: number): GuestProcess[] {
  const { length } = job.stages
  const pipeAfter = (leader: Pid, stage: number): Pid =>
    stage < 0 || stage === length - 1 ? NO_PROCESS : ((leader + 1 + length + stage) as Pid)
  return [
    guestProcess('job', (self) => lead(self, job, session, number)),
    ...job.stages.map((stage, i) =>
      guestProcess('stage', (_self, leader) =>
        waitForStage(
          {
            ...(length > 1 ? { host: '*' } : {}),
            ...stage,
            session,
            pipeIn: pipeAfter(leader, i - 1),
            pipeOut: pipeAfter(leader, i),
          },
          leader,
          job.stages.toSpliced(i, 1),
        ),
      ),
    ),
    ...job.stages.slice(1).map(() => guestProcess('pipe', textPipe)),
  ]
}
