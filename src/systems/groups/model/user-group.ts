/** A user's operations on a group: one that a founder creates, or a job with a well-known identifier. */
import type {
  Call,
  Fate,
  Operations,
  Pid,
  ProcessLookup,
  Program,
  Received,
  Step,
  Turn,
} from '../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  DestroyAll,
  done,
  Emit,
  failed,
  fromMs,
  IsSuspended,
  JoinGroup,
  joinWithAnd,
  LeaveGroup,
  message,
  NO_PROCESS,
  offer,
  optional,
  QueryGroup,
  QueryProcess,
  Receive,
  Refuse,
  Reply,
  Request,
  Result,
  Resume,
  Send,
  Settle,
  SharedMemory,
  Suspend,
} from '../../../simulation/kernel/api.ts'
import { controlJob } from './job-control.ts'

interface Role {
  /** The processes of this machine for which the user acts. */
  readonly members: readonly Pid[]
  /** Without it, the identifier comes from the keeper. */
  readonly group?: Pid
  /** The process to which members report. */
  readonly keeper?: Pid | undefined
  readonly founder?: Pid
  readonly operator?: {
    readonly members: readonly Pid[]
    /** By hand, the members' reports replace it. */
    readonly list: readonly Pid[]
    /** The processes that can replace a destroyed worker, if the machines have any. */
    readonly starters: readonly Pid[]
    readonly byHand: boolean
    readonly sure: string
    readonly deadlineMs: number
  }
}

interface Context extends Role {
  readonly call: Call
  readonly turn: Turn
  readonly member: Pid
  /** The member in a sentence, as in `B’s worker1`. */
  readonly who: string
  readonly hostOf: (process: Pid) => string
  readonly known: ReturnType<typeof memory>
}

/** What a machine has learned of the group, and on an operator's machine its list. */
const memory = (): { group?: Pid | undefined; keeper?: Pid; list?: Set<Pid> | undefined } => ({})

/** A report names its member, unless that is its sender. */
export function noteReport(list: Set<Pid>, { from, message: { code, value } }: Received): void {
  if (code === Request.add) list.add((value >>> 0 || from) as Pid)
  if (code === Request.other) list.delete((value >>> 0 || from) as Pid)
}

/** An operator without a workload. */
export function* keepList(): Program {
  const known = yield* SharedMemory(memory)
  for (;;) {
    const received = yield* Receive()
    known.list ??= new Set()
    noteReport(known.list, received)
    yield* Reply(message(Result.ok), received.from)
  }
}

/** A member without a workload. It joins a job when the operator asks it to. */
export function* standBy(job: Pid): Program {
  for (;;) {
    const { from } = yield* Receive()
    if (job !== NO_PROCESS) yield* JoinGroup(job)
    yield* Reply(message(Result.ok), from)
  }
}

const OWN_TABLE = ['changes only its own table', 'each kernel records only its members'] as const

const SUSPENDED = 'a suspended process does nothing until it is resumed'

const isControl = ({ name }: Call): boolean => name === 'suspend' || name === 'destroy'

function* createGroup({ call, turn, member, who, known, hostOf }: Context): Step<Fate> {
  if (yield* IsSuspended(member)) return yield* Refuse(call, `${who} is suspended`, SUSPENDED)
  turn.report({ state: 'waiting', result: who })
  const { message: reply } = yield* Send(member, message(Request.run))
  if (!reply) return yield* Refuse(call, `${who} no longer exists`)
  if (reply.code === Result.refused) return yield* Refuse(call, 'its group exists already')
  if (!reply.value)
    return yield* Settle(
      failed('no identifier', `${hostOf(member)} creates no group`),
      'gives up',
      'it finds no free identifier',
    )
  Object.assign(known, { group: reply.value, keeper: member })
  const sentence = `${hostOf(member)} creates a group, whose only member is its founder`
  return yield* Settle(done('created', sentence), ...OWN_TABLE)
}

function* createJob({ call, turn, group, member, known, hostOf, operator }: Context): Step<Fate> {
  if (!operator?.byHand) return yield* Refuse(call, 'the lesson’s workload creates the job itself')
  if (known.list && (yield* QueryGroup(group as Pid)).exists)
    return yield* Refuse(call, 'the job exists already')
  const list = new Set<Pid>()
  known.list = list
  let wanted = Number(call.args[0])
  for (const worker of operator.members) {
    turn.report({ state: 'waiting', result: `an answer from ${hostOf(worker)}` })
    const starter = operator.starters.find((each) => hostOf(each) === hostOf(worker))
    const { result } = yield* Send(starter ?? worker, message(Request.add))
    if (result === 'replied') list.add(worker)
    // The next worker replaces one that was destroyed with an earlier job.
    if (result !== 'noSuchProcess' && --wanted === 0) break
  }
  const hosts = joinWithAnd([...list].map(hostOf))
  if (!hosts) known.list = undefined
  return yield* Settle(
    hosts
      ? done(`on ${hosts}`, `${hostOf(member)} creates a job on ${hosts}`)
      : failed('no worker', 'No worker confirms that it has joined'),
    'lists the workers that have answered',
    'each kernel knows only its own members',
  )
}

const NOT_JOINED = {
  anotherUser: 'belongs to another user',
  noSuchGroup: 'finds no such group',
  alreadyMember: 'is a member already',
  noSuchProcess: 'no longer exists',
}

