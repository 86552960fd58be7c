/** Starts processes on its machine for a user, and passes the user's operations to them. */
import type {
  Arguments,
  Call,
  Fate,
  Operation,
  Operations,
  Pid,
  Program,
  Step,
  Turn,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  count,
  DestroyAll,
  defineProgram,
  done,
  Emit,
  failed,
  Here,
  IsSuspended,
  joinWithAnd,
  logicalHostOf,
  message,
  offer,
  optional,
  QueryProcess,
  Refuse,
  Request,
  Resume,
  Send,
  Settle,
  SharedMemory,
  StartProcess,
  Suspend,
  TimesStarted,
} from '../../../simulation/kernel/api.ts'
import { STOPS_COLLECTING } from './group.ts'
import {
  collectReplies,
  type FirstAct,
  GROUP,
  type Order,
  type Participant,
  participant,
  type Wait,
} from './participant.ts'

const PLACES = 3

/** The processes of machine B are b1 to b9. Of these, b1, b4 and b7 take turns in its first place, and so on. */
const namesOn = (host: string): string[] =>
  Array.from({ length: 9 }, (_, i) => `${host.toLowerCase()}${i + 1}`)

interface Machine {
  readonly host: string
  readonly isRestricted: boolean
  readonly hostOf: (process: Pid) => string
}

interface Context extends Machine {
  readonly call: Call
  readonly turn: Turn
  readonly caller: Pid
  readonly wait: Wait
}

interface Started extends Participant {
  readonly pid: Pid
}

const startedProcesses = (): Map<string, Started> => new Map()

function* findLive(name: string): Step<Started | undefined> {
  const found = (yield* SharedMemory(startedProcesses)).get(name)
  return found && (yield* QueryProcess(found.pid)).result === 'replied' ? found : undefined
}

function* start({ isRestricted }: Machine, name: string, first?: FirstAct): Step<Started> {
  const self: Participant = { name, isRestricted, orders: new Map() }
  const started = { ...self, pid: yield* StartProcess(name, () => participant(self, first)) }
  ;(yield* SharedMemory(startedProcesses)).set(name, started)
  return started
}

/** What a machine's own operations ask of the process that it chooses. */
const ORDERS: Readonly<Record<string, string>> = { add: 'join', multicast: 'send' }

/** The process carries the operation out itself, so that it is the one that waits. */
function* tell(context: Context, { name, pid, orders }: Started): Step<Fate> {
  const { call, turn, caller, wait } = context
  if (yield* IsSuspended(pid))
    return yield* Refuse(
      call,
      `${name} is suspended`,
      'a suspended process does nothing until it is resumed',
    )
  turn.stepAside()
  if (orders.size > 0) yield* wait(`waits for ${name}’s earlier operation`)
  const order: Order = { name: ORDERS[call.name] ?? call.name, wait }
  orders.set(caller, order)
  yield* Send(pid, message(Request.run))
  orders.delete(caller)
  return (
    order.fate ?? failed(`${name} has ended`, `${name} ends before it completes “${call.text}”`)
  )
}

/** A new process must not be taken for one that has ended, so it gets the least used name of a free place. */
function* newName(host: string): Step<string | undefined> {
  const names = namesOn(host)
  const taken = new Set<number>()
  for (const [i, name] of names.entries()) if (yield* findLive(name)) taken.add(i % PLACES)
  const free: { name: string; uses: number }[] = []
  for (const [i, name] of names.entries())
    if (!taken.has(i % PLACES)) free.push({ name, uses: yield* TimesStarted(name) })
  return free.sort((a, b) => a.uses - b.uses)[0]?.name
}

function* startAnother(context: Context): Step<Fate> {
  const { call, host } = context
  const name = yield* newName(host)
  const most = count(PLACES, 'process', 'processes')
  if (!name)
    return yield* Refuse(call, `${host} has ${most} already`, `it has room for only ${most}`)
  const started = yield* start(context, name)
  if (call.name !== 'start') return yield* tell(context, started)
  return done(`${name} started`, `${host} starts ${name}`)
}

/** Any process can send, so a machine that has none to spare starts one. */
function* multicast(context: Context): Step<Fate> {
  for (const name of namesOn(context.host)) {
    const process = yield* findLive(name)
    if (process && !(yield* IsSuspended(process.pid))) return yield* tell(context, process)
  }
  return yield* startAnother(context)
}

