/** The jobs of a session. Each is one of the kernels' process groups, and one typed line can start several. */
import type { EntityId, LessonRun, RecordIndex, Tone, Trace } from '../../../analysis/api.ts'
import {
  cached,
  groupBy,
  hostName,
  NONE,
  programsOf,
  pushTo,
  recordsOf,
} from '../../../analysis/api.ts'
import { ownerTone } from '../../../analysis/lesson/owners.ts'
import { jobGroupNumber, SHELL_PROGRAM, SHELL_TOKEN } from '../../../simulation/trace/terminal.ts'
import { commandOf, endNoticeOf, lineOf, outputOf, writerOf } from './work.ts'

export interface Member {
  readonly process: EntityId
  readonly host: string
  readonly from: RecordIndex
  to: RecordIndex
}

interface Group {
  readonly command: number
  /** In the order of their joins. The first is the leader, which waits on the workstation for the others. */
  readonly members: [Member, ...Member[]]
}

export interface Job extends Group {
  /** The workstation whose shell started it. */
  readonly owner: string
  /** Its own part of the typed line. */
  readonly line: string
  /** Only a background job has one, which its shell prints. */
  readonly number: number | undefined
  /** The terminal's notice of a background job's end. A job that `kill` or `fg` has taken over has none. */
  readonly notice: { readonly index: RecordIndex; readonly status: number } | undefined
}

/** A shell may use a group's identifier again, so each leader begins another job. */
function groupsOf(trace: Trace): Group[] {
  const groups: Group[] = []
  const current = new Map<EntityId, Group>()
  const present = new Map<EntityId, Member>()
  const programs = programsOf(trace)
  const presentWhere = (test: (member: Member) => boolean): EntityId[] =>
    [...present.values()].filter(test).map(({ process }) => process)
  // The processes that run make's recipes may stay in the kernel's group after make has gone, but do nothing more.
  const leavingWith = (process: EntityId, group: EntityId): EntityId[] => {
    if (programs.get(process) !== 'sh-make') return [process]
    const isRecipe = (other: Member): boolean =>
      programs.get(other.process) === 'sh-recipe' &&
      trace.entity(other.from) === group &&
      trace.parentOf(other.process) === trace.parentOf(process)
    return [process, ...presentWhere(isRecipe)]
  }
  for (const record of recordsOf(trace, ['joined', 'left', 'crash'])) {
    const { type, index, entity } = record
    if (type !== 'joined') {
      const leaving =
        type === 'crash'
          ? presentWhere(({ host }) => host === record.host)
          : leavingWith(record.member, entity)
      for (const process of leaving) {
        const member = present.get(process)
        if (member) member.to = index
        present.delete(process)
      }
      continue
    }
    const process = record.member
    const member = { process, host: hostName(trace, process), from: index, to: NONE }
    if (programs.get(process) === 'sh-job') {
      const group: Group = { command: commandOf(trace, process, index), members: [member] }
      groups.push(group)
      current.set(entity, group)
    } else current.get(entity)?.members.push(member)
    if (current.has(entity)) present.set(process, member)
  }
  return groups
}

/** A program whose migration fails is thawed where it began, which is no second start. */
const programStarts = cached(
  (trace: Trace) =>
    new Map(
      recordsOf(trace, ['taskBegun', 'guestThawed'])
        .reverse()
        .map((each) => [each.entity, each]),
    ),
)

/** A program joins its group first, and runs only when it is told to. NONE if it never is. */
export const runsFrom = (trace: Trace, { process, from }: Member): RecordIndex =>
  Math.max(from, programStarts(trace).get(process)?.index ?? NONE)

const QUOTED = /"(?:\\.|[^"\\])*"|'[^']*'|\\./g
/** The `&` of `2>&1` and of `&>` separates nothing. */
const SEPARATOR = /&&|\|\||(?:;|(?<!>)&(?!>))\s*\S/

const hasOneJob = (line: string): boolean => !SEPARATOR.test(line.replace(QUOTED, '_'))

/** The commands of a job's stages, in the order in which they were typed. Later programs are make's recipes. */
function stagesOf(trace: Trace, { members }: Group, line: string): string {
  const stages = members.filter(({ process }) => programsOf(trace).get(process) === 'sh-stage')
  const placeOf = (text: string): number => line.indexOf(text.replace(/ .*/, ''))
  return members
    .map(({ process }) => programStarts(trace).get(process))
    .flatMap((start) => (start?.type === 'taskBegun' ? start.line : []))
    .slice(0, stages.length)
    .sort((a, b) => placeOf(a) - placeOf(b))
    .join(' | ')
}

