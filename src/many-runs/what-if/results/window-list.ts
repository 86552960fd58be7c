/** The numbered list beside a “What if?” map: a line for each case, and then one for each other kind of fate. */

import { shortTime } from '../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { EndResult } from '../../../explanation/ending.ts'
import type { FaultPoint } from '../../../explanation/fault-points.ts'
import type { WrittenCase } from '../../../scenario/document/schema/case-schema.ts'
import { type FaultOutcome, type MapWindow, windowsOf } from './windows.ts'

/** What the workers have found so far. */
export interface MapProgress {
  /** Null until they are known. */
  readonly points: readonly FaultPoint[] | null
  /** By the index of their points. */
  readonly outcomes: ReadonlyMap<number, FaultOutcome>
  /** How many outcomes there will be when the current request has ended; null if none is running. */
  readonly expected: number | null
  readonly failure: string | null
}

export interface MapLine {
  readonly number: number
  /** While faults are being tried, a new line may still come before this one, so its number is not shown. */
  readonly isProvisional: boolean
  readonly key: string
  /** The case's situation, or else the sentences of its windows. */
  readonly heading: string
  /** The word on its bands: the case's own, or else that of the result. */
  readonly label: string
  readonly result: EndResult
  /** The word for its result. */
  readonly word: string
  readonly windows: readonly MapWindow[]
}

const RESULT_WORDS: Readonly<Record<EndResult, string>> = {
  wrong: 'wrong result',
  blocked: 'blocked',
  failed: 'failed',
  ok: 'OK',
  unknown: 'result unknown',
}

/** Without a case, the sentence that stands beside a window's word. The title may tell of other work, and so leads only if nothing decides. */
export const sentenceOf = ({ heading, evidence, title }: FaultOutcome): string =>
  heading ?? (evidence || title)

/** An open line is headed by the sentence of its chosen window, which is the one that Watch it plays. */
export const openedAt = (line: MapLine, { outcome }: MapWindow): MapLine =>
  outcome.case === null ? { ...line, heading: sentenceOf(outcome) } : line

/** Puts the line's number, once it is known, before words about the line. */
export const withLineNumber = ({ number, isProvisional }: MapLine, words: string): string =>
  isProvisional ? words : `${number}. ${words}`

/** A line as one text, for a screen reader and for the key of a saved map. */
export const lineText = (line: MapLine): string =>
  withLineNumber(line, `${line.heading} (${line.word})`)

/** A case is written for its whole window, and a loss has only one instant. Any other sentence comes from one run. */
export const isOfOneInstant = ({ point, outcome }: MapWindow): boolean =>
  !point.message && (outcome.case === null || outcome.evidence !== '')

/** Without a case, a band's colour is known only for the instants that were tried, and so the map marks them. */
export const hasMarkedInstants = ({ point, outcome }: MapWindow): boolean =>
  !point.message && outcome.case === null

/** The legend of those marks, which stands with the list. Empty if there are none. */
export const instantsNote = (lines: readonly MapLine[]): string =>
  lines.some(({ windows }) => windows.some(hasMarkedInstants))
    ? 'A dot (●) marks each instant that was tried. The rest of its window may differ.'
    : ''

const lineKey = ({ outcome: { result, kind } }: MapWindow): string => `${result} ${kind}`

const OR = ', or '

/** A longer heading would take more than three rows of the list. */
const HEADING_MAX = 100

/** It is true of every window: it gives as many of their sentences as fit, and counts the rest. */
function headingOf(windows: readonly MapWindow[]): string {
  const all = [...new Set(windows.map(({ outcome }) => sentenceOf(outcome)))]
  const told = all.filter((_, i) => i === 0 || all.slice(0, i + 1).join(OR).length <= HEADING_MAX)
  const rest = all.length - told.length
  const others = rest === 1 ? 'one other outcome' : `one of ${rest} other outcomes`
  return [...told, ...(rest > 0 ? [others] : [])]
    .join(OR)
    .replace(/, or (The|No|All|Every) /g, (words) => words.toLowerCase())
}

/** One case has several lines if its windows differ in their results. Each then says where it begins, as in “A, after its request, from 102 ms”. */
function withOwnHeading(line: MapLine, _index: number, all: readonly MapLine[]): MapLine {
  const firstOf = ({ windows }: MapLine): MapWindow => windows[0] as MapWindow
  const machineOf = ({ point }: MapWindow): string => point.message?.receiver ?? point.machine
  const [first, alike] = [firstOf(line), all.filter(({ heading }) => heading === line.heading)]
  if (first.outcome.case === null || alike.length === 1) return line
  const isOneMachine = alike.every((each) => machineOf(firstOf(each)) === machineOf(first))
  const machine = isOneMachine ? '' : ` for ${machineOf(first)}`
  const time = `${first.point.message ? 'at' : 'from'} ${shortTime(first.fromNs)}`
  return { ...line, heading: `${line.heading},${machine} ${time}` }
}

export function linesOf(cases: readonly WrittenCase[], progress: MapProgress): MapLine[] {
  const windows = windowsOf(progress.points ?? [], progress.outcomes)
  const groups = [...groupBy(windows, lineKey)].map(([key, members]) => {
    const index = cases.findIndex(({ id }) => id === members[0]?.outcome.case)
    const fromNs = Math.min(...members.map((each) => each.fromNs))
    return { key, members, index: index < 0 ? cases.length : index, fromNs }
  })
  const isProvisional = progress.expected !== null
  return groups
    .sort((a, b) => a.index - b.index || a.fromNs - b.fromNs)
    .map(({ key, members, index }, i) => {
      const { outcome } = members[0] as MapWindow
      const { result } = outcome
      const written = cases[index]
      // A case that speaks of no harm must not lend its word to a run that is wrong for another reason.
      const isTold = written && (result !== 'wrong' || written.effect === 'harms')
      const word = outcome.isOnlyUnmet ? 'goal not met' : RESULT_WORDS[result]
      const label = isTold ? written.label : word
      const heading = written?.situation ?? headingOf(members)
      return { number: i + 1, isProvisional, key, heading, label, result, word, windows: members }
    })
    .map(withOwnHeading)
}