function* changeMembership(context: Context, group: Pid): Step<Fate> {
  const { call, member, who, known, hostOf } = context
  const joins = call.name === 'join'
  if (!joins && !(yield* LeaveGroup(group, member)))
    return yield* Refuse(call, `${who} is not a member`)
  const result = joins ? yield* JoinGroup(group, member) : 'left'
  if (result === 'noSuchGroup' && (yield* learnsNewGroup(context)))
    return yield* changeMembership(context, known.group as Pid)
  if (result !== 'joined' && result !== 'left') {
    const fate = failed(NOT_JOINED[result], `${who} cannot join: it ${NOT_JOINED[result]}`)
    return { ...fate, isRefused: result !== 'noSuchGroup' }
  }
  const sentence = `${who} ${call.name}s the ${context.group ? 'job' : 'group'}`
  const keeper = known.keeper ?? context.keeper ?? member
  if (keeper === member) return yield* Settle(done(result, sentence), ...OWN_TABLE)
  const host = hostOf(keeper)
  const restsOn = [yield* Because(`tells ${host}`, 'no kernel announces a change of membership')]
  context.turn.stepAsideFor(isControl)
  const { message: reply } = yield* ask(context, keeper, joins ? Request.add : Request.other)
  const doubt = done(
    `${result}, unconfirmed`,
    `${sentence}, but ${host} does not confirm its report`,
  )
  return { ...(reply ? done(result, sentence) : doubt), restsOn }
}

/** A suspended process never answers, and its kernel keeps the caller waiting. */
function* ask({ turn, member, hostOf }: Context, keeper: Pid, code: number) {
  turn.report({ state: 'waiting', result: `an answer from ${hostOf(keeper)}` })
  return yield* Send(keeper, message(code, member))
}

/** When a group has ended, its founder may have created another. A founder knows its own. */
function* learnsNewGroup(context: Context): Step<boolean> {
  const { known, keeper } = context
  if (known.keeper || !keeper) return false
  const { message: reply } = yield* ask(context, keeper, Request.read)
  if (!reply?.value || reply.value === known.group) return false
  known.group = reply.value as Pid
  return true
}

/** The records tell which members it reaches. Without a list, a caller can rely only on the first ACK. */
function* control({ call, turn, known, member, operator }: Context, job: Pid): Step {
  const members = operator?.byHand === false ? operator.list : [...(known.list ?? [])]
  const options = { job, members, deadlineMs: operator?.deadlineMs ?? 0 }
  const sure = members.length > 0 ? 'all-reliable' : '1-reliable'
  turn.report(null)
  if (call.name === 'destroy') {
    const wanted = operator?.sure === '1-reliable' ? '1-reliable' : sure
    const answers = yield* controlJob(options, wanted, 'DESTROY', DestroyAll)
    if (operator) yield* Emit('jobEnded', { group: job, answers })
    return
  }
  yield* controlJob(options, sure, 'SUSPEND', Suspend)
  if (Number(call.args[0]) === 0) return
  yield* Emit('groupCallEnded', {})
  turn.stepAside()
  yield* Delay(fromMs(Number(call.args[0])))
  yield* Emit('groupCallBegun', { member, request: 'resume' })
  yield* controlJob(options, sure, 'RESUME', Resume)
}

function* perform(context: Context): Step<Fate | undefined> {
  const { call, member, who, known, keeper, operator, hostOf } = context
  if ((operator || !isControl(call)) && (yield* QueryProcess(member)).result !== 'replied')
    return yield* Refuse(
      call,
      `${who} no longer exists`,
      'a process that has been destroyed or has crashed does not come back',
    )
  if (call.name === 'create') return yield* (operator ? createJob : createGroup)(context)
  known.group ??= context.group
  if (!known.group && keeper) {
    if (keeper === member && (yield* IsSuspended(member)))
      return yield* Refuse(call, `${who} is suspended`, SUSPENDED)
    const { message: reply } = yield* ask(context, keeper, Request.read)
    if (!reply?.value)
      return yield* Refuse(
        call,
        `${hostOf(keeper)} ${reply ? 'has created no group' : 'does not supply the identifier'}`,
        'it needs the group’s identifier from the founder',
      )
    known.group = reply.value as Pid
  } else if (isControl(call) && keeper && !known.keeper) {
    const { exists } = yield* QueryGroup(known.group as Pid)
    if (!exists) yield* learnsNewGroup(context)
  }
  if (!isControl(call)) return yield* changeMembership(context, known.group as Pid)
  yield* control(context, known.group as Pid)
  return undefined
}

export function userGroup({ namesOf }: ProcessLookup, role: Role): Operations {
  const { members, founder, operator, group } = role
  const names = members.map((each) => namesOf(each)[1] ?? '')
  const hostOf = (process: Pid): string => namesOf(process)[0] ?? ''
  const process = names[1] ? [optional('process', names[0] ?? '', { choices: names })] : []
  const most = operator?.members.length ?? 0
  const workers = optional('workers', Math.min(3, most), { range: [1, most] })
  const pause = optional('resume after ms', 0, { range: [0, 5000] })
  const offers = [
    founder && offer('create', 'Create a group'),
    operator && offer('create', 'Create the job', workers),
    !operator && [offer('join', 'Join', ...process), offer('leave', 'Leave', ...process)],
    (operator || !group) && [
      offer('suspend', 'Suspend all', pause),
      offer('destroy', 'Destroy all'),
    ],
  ]
  return {
    offers: offers.flatMap((each) => each || []),
    start: () =>
      function* (call, turn) {
        const member = members[Math.max(0, names.indexOf(call.args[0] ?? ''))] as Pid
        const [who, known] = [namesOf(member).join('’s '), yield* SharedMemory(memory)]
        yield* Emit('groupCallBegun', { member, request: call.text })
        const fate = yield* perform({ ...role, call, turn, member, who, hostOf, known })
        yield* Emit('groupCallEnded', {})
        return fate
      },
  }
}
