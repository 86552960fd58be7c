/** The shell's grammar: a subset of bash's. Whatever else bash would interpret is refused, so that it is never misread. */
import { JOBS_PER_LINE_MAX, SHELL_TOKEN } from '../../../simulation/trace/terminal.ts'
import { FileError } from '../../files/model/file-client.ts'
import { escapeGlob, hasWildcard } from './commands/patterns.ts'

/** An error that is shown to the user after the command's name. */
export class CommandError extends Error {}
/** Unix would do something else here. The reason always reaches the terminal, and the command changes no file. */
export class Refusal extends CommandError {}

export const unsupportedSyntax = (what: string, advice = ''): Refusal =>
  new Refusal(`${what} is not supported${advice && `; ${advice}`}`)

export function errorText(error: unknown): string {
  if (error instanceof CommandError || error instanceof FileError) return error.message
  throw error
}

/** The streams that a command inherits. */
export const STDOUT = '&1'
export const STDERR = '&2'
export const NULL_DEVICE = '/dev/null'

export interface Destination {
  /** A file's name, STDOUT or STDERR. */
  output?: string
  append?: boolean
}

export interface SimpleCommand extends Destination {
  readonly words: string[]
  /** By index, the words with unquoted wildcards. Their quoted characters are escaped. */
  patterns: Record<number, string>
  input?: string
  errors?: Destination
  /** Files that a later redirection replaced. They are still created. */
  replaced?: Destination[]
  /** A host's name, or `*` for any pool processor. */
  host?: string
  /** The group of the job that `migrate %1` names. */
  namedJob?: number
}

export interface ParsedJob {
  readonly stages: SimpleCommand[]
  /** The operator before it. */
  readonly after: string
  isBackground: boolean
  isTimed: boolean
}

/** The values of `$?` and `~`. A recipe has no home directory. */
interface Values {
  readonly status: number
  readonly home?: string
}

