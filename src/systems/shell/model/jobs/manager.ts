/** Each host's program manager: creates an environment per program, reports its load, and takes part in migration. */

import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  arg,
  ClearEnvironment,
  Compute,
  CreateSemaphore,
  defineProgram,
  Fork,
  Forward,
  GetTime,
  JoinGroup,
  MakeEnvironment,
  NO_PROCESS,
  NS_PER_MS,
  P,
  SetPid,
  V,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { type Incoming, Rpc, replyError, replyOk } from '../rpc.ts'
import { BeganAt, HostName, IsFrozenHere, RunsHere } from '../system-calls.ts'
import {
  KILLED,
  KILLED_ELSEWHERE,
  LOCAL_MANAGER,
  type Placement,
  reportLoad,
  type Task,
} from './launch.ts'
import {
  DUPLICATES,
  type Duplicates,
  MEMBER,
  MEMBERS_PER_HOST_MAX,
  Membership,
  memberProcess,
} from './member.ts'
import { type MoveRequest, receiverProcesses, senderProcesses } from './migration.ts'
import { taskProcesses } from './task.ts'

export interface TaskInfo {
  readonly pid: Pid
  readonly job: Pid
  readonly text: string
  /** The name of a member's group, whose identifier is `job`. */
  readonly group?: string | undefined
}

interface Resident extends TaskInfo {
  state: 'created' | 'running' | 'expected' | 'helper' | 'ended' | 'member'
  /** When its environment may be reclaimed, unless it is running or a member. */
  expiresNs: number
  /** Where a helper is sending its program. */
  readonly destination?: Placement | undefined
}

interface ManagerOptions {
  readonly self: Pid
  readonly group: Pid
  readonly runServer: Pid
  readonly isPool: boolean
  readonly dirtyKBps: number
  readonly startNs: number
  /** Mutant: without this it resumes a program that was killed on its way here. */
  readonly refusesKilled: boolean
  /** Mutant: without this it keeps a member that was never told to join. */
  readonly checksForward: boolean
  readonly duplicates: Duplicates
}

const LOAD_MAX = 12
const CREATE_NS = 20 * NS_PER_MS
/** An environment outlives its program, so that a lost exit status can still be retransmitted. */
const LINGER_NS = 1000 * NS_PER_MS
const LINGERING_MAX = 6
const ABANDONED_NS = 30_000 * NS_PER_MS

class Manager {
  private readonly residents = new Map<Pid, Resident>()
  /** What it tells the parent of each killed program. */
  private readonly killed = new Map<number, string>()
  private readonly placements: Placement[] = []
  private readonly rpc: Rpc
  private readonly host: string
  private readonly options: ManagerOptions

  constructor(rpc: Rpc, host: string, options: ManagerOptions) {
    this.rpc = rpc
    this.host = host
    this.options = options
  }

  private inState(...states: Resident['state'][]): Resident[] {
    return [...this.residents.values()].filter(({ state }) => states.includes(state))
  }

  get load(): number {
    return this.inState('created', 'running').length
  }

  *serve(request: Incoming): Step {
    const { code, value, text } = request.message
    yield* this.reclaim()
    if (code === Request.whoIsWilling) return yield* this.offer(request, text)
    if (code === Request.runThere) return yield* this.create(request)
    if (code === Request.listTasks)
      return yield* this.rpc.reply(
        request,
        this.inState('running', 'member').map(({ pid, job, text, group }) => ({
          pid,
          job,
          text,
          group,
        })),
      )
    if (code === Request.joinGroup || code === Request.leaveGroup)
      return yield* this.changeMember(request)
    if (code === Request.expectTask || code === Request.moveAway)
      return yield* this.startHelper(request)
    if (code === Request.uptime) {
      const seconds = Math.floor(((yield* GetTime()) - this.options.startNs) / 1e9)
      return yield* replyOk(request, this.load, `${this.host} ${seconds}`)
    }
    if (code === Request.kill) return yield* this.kill(request)
    if (code === Request.notePlacement || code === Request.listPlacements)
      return yield* this.track(request)
    if (code === Request.noteKilled) return yield* this.noteKilled(request)
    if (code === Request.status)
      return yield* replyOk(request, this.load, this.killed.get(value >>> 0))
    const sender = this.residents.get(request.from)
    if (sender && code === Request.start) sender.state = 'running'
    if (sender && code === Request.exited) yield* this.set(sender, 'ended', LINGER_NS)
    yield* replyOk(request, this.load, code === Request.list ? this.listing : '')
  }

