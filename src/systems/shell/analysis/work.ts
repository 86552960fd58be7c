/** The commands of a session: their lines, their output, and the processes that work for each. */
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

export const baseName = (path: string): string => /[^/]+\/?$/.exec(path)?.[0] ?? path

/** Other users have files of the same names, so a file then comes with its directory, as in `w3/note`. */
export const directoryOf = ({ otherUsers }: LessonRun['setup'], path: string): string =>
  (otherUsers && /([^/]+\/)[^/]+\/?$/.exec(path)?.[1]) || ''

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

/** What a terminal prints when a background job ends, such as `[1] Exit 2  make`. */
export function endNoticeOf({
  index,
  output,
}: LessonRecord<'textShown'>): { index: RecordIndex; number: number; status: number } | undefined {
  const [, number, status = 0] = /^\[(\d+)\] (?:Done|Exit (\d+)) {2}/.exec(output) ?? []
  return number ? { index, number: Number(number), status: Number(status) } : undefined
}

/** The last line that a failed command has printed before a record, if it has the form `program: error` and `line` names that program. */
export function errorOf(
  trace: Trace,
  command: number,
  line = lineOf(trace, command),
  before = NONE,
): string | undefined {
  const shown = outputOf(trace, command).findLast(
    (each) => each.index < before && !endNoticeOf(each),
  )
  const last = shown?.output.trimEnd().split('\n').at(-1) ?? ''
  const [, program = '', error] = /^(\S+): (?:\*+ )?(.*?)\.?$/.exec(last) ?? []
  return line.split(/[\s;|&]+/).includes(program) ? error : undefined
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

/** Orders machines as the system does, whatever they are called. */
export const byMachine =
  (trace: Trace) =>
  (a: string, b: string): number =>
    trace.find(a) - trace.find(b)