const STAGES_MAX = 8
const PIECE = /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)|([^"'\\]+)/gsu
const SEPARATOR = /^(?:[|;]|&(?!>))/
const OPERATOR = /^(?:[|&;@]|\d*[<>])/
const SUBSTITUTION = /\$[\w!$({[@*#"-]|`/
const NO_VARIABLES = 'there are no variables but $?; put it in single quotes to use it as text'
/** Tested on the unquoted characters of each word. */
const REFUSED: readonly (readonly [RegExp, string])[] = [
  [SUBSTITUTION, NO_VARIABLES],
  [/[()]/, 'there are no subshells; quote parentheses to use them as text'],
  [/\{.*(?:,|\.\.).*\}/, 'there is no brace expansion; write the names out'],
  [/^~[^/]|^\w+=(?:.*:)?~/, 'only ~ and ~/ are expanded'],
  [/\[.*\[[:.=]/, 'write a range such as [0-9]'],
]
const COMPOUND =
  /^(?:if|then|el(?:se|if)|fi|for|while|until|do|done|case|esac|function|[{}!]|\[\[)$/

const unexpected = (token = 'newline'): CommandError =>
  new CommandError(`syntax error near unexpected token '${token}'`)

/** The word without its quotes, and as a pattern if it has wildcards. */
function expand(token: string, { status, home }: Values): { text: string; pattern?: string } {
  if (/^["'\\]$/.test(token)) throw new CommandError(`syntax error: unmatched ${token}`)
  const bare = token.replace(PIECE, (all, ...groups) => groups[3] ?? (all[0] === '\\' ? ' ' : '"'))
  for (const [form, advice] of REFUSED) if (form.test(bare)) throw unsupportedSyntax(token, advice)
  const hasHome = bare.startsWith('~')
  if (hasHome && !home) throw unsupportedSyntax('~ in a recipe')
  let text = hasHome ? (home as string) : ''
  let pattern = escapeGlob(text)
  for (const [, double, single, escaped, plain] of token.slice(Number(hasHome)).matchAll(PIECE)) {
    const piece =
      (plain ?? double)?.replace(/\\(["\\$`])|\$[^\\]|`/g, (found, literal?: string) => {
        if (SUBSTITUTION.test(literal ? '' : found)) throw unsupportedSyntax(token, NO_VARIABLES)
        return literal ?? (found === '$?' ? String(status) : found)
      }) ?? `${single ?? escaped}`
    text += piece
    pattern += plain ? piece : escapeGlob(piece)
  }
  return hasWildcard(pattern) ? { text, pattern } : { text }
}

function redirect(command: SimpleCommand, operator: string, name: string): void {
  const [, stream, arrow] = /^([12&]?)(>>?|>&)$/.exec(operator) ?? []
  if (!arrow || (arrow === '>&' && !/^[12]$/.test(name)))
    throw unsupportedSyntax(`${operator}${name}`, 'use one <, and >, >>, 2>, &>, 2>&1 or >&2')
  const { output = STDOUT, append = false, errors = { output: STDERR } } = command
  const current: Destination[] = [{ output, append }, errors]
  const file = { output: name.replace(/^&/, './&'), append: arrow === '>>' }
  const to = arrow === '>&' ? (current[Number(name) - 1] as Destination) : file
  const isOpen = current.some((each) => each.output === name && !(each.append && file.append))
  if (to === file && isOpen && name !== NULL_DEVICE)
    throw unsupportedSyntax(`opening ${name} twice`, 'use 2>&1')
  const changed = stream === '&' ? current : [current[stream === '2' ? 1 : 0] as Destination]
  const replaced = changed.filter((each) => !each.output?.startsWith('&'))
  if (replaced.length > 0) command.replaced = [...(command.replaced ?? []), ...replaced]
  if (stream !== '2') Object.assign(command, to)
  if (stream === '2' || stream === '&') command.errors = to
}

function parseCommand(tokens: string[], values: Values): SimpleCommand {
  const command: SimpleCommand = { words: [], patterns: {} }
  const { words } = command
  while (tokens[0] !== undefined && !SEPARATOR.test(tokens[0])) {
    const token = tokens.shift() as string
    if (!OPERATOR.test(token)) {
      if (words.length === 0 && COMPOUND.test(token))
        throw unsupportedSyntax(token, 'join commands with ;, && or ||')
      if (words.length === 0 && /^\w+\+?=/.test(token))
        throw unsupportedSyntax(token, 'there are no variables')
      const { text, pattern } = expand(token, values)
      if (pattern) command.patterns[words.length] = pattern
      words.push(text)
      continue
    }
    const operand = tokens.shift()
    if (operand === undefined || OPERATOR.test(operand)) throw unexpected(operand)
    const { text, pattern } = expand(operand, values)
    if (token === '@') command.host = text
    else if (pattern) throw unsupportedSyntax(`a wildcard after ${token}`, 'write the name out')
    else if (/^0?<$/.test(token) && command.input === undefined) command.input = text
    else redirect(command, token, text)
  }
  if (words.length === 0 && !isRedirected(command)) throw unexpected(tokens[0])
  return words.length > 0 ? command : { ...command, words: ['true'] }
}

export const isRedirected = ({ input, output, errors }: SimpleCommand): boolean =>
  (input ?? output ?? errors) !== undefined

/** The files that its redirections write, and whether each is appended to. */
export function outputFiles(command: SimpleCommand): Map<string, boolean> {
  const { replaced = [], errors = {} } = command
  const files = new Map<string, boolean>()
  for (const { output = STDOUT, append = false } of [...replaced, command, errors])
    if (!output.startsWith('&') && output !== NULL_DEVICE) files.set(output, append)
  return files
}

export function parseLine(line: string, values: Values): ParsedJob[] {
  const tokens = (line.match(SHELL_TOKEN) ?? []).filter((token) => !token.startsWith('#'))
  if (tokens.includes('|&')) throw unsupportedSyntax('|&', 'use 2>&1 |')
  const accept = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined
  const jobs: ParsedJob[] = []
  for (let after = ';'; tokens.length > 0 || after.length > 1; after = tokens.shift() ?? '') {
    if (after.startsWith(';;')) throw unexpected(after)
    const isTimed = accept('time')
    const stages = [parseCommand(tokens, values)]
    while (accept('|')) stages.push(parseCommand(tokens, values))
    if (stages.length > STAGES_MAX)
      throw new CommandError(`a pipeline has at most ${STAGES_MAX} stages`)
    if (tokens[0] === '&' && after.length > 1)
      throw new CommandError(`a list with ${after} cannot run in the background`)
    jobs.push({ stages, after, isTimed, isBackground: tokens[0] === '&' })
  }
  if (jobs.length > JOBS_PER_LINE_MAX)
    throw new CommandError(`a line has at most ${JOBS_PER_LINE_MAX} commands`)
  return jobs
}

/** Whether `&&` or `||` skips the job after this exit status. */
export const isSkipped = ({ after }: ParsedJob, status: number): boolean =>
  after === (status === 0 ? '||' : '&&')

/** Splits off options. In `allowed`, a letter followed by a colon takes a value. */
export function parseOptions(
  args: readonly string[],
  allowed: string,
): { flags: Map<string, string>; operands: string[] } {
  const flags = new Map<string, string>()
  const operands: string[] = []
  const rest = [...args]
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    if (!/^-./.test(word)) {
      operands.push(word)
      continue
    }
    const letters = [...word.slice(1)]
    for (let letter = letters.shift(); letter; letter = letters.shift()) {
      if (letter === ':' || !allowed.includes(letter))
        throw new Refusal(`invalid option '${word}': it is not supported here`)
      const takesValue = allowed.includes(`${letter}:`)
      const value = takesValue ? letters.splice(0).join('') || rest.shift() : ''
      if (value === undefined) throw new CommandError(`option requires an argument -- '${letter}'`)
      if (takesValue && flags.has(letter)) throw unsupportedSyntax(`a second -${letter}`)
      flags.set(letter, value)
    }
  }
  return { flags, operands: [...operands, ...rest] }
}
