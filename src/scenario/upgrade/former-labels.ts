/** Rewrites the patterns with which stored steps name a label that has since been reworded. */
import { identityMatcher } from '../../simulation/trace/matching.ts'
import { labelsOf } from '../document/annotation/labels.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { LIMITS } from '../document/limits.ts'
import { type Annotation, TEXT_LIMITS } from '../document/schema/annotation-schema.ts'

interface Rewording {
  /** The `FORMAT` when the label was reworded. Only steps that were stored with a lower number are rewritten. */
  readonly format: number
  /**
   * Saved files are recognised by this: the row applies to any file that runs the program, because a user may change a file's id.
   * A Python lesson needs none, because a saved file has its own copy of the code that makes the labels.
   */
  readonly program?: string
  /** The library's lessons that have the labels. A link to a teacher's steps is recognised by these ids. */
  readonly lessons: readonly string[]
  /** Each old label, with the pattern that replaces it. `…` is text that is copied from one to the other, and `*` matches any text. */
  readonly labels: Readonly<Record<string, string>>
}

/** The oldest first, so that a label can be reworded again. */
export const REWORDINGS: readonly Rewording[] = [
  {
    format: 2,
    program: 'object-home',
    lessons: ['apollo-store'],
    labels: { 'PAGE OUT': 'PAGE OUT *' },
  },
  {
    format: 2,
    program: 'link-reader',
    lessons: ['circuit-or-messages'],
    labels: { 'reads 1 bytes': 'reads 1 byte' },
  },
  {
    format: 2,
    program: 'booking-clerk',
    lessons: ['optimistic-pages'],
    labels: { SET: 'SET *', TAKEN: 'TAKEN *', 'copy of …': 'index of …' },
  },
  {
    format: 2,
    program: 'command-shell',
    lessons: ['whole-system', 'one-machine-image'],
    labels: { 'INQUIRE…': 'DECISION?…', 'finds hosts': 'ready' },
  },
  {
    format: 2,
    program: 'trip-client',
    lessons: ['nested-transactions'],
    labels: { '↳ children: …': 'Transaction: …' },
  },
]

type Row = readonly [former: string, today: string]

/** A label may follow its owner, and precede the instant of one message: `B: SET @5000ns`. */
function rewritten(pattern: string, [former, today]: Row): string {
  const label = former.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace('…', '(?<part>.*)')
  const whole = new RegExp(`^(?<owner>.*: )??${label}(?<instant> @\\d+ns)?$`)
  return pattern.replace(whole, `$<owner>${today.replace('…', '$<part>')}$<instant>`)
}

/**
 * Returns a pattern for the new label if the stored pattern matched the old label but misses the new one.
 * For example, `INQ*` matched INQUIRE, and gets `DECISION?*` beside it. It is not replaced, because it may match other labels too.
 */
function patternsToAdd(pattern: string, [former, today]: Row): string[] {
  const owner = pattern.match(/^.*: /)?.[0] ?? ''
  const matches = (label: string): boolean =>
    identityMatcher(pattern)(owner + label.replace('…', ''))
  return matches(former) && !matches(today) ? [owner + today.replace('…', '*')] : []
}

function rewrittenList(stored: readonly string[], rows: readonly Row[]): readonly string[] {
  let patterns = stored
  for (const row of rows) {
    const own = patterns.map((each) => rewritten(each, row))
    const added = new Set(own.flatMap((each) => patternsToAdd(each, row)))
    patterns = [...own, ...[...added].filter((each) => !own.includes(each))]
  }
  return patterns.slice(0, Math.max(stored.length, LIMITS.highlights))
}

/** `source` is a scenario of the user's, or the id of a library lesson. */
function rowsFor(format: number, source: ScenarioDocument | string): Row[] {
  const applies = ({ program, lessons }: Rewording): boolean =>
    typeof source === 'string'
      ? lessons.includes(source)
      : source.processes.some((each) => 'program' in each && each.program === program)
  return REWORDINGS.filter((each) => format < each.format && applies(each)).flatMap(({ labels }) =>
    Object.entries(labels),
  )
}

/**
 * Rewrites the patterns anywhere in a part of a scenario. `key` is the name of the field in which `value` was found.
 * The items of a list get the list's name, so each item of `evidence: […]` has the key `evidence`.
 */
function withRows(value: unknown, key: string, rows: readonly Row[]): unknown {
  if (Array.isArray(value) && ['highlight', 'messages'].includes(key))
    return rewrittenList(value, rows)
  if (Array.isArray(value)) return value.map((each) => withRows(each, key, rows))
  if (key === 'sends' && typeof value === 'string') return rows.reduce(rewritten, value)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).map(([name, each]) => {
    const isPattern = key === 'keywords' || (key === 'evidence' && name === 'message')
    return [name, isPattern ? rows.reduce<string>(rewritten, each) : withRows(each, name, rows)]
  })
  return Object.fromEntries(fields)
}

export function withCurrentLabels(document: ScenarioDocument, format: number): ScenarioDocument {
  const rows = rowsFor(format, document)
  if (rows.length === 0) return document
  // A program's arguments may have fields with the same names.
  return { ...(withRows(document, '', rows) as ScenarioDocument), processes: document.processes }
}

export function annotationWithCurrentLabels(
  annotation: Annotation,
  format: number,
  source: ScenarioDocument | string,
): Annotation {
  const rows = rowsFor(format, source)
  // A teacher types the patterns as one text with commas, such as `SET, TAKEN`, whereas a file has a list.
  const withRewrittenTexts = <Part extends { highlight?: string; messages?: string }>(
    part: Part,
  ): Part => {
    const fields = (['highlight', 'messages'] as const).flatMap((field) => {
      const stored = labelsOf(part[field])
      const text = rewrittenList(stored, rows).join(', ')
      // A text that is too long would keep the lesson from being shared again.
      return text === stored.join(', ') || text.length > TEXT_LIMITS.sentence ? [] : [[field, text]]
    })
    return { ...part, ...Object.fromEntries(fields) }
  }
  const steps = annotation.steps.map((step) => ({
    ...withRewrittenTexts(step),
    ...(step.ties && { ties: step.ties.map(withRewrittenTexts) }),
  }))
  return { ...annotation, steps }
}

/** What the words of a text may be called today. A text file has no version, so every rewording of its system may apply. */
export function todaysLabels(lesson: string, words: string): string[] {
  return rowsFor(0, lesson).flatMap((row) => {
    const [former = '', today = ''] = row.map((label) => label.replace(/[…*]/, '').trim())
    const at = ` ${words} `.toLowerCase().indexOf(` ${former.toLowerCase()} `)
    return at < 0 ? [] : words.slice(0, at) + today + words.slice(at + former.length)
  })
}
