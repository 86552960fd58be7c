/** The interface for starting programs, used by the shell, pipelines and make: choose a host, create the process, wait for it. */

import type { Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  GetPid,
  machineOf,
  message,
  NO_PROCESS,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { FAILS, Rule, silentHostRule } from '../../records.ts'
import { SystemFault } from '../faults.ts'
import { fence, NO_EFFECT } from '../files/fences.ts'
import type { Volume } from '../files/quorum-store.ts'
import { Request } from '../protocol.ts'
import type { CallResult, Rpc } from '../rpc.ts'
import { childSession, type Session } from '../session.ts'
import { Refusal, type SimpleCommand } from '../syntax.ts'
import { HostNamed, SiteHost } from '../system-calls.ts'

export interface Task extends SimpleCommand {
  readonly session: Session
  readonly pipeIn?: Pid
  readonly pipeOut?: Pid
  /** A make that is redirected, and so collects the output of its recipes. */
  readonly parent?: Pid | undefined
  readonly isRetry?: boolean
}

export interface TaskResult {
  readonly status: number
  /** The program's file-server hints, for its parent to keep. */
  readonly volumes: readonly Volume[]
}

/** Where a program of a job was started or moved, so that `kill` knows which hosts must answer. */
export interface Placement {
  readonly job: Pid
  readonly host: string
  readonly manager: Pid
  readonly hasEnded?: boolean
}

interface Created {
  readonly pid: Pid
  readonly host: string
  readonly manager: Pid
}

/** The well-known name of each host's own program manager. */
export const LOCAL_MANAGER = 1000
const PLACEMENT_ATTEMPTS = 6

/** A manager's replies to a question about a program that it has killed, or that was killed after it had migrated. */
export const KILLED = 'killed'
export const KILLED_ELSEWHERE = 'killed elsewhere'

/** The program stopped answering. It has had no effect and is fenced, so it can be repeated. */
export class HostLost extends SystemFault {
  readonly loss: string

  constructor(loss: string) {
    super(`${loss}; it changed no files`)
    this.loss = loss
  }
}

export const unknownOutcome = (loss: string): SystemFault =>
  new SystemFault(`${loss}; the outcome is unknown`)

export function* reportLoad(runServer: Pid, manager: Pid, load: number): Step {
  const { message: reply } = yield* Send(runServer, message(Request.status, manager, String(load)))
  if (reply) yield* Emit('loadReported', { manager, load })
}

/** By multicast: the named host answers, or for `*` the least loaded pool processor answers first. */
export function* findManager(session: Session, word: string): Step<Pid> {
  const host = yield* HostNamed(word)
  const { from, message: reply } = yield* Send(
    session.managers,
    message(Request.whoIsWilling, 0, host),
  )
  if (!reply && host !== '*' && !(yield* SiteHost(host))) {
    yield* Because('gives up', `no machine is called ${host}`, `${FAILS}unknown host`)
    throw new Refusal(`${host}: unknown host; @ names a host unless it is quoted`)
  }
  if (!reply && host !== '*') {
    yield* Because(
      'gives up',
      `the command names ${host}, which does not answer`,
      silentHostRule(host),
    )
    throw new SystemFault(`${host}: unknown host, or not responding`)
  }
  return reply ? from : NO_PROCESS
}

function* askRunServer(session: Session): Step<Pid> {
  if (session.runServer === NO_PROCESS) return NO_PROCESS
  const { message: reply } = yield* Send(session.runServer, message(Request.whichHost))
  if (!reply) {
    session.runServer = NO_PROCESS
    yield* Because('asks the pool by multicast', 'the run server does not answer', Rule.placement)
  }
  return (reply?.value ?? NO_PROCESS) as Pid
}

function* createTask(rpc: Rpc, task: Task): Step<Created> {
  const { session, host, words } = task
  const create = (manager: Pid, onlyIfIdle = false): Step<CallResult<Created>> =>
    rpc.call(manager, Request.runThere, { task, onlyIfIdle }, { label: words[0] ?? '' })
  for (let attempt = 1; host === '*' && attempt <= PLACEMENT_ATTEMPTS; attempt++) {
    const suggested = attempt < PLACEMENT_ATTEMPTS - 1 ? yield* askRunServer(session) : NO_PROCESS
    const manager = suggested || (yield* findManager(session, '*'))
    if (manager === NO_PROCESS) {
      yield* Because('runs the program itself', 'no pool processor answers', Rule.placement)
      break
    }
    // Two clients may be offered the same idle host, so it checks again.
    const result = yield* create(manager, attempt < PLACEMENT_ATTEMPTS)
    if (result.ok) return result.body
    if (result.error === 'unreachable')
      yield* Because(
        'chooses another machine',
        `${machineOf(manager)} does not answer`,
        Rule.placement,
      )
    if (suggested && result.error === 'unreachable')
      yield* reportLoad(session.runServer, manager, -1)
  }
  const result = yield* create(
    host && host !== '*'
      ? yield* findManager(session, host)
      : yield* GetPid(LOCAL_MANAGER, 'local'),
  )
  if (result.ok) return result.body
  throw new SystemFault(
    result.error === 'full'
      ? 'cannot start: too many processes'
      : 'cannot start: the program manager does not respond',
  )
}

/**
 * Returns the exit status. Without a reachable pool, `@ *` runs on this host. RUN goes to the new process itself, so
 * it follows a migration and cannot start the program again after a reboot.
 */
export function* runTask(rpc: Rpc, task: Task): Step<number> {
  const session = childSession(task.session)
  const { pid, host, manager } = yield* createTask(rpc, { ...task, session })
  task.session.runServer = session.runServer
  const local = yield* GetPid(LOCAL_MANAGER, 'local')
  function* note(hasEnded: boolean): Step {
    const placement: Placement = { job: session.job, host, manager, hasEnded }
    if (manager !== local) yield* rpc.call(local, Request.notePlacement, placement)
  }
  yield* note(false)
  const result = yield* rpc.call<TaskResult>(pid, Request.run, '', {
    label: task.words[0] ?? '',
    replyBytes: 320,
  })
  yield* note(true)
  if (result.ok) {
    task.session.volumes = result.body.volumes
    return result.body.status
  }
  const effect = yield* fence(session)
  const { message: alive } = yield* Send(manager, message(Request.status, pid))
  // A crashed host cannot correct the run server's table itself.
  if (!alive && task.host === '*' && session.runServer !== NO_PROCESS)
    yield* reportLoad(session.runServer, manager, -1)
  const name = task.words[0]
  const killed =
    alive?.text === KILLED
      ? `killed on ${host}`
      : alive?.text === KILLED_ELSEWHERE && `killed after it had left ${host}`
  const loss = killed
    ? `that program was ${killed}`
    : alive
      ? `it has lost contact with that program, although ${host} answers`
      : `${host} does not answer, and has either crashed or been cut off`
  if (effect >= 0) {
    yield* Because(
      `counts ${name} as finished`,
      'that program had committed its result before contact was lost',
      Rule.placement,
    )
    return effect
  }
  yield* Because(`gives up on ${name}`, loss, Rule.lost)
  const what = killed || `lost contact with the program started on ${host}`
  throw effect === NO_EFFECT ? new HostLost(what) : unknownOutcome(what)
}