  /** The host's name, and the number of its members if it has any. They only wait, and so are no load. */
  private get listing(): string {
    const { length } = this.inState('member')
    return length > 0 ? `${this.host} ${length}` : this.host
  }

  private *changeMember(request: Incoming): Step {
    const { code, value, text: group } = request.message
    const job = value as Pid
    const members = this.inState('member')
    const present = members.find((each) => each.job === job)
    if ((code === Request.joinGroup) === (present !== undefined))
      return yield* replyOk(request, Membership.unchanged)
    if (present) {
      yield* this.clear(present.pid)
      return yield* replyOk(request, Membership.changed)
    }
    if (members.length === MEMBERS_PER_HOST_MAX) return yield* replyOk(request, Membership.full)
    yield* Compute(CREATE_NS)
    const pid = yield* MakeEnvironment([memberProcess(job, this.options.duplicates)])
    if (pid === NO_PROCESS) return yield* replyOk(request, Membership.full)
    yield* this.set({ pid, job, text: MEMBER, group }, 'member')
    // The member joins when it gets the request, which is gone if its sender has been killed meanwhile.
    const isForwarded = yield* Forward(request.message, request.from, pid)
    if (!isForwarded && this.options.checksForward) yield* this.clear(pid)
  }

  /** The value is a job or a process. The reply counts those of its programs that this host has sent elsewhere. */
  private *kill(request: Incoming): Step {
    const target = request.message.value >>> 0
    const isHere = this.residents.has(target as Pid)
    for (const { pid, job, state, destination } of [...this.residents.values()]) {
      if (job !== target && pid !== target) continue
      // Unless its migration has failed, the destination may have the program, or be about to resume it.
      const hasStayed = state === 'ended' && isHere
      if (destination && job === target && !hasStayed) this.placements.push({ ...destination, job })
      if (destination && !isHere) this.killed.set(target, KILLED_ELSEWHERE)
      // A mover outlives its program, so that it can tell `migrate` the outcome.
      if (destination && (yield* RunsHere(pid))) continue
      this.killed.set(pid, KILLED)
      yield* this.clear(pid)
    }
    yield* replyOk(request, this.placements.filter(({ job }) => job === target).length)
  }

  private *noteKilled(request: Incoming): Step {
    const program = (request.message.value >>> 0) as Pid
    if (!(yield* BeganAt(program, this.options.self))) return
    this.killed.set(program, KILLED_ELSEWHERE)
    yield* replyOk(request)
  }

  private *track(request: Incoming): Step {
    const { placements } = this
    if (request.message.code === Request.listPlacements)
      return yield* this.rpc.reply(
        request,
        placements.filter(({ job }) => job === request.body),
      )
    const noted = request.body as Placement
    const at = placements.findIndex(({ job, host }) => job === noted.job && host === noted.host)
    if (!noted.hasEnded) placements.push(noted)
    else if (at >= 0) placements.splice(at, 1)
    yield* replyOk(request)
  }

  private *set(
    info: Omit<Resident, 'state' | 'expiresNs'>,
    state: Resident['state'],
    forNs: number = ABANDONED_NS,
  ): Step {
    this.killed.delete(info.pid)
    this.residents.set(info.pid, { ...info, state, expiresNs: (yield* GetTime()) + forNs })
  }

  private *clear(pid: Pid): Step {
    this.residents.delete(pid)
    yield* ClearEnvironment(pid)
  }

  private *reclaim(): Step {
    const now = yield* GetTime()
    for (const resident of [...this.residents.values()]) {
      const isHere = yield* RunsHere(resident.pid)
      if (resident.state === 'expected' && isHere) resident.state = 'running'
      // However long a migration takes, only its mover can unfreeze the program.
      if (resident.state === 'helper' && (yield* IsFrozenHere(resident.job))) continue
      const mayStay = resident.state === 'running' || resident.state === 'member'
      if (mayStay ? !isHere : resident.expiresNs < now) yield* this.clear(resident.pid)
    }
    for (const { pid } of this.inState('ended')
      .sort((a, b) => b.expiresNs - a.expiresNs)
      .slice(LINGERING_MAX))
      yield* this.clear(pid)
  }

