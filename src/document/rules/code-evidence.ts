/** Finds the lines of a Python protocol that a rule's evidence quotes. */
import { LruCache } from '../../base/lru-cache.ts'
import type { LineEvidence, RecordPattern, RunEvidence } from '../../trace/run-rules.ts'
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

/** Files of the two Raft lessons that 1.6.0 saved have line numbers as evidence. This is the code that they mean. */
const RELEASED_LINES: readonly Readonly<Record<string, string>>[] = [
  {
    33: 'if term > self.current_term:',
    34: 'if self.role == "leader":\nif not STEP_DOWN',
    61: 'free = self.voted_for',
    74: 'stale = CHECK_TERM',
    78: 'self.votes.append(sender)',
    93: 'if term < self.current_term:',
    95: 'elif self.role != "leader":',
    96: 'self.role = "follower"\nself.reset_timer()',
    100: 'def on_reject',
  },
  {
    67: 'its own log is more up to date',
    93: 'self.log.append(entry)',
    104: 'self.log.append((self.term,',
    133: 'self.log[i:] = entries',
    136: 'self.send(sender, "appended"',
    157: 'self.replicate(sender, index)',
    163: 'record("applied"',
  },
]

/** The line numbers that a pattern of records asks for, such as `*,12,*`. */
export const numberedLines = ({ kind, where }: RecordPattern): string | undefined =>
  kind === 'linesExecuted' && typeof where?.lines === 'string' ? where.lines : undefined

function releasedCode(protocol: string, pattern: RecordPattern): CodeEvidence | undefined {
  const lines = numberedLines(pattern) ?? ''
  const numbers = lines.match(/\d+/g)
  if (!numbers || pattern.entity !== undefined) return undefined
  const executes = RELEASED_LINES.map((pieces) =>
    numbers.map((number) => pieces[number] ?? ''),
  ).find((pieces) => pieces.every((piece) => linesWith(protocol, piece).length === 1))
  return executes && { executes, inARow: /\d,\d/.test(lines) }
}

const linesOf = (protocol: string, { executes, inARow = false }: CodeEvidence): LineEvidence => ({
  // No line has the number 0, so a missing piece matches nothing.
  lines: executes.map((piece) => linesWith(protocol, piece)[0] ?? 0),
  inARow,
})

export function resolvedPattern(
  protocol: string,
  pattern: CodeEvidence | RecordPattern,
): LineEvidence | RecordPattern {
  if ('executes' in pattern) return linesOf(protocol, pattern)
  const code = releasedCode(protocol, pattern)
  return code ? linesOf(protocol, code) : pattern
}

export function resolvedEvidence(
  protocol: string,
  evidence: readonly DeclaredEvidence[],
): RunEvidence[] {
  const all = evidence.map((each): RunEvidence => {
    if ('message' in each || 'decides' in each) return each
    return 'kind' in each && each.unless
      ? { ...each, unless: resolvedPattern(protocol, each.unless) }
      : resolvedPattern(protocol, each)
  })
  // 1.6.0 saved two patterns for the same code.
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]
}