const CONTROLS = {
  suspend: [Suspend, 'suspended'],
  resume: [Resume, 'resumed'],
  destroy: [DestroyAll, 'destroyed'],
} as const

type Control = keyof typeof CONTROLS

function* controlGroup({ host, hostOf, wait }: Context, name: Control): Step<Fate> {
  const [control, participle] = CONTROLS[name]
  yield* wait('waits for the first ACK')
  const replies = yield* collectReplies(yield* control(GROUP), wait, 'waits for further ACKs')
  if (replies.length === 0) return failed('no ACK', `No kernel acknowledges ${name.toUpperCase()}`)
  const hosts = joinWithAnd(replies.map(({ from }) => hostOf(from)).sort())
  return yield* Settle(
    done(`${participle} on ${hosts}`, `${host} ${name}s the group’s processes on ${hosts}`),
    ...STOPS_COLLECTING,
  )
}

function* perform(context: Context): Step<Fate> {
  const { call, host } = context
  if (call.name === 'start' || call.name === 'add') return yield* startAnother(context)
  if (call.name === 'multicast') return yield* multicast(context)
  if (call.name.endsWith('-all'))
    return yield* controlGroup(context, call.name.replace('-all', '') as Control)
  const [name = ''] = call.args
  const process = yield* findLive(name)
  if (!process) return yield* Refuse(call, `there is no process ${name}`)
  if (call.name !== 'suspend' && call.name !== 'resume') return yield* tell(context, process)
  const [control, participle] = CONTROLS[call.name]
  yield* control(process.pid)
  return done(`${name} ${participle}`, `${host} ${call.name}s ${name}`)
}

function operationsOf(machine: Machine): Operations {
  const choices = namesOn(machine.host)
  const process = optional('process', choices[0] ?? '', { choices })
  return {
    offers: [
      offer('start', 'Start a process'),
      offer('add', 'Add a member'),
      offer('multicast', 'Send to the group'),
      offer('suspend-all', 'Suspend the group'),
      offer('resume-all', 'Resume the group'),
      offer('destroy-all', 'Destroy the group'),
      offer('join', 'Join the group', process),
      offer('leave', 'Leave the group', process),
      offer('send', 'Send to the group', process),
      offer('suspend', 'Suspend', process),
      offer('resume', 'Resume', process),
      offer('exit', 'Exit', process),
    ],
    start: (caller) =>
      function* (call, turn) {
        let waits: NonNullable<Operation['waits']> = []
        const withWaits = (fate: Fate): Fate & Pick<Operation, 'waits'> => ({ ...fate, waits })
        function* wait(words: string): Step {
          waits = [...waits, { at: yield* Here(), words }]
          turn.report(withWaits({ state: 'waiting', result: words.replace(/^waits (for )?/, '') }))
        }
        yield* Emit('groupCallBegun', { member: caller, request: call.text })
        const fate = yield* perform({ ...machine, call, turn, caller, wait })
        yield* Emit('groupCallEnded', {})
        return withWaits(fate)
      },
  }
}

function* launcher(machine: Machine, first: FirstAct | 'none'): Program {
  const [name = ''] = namesOn(machine.host)
  if (first !== 'none' && !(yield* findLive(name))) yield* start(machine, name, first)
}

function machineOf(
  { group, running, namesOf }: Arguments<typeof LAUNCHER_ARGS>,
  self: Pid,
): Machine {
  const hostOf = (process: Pid): string => {
    const peer = running('launcher').find((each) => logicalHostOf(each) === logicalHostOf(process))
    return namesOf(peer ?? process)[0] ?? 'another machine'
  }
  return { host: hostOf(self), isRestricted: group === 'restricted', hostOf }
}

const LAUNCHER_ARGS = {
  first: arg.oneOf(
    ['none', 'creator', 'member', 'outsider'],
    'the process that it starts unasked',
    'none',
  ),
  group: arg.oneOf(
    ['open', 'restricted'],
    'whether a joiner must share the creator’s user',
    'open',
  ),
}

export const launcherProgram = defineProgram({
  name: 'launcher',
  args: LAUNCHER_ARGS,
  guests: ['A', 'B', 'C', 'D'].flatMap(namesOn),
  create: (args, self) => launcher(machineOf(args, self), args.first),
  operations: (args, self) => operationsOf(machineOf(args, self)),
})