  /** A slower or busier host answers later. */
  private *offer(request: Incoming, wanted: string): Step {
    if (wanted === '*' && this.options.isPool && this.load < LOAD_MAX)
      yield* Compute((2 + 8 * this.load) * NS_PER_MS)
    else if (wanted.toUpperCase() !== this.host.toUpperCase()) return
    yield* replyOk(request, this.load)
  }

  private *create(request: Incoming): Step {
    const { task, onlyIfIdle } = request.body as { task: Task; onlyIfIdle: boolean }
    if (this.load >= (onlyIfIdle ? 1 : LOAD_MAX)) return yield* replyError(request, 'full')
    yield* Compute(CREATE_NS)
    const pid = yield* MakeEnvironment(taskProcesses(task, this.options.dirtyKBps))
    if (pid === NO_PROCESS) return yield* replyError(request, 'full')
    yield* this.set({ pid, job: task.session.job, text: task.words.join(' ') }, 'created')
    yield* this.rpc.reply(request, { pid, host: this.host, manager: this.options.self })
  }

  private *startHelper(request: Incoming): Step {
    const { task, receiver, command, destination } = request.body as MoveRequest
    const isMoving = this.inState('helper').some(({ job }) => job === task.pid)
    const mayLeave = this.residents.get(task.pid)?.state === 'running' && !isMoving
    if (receiver && !mayLeave) return yield* replyError(request, 'missing')
    const isKilled = (): boolean => this.options.refusesKilled && this.killed.has(task.pid)
    const pid = yield* MakeEnvironment(
      receiver ? senderProcesses(task.pid, receiver, command) : receiverProcesses(isKilled),
    )
    if (pid === NO_PROCESS) return yield* replyError(request, 'full')
    yield* this.set({ pid, job: receiver ? task.pid : NO_PROCESS, text: '', destination }, 'helper')
    if (destination) this.placements.push(destination)
    else yield* this.set(task, 'expected')
    yield* this.rpc.reply(request, { pid, host: this.host })
  }
}

function* taskManager(options: ManagerOptions): Program {
  const { self, group, runServer } = options
  const rpc = yield* Rpc.open(16_384)
  const manager = new Manager(rpc, yield* HostName(), options)
  yield* SetPid(LOCAL_MANAGER, 'local')
  yield* JoinGroup(group)
  const changed = runServer === NO_PROCESS ? null : yield* CreateSemaphore('changes', 1)
  // In a thread, so that a crashed run server does not hold up the manager.
  if (changed)
    yield* Fork('reporter', function* () {
      for (;;) {
        yield* P(changed)
        yield* reportLoad(runServer, self, manager.load)
      }
    })
  for (;;) {
    const before = manager.load
    yield* manager.serve(yield* rpc.receive())
    if (changed && manager.load !== before) yield* V(changed)
  }
}

export const managerProgram = defineProgram({
  name: 'task-manager',
  args: {
    group: arg.process('the group of program managers'),
    runServers: arg.processes('the run server that it reports its load to, or none'),
    pool: arg.flag('whether it takes programs started with @ *', 'yes'),
    dirtyKBps: arg.number('how fast a program that computes changes its memory, KB/s', 0),
    killCheck: arg.flag('whether it refuses a program that was killed during its migration', 'on'),
    forwardCheck: arg.flag('whether it ends a new member whose JOIN has been interrupted', 'on'),
    duplicates: arg.oneOf(
      DUPLICATES,
      'what a group’s member does with a late duplicate',
      'answered',
    ),
  },
  *create(args, self) {
    yield* taskManager({
      self,
      group: args.group,
      runServer: args.runServers[0] ?? NO_PROCESS,
      isPool: args.pool,
      dirtyKBps: args.dirtyKBps,
      startNs: yield* GetTime(),
      refusesKilled: args.killCheck,
      checksForward: args.forwardCheck,
      duplicates: args.duplicates,
    })
  },
})
