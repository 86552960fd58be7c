/** The stage of the whole system: commands on the screens, programs in the pool, and files on the servers. */

import type { Chip, EntityId, Lesson, RecordIndex, Tone, Trace } from '../../../analysis/api.ts'
import {
  cached,
  countWhile,
  groupBy,
  indexesBetween,
  NONE,
  pushTo,
  recordsOf,
} from '../../../analysis/api.ts'
import type { Activity } from './activity.ts'
import { jobOfProcess, jobsOf, namesOwners, runsFrom, toneOfWork } from './jobs.ts'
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

/**
 * A bar shows how much of a program's computing is done. That is the longest time between two of its file accesses, and
 * leaves out the accesses themselves, which a fault may delay. `stays` are the program's times on each of its machines.
 */
function workOf({ trace }: Lesson, stays: readonly Activity[]): [number, number] | undefined {
  const [from = 0, to = 0] = [stays[0]?.from, stays.at(-1)?.to]
  const own = indexesBetween(
    trace,
    ['quorumReadBegun', 'quorumReadEnded', 'changeProposed', 'taskEnded'],
    from,
    to,
  )
    .filter((at) => stays.some(({ process }) => process === trace.entity(at)) || at === to)
    .map((at) => trace.read(at))
  const last = own.findIndex(({ type }) => type === 'changeProposed' || type === 'taskEnded')
  return own
    .slice(0, last + 1)
    .flatMap(({ time }, i): [number, number][] =>
      own[i - 1]?.type === 'quorumReadBegun' ? [] : [[own[i - 1]?.time ?? trace.time(from), time]],
    )
    .filter(([start, end]) => end - start >= LEAST_WORK_NS)
    .sort((a, b) => a[1] - a[0] - (b[1] - b[0]))
    .at(-1)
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

/** Whose programs a processor runs. Three names fit only as “W1,3,4”, and a member of a crowd has room for one. */
function describeOwners(
  lesson: Lesson,
  at: RecordIndex,
  processor: string,
  owners: readonly string[],
  tone: Tone = 'plain',
): void {
  const [first, second, third] = owners
  const show = (row: string, text: string): void =>
    lesson.row(at, processor, row, first ? [{ text, tone }] : [], ON_STAGE)
  const many = owners.length > 3 ? `${owners.length} users` : owners.join().replaceAll(',W', ',')
  show('Owner', third ? many : second ? owners.join(', ') : `for ${first}`)
  show('Owner in brief', second ? `${first}+` : `${first}`)
  const sharers = second ? owners.map((text) => ({ text, tone: toneOfWork(lesson, text) })) : []
  lesson.row(at, processor, 'Shared by', sharers, ON_STAGE)
}

function describeProcessors(lesson: Lesson, programs: readonly Activity[]): void {
  const { trace, setup } = lesson
  const members = jobsOf(trace).flatMap((job) => job.members)
  const stays = groupBy(programs, firstStayOf)
  for (const { name } of setup.hosts.filter(
    ({ role, roleLabel }) => role === 'pool' || roleLabel === 'printer',
  )) {
    // A program is on its machine for as long as it is in its group, which is a little longer than it runs.
    const own = programs
      .filter(({ host }) => host === name)
      .map((each) => {
        const job = jobOfProcess(trace, each.process ?? NONE)
        const { from, to } = job?.members.find(({ process }) => process === each.process) ?? each
        const during =
          workOf(lesson, stays.get(firstStayOf(each)) ?? []) ??
          interruptedWorkOf(lesson, each, programs)
        const owner = ownerOf(lesson, each.process ?? NONE, each.from)?.owner
        return { ...each, joined: from, left: to, during, owner }
      })
    const unstarted = members.filter((each) => each.host === name && runsFrom(trace, each) === NONE)
    const power = lesson.records('crash', 'reboot').filter(({ host }) => host === name)
    for (const at of inOrder([
      0,
      ...power.map(({ index }) => index),
      ...own.flatMap(({ joined, from, left }) => [joined, from, left]),
      ...unstarted.flatMap(({ from, to }) => [from, to]),
    ])) {
      const present = own.filter(({ joined, left }) => joined <= at && at < left)
      const started = present.filter(({ from }) => from <= at)
      const running = started.at(-1) ?? present.at(-1)
      const isReady = running || unstarted.some(({ from, to }) => from <= at && at < to)
      const owners = [...new Set(started.flatMap(({ owner }) => owner ?? []))].sort()
      const chip: Exclude<Chip, string> =
        running && running.from <= at
          ? {
              text:
                started.length > 1
                  ? `runs ${started.length}`
                  : shortened(programName(running.label), PROCESSOR_CHARACTERS),
              // A shared processor must not have the colour of one of its users.
              tone: owners.length > 1 ? 'plain' : toneOfWork(lesson, running.owner),
            }
          : { text: isReady ? 'ready' : 'idle', tone: 'plain' }
      const isDown = power.findLast(({ index }) => index <= at)?.type === 'crash'
      lesson.row(at, name, 'Program', [isDown ? CRASHED : chip], ON_STAGE)
      if (namesOwners(lesson)) describeOwners(lesson, at, name, owners, chip.tone)
      lesson.row(at, name, 'Progress', [], {
        ...ON_STAGE,
        ...(running?.during && started.length <= 1 && { during: running.during }),
      })
    }
  }
}

const inOrder = (records: readonly RecordIndex[]): RecordIndex[] =>
  [...new Set(records)].filter((at) => at !== NONE).sort((a, b) => a - b)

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

/** The paths that each attempt to commit writes, by the coordinator's name for it. */
const writtenPaths = cached((trace: Trace) => {
  const [paths, attempts] = [new Map<string, string[]>(), new Map<EntityId, string>()]
  for (const record of recordsOf(trace, ['changeProposed', 'changeWrites']))
    if (record.type === 'changeProposed') attempts.set(record.entity, `T${record.transaction}`)
    else pushTo(paths, attempts.get(record.entity) ?? '', record.path)
  return paths
})

/** A server shows the file that it has prepared, or else the one on its card. It may vote only because its site's files were read. */
function describeServer(lesson: Lesson, name: string, states: readonly ReplicaState[]): void {
  const isAtSecondSite = secondSiteOf(lesson)?.machines.includes(name) ?? false
  const doubts = preparedAt(lesson, name).map(({ name: id, index }, order) => {
    const { decisions = [] } = transactionWithId(lesson.trace, id) ?? {}
    const writes = (writtenPaths(lesson.trace).get(id) ?? [])
      .filter((path) => isRemote(lesson.setup, path) === isAtSecondSite)
      .map((path) => directoryOf(lesson.setup, path) + shortened(baseName(path), SCREEN_CHARACTERS))
    const decided = decisions.find((each) => each.host === name && each.name === id)
    return {
      order,
      from: index,
      heard: decided ? heardAt(lesson.trace, index, decided) : NONE,
      logging: decided?.decision === 'commit' ? 'committing' : 'aborting',
      to: decided?.index ?? NONE,
      file: writes.length <= 1 ? writes.join() : `${writes.length} files`,
    }
  })
  const health = lesson
    .records('crash', 'reboot', 'replicaDamaged', 'replicaRejoined')
    .filter(({ host }) => host === name)
  const changes = [
    ...states.map(({ at }) => at),
    ...health.map(({ index }) => index),
    ...doubts.flatMap(({ from, heard, to }) => [from, heard, to]),
  ]
  const beginningAt = groupBy(doubts, ({ from }) => from)
  let open: typeof doubts = []
  for (const at of inOrder(changes)) {
    open = [...open, ...(beginningAt.get(at) ?? [])].filter(({ to }) => at < to)
    const doubt = open.sort((a, b) => a.order - b.order).at(-1)
    const state = states[countWhile(states, (each) => each.at <= at) - 1]
    const { text = '', withValue, isStale = false } = state ?? {}
    const event = health.findLast(({ index }) => index <= at)?.type
    const conditions: [boolean, Chip][] = [
      [event === 'crash', CRASHED],
      [event === 'replicaDamaged', { text: 'damaged', tone: 'loss' }],
      [at >= (doubt?.heard ?? NONE), { text: doubt?.logging ?? '', tone: 'plain' }],
      [doubt !== undefined, { text: 'in doubt', tone: 'timer' }],
      [isStale, { text: 'stale', tone: 'pending' }],
    ]
    const condition = conditions.find(([holds]) => holds)?.[1]
    const file: Chip = doubt?.file
      ? { text: doubt.file, tone: 'pending' }
      : { text, withValue, tone: isStale ? 'loss' : 'reply' }
    lesson.row(at, name, 'File', [file], ON_STAGE)
    lesson.row(at, name, 'Replica', condition ? [condition] : [], ON_STAGE)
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
