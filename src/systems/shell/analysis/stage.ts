/** The stage of the whole system: commands on the screens, programs in the pool, and files on the servers. */

import type { Chip, EntityId, Lesson, RecordIndex, Tone, Trace } from '../../../analysis/api.ts'
import { cached, groupBy, NONE, pushTo, recordsOf } from '../../../analysis/api.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { distinctAscending } from '../../../base/arithmetic.ts'
import type { Activity } from './activity.ts'
import { jobOfProcess, jobsOf, type Member, namesOwners, runsFrom, toneOfWork } from './jobs.ts'
import { ownerOf, programName } from './owned-programs.ts'
import type { ReplicaState } from './replica-chips.ts'
import { describeRunServer } from './run-server.ts'
import { hostsOf, planOf, secondSiteOf } from './stage-plan.ts'
import { CRASHED, ON_STAGE, SCREEN_CHARACTERS, shortened } from './stage-rows.ts'
import { describeScreens } from './stage-screens.ts'
import { heardAt, transactionWithId } from './transactions.ts'
import { baseName, directoryOf, isRemote } from './work.ts'

const PROCESSOR_CHARACTERS = 8

/** A shorter time between two file accesses is only the step from one to the next. */
const LEAST_WORK_NS = 1e8

const firstStayOf = (stay: Activity): Activity =>
  stay.continues ? firstStayOf(stay.continues) : stay

/** By process: its file accesses, and its end. */
const accessesOf = cached((trace: Trace) =>
  groupBy(
    recordsOf(trace, ['quorumReadBegun', 'quorumReadEnded', 'changeProposed', 'taskEnded']),
    ({ entity }) => entity,
  ),
)

/**
 * A bar shows how much of a program's computing is done. That is the longest time between two of its file accesses, and
 * leaves out the accesses themselves, which a fault may delay. `stays` are the program's times on each of its machines.
 */
function workOf({ trace }: Lesson, stays: readonly Activity[]): [number, number] | undefined {
  const [from = 0, to = 0] = [stays[0]?.from, stays.at(-1)?.to]
  const own = [...new Set(stays.map(({ process = NONE }) => process))]
    .flatMap((process) => accessesOf(trace).get(process) ?? [])
    .filter(({ index }) => from <= index && index <= to)
    .sort((a, b) => a.index - b.index)
  let longest: [number, number] | undefined
  let start = trace.time(from)
  let isReading = false
  for (const { type, time } of own) {
    const least = longest ? longest[1] - longest[0] : LEAST_WORK_NS
    if (!isReading && time - start >= least) longest = [start, time]
    if (type === 'changeProposed' || type === 'taskEnded') return longest
    start = time
    isReading = type === 'quorumReadBegun'
  }
  return undefined
}

/** The trace does not say how much work a killed program had left, but a complete run of the same command does. */
function interruptedWorkOf(
  lesson: Lesson,
  { process, label, from, to, ending }: Activity,
  programs: readonly Activity[],
): [number, number] | undefined {
  if (!ending) return undefined
  const read = recordsOf(lesson.trace, ['quorumReadBegun', 'quorumReadEnded'], from, to).findLast(
    ({ entity }) => entity === process,
  )
  if (read?.type !== 'quorumReadEnded') return undefined
  const whole = programs
    .filter((each) => each.label.replace(' (retry)', '') === label.replace(' (retry)', ''))
    .map((each) => workOf(lesson, [each]))
    .find((work) => work && read.time + work[1] - work[0] >= lesson.trace.time(to))
  return whole && [read.time, read.time + whole[1] - whole[0]]
}

/** Three names fit only as “W1,3,4”. */
function namesOfSeveral(owners: readonly string[]): string {
  if (owners.length > 3) return `${owners.length} users`
  return owners.length > 2 ? owners.join().replaceAll(',W', ',') : owners.join(', ')
}

/** Whose programs a processor runs. A member of a crowd has room for one name. */
function describeOwners(
  lesson: Lesson,
  at: RecordIndex,
  processor: string,
  owners: readonly string[],
  tone: Tone = 'plain',
): void {
  const { length } = owners
  const show = (row: string, text: string): void =>
    lesson.row(at, processor, row, length > 0 ? [{ text, tone }] : [], ON_STAGE)
  show('Owner', length > 1 ? namesOfSeveral(owners) : `for ${owners[0]}`)
  show('Owner in brief', length > 1 ? `${owners[0]}+` : `${owners[0]}`)
  const sharers = length > 1 ? owners.map((text) => ({ text, tone: toneOfWork(lesson, text) })) : []
  lesson.row(at, processor, 'Shared by', sharers, ON_STAGE)
}

