/** The jobs of a session, and the command that each process works for. */
import type {
  EntityId,
  LessonRecord,
  LessonRun,
  RecordIndex,
  Trace,
} from '../../../analysis/api.ts'
import {
  cached,
  countWhile,
  hostName,
  NONE,
  programsOf,
  pushTo,
  recordsOf,
} from '../../../analysis/api.ts'

export interface Member {
  readonly process: EntityId
  readonly host: string
  readonly from: RecordIndex
  to: RecordIndex
}

/** The process group of one job. Its number in the kernel is reused, so it is known by its command. */
export interface Job {
  readonly command: number
  readonly line: string
  readonly members: Member[]
}

export const baseName = (path: string): string => /[^/]+\/?$/.exec(path)?.[0] ?? path

export const listOrCount = (names: readonly string[], noun: string): string =>
  names.length > 4 ? `${names.length} ${noun}` : names.join(', ').replace(/, (?=[^,]*$)/, ' and ')

/** A command's own words, short enough for a chip. */
export const shortLabel = (line: string): string =>
  line
    .replace(/^cc -c /, 'cc ')
    .replace(/^(cc -o \S+)[^(]*/, '$1 ')
    .replace(/\w+:/g, '')
    .trim()

const indexOf = cached((trace: Trace) => {
  const commands = new Map<EntityId, number>()
  const images = new Map<number, number>()
  const begun = new Map<string, LessonRecord<'commandBegun'>[]>()
  const lines = new Map<number, string>()
  for (const record of recordsOf(trace, [
    'commandBegun',
    'commandJoined',
    'guestFrozen',
    'guestThawed',
  ])) {
    const { type, entity } = record
    if (type === 'commandBegun') {
      pushTo(begun, record.host, record)
      lines.set(record.command, record.line)
    } else if (type === 'guestFrozen') images.set(record.digest, commands.get(entity) ?? 0)
    else if (type === 'commandJoined') commands.set(entity, record.command)
    else if (record.hasMoved) commands.set(entity, images.get(record.digest) ?? 0)
  }
  return { commands, begun, lines }
})

/** The command that a process works for at a record; 0 for none. */
export function commandOf(trace: Trace, process: EntityId, at: RecordIndex): number {
  const { commands, begun } = indexOf(trace)
  const program = programsOf(trace).get(process)
  if (program === 'sh-receiver')
    return (
      recordsOf(trace, ['taskBegun']).findLast(
        ({ index, line }) => index < at && line.startsWith('migrate'),
      )?.command ?? 0
    )
  if (program !== 'command-shell' && program !== 'shell-transactions')
    return commands.get(process) ?? 0
  const own = begun.get(hostName(trace, process)) ?? []
  return own[countWhile(own, ({ index }) => index < at) - 1]?.command ?? 0
}

export const jobsOf = cached((trace: Trace): readonly Job[] => {
  const { commands, lines } = indexOf(trace)
  const jobs: Job[] = []
  const current = new Map<number, Job>()
  const members = new Map<EntityId, Member>()
  const programs = programsOf(trace)
  // The processes that run make's recipes may stay in the kernel's group after make has gone, but do nothing more.
  const leavesWith = (process: EntityId, other: EntityId): boolean =>
    process === other ||
    (programs.get(process) === 'sh-recipe' &&
      programs.get(other) === 'sh-make' &&
      commands.get(process) === commands.get(other) &&
      trace.parentOf(process) === trace.parentOf(other))
  for (const record of recordsOf(trace, ['joined', 'left', 'crash'])) {
    const { type, index } = record
    const command = type === 'crash' ? undefined : commands.get(record.member)
    if (type !== 'joined') {
      for (const [process, member] of members)
        if (type === 'crash' ? member.host === record.host : leavesWith(process, record.member)) {
          member.to = index
          members.delete(process)
        }
    } else if (command) {
      const job = current.get(command) ?? { command, line: lines.get(command) ?? '', members: [] }
      if (!current.has(command)) jobs.push(job)
      const member = {
        process: record.member,
        host: hostName(trace, record.member),
        from: index,
        to: NONE,
      }
      current.set(command, job)
      job.members.push(member)
      members.set(record.member, member)
    }
  }
  return jobs
})

const programStarts = cached(
  (trace: Trace) =>
    new Map(
      recordsOf(trace, ['taskBegun', 'guestThawed']).map(({ entity, index }) => [entity, index]),
    ),
)

/** A program joins its group first, and runs only when it is told to. NONE if it never is. */
export const runsFrom = (trace: Trace, { process, from }: Member): RecordIndex =>
  Math.max(from, programStarts(trace).get(process) ?? NONE)

const builds = cached(
  (trace: Trace) =>
    new Set(
      recordsOf(trace, ['taskBegun'])
        .filter(({ entity }) => programsOf(trace).get(entity) === 'sh-make')
        .map(({ command }) => command),
    ),
)

export const isBuild = (trace: Trace, command: number): boolean => builds(trace).has(command)

export const commandTopic = (command: number): string => `command ${command}`

export const lineOf = (trace: Trace, command: number): string =>
  indexOf(trace).lines.get(command) ?? ''

const LONGEST_LINE = 28

/** A command as its operation is labelled. */
export function quotedLine(trace: Trace, command: number): string {
  const line = lineOf(trace, command).trim()
  return `“${line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}…` : line}”`
}

const outputs = cached((trace: Trace) => {
  const shown = new Map<number, LessonRecord<'textShown'>[]>()
  for (const record of recordsOf(trace, ['textShown'])) pushTo(shown, record.command, record)
  return shown
})

export const outputOf = (trace: Trace, command: number): readonly LessonRecord<'textShown'>[] =>
  outputs(trace).get(command) ?? []

/** The last line that a failed command has printed, if it has the form `program: error`. */
export function errorOf(trace: Trace, command: number): string | undefined {
  const last = outputOf(trace, command).at(-1)?.output.trimEnd().split('\n').at(-1) ?? ''
  const [, program = '', error] = /^(\S+): (?:\*+ )?(.*?)\.?$/.exec(last) ?? []
  return lineOf(trace, command)
    .split(/[\s;|&]+/)
    .includes(program)
    ? error
    : undefined
}

const shellArguments = ({ programs = {} }: LessonRun['setup']) =>
  Object.values(programs).find(({ program }) => program === 'command-shell')?.args ?? {}

/** Whether the servers of the second site hold a file. */
export const isRemote = (setup: LessonRun['setup'], path: string): boolean =>
  !!shellArguments(setup).remoteCopies && path.startsWith('/remote/')

/** A single copy has no majority to speak of. */
export function isReplicated(setup: LessonRun['setup'], path: string): boolean {
  const { naming, copies, remoteCopies } = shellArguments(setup)
  if (isRemote(setup, path)) return Number(remoteCopies) > 1
  return naming !== 'network' && Number(copies) > 1
}

/** Each site has its own majority. These words say which site keeps a file, and are empty if there is only one. */
export function atSiteOf(setup: LessonRun['setup'], path: string): string {
  if (!Number(shellArguments(setup).remoteCopies)) return ''
  return isRemote(setup, path) ? ' at the second site' : ' at the first site'
}

/** Orders machines so that P9 comes before P10. */
export const byNumber = (a: string, b: string): number =>
  a.length - b.length || Number(a > b) - Number(a < b)
