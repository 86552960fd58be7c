/** The two lines on each workstation's screen. */
import type { Lesson, LessonRecord, RecordIndex, Tone } from '../../../analysis/api.ts'
import { roughLength } from '../../../analysis/api.ts'
import { commandName } from '../../../analysis/wording/command-name.ts'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import { INTERRUPTED } from '../records.ts'
import { jobsOfCommand, toneOfWork } from './jobs.ts'
import { answersOf, groupCallsOfCommand } from './named-groups.ts'
import { hostsOf } from './stage-plan.ts'
import { CRASHED, ON_STAGE, SCREEN_CHARACTERS, shortened } from './stage-rows.ts'
import { baseName, endNoticeOf, failuresOf, lineOf, outputOf } from './work.ts'

const PROMPT = '$ _'

type Ended = LessonRecord<'commandEnded'>

/** A simulated user's command has the name of its bar. Only a name that was typed follows a prompt. */
function linesOf({
  command,
  line,
}: Pick<LessonRecord<'commandBegun'>, 'command' | 'line'>): [string, string] {
  if (!line.trim()) return [PROMPT, '']
  const name = commandName(line)
  if (isSimulatedCommand(command)) return [line.startsWith(name) ? `$ ${name}` : name, '']
  const text = `$ ${line} `
  const end = Math.max(text.lastIndexOf(' ', SCREEN_CHARACTERS), text.indexOf(' ', 2))
  return [text.slice(0, end), text.slice(end).trim()]
}

/** Without the program or the file that it begins with, which the command names already. Any other beginning is content. */
function lastOutput({ trace }: Lesson, { command, index }: Ended): string | undefined {
  const named = lineOf(trace, command)
    .split(/[\s;|&]+/)
    .map(baseName)
  return outputOf(trace, command)
    .findLast((each) => each.index < index)
    ?.output.trim()
    .split('\n')
    .at(-1)
    ?.replace(/^(\S+): /, (whole, word: string) => (named.includes(baseName(word)) ? '' : whole))
}

/** How long a command has taken, or why it has failed. */
function resultOf(
  { trace }: Lesson,
  { command, status, time, index }: Ended,
  begunNs: number,
): string {
  const leavesJob = jobsOfCommand(trace, command).some(
    ({ number, members: [leader] }) => number && leader.to > index,
  )
  if (status === 0) return `✓ ${leavesJob ? 'started' : roughLength(time - begunNs)}`
  if (status === INTERRUPTED) return '✗ stopped'
  return `✗ ${failuresOf(trace).find((each) => each.command === command)?.word ?? 'failed'}`
}

/** The second line continues the command. When that ends, it shows the last output, or among other users the result. The end of a background job replaces either. */
export function describeScreens(lesson: Lesson): void {
  const workstations = hostsOf(lesson, 'workstation')
  const show = (
    at: RecordIndex,
    host: string,
    row: string,
    text: string,
    tone: Tone = 'plain',
  ): void =>
    lesson.row(at, host, row, [{ text: shortened(text, SCREEN_CHARACTERS), tone }], ON_STAGE)
  const showCommand = (at: RecordIndex, host: string, text: string): void =>
    show(at, host, 'Command', text, toneOfWork(lesson, host))
  const showOutput = ({ index, host, command }: Ended, output: string): void => {
    show(index, host, 'Output', output)
    const line = lineOf(lesson.trace, command)
    const [text, rest] = linesOf({ command, line })
    // The output takes the place of the operand, and “$ cat” above “50” would not say which file that is.
    if (!rest || text.split(' ').length > 2) return
    const withValue = shortened(`${text} ${rest}`, SCREEN_CHARACTERS)
    const chip = {
      text: shortened(text, SCREEN_CHARACTERS),
      withValue,
      tone: toneOfWork(lesson, host),
    }
    lesson.row(index, host, 'Command', [chip], ON_STAGE)
  }
  const starts = new Map<string, number>()
  const busy = new Set<string>()
  for (const host of workstations) showCommand(0, host, PROMPT)
  for (const record of lesson.records(
    'commandBegun',
    'commandEnded',
    'textShown',
    'crash',
    'reboot',
  )) {
    const { type, index, host } = record
    if (!workstations.includes(host)) continue
    if (type === 'textShown') {
      if (endNoticeOf(lesson.trace, record) && !busy.has(host))
        show(index, host, 'Output', record.output.trim())
      continue
    }
    if (type === 'commandBegun') busy.add(host)
    else busy.delete(host)
    if (type === 'crash') {
      lesson.row(index, host, 'Command', [CRASHED], ON_STAGE)
      show(index, host, 'Output', '')
    } else if (type === 'reboot') showCommand(index, host, PROMPT)
    else if (type === 'commandBegun') {
      const [first, second] = linesOf(record)
      showCommand(index, host, first)
      show(index, host, 'Output', second)
      starts.set(host, record.time)
    } else if (lesson.setup.otherUsers && lineOf(lesson.trace, record.command).trim()) {
      const result = resultOf(lesson, record, starts.get(host) ?? 0)
      show(index, host, 'Output', result, record.status === 0 ? 'plain' : 'loss')
    } else {
      const { begun, ended } = groupCallsOfCommand(lesson.trace, record.command).at(-1) ?? {}
      const answers = begun && ended && ended.index < index && answersOf(begun, ended.answers)
      const last = answers || lastOutput(lesson, record)
      if (last) showOutput(record, last)
    }
  }
}
