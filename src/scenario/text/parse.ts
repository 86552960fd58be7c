/** Reads a scenario's text into lines. It knows no system and simulates nothing, so the page can call it at each keystroke. */
import { ACTION_TABLE } from '../../simulation/trace/actions.ts'
import { parseNames } from '../../simulation/trace/machine-names.ts'
import { LIMITS } from '../document/limits.ts'
import { DIRECTIONS, faultNamed, HEADINGS, orderProblem } from './keywords.ts'
import { LineReader, readDuration, TIME_UNIT } from './line-reader.ts'
import { readAct } from './parse-act.ts'
import {
  type Heading,
  type ParsedText,
  problemAt,
  type Step,
  type TextLine,
  type TextProblem,
} from './parsed-text.ts'

type HeadingWord = (typeof HEADINGS)[number]
type Statement =
  | { readonly word: HeadingWord | 'caption' | 'hide'; readonly text: string }
  | Pick<Step, 'start' | 'isSetup' | 'act'>

interface Context {
  /** The names that the text gives to machines, in lower case. */
  readonly names: readonly string[]
  readonly headings: Partial<Record<HeadingWord, Heading>>
}

const SYSTEM_LINE = /^[^\S\r\n]*system(?::|[^\S\r\n])+([\w-]+)[^\S\r\n]*(?:#.*)?$/im

/** The word of the `system` line. A file is a scenario's text if it has one. */
export const systemIn = (text: string): string | undefined =>
  SYSTEM_LINE.exec(text)?.[1]?.toLowerCase()

/** The `key=value` pairs of a `set` or `compare` line. A value may be a list with commas. */
export const assignmentsIn = (text: string): string[] =>
  text
    .replace(/["'“”‘’]/g, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?([=,;]) ?/g, '$1')
    .split(/[\s;]+|,(?=[\w-]+=|$)/)
    .filter(Boolean)

/** The labels and machines that follow the word `hide`. */
export const hiddenIn = (text: string): string[] => text.split(/\s*,\s*/).filter(Boolean)

/** Enough for the names of all machines, or for the longest instruction. */
const LINE_MAX = 2500

/** `#2` is part of a label, such as `DATA #2`. */
const COMMENT = /^#.*|(?<=\s)#(?!\d).*/
const QUOTED = /"(?:\\.|[^"\\])*"|“[^”]*”|(?<![\p{L}\d])(?:'[^']*'|‘[^’]*’)|\\./gu

/** The words as a title or a caption must have them. In these, `\#` stands for a `#`, which would otherwise begin a comment. */
export const withEscapedHashes = (words: string): string =>
  words.replace(/(?<=^|\s)#(?!\d)|(?<=\\)#/g, '\\#')

function takeComment(reader: LineReader, hasQuotes: boolean): void {
  const { rest } = reader
  const bare = hasQuotes ? rest.replace(QUOTED, (quoted) => '_'.repeat(quoted.length)) : rest
  const at = bare.search(COMMENT)
  if (at >= 0) reader.takeFrom(at, 'comment')
}

const TIME_FIRST = new RegExp(`^(?:at\\s+)?([\\d.][\\d.,]*(?:\\s*${TIME_UNIT})?)(?:[\\s:]+|$)`)
const EXACT = /^([\d.]+\s*[nuµμm]?s)(?:\.\d+)?\s*:\s*([a-z-]+)\s*:/i

function readExact(reader: LineReader): Statement | string | undefined {
  const [, when = '', action = ''] = EXACT.exec(reader.rest) ?? []
  if (!Object.hasOwn(ACTION_TABLE, action.toLowerCase())) return undefined
  takeComment(reader, /^(type|call)$/i.test(action))
  const [start, text] = [readDuration(when), reader.rest]
  reader.take(/^([^:]*):([^:]*)/, 'number', 'keyword')
  return typeof start === 'string' ? start : { start, isSetup: false, act: { kind: 'exact', text } }
}

function readStep(reader: LineReader, { names, headings }: Context): Statement | string {
  const isMachine = (): boolean => names.includes(reader.word)
  const takes = (word: string): boolean =>
    reader.word === word && !isMachine() && reader.takeWord('keyword') !== ''
  const isSetupFirst = takes('setup')
  const exact = readExact(reader)
  if (exact) return typeof exact === 'string' ? exact : { ...exact, isSetup: isSetupFirst }
  const isMeanwhile = takes('meanwhile')
  const when = reader.take(TIME_FIRST, 'number')?.[1]
  const isSetup = takes('setup') || isSetupFirst
  const isOperation =
    isMachine() || !(faultNamed(reader.word) || ['wait', 'release'].includes(reader.word))
  takeComment(reader, isOperation)
  const start = when === undefined ? (isMeanwhile ? 'meanwhile' : 'plain') : readDuration(when)
  if (when !== undefined && typeof start === 'string') return start
  // Lines that are copied with their numbers must not be read as timed ones.
  if (headings.system && when && !/\p{L}/u.test(when))
    return `give the time its unit, as in “${Number.parseFloat(when)} ms”, or remove the number`
  if (when !== undefined && isMeanwhile) return 'a line has either a time or “meanwhile”'
  if (!reader.rest) return 'this line is incomplete; add a machine and an operation, or a fault'
  const isUntilInstant = /^wait\s+until\s+[\d.]/i.test(reader.rest)
  const { rest } = reader
  const act = readAct(reader, isMachine())
  if (typeof act === 'string') return orderProblem(rest) ?? act
  if (isUntilInstant && act.kind === 'wait')
    return { start: act.ns, isSetup, act: { ...act, ns: 0 } }
  return { start: start as Step['start'], isSetup, act }
}

export const directionOf = (words = ''): (typeof DIRECTIONS)[number] | undefined =>
  DIRECTIONS.find((each) => each === words.toLowerCase())

function readStatement(reader: LineReader, context: Context): Statement | string {
  const { word, rest } = reader
  if (rest.length > LINE_MAX) return `a line has at most ${LINE_MAX} characters, not ${rest.length}`
  if (/(?!\t)\p{Cc}/u.test(rest)) {
    takeComment(reader, false)
    return 'this line has an invisible control character; type it again'
  }
  const heading = HEADINGS.find((each) => each === word)
  const keyword = heading ?? (word === 'caption' || word === 'hide' ? word : undefined)
  const isValues = word === 'set' || word === 'compare'
  const hasItsForm =
    word === 'time' ? directionOf(rest.split(/\s+/)[1]) : !isValues || rest.includes('=')
  const canBeHeading = heading && !context.headings[heading] && hasItsForm
  if (!keyword || (context.names.includes(word) && !canBeHeading)) return readStep(reader, context)
  takeComment(reader, false)
  reader.takeWord('keyword')
  const written = reader.rest.trimEnd()
  const text = word === 'title' || word === 'caption' ? written.replaceAll('\\#', '#') : written
  if (heading && context.headings[heading])
    return isValues
      ? `all values belong on one “${word}” line`
      : `there is already a “${word}” line`
  if (word === 'title' && text.length > LIMITS.titleCharacters)
    return `a title has at most ${LIMITS.titleCharacters} characters, not ${text.length}`
  if (word === 'time' && !directionOf(text))
    return 'write “time down” or “time right”, to choose the way in which time runs in the figure'
  const mayBeEmpty = word === 'set' || word === 'title'
  return text || mayBeEmpty ? { word: keyword, text } : `something must follow “${word}”`
}

/** Text that has been through a word processor or a web page may have other kinds of space, and invisible marks. */
const withPlainSpaces = (text: string): string => text.replace(/[^\S\t]|\u200b/g, ' ')

function readLine(
  written: string,
  place: Pick<TextLine, 'number' | 'from'>,
  context: Context,
): { line: TextLine; statement?: Statement | string } {
  const plain = withPlainSpaces(written)
  const reader = new LineReader(plain, place.from)
  if (reader.rest.startsWith('#') || reader.rest.length > LINE_MAX) takeComment(reader, false)
  // Text that is copied from Markdown may come with the lines around its block.
  const read =
    reader.rest && !reader.rest.startsWith('```')
      ? { statement: readStatement(reader, context) }
      : {}
  const tokens = reader.tokens.sort((a, b) => a.from - b.from)
  const to = place.from + written.length
  const end = (tokens.find(({ kind }) => kind === 'comment')?.from ?? to) - place.from
  const [text, comment] = [plain.slice(0, end).trim(), written.slice(end)]
  return { line: { ...place, to, text, comment, tokens }, ...read }
}

function namesGivenIn(text: string): string[] {
  const [, values = ''] = /^[^\S\r\n]*set\b(.*)/im.exec(text) ?? []
  const names = assignmentsIn(values).find((each) => /^names=/i.test(each))
  return [...parseNames(names).values()].map((name) => name.toLowerCase())
}

const joined = (before: string, words: string): string => `${before} ${words}`.trimStart()

export function parseText(text: string): ParsedText {
  const context: Context = { names: namesGivenIn(text), headings: {} }
  const [lines, steps, problems]: [TextLine[], Step[], TextProblem[]] = [[], [], []]
  const [captions, hides]: [Heading[], Heading[]] = [[], []]
  let instruction = ''
  for (const { 0: written, index: from } of text.matchAll(/(?<=^|\n|\r(?!\n))[^\r\n]*/g)) {
    const { line, statement } = readLine(written, { number: lines.length + 1, from }, context)
    const above = steps.at(-1)
    lines.push(line)
    if (statement === undefined) continue
    if (typeof statement === 'string') problems.push(problemAt(line.number, statement))
    else if ('act' in statement) steps.push({ line, ...statement, caption: '' })
    else if (statement.word === 'hide') hides.push({ line, text: statement.text })
    else if (statement.word !== 'caption')
      context.headings[statement.word] = { line, text: statement.text }
    else {
      captions.push({ line, text: statement.text })
      if (!above || above.isSetup) instruction = joined(instruction, statement.text)
      else steps[steps.length - 1] = { ...above, caption: joined(above.caption, statement.text) }
    }
  }
  const hidden = [...new Set(hides.flatMap((each) => hiddenIn(each.text)))]
  return { lines, ...context.headings, instruction, captions, hides, hidden, steps, problems }
}

/** The text as students get it. It has the same steps. */
export function withoutComments(text: string): string {
  return parseText(text)
    .lines.filter((line) => line.text || !line.comment)
    .map(({ from, to, comment }) =>
      comment ? text.slice(from, to - comment.length).trimEnd() : text.slice(from, to),
    )
    .join('\n')
}