/** `next` is the line's following job. The shell announces a background job before that, and before any program of its own can print. */
function jobOf(trace: Trace, group: Group, next: Group | undefined): Job {
  const { command, members } = group
  const [leader] = members
  const createdAt = ({ members: [{ process }] }: Group): RecordIndex =>
    trace.recordsOf(process)[0] ?? NONE
  const until = Math.min(
    next ? createdAt(next) : NONE,
    ...members.map((each) => runsFrom(trace, each)),
  )
  const created = createdAt(group)
  const output = outputOf(trace, command).filter(({ index }) => index > created)
  const [, printed, text] =
    output
      .filter(({ index }) => index < until)
      .filter((each) => programsOf(trace).get(writerOf(trace, each)) === SHELL_PROGRAM)
      .map((each) => /^\[(\d+)\] ([a-z].*)/.exec(each.output))
      .find(Boolean) ?? []
  const number = printed ? Number(printed) : undefined
  const typed = lineOf(trace, command).trim()
  const own = hasOneJob(typed) ? typed : text ? `${text} &` : stagesOf(trace, group, typed)
  const notice = output
    .flatMap((each) => endNoticeOf(trace, each) ?? [])
    .find((each) => each.number === number && each.index < leader.to)
  return { ...group, owner: leader.host, line: own || typed, number, notice }
}

const indexOf = cached((trace: Trace) => {
  const byCommand = new Map<number, Job[]>()
  for (const [command, own] of groupBy(groupsOf(trace), (group) => group.command))
    for (const [i, group] of own.entries())
      pushTo(byCommand, command, jobOf(trace, group, own[i + 1]))
  const all = [...byCommand.values()].flat().sort((a, b) => a.members[0].from - b.members[0].from)
  const byProcess = new Map(all.flatMap((job) => job.members.map(({ process }) => [process, job])))
  return { all, byCommand, byProcess }
})

/** In the order of their starts. */
export const jobsOf = (trace: Trace): readonly Job[] => indexOf(trace).all

export const jobsOfCommand = (trace: Trace, command: number): readonly Job[] =>
  indexOf(trace).byCommand.get(command) ?? []

export const jobOfProcess = (trace: Trace, process: EntityId): Job | undefined =>
  indexOf(trace).byProcess.get(process)

/**
 * The GROUP that `ps` prints. The trace does not say which commands of a line were skipped or built in, so a job is
 * found by its program. It is undefined unless each mention of that program has started a job.
 */
export function groupNumberOf(trace: Trace, job: Job): number | undefined {
  const typed = lineOf(trace, job.command).trim()
  if (hasOneJob(typed)) return jobGroupNumber(job.command, 0)
  const commands: string[][] = [[]]
  for (const token of typed.match(SHELL_TOKEN) ?? [])
    if (/^(?:;|&|&&|\|\|)$/.test(token)) commands.push([])
    else commands.at(-1)?.push(token)
  const [program = ''] = job.line.split(' ')
  const places = commands.flatMap((words, i) => (words.includes(program) ? i : []))
  const jobs = jobsOfCommand(trace, job.command).filter(({ line }) =>
    line.split(' ').includes(program),
  )
  const place = places.length === jobs.length ? places[jobs.indexOf(job)] : undefined
  return place === undefined ? undefined : jobGroupNumber(job.command, place)
}

/** The members of all the jobs that a line has started. */
export const membersOf = (trace: Trace, command: number): Member[] =>
  jobsOfCommand(trace, command).flatMap(({ members }) => members)

/** A foreground job that stays on its workstation is a group too, but its bar would only repeat that of its program. */
export const hasBar = ({ members, owner, number }: Job): boolean =>
  number !== undefined || members.some(({ host }) => host !== owner)

const hasSeveralOwners = cached(
  (trace: Trace): boolean =>
    new Set(jobsOf(trace).flatMap((job) => (hasBar(job) ? job.owner : []))).size > 1,
)

/** Whether several workstations have jobs, so that the picture must say whose each one is. */
export const namesOwners = ({ trace, setup }: LessonRun): boolean =>
  setup.otherUsers !== undefined || hasSeveralOwners(trace)

/** The colour of a workstation's work. */
export const toneOfWork = (run: LessonRun, owner: string | undefined): Tone =>
  owner && namesOwners(run) ? ownerTone(run.setup, owner) : 'strong'
