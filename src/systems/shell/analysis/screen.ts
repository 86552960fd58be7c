/** A terminal's contents at an instant, and completion of what is being typed. */

import type { LessonRecord, LessonRun, RecordIndex, Trace } from '../../../analysis/api.ts'
import {
  cached,
  hostName,
  indexesOf,
  joinWithAnd,
  NONE,
  programsOf,
  recordsOf,
} from '../../../analysis/api.ts'
import { USAGE } from '../../../simulation/trace/shell-commands.ts'
import {
  CLEAR_SCREEN,
  INTERRUPT,
  resolvePath,
  screenText,
} from '../../../simulation/trace/terminal.ts'

export interface ScreenLine {
  readonly key: string
  readonly record: RecordIndex
  /** 0 for a notice. */
  readonly command: number
  readonly text: string
}

export interface TerminalState {
  readonly lines: readonly ScreenLine[]
  readonly history: readonly string[]
  /** Typed, but not yet read by the shell. */
  readonly typedAhead: readonly string[]
  readonly directory: string
  readonly depth: number
  readonly status: 'ready' | 'busy' | 'down'
}

const KINDS = [
  'lineTyped',
  'faultTyped',
  'promptShown',
  'commandBegun',
  'textShown',
  'crash',
  'reboot',
] as const
type TerminalRecord = LessonRecord<(typeof KINDS)[number]> & { readonly reply?: string }

const FAULT_EFFECTS = ['crash', 'reboot', 'isolated', 'isolationEnded', 'cableHealed'] as const

/** No program answers a typed fault, so its effect is read from the records that follow it. */
function replyTo(trace: Trace, { index, time, host, line }: LessonRecord<'faultTyped'>): string {
  const next = indexesOf(trace, 'intervention').find((each) => each > index) ?? trace.length
  const hasEffect = FAULT_EFFECTS.some((type) =>
    indexesOf(trace, type).some((each) => each > index && each < next && trace.time(each) === time),
  )
  const [verb, ...machines] = line.split(' ')
  const names = joinWithAnd(machines)
  if (verb === 'heal') return hasEffect ? '[partition healed]' : '[there is no partition]'
  if (!hasEffect) return verb === 'crash' ? `[${names} is already down]` : '[no effect]'
  if (verb === 'partition') return `[${names} cut off]`
  // A workstation reports its own crash and restart.
  return names === host ? '' : `[${names} ${verb === 'crash' ? 'crashed' : 'restarted'}]`
}

/** The shell's help and hints give P3 as their example, because a command does not know the system's hosts. The terminal corrects that. */
function noteOn(trace: Trace, { output, host }: LessonRecord<'textShown'>): string {
  if (!output.includes('@ P3') || trace.find('P3') !== NONE) return ''
  const other = [...programsOf(trace)].find(
    ([process, program]) => program === 'task-manager' && trace.localName(process) === 'host',
  )
  return `[there is no P3 here; use @ ${other ? hostName(trace, other[0]) : host}]`
}

export const terminalRecords = cached((trace: Trace): TerminalRecord[] =>
  recordsOf(trace, KINDS).map((record) =>
    record.type === 'faultTyped'
      ? { ...record, reply: replyTo(trace, record) }
      : record.type === 'textShown'
        ? { ...record, reply: noteOn(trace, record) }
        : record,
  ),
)

export function terminalState(records: readonly TerminalRecord[], host: string): TerminalState {
  const lines: ScreenLine[] = []
  const history: string[] = []
  const typedAhead: string[] = []
  let state: Pick<TerminalState, 'directory' | 'depth' | 'status'> = {
    directory: '',
    depth: 0,
    status: 'ready',
  }
  for (const record of records.filter((each) => each.host === host)) {
    const { type, kind, index } = record
    const text = 'line' in record ? record.line : 'output' in record ? record.output : ''
    if (type === 'promptShown')
      state = { directory: record.directory, depth: record.depth, status: 'ready' }
    else if (text === CLEAR_SCREEN) lines.length = 0
    else if (type === 'lineTyped') {
      if (text !== INTERRUPT) typedAhead.push(text)
      if (text !== INTERRUPT && text.trim() !== '') history.push(text)
    } else {
      if (type === 'faultTyped') history.push(text)
      else if (type !== 'textShown')
        state = { ...state, status: type === 'crash' ? 'down' : 'busy' }
      typedAhead.splice(0, type === 'crash' ? typedAhead.length : Number(type === 'commandBegun'))
      const command = 'command' in record ? record.command : 0
      // An empty sandbox begins with an empty line, which the user has not typed.
      if (type === 'commandBegun' && command === 1 && text === '') continue
      const shown = screenText(kind, host, text) + (record.reply ?? '')
      for (const [i, line] of shown.replace(/\n$/, '').split('\n').entries())
        lines.push({ key: `${index}-${i}`, record: index, command, text: line })
    }
  }
  return { ...state, lines, history, typedAhead }
}

function committedPaths(trace: Trace, prefix: number): string[] {
  const newest = new Map<string, LessonRecord<'replicaStored'>>()
  for (const record of recordsOf(trace, ['replicaStored'])) {
    const path = record.path.replace(/\/$/, '')
    if (
      record.index < prefix &&
      Math.abs(record.version) > Math.abs(newest.get(path)?.version ?? 0)
    )
      newest.set(path, record)
  }
  return [...newest.values()].filter(({ version }) => version > 0).map(({ path }) => path)
}

/** Extends the last word as far as all candidates agree. */
export function complete(
  { trace, setup }: LessonRun,
  prefix: number,
  directory: string,
  line: string,
): { line: string; candidates: string[] } {
  const word = /[^\s|&;<>@]*$/.exec(line)?.[0] ?? ''
  const before = line.slice(0, line.length - word.length)
  const folder = word.slice(0, word.lastIndexOf('/') + 1)
  const base = resolvePath(directory, folder).replace(/\/?$/, '/')
  let names = committedPaths(trace, prefix)
    .filter((path) => path.startsWith(base) && /^[^/]+\/?$/.test(path.slice(base.length)))
    .map((path) => folder + path.slice(base.length))
  if (/(^|[|&;]|\btime|\bhelp)\s*$/.test(before)) names = [...USAGE.keys()]
  if (/(@|\bmigrate\s+\S+\s)\s*$/.test(before))
    names = setup.hosts
      .filter(({ processes }) => processes.includes('manager') || processes.includes('host'))
      .map(({ name }) => name)
  if (/^\s*(?:(?:crash|reboot)\s+|partition\s.*)$/.test(before))
    names = setup.hosts.map(({ name }) => name)
  const candidates = names.filter((name) => name.startsWith(word)).sort()
  let common = candidates[0] ?? word
  while (candidates.some((name) => !name.startsWith(common)))
    common = [...common].slice(0, -1).join('')
  const escaped = word + common.slice(word.length).replace(/[\s|&;<>'"\\]/g, '\\$&')
  return {
    line: `${before}${escaped}${candidates.length === 1 && !common.endsWith('/') ? ' ' : ''}`,
    candidates,
  }
}