/** A program is on its machine for as long as it is in its group, which is a little longer than it runs. */
interface Visit {
  readonly joined: RecordIndex
  readonly from: RecordIndex
  readonly left: RecordIndex
  readonly name: string
  readonly during: [number, number] | undefined
  readonly owner: string | undefined
}

function visitOf(
  lesson: Lesson,
  program: Activity,
  stays: readonly Activity[],
  programs: readonly Activity[],
): Visit {
  const { process = NONE, from, label } = program
  const members = jobOfProcess(lesson.trace, process)?.members
  const member = members?.find((each) => each.process === process) ?? program
  return {
    joined: member.from,
    from,
    left: member.to,
    name: shortened(programName(label), PROCESSOR_CHARACTERS),
    during: workOf(lesson, stays) ?? interruptedWorkOf(lesson, program, programs),
    owner: ownerOf(lesson, process, from)?.owner,
  }
}

/** `unstarted` are the members of jobs that wait on it, and never run. */
function describeProcessor(
  lesson: Lesson,
  name: string,
  visits: readonly Visit[],
  unstarted: readonly Member[],
): void {
  const power = lesson.records('crash', 'reboot').filter(({ host }) => host === name)
  const changes = inOrder([
    0,
    ...power.map(({ index }) => index),
    ...visits.flatMap(({ joined, from, left }) => [joined, from, left]),
    ...unstarted.flatMap(({ from, to }) => [from, to]),
  ])
  for (const at of changes) {
    const present = visits.filter(({ joined, left }) => joined <= at && at < left)
    const started = present.filter(({ from }) => from <= at)
    const running = started.at(-1)
    const isReady = present.length > 0 || unstarted.some(({ from, to }) => from <= at && at < to)
    const owners = [...new Set(started.map(({ owner }) => owner))]
      .filter((owner) => owner !== undefined)
      .sort()
    const chip: Exclude<Chip, string> = running
      ? {
          text: started.length > 1 ? `runs ${started.length}` : running.name,
          // A shared processor must not have the colour of one of its users.
          tone: owners.length > 1 ? 'plain' : toneOfWork(lesson, running.owner),
        }
      : { text: isReady ? 'ready' : 'idle', tone: 'plain' }
    const isDown = power.findLast(({ index }) => index <= at)?.type === 'crash'
    lesson.row(at, name, 'Program', [isDown ? CRASHED : chip], ON_STAGE)
    if (namesOwners(lesson)) describeOwners(lesson, at, name, owners, chip.tone)
    const during = started.length <= 1 && (running ?? present.at(-1))?.during
    lesson.row(at, name, 'Progress', [], during ? { ...ON_STAGE, during } : ON_STAGE)
  }
}

function describeProcessors(lesson: Lesson, programs: readonly Activity[]): void {
  const { trace, setup } = lesson
  const processors = setup.hosts
    .filter(({ role, roleLabel }) => role === 'pool' || roleLabel === 'printer')
    .map(({ name }) => name)
  const stays = groupBy(programs, firstStayOf)
  const unstarted = jobsOf(trace).flatMap(({ members }) =>
    members.filter((each) => processors.includes(each.host) && runsFrom(trace, each) === NONE),
  )
  for (const name of processors) {
    const isOwn = ({ host }: { readonly host: string }): boolean => host === name
    const visits = programs
      .filter(isOwn)
      .map((each) => visitOf(lesson, each, stays.get(firstStayOf(each)) ?? [], programs))
    describeProcessor(lesson, name, visits, unstarted.filter(isOwn))
  }
}

const inOrder = (records: readonly RecordIndex[]): RecordIndex[] =>
  distinctAscending(records).filter((at) => at !== NONE)

interface Prepared {
  /** The coordinator's name for the transaction. */
  readonly name: string
  readonly index: RecordIndex
}

/** A server is prepared when it votes YES, and also if it crashes just before, with PREPARED already on its disk. */
function preparedAt(lesson: Lesson, server: string): Prepared[] {
  const isOwn = ({ host }: { readonly host: string }): boolean => host === server
  const votes = lesson.records('voted').filter((each) => isOwn(each) && each.vote === 'yes')
  const unsent = lesson
    .records('crash')
    .filter(isOwn)
    .flatMap(({ index }) => {
      const [force, write] = lesson
        .records('logForced', 'diskClose', 'logWritten')
        .filter((each) => isOwn(each) && each.index < index)
        .slice(-2)
      const [name = '', state] = force?.type === 'logForced' ? force.contents.split(' ') : []
      const isOnDisk = write?.type === 'diskClose' && write.outcome === 'done'
      // After a restart, what the server has read from its log settles the matter.
      const found = lesson
        .records('recovered', 'replicaAssigned')
        .filter((each) => isOwn(each) && each.index > index)
      const isKept = found.length === 0 || found.some((each) => each.name === name)
      return state === 'prepared' && isOnDisk && isKept ? { name, index } : []
    })
  return [...votes, ...unsent]
}

