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
import { Field } from '../../../simulation/trace/fields.ts'
import { FAILS, PICTURED_CAUSES } from '../records.ts'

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
        ({ index, entity }) => index < at && programsOf(trace).get(entity) === 'sh-migrate',
      )?.command ?? 0
    )
  if (program !== 'command-shell' && program !== 'shell-transactions')
    return commands.get(process) ?? 0
  const own = begun.get(hostName(trace, process)) ?? []
  return own[countWhile(own, ({ index }) => index < at) - 1]?.command ?? 0
}

const programsRun = cached((trace: Trace) => {
  const tasks = recordsOf(trace, ['taskBegun'])
  return new Set(tasks.map(({ command, entity }) => `${command} ${programsOf(trace).get(entity)}`))
})

/** Whether a command has started that program, whatever else its line says. */
export const runsProgram = (trace: Trace, command: number, program: string): boolean =>
  programsRun(trace).has(`${command} sh-${program}`)

export const isBuild = (trace: Trace, command: number): boolean =>
  runsProgram(trace, command, 'make')

export interface Failure {
  readonly command: number
  readonly process: EntityId
  readonly at: RecordIndex
  readonly word: string
}

const FAILURE_WORDS: ReadonlyMap<string, string> = new Map([
  [FAILS + PICTURED_CAUSES.noQuorum, 'no quorum'],
  [FAILS + PICTURED_CAUSES.locked, 'locked'],
  [FAILS + PICTURED_CAUSES.conflict, 'conflict'],
])

/** The failures that programs have stated and that the pictures name, in order. */
export const failuresOf = cached((trace: Trace): Failure[] =>
  (trace.notes?.work.decisions ?? []).flatMap(({ process = NONE, at, rule }) => {
    const word = FAILURE_WORDS.get(rule)
    return word ? { command: commandOf(trace, process, at), process, at, word } : []
  }),
)

/** The exchange that a server is serving when it makes a record. NONE if there is none. */
export function servedAt(trace: Trace, at: RecordIndex): EntityId {
  const exchange = trace.value(trace.entity(at), Field.serving, at) ?? -1
  return exchange < 0 ? NONE : exchange
}

/** The process that has had the terminal show a text. Any program can print any words, so only this tells what they mean. */
export function writerOf(trace: Trace, { index }: LessonRecord<'textShown'>): EntityId {
  const exchange = servedAt(trace, index)
  return exchange === NONE ? NONE : trace.parentOf(exchange)
}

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
export function endNoticeOf(
  trace: Trace,
  shown: LessonRecord<'textShown'>,
): { index: RecordIndex; number: number; status: number } | undefined {
  const { index, output } = shown
  const [, number, status = 0] = /^\[(\d+)\] (?:Done|Exit (\d+)) {2}/.exec(output) ?? []
  const isNotice = number && programsOf(trace).get(writerOf(trace, shown)) === 'sh-job'
  return isNotice ? { index, number: Number(number), status: Number(status) } : undefined
}

const successes = cached(
  (trace: Trace) =>
    new Set(recordsOf(trace, ['taskEnded']).flatMap((each) => (each.status ? [] : each.entity))),
)

/** The last line that a failed command has printed before a record, if it has the form `program: error` and `line` names that program, and its writer has not succeeded. */
export function errorOf(
  trace: Trace,
  command: number,
  line = lineOf(trace, command),
  before = NONE,
): string | undefined {
  const shown = outputOf(trace, command).findLast(
    (each) => each.index < before && !endNoticeOf(trace, each),
  )
  if (!shown || successes(trace).has(writerOf(trace, shown))) return undefined
  const last = shown.output.trimEnd().split('\n').at(-1) ?? ''
  const [, program = '', error] = /^(\S+): (?:\*+ )?(.*?)\.?$/.exec(last) ?? []
  return line.split(/[\s;|&]+/).includes(program) ? error : undefined
}

const shellArguments = cached(
  ({ programs = {} }: LessonRun['setup']) =>
    Object.values(programs).find(({ program }) => program === 'command-shell')?.args ?? {},
)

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
