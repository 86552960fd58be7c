/** Finds the lines of a Python protocol that a rule's evidence quotes. */
import { LruCache } from '../../../base/lru-cache.ts'
import type {
  LineEvidence,
  RecordPattern,
  RunEvidence,
} from '../../../simulation/trace/run-rules.ts'
import type { CodeEvidence, DeclaredEvidence } from '../schema/rule-schema.ts'

interface CodeLine {
  readonly number: number
  readonly text: string
}

const STRING_OR_COMMENT =
  /^[ \t]*("{3}|'{3})[\s\S]*?\1|(("{3}|'{3})[\s\S]*?\3|(["'])(?:\\.|[^\\\n])*?\4)|#.*/gm

/** Leaves out comments, docstrings, blank lines and indentation. */
export const codeLines = (code: string): CodeLine[] =>
  code
    .replace(STRING_OR_COMMENT, (found, _, string) => string ?? found.replace(/.+/g, ''))
    .split('\n')
    .map((text, i) => ({ number: i + 1, text: text.trim() }))
    .filter(({ text }) => text !== '')

const joined = (lines: readonly CodeLine[]): string => lines.map(({ text }) => text).join('\n')

const protocols = new LruCache<string, CodeLine[]>(4)

/** The line at which each occurrence of a piece of code begins. */
export function linesWith(protocol: string, piece: string): number[] {
  const lines = protocols.get(protocol) ?? codeLines(protocol)
  protocols.set(protocol, lines)
  const wanted = joined(codeLines(piece))
  if (wanted === '') return []
  let index = 0
  return joined(lines)
    .split(wanted)
    .slice(0, -1)
    .map((before, i) => {
      index += (i > 0 ? wanted + before : before).split('\n').length - 1
      return (lines[index] as CodeLine).number
    })
}

/** The line numbers that a pattern of records asks for, such as `*,12,*`. */
export const numberedLines = ({ kind, where }: RecordPattern): string | undefined =>
  kind === 'linesExecuted' && typeof where?.lines === 'string' ? where.lines : undefined

const linesOf = (protocol: string, { executes, inARow = false }: CodeEvidence): LineEvidence => ({
  // No line has the number 0, so a missing piece matches nothing.
  lines: executes.map((piece) => linesWith(protocol, piece)[0] ?? 0),
  inARow,
})

const resolvedPattern = (
  protocol: string,
  pattern: CodeEvidence | RecordPattern,
): LineEvidence | RecordPattern => ('executes' in pattern ? linesOf(protocol, pattern) : pattern)

export function resolvedEvidence(
  protocol: string,
  evidence: readonly DeclaredEvidence[],
): RunEvidence[] {
  return evidence.map((each): RunEvidence => {
    if ('message' in each || 'decides' in each) return each
    return 'kind' in each && each.unless
      ? { ...each, unless: resolvedPattern(protocol, each.unless) }
      : resolvedPattern(protocol, each)
  })
}
