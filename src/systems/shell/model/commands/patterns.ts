/**
 * Wildcards and basic regular expressions on bytes, as in the C locale. They are matched without backtracking, so that no
 * pattern can stall the simulator.
 */
import { byteString } from '../../../files/model/byte-string.ts'
import { toUtf8 } from '../encoding.ts'

interface Atom {
  readonly accepts: (character: string) => boolean
  readonly repeats: boolean
}

const ANYTHING: Atom = { accepts: () => true, repeats: true }
const GLOB_SYMBOL = /\\.|\[(?:[!^]|(?![!^]))(?:\\.|[^\\])(?:\\.|[^\]\\])*\]|./gs
const REGEX_SYMBOL = /\\.|\[(?:\^|(?!\^)).[^\]]*\]|./gs
const inBytes = (text: string): string => byteString(toUtf8(text))

function matchesAll(atoms: readonly Atom[], text: string): boolean {
  const close = (states: Set<number>): Set<number> => {
    for (const state of states) if (atoms[state]?.repeats) states.add(state + 1)
    return states
  }
  let states = close(new Set([0]))
  for (const character of inBytes(text)) {
    const next = new Set<number>()
    for (const state of states)
      if (atoms[state]?.accepts(character)) next.add(atoms[state].repeats ? state : state + 1)
    states = close(next)
  }
  return states.has(atoms.length)
}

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
export function matchesGlob(pattern: string, name: string): boolean {
  const atoms = (inBytes(pattern).match(GLOB_SYMBOL) ?? []).map((symbol) =>
    symbol === '*' ? ANYTHING : { accepts: testFor(symbol, true), repeats: false },
  )
  return (name[0] !== '.' || pattern[0] === '.') && matchesAll(atoms, name)
}

function isUnderstood(symbol: string): boolean {
  if (/^(?:\\[\w+?(){}<>'`]|[[\\]$|\[.*\[[:.=]|\[\^?:.+:\]$|\[.+-.-[^\]])/.test(symbol))
    return false
  const ranges = symbol.replace(/^\[\^?|\]$/g, '').matchAll(/(.)(?:-(.))?/gs)
  return [...ranges].every(([, from = '', to = from]) => from <= to)
}

/** Supports `^ $ . * [a-z] \|` and escaped punctuation. Null for a malformed pattern, and for other operators. */
export function lineMatcher(
  pattern: string,
  ignoresCase: boolean,
): ((line: string) => boolean) | null {
  const branches: string[][] = [[]]
  for (const symbol of inBytes(pattern).match(REGEX_SYMBOL) ?? []) {
    if (!isUnderstood(symbol)) return null
    if (symbol === '\\|') branches.push([])
    else branches.at(-1)?.push(symbol)
  }
  const spellings = (c: string): string[] =>
    ignoresCase && /[a-z]/i.test(c) ? [c.toLowerCase(), c.toUpperCase()] : [c]
  const alternatives = branches.map((symbols) => {
    const before = symbols[0] === '^' && symbols.shift() ? [] : [ANYTHING]
    const after = symbols.at(-1) === '$' && symbols.pop() ? [] : [ANYTHING]
    // A star with nothing before it is literal.
    const atoms = symbols.flatMap((symbol, i) =>
      symbol === '*' && i > 0
        ? []
        : { accepts: testFor(symbol, false, spellings), repeats: symbols[i + 1] === '*' },
    )
    return [...before, ...atoms, ...after]
  })
  return (line) => alternatives.some((atoms) => matchesAll(atoms, line))
}