/** The files that each attempt to commit writes, by the coordinator's name for it. */
const writtenFiles = cached(({ trace, setup }: Lesson) => {
  const files = new Map<string, { readonly name: string; readonly isRemote: boolean }[]>()
  const attempts = new Map<EntityId, string>()
  for (const record of recordsOf(trace, ['changeProposed', 'changeWrites']))
    if (record.type === 'changeProposed') attempts.set(record.entity, `T${record.transaction}`)
    else
      pushTo(files, attempts.get(record.entity) ?? '', {
        name: directoryOf(setup, record.path) + shortened(baseName(record.path), SCREEN_CHARACTERS),
        isRemote: isRemote(setup, record.path),
      })
  return files
})

interface Doubt {
  readonly order: number
  readonly from: RecordIndex
  /** From here on, the server is logging the decision. */
  readonly heard: RecordIndex
  readonly logging: string
  readonly to: RecordIndex
  readonly file: string
}

/** A server may vote only because its site's files were read, and then has prepared none. */
function doubtsOf(lesson: Lesson, server: string): Doubt[] {
  const isAtSecondSite = secondSiteOf(lesson)?.machines.includes(server) ?? false
  return preparedAt(lesson, server).map(({ name, index }, order) => {
    const writes = (writtenFiles(lesson).get(name) ?? []).filter(
      (file) => file.isRemote === isAtSecondSite,
    )
    const decided = transactionWithId(lesson.trace, name)?.decisions.find(
      (each) => each.host === server && each.name === name,
    )
    return {
      order,
      from: index,
      heard: decided ? heardAt(lesson.trace, index, decided) : NONE,
      logging: decided?.decision === 'commit' ? 'committing' : 'aborting',
      to: decided?.index ?? NONE,
      file: writes.length > 1 ? `${writes.length} files` : (writes[0]?.name ?? ''),
    }
  })
}

/** `event` is the type of the latest record about the server's health. */
function conditionOf(
  at: RecordIndex,
  event: string | undefined,
  doubt: Doubt | undefined,
  isStale: boolean,
): Chip[] {
  if (event === 'crash') return [CRASHED]
  if (event === 'replicaDamaged') return [{ text: 'damaged', tone: 'loss' }]
  if (doubt && at >= doubt.heard) return [{ text: doubt.logging, tone: 'plain' }]
  if (doubt) return [{ text: 'in doubt', tone: 'timer' }]
  return isStale ? [{ text: 'stale', tone: 'pending' }] : []
}

/** A server shows the file that it has prepared, or else the one on its card. */
function describeServer(lesson: Lesson, name: string, states: readonly ReplicaState[]): void {
  const doubts = doubtsOf(lesson, name)
  const health = lesson
    .records('crash', 'reboot', 'replicaDamaged', 'replicaRejoined')
    .filter(({ host }) => host === name)
  const changes = [...states.map(({ at }) => at), ...health.map(({ index }) => index)]
  for (const { from, heard, to } of doubts) changes.push(from, heard, to)
  const beginningAt = groupBy(doubts, ({ from }) => from)
  let open: Doubt[] = []
  for (const at of inOrder(changes)) {
    const begun = beginningAt.get(at)
    if (begun) open = open.concat(begun).sort((a, b) => a.order - b.order)
    open = open.filter(({ to }) => at < to)
    const doubt = open.at(-1)
    const { text = '', withValue, isStale = false } = latest(states, at + 1) ?? {}
    const event = health.findLast(({ index }) => index <= at)?.type
    const file: Chip = doubt?.file
      ? { text: doubt.file, tone: 'pending' }
      : { text, withValue, tone: isStale ? 'loss' : 'reply' }
    lesson.row(at, name, 'File', [file], ON_STAGE)
    lesson.row(at, name, 'Replica', conditionOf(at, event, doubt, isStale), ON_STAGE)
  }
}

export function describeStage(
  lesson: Lesson,
  programs: readonly Activity[],
  replicas: readonly ReplicaState[],
): void {
  const plan = planOf(lesson)
  if (!plan) return
  lesson.stage(plan)
  describeScreens(lesson)
  describeRunServer(lesson)
  describeProcessors(lesson, programs)
  for (const name of hostsOf(lesson, 'file-server'))
    describeServer(
      lesson,
      name,
      replicas.filter(({ host }) => host === name),
    )
}
