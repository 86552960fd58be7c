/** Commands about processes, replicas and devices. */

import type { Message, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  GetPid,
  GetTime,
  logicalHostOf,
  message,
  NO_PROCESS,
  NS_PER_MS,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { CLEAR_SCREEN } from '../../../../simulation/trace/terminal.ts'
import { FileError } from '../../../files/model/file-client.ts'
import { MigrationEnd } from '../../../migration/records.ts'
import { FAILS } from '../../records.ts'
import { toUtf8 } from '../encoding.ts'
import { announceEffect } from '../files/fences.ts'
import { atomically } from '../files/file-system.ts'
import type { ReplicaReply } from '../files/quorum-store.ts'
import { baseName, type Entry } from '../files/store.ts'
import { findManager, LOCAL_MANAGER } from '../jobs/launch.ts'
import type { TaskInfo } from '../jobs/manager.ts'
import { Request } from '../protocol.ts'
import { gather, type Rpc } from '../rpc.ts'
import type { Session } from '../session.ts'
import { CommandError, parseOptions, Refusal, unsupportedSyntax } from '../syntax.ts'
import { HostColumn, HostName, HostNamed } from '../system-calls.ts'
import { type Command, type Io, requireOperands } from './io.ts'

const SLEEP_SECONDS_MAX = 600
const NO_COPY = 'no copy'

interface Located extends TaskInfo {
  readonly host: string
  readonly manager: Pid
}

export const processNumber = (pid: Pid): string => String(logicalHostOf(pid))

/**
 * One multicast finds the hosts that run anything; each of those is then asked for its list. A program that migrates
 * in between is in no list, and `hasChanged` then says that a host listed fewer programs than it had reported.
 */
function* listTasks(rpc: Rpc, session: Session): Step<{ tasks: Located[]; hasChanged: boolean }> {
  const tasks: Located[] = []
  let hasChanged = false
  for (const { from, message: reply } of yield* gather(session.managers, message(Request.list))) {
    const [host = '', members = 0] = reply.text.split(' ')
    const reported = reply.value + Number(members)
    if (reported === 0) continue
    const listed = yield* rpc.call<TaskInfo[]>(from, Request.listTasks, '', { replyBytes: 512 })
    if (!listed.ok) continue
    tasks.push(...listed.body.map((task) => ({ ...task, host, manager: from })))
    hasChanged ||= listed.body.length < reported
  }
  return { tasks, hasChanged }
}

/** Looks a second time if it finds none while programs come and go. */
export function* findTasks(
  rpc: Rpc,
  session: Session,
  isWanted: (task: Located) => boolean,
): Step<Located[]> {
  const { tasks, hasChanged } = yield* listTasks(rpc, session)
  const isMissed = hasChanged && !tasks.some(isWanted)
  return (isMissed ? (yield* listTasks(rpc, session)).tasks : tasks).filter(isWanted)
}

function* migrate(io: Io, [what, destination = '*']: readonly string[]): Step {
  const { rpc, session } = io
  if (!what) throw new CommandError('usage: migrate %JOB|PID|HOST [HOST]')
  const wanted = (yield* HostNamed(what)).toUpperCase()
  const named = yield* findTasks(
    rpc,
    session,
    ({ pid, job, host }) =>
      pid !== io.self && (job === io.task.namedJob || [processNumber(pid), host].includes(wanted)),
  )
  const task = named.find(({ text, group }) => !group && !/^(make|migrate)\b/.test(text))
  if (!task)
    throw new CommandError(
      named[0] ? `${named[0].text}: this program cannot migrate` : 'no such process',
    )
  const manager = yield* findManager(session, destination)
  if (manager === NO_PROCESS) throw new CommandError('no pool processor responds')
  if (manager === task.manager) throw new CommandError(`${task.text} already runs on ${task.host}`)
  const request = { task, command: session.command }
  const receiver = yield* rpc.call<{ pid: Pid; host: string }>(manager, Request.expectTask, request)
  if (!receiver.ok) throw new CommandError('the destination cannot take the program')
  const sender = yield* rpc.call<{ pid: Pid }>(task.manager, Request.moveAway, {
    ...request,
    receiver: receiver.body.pid,
    destination: { job: task.job, host: receiver.body.host, manager },
  })
  const end = sender.ok
    ? (yield* Send(sender.body.pid, message(Request.moveAway))).message?.value
    : MigrationEnd.stayed
  yield* Send(manager, message(Request.kill, receiver.body.pid))
  if (end === MigrationEnd.stayed)
    yield* Because(
      'gives up the move',
      `${receiver.body.host} has not taken over the program`,
      `${FAILS}nothing moves`,
    )
  if (end !== MigrationEnd.moved)
    throw new CommandError(
      end === MigrationEnd.stayed
        ? `${task.text} was not moved`
        : 'lost contact during the migration',
    )
  io.print(`${task.text}: moved from ${task.host} to ${receiver.body.host}`)
}

/** A command returns at the commit point, so a replica may still be waiting for the decision. */
function* replicaState(rpc: Rpc, server: Pid, path: string): Step<string | null> {
  for (let attempt = 0; attempt < 10; attempt++) {
    const read = yield* rpc.call<ReplicaReply<Entry>>(server, Request.readEntry, path, {
      label: baseName(path),
      replyBytes: 480,
    })
    if (read.ok) return read.body.value.type === 'absent' ? NO_COPY : `v${read.body.value.version}`
    if (read.error === 'recovering') return 'catching up'
    if (read.error !== 'locked') return read.error === 'missing' ? NO_COPY : null
    yield* Delay(30 * NS_PER_MS)
  }
  return 'locked'
}

function* where(io: Io, args: readonly string[]): Step {
  for (const path of requireOperands(args).map((name) => io.path(name))) {
    if (path === '/') throw new FileError('isDirectory', path)
    const volume = io.replicas.volumeOf(path)
    const states: string[] = []
    for (const { from, message: reply } of yield* io.replicas.locate(volume)) {
      const state = yield* replicaState(io.rpc, from, path)
      if (state) states.push(`${reply.text} ${state}`)
    }
    if (states.length === 0) throw new FileError('unreachable', path)
    if (states.length >= volume.quorum && states.every((state) => state.endsWith(NO_COPY)))
      throw io.session.transactions.length > 0
        ? new CommandError(`${path}: no committed copy`)
        : new FileError('missing', path)
    if (states.length < volume.copies)
      states.push(`${volume.copies - states.length} not responding`)
    io.print(`${path}: ${states.join(', ')}`)
  }
}

function* lpr(io: Io, args: readonly string[]): Step {
  const { flags, operands } = parseOptions(args, 'P:')
  const device = flags.get('P') ?? 'laser'
  if (io.session.namesHosts && !device.includes(':'))
    throw new CommandError('name the device with its host: -P HOST:DEVICE')
  const text = yield* atomically(io.store, (files) => io.readAll(files, operands))
  const name = operands.join(' ') || 'standard input'
  yield* announceEffect(io.session)
  const { from, message: opened } = yield* Send(
    io.session.devices,
    message(Request.openPrintJob, 0, device),
  )
  if (!opened)
    yield* Because(
      'cannot print',
      `no printer called ${device} answers its multicast`,
      `${FAILS}no printer`,
    )
  if (!opened) throw new CommandError(`${device}: unknown printer, or not responding`)
  const printed = yield* io.rpc.call(
    from,
    Request.printFile,
    { ticket: opened.value, name, text },
    { label: name },
  )
  if (!printed.ok && printed.error === 'requestTooLarge')
    throw new CommandError(`Too much data in one print job (${printed.detail})`)
  if (!printed.ok) throw new CommandError(`${device}: lost contact; the job may be incomplete`)
  io.print(`${name}: ${toUtf8(text).length} bytes to ${device}`)
}

function numberUpTo(args: readonly string[], most: number): number {
  const [word = '', extra] = requireOperands(args)
  if (extra !== undefined) throw unsupportedSyntax('a second operand')
  const number = /^\d*\.?\d+s?$/.test(word) ? Number.parseFloat(word) : Number.NaN
  if (!(number <= most)) throw new Refusal(`'${word}' is not a number from 0 to ${most}`)
  return number
}

const withoutArguments = (text: (io: Io) => Step<string>): Command => ({
  *run(io, args) {
    if (args.length > 0) throw unsupportedSyntax('an argument')
    io.print(yield* text(io))
  },
})

const clock = (seconds: number): string =>
  [seconds / 3600, (seconds / 60) % 60, seconds % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':')

function loadText({ value, text }: Message, cell: (host: string) => string): string {
  const [host = '', seconds] = text.split(' ')
  return `${cell(host)}up ${clock(Number(seconds))}, load ${value}`
}

export const SYSTEM_COMMANDS: Readonly<Record<string, Command>> = {
  migrate: { run: migrate },
  where: { run: where },
  lpr: { run: lpr, writes: true },
  true: { *run() {} },
  false: {
    *run() {
      return 1
    },
  },
  clear: {
    *run(io) {
      io.write(CLEAR_SCREEN)
    },
  },
  pwd: {
    *run(io, args) {
      parseOptions(args, 'LP')
      io.print(io.session.directory)
    },
  },
  hostname: withoutArguments(function* () {
    return yield* HostName()
  }),
  sleep: {
    *run(_io, args) {
      yield* Delay(Math.round(numberUpTo(args, SLEEP_SECONDS_MAX) * 1e9))
    },
  },
  primes: {
    *run(io, args) {
      const limit = Math.floor(numberUpTo(args, 1_000_000))
      const composite = new Uint8Array(limit + 1)
      let count = 0
      for (let n = 2; n <= limit; n++) {
        if (composite[n]) continue
        count++
        for (let multiple = n * n; multiple <= limit; multiple += n) composite[multiple] = 1
      }
      yield* io.compute(limit * 100_000)
      io.print(`${count} primes up to ${limit}`)
    },
  },
  ps: {
    *run(io, args) {
      if (args.some((word) => !/^-?[aAefux]+$/.test(word)))
        throw unsupportedSyntax('selecting processes')
      const { tasks } = yield* listTasks(io.rpc, io.session)
      const width = Math.max(6, ...tasks.map(({ group = '' }) => group.length))
      const cell = yield* HostColumn()
      const row = (pid: string, group: string, host: string, text: string): void =>
        io.print(`${pid.padEnd(6)} ${group.padEnd(width)} ${cell(host)}${text}`)
      row('PID', 'GROUP', 'HOST', 'COMMAND')
      for (const { pid, job, group, host, text } of tasks)
        row(processNumber(pid), group ?? processNumber(job), host, text)
    },
  },
  top: withoutArguments(function* ({ session }) {
    const replies = yield* gather(session.managers, message(Request.uptime))
    const cell = yield* HostColumn()
    return replies.map((reply) => loadText(reply.message, cell)).join('\n')
  }),
  uptime: withoutArguments(function* () {
    const { message: reply } = yield* Send(
      yield* GetPid(LOCAL_MANAGER, 'local'),
      message(Request.uptime),
    )
    if (!reply) throw new CommandError('the program manager does not respond')
    return loadText(reply, yield* HostColumn())
  }),
  whoami: withoutArguments(function* () {
    return 'user'
  }),
  uname: {
    *run(io, args) {
      const { flags, operands } = parseOptions(args, 'ans')
      if (operands.length > 0) throw unsupportedSyntax('an operand')
      const system = flags.has('a') || flags.has('s') || flags.size === 0 ? ['OneMachine'] : []
      io.print(
        [...system, ...(flags.has('a') || flags.has('n') ? [yield* HostName()] : [])].join(' '),
      )
    },
  },
  date: {
    *run(io, args) {
      if (args.some((word) => word !== '-u' && word !== '+%s'))
        throw unsupportedSyntax('an argument other than -u or +%s')
      const seconds = Math.floor((yield* GetTime()) / 1e9)
      const day = Math.floor(seconds / 86_400)
      const weekday = 'Thu Fri Sat Sun Mon Tue Wed'.split(' ')[day % 7]
      const date = `${weekday} Jan ${String(day + 1).padStart(2)} ${clock(seconds % 86_400)} UTC 1970`
      io.print(args.includes('+%s') ? String(seconds) : date)
    },
  },
}
