/**
 * Wildcards and regular expressions on bytes, as in the C locale. They are matched without backtracking, so that no
 * pattern can stall the simulator.
 */
import { byteString } from '../../../files/model/byte-string.ts'
import { toUtf8 } from '../encoding.ts'

interface Atom {
  readonly accepts: (character: string) => boolean
  readonly repeats: boolean
  readonly isOptional?: boolean
}

const ANYTHING: Atom = { accepts: () => true, repeats: true }
const GLOB_SYMBOL = /\\.|\[(?:[!^]|(?![!^]))(?:\\.|[^\\])(?:\\.|[^\]\\])*\]|./gs
const REGEX_SYMBOL = /\\.|\[(?:\^|(?!\^)).[^\]]*\]|./gs
const inBytes = (text: string): string => byteString(toUtf8(text))

/** The positions at which a match that begins at `start` can end. */
function endsOf(atoms: readonly Atom[], bytes: string, start: number): number[] {
  const ends: number[] = []
  let states = new Set([0])
  for (let at = start; at <= bytes.length && states.size > 0; at++) {
    const next = new Set<number>()
    for (const state of states) {
      const atom = atoms[state]
      if (!atom) ends.push(at)
      if (atom?.repeats || atom?.isOptional) states.add(state + 1)
      if (atom?.accepts(bytes.charAt(at))) next.add(atom.repeats ? state : state + 1)
    }
    states = next
  }
  return ends
}

const matchesAll = (atoms: readonly Atom[], bytes: string): boolean =>
  endsOf(atoms, bytes, 0).at(-1) === bytes.length

/** A character, an escaped one, or a set in brackets. `spellings` gives the forms of a character that count. */
function testFor(symbol: string, isGlob: boolean, spellings = (c: string) => [c]): Atom['accepts'] {
  if (symbol === (isGlob ? '?' : '.')) return ANYTHING.accepts
  const [, negated, set] = (isGlob ? /^\[([!^]?)(.+)\]$/s : /^\[(\^?)(.+)\]$/s).exec(symbol) ?? []
  if (!set) return (c) => spellings(c).includes(symbol.slice(-1))
  const ranges = [...set.matchAll(isGlob ? /\\?(.)(?:-\\?(.))?/gs : /(.)(?:-(.))?/gs)]
  const isInSet = (c: string): boolean =>
    ranges.some(([, from = '', to = from]) => from <= c && c <= to)
  return (c) => spellings(c).some(isInSet) === (negated === '')
}

export const escapeGlob = (text: string): string => text.replace(/[*?[\]\\!^-]/g, '\\$&')
export const unescapeGlob = (pattern: string): string => pattern.replace(/\\(.)/gs, '$1')
export const hasWildcard = (pattern: string): boolean =>
  (pattern.match(GLOB_SYMBOL) ?? []).some((symbol) => /^(?:[*?]|\[.)/.test(symbol))

/** Only a dot matches the dot that begins a hidden name. */
export function matchesGlob(pattern: string, name: string, hides = true): boolean {
  const atoms = (inBytes(pattern).match(GLOB_SYMBOL) ?? []).map((symbol) =>
    symbol === '*' ? ANYTHING : { accepts: testFor(symbol, true), repeats: false },
  )
  return (!hides || name[0] !== '.' || pattern[0] === '.') && matchesAll(atoms, inBytes(name))
}

function isUnderstood(symbol: string): boolean {
  if (/^(?:\\[\w+?(){}<>'`]|[[\\]$|\[.*\[[:.=]|\[\^?:.+:\]$|\[.+-.-[^\]])/.test(symbol))
    return false
  const ranges = symbol.replace(/^\[\^?|\]$/g, '').matchAll(/(.)(?:-(.))?/gs)
  return [...ranges].every(([, from = '', to = from]) => from <= to)
}

interface Branch {
  readonly atoms: readonly Atom[]
  readonly isAtStart: boolean
  readonly isAtEnd: boolean
}

export interface Matcher {
  matches(line: string): boolean
  /** The leftmost longest matches that are not empty, as bytes. Takes quadratic time. */
  parts(line: string, areWords: boolean): string[]
}

/** Null if an extended operator has no operand, or an anchor is inside the branch. */
function branchOf(symbols: string[], isExtended: boolean, ignoresCase: boolean): Branch | null {
  const spellings = (c: string): string[] =>
    ignoresCase && /[a-z]/i.test(c) ? [c.toLowerCase(), c.toUpperCase()] : [c]
  const isAtStart = symbols[0] === '^' && Boolean(symbols.shift())
  const isAtEnd = symbols.at(-1) === '$' && Boolean(symbols.pop())
  const isOperator = (symbol = ''): boolean => (isExtended ? /^[*+?]$/ : /^\*$/).test(symbol)
  const isMisplaced = (symbol: string, i: number): boolean =>
    /^[$^(){]$/.test(symbol) || (isOperator(symbol) && isOperator(symbols[i - 1] ?? '*'))
  if (isExtended && symbols.some(isMisplaced)) return null
  // In a basic expression, a star with nothing before it is literal.
  const atoms = symbols.flatMap((symbol, i): Atom[] => {
    if (isOperator(symbol) && i > 0) return []
    const next = isOperator(symbols[i + 1]) ? symbols[i + 1] : ''
    const accepts = testFor(symbol, false, spellings)
    const atom = { accepts, repeats: next === '*', isOptional: next === '?' }
    return next === '+' ? [atom, { accepts, repeats: true }] : [atom]
  })
  return { atoms, isAtStart, isAtEnd }
}

function partsOf(branches: readonly Branch[], bytes: string, areWords: boolean): string[] {
  const isEdge = (outside: number): boolean => !(areWords && /\w/.test(bytes.charAt(outside)))
  const parts: string[] = []
  for (let start = 0; start < bytes.length;) {
    const ends = branches.flatMap(({ atoms, isAtStart, isAtEnd }) =>
      (isAtStart && start > 0) || !isEdge(start - 1)
        ? []
        : endsOf(atoms, bytes, start).filter((end) =>
            isAtEnd ? end === bytes.length : isEdge(end),
          ),
    )
    const end = Math.max(start, ...ends)
    if (end > start) parts.push(bytes.slice(start, end))
    start = Math.max(end, start + 1)
  }
  return parts
}

/** Supports `^ $ . * [a-z] \|` and escaped punctuation; if extended, `| + ?`. Null for anything else. */
export function lineMatcher(
  pattern: string,
  ignoresCase: boolean,
  isExtended: boolean,
): Matcher | null {
  const alternatives: string[][] = [[]]
  for (const symbol of inBytes(pattern).match(REGEX_SYMBOL) ?? []) {
    if (!isUnderstood(symbol) && !(isExtended && /^\\[+?(){}]/.test(symbol))) return null
    if (symbol === (isExtended ? '|' : '\\|')) alternatives.push([])
    else alternatives.at(-1)?.push(symbol)
  }
  const branches = alternatives.flatMap((each) => branchOf(each, isExtended, ignoresCase) ?? [])
  if (branches.length < alternatives.length) return null
  const whole = branches.map(({ atoms, isAtStart, isAtEnd }) => [
    ...(isAtStart ? [] : [ANYTHING]),
    ...atoms,
    ...(isAtEnd ? [] : [ANYTHING]),
  ])
  return {
    matches: (line) => whole.some((atoms) => matchesAll(atoms, inBytes(line))),
    parts: (line, areWords) => partsOf(branches, inBytes(line), areWords),
  }
}
