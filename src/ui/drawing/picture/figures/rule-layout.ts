/** Sets one part of a protocol's rules in columns. The layout does not depend on the cursor, so no text moves during a run. */
import type { PlacedRule, Rules } from '../../../../analysis/rules/figure.ts'
import type { OpenPart } from '../../../../analysis/rules/open-part.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { directionOf } from '../../../../base/text-direction.ts'
import { partTitle, RULE_PARTS, type RulePiece } from '../../../../simulation/trace/run-rules.ts'
import type { Size } from '../scene.ts'
import type { Box, Point } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { linesOf, type Stretch, textOf } from './rule-lines.ts'
import { widestTag } from './rule-tags.ts'

/** The largest that fits is taken. */
const TYPE_SIZES = [20, 19, 18, 17.5, 17, 16.5, 16, 15.5, 15, 14.5, 14, 13, 12, 11]
/** The size of the Diagram's labels. The stage gives way until the rules have it. */
export const LEGIBLE_SIZE = 16
/** A narrower panel has one column. */
const TWO_COLUMNS = 560
/** The first column's part of the width. */
const SHARES = [0.5, 0.47, 0.53, 0.44, 0.56, 0.41, 0.59, 0.38, 0.62, 0.35, 0.65]
export const MARGIN = 8

/** Distances, in multiples of the type size. */
export const LINE_HEIGHT = 1.2
export const PADDING = 0.2
export const NUMBER_WIDTH = 1.85
export const HEADING_HEIGHT = 1.5
/** Whole roles are easier to read, so a role continues in the second column only to save more than this, or to stay legible. */
const LEAST_SAVING = 2 * LINE_HEIGHT
/** The size of headings, tags and marks, in the same unit. */
export const SMALL = 0.86

/** It marks the rules that have “Why is it needed?”. */
export const WHY = 'Why?'
/** It takes that mark's place on a rule whose words are struck out. */
export const CHANGED = 'Changed'

/** A rule, or a detail of the simulation. */
export interface Entry {
  readonly heading: string
  readonly pieces: readonly RulePiece[]
  readonly rule?: Pick<PlacedRule, 'id' | 'isChanged' | 'isNeeded'>
  /** The room that stays free for tags beside its first line, in multiples of the type size. */
  readonly margin: number
}

/** In multiples of the type size. */
interface Wrapped {
  readonly entry: Entry
  readonly lines: readonly Stretch[]
  readonly height: number
  /** Where `WHY` or `CHANGED` stands, from the start of the first line. */
  readonly mark: Point | undefined
}

export interface Row extends Wrapped {
  readonly box: Box
  /** Whether its heading stands above it. */
  readonly isHeaded: boolean
}

export interface RuleLayout {
  readonly type: number
  readonly height: number
  readonly rows: readonly Row[]
}

export function entriesOf(figure: Rules, open: OpenPart): Entry[] {
  const numbered = RULE_PARTS.flatMap((part) =>
    figure.roles.flatMap(({ name, machines, rules }) => {
      const isOpen = part === open.part
      const heading = isOpen ? name : `${name} · ${partTitle(figure, part)}`
      const margin = widestTag(machines, SMALL) + 0.4
      return rules
        .filter((rule) => rule.part === part && (isOpen || open.others.includes(rule.id)))
        .map((rule) => ({ heading, pieces: rule.pieces, rule, margin }))
    }),
  )
  const details = open.part === 'simulation' ? figure.details : []
  const heading = numbered.length > 0 ? 'Other details' : ''
  return [...numbered, ...details.map((pieces) => ({ heading, pieces, margin: 0 }))]
}

function wrapped(entry: Entry, width: number): Wrapped {
  const room = width - NUMBER_WIDTH - PADDING
  const { pieces, rule, margin } = entry
  const lines = linesOf(pieces, room, margin)
  const end = (lines.at(-1)?.width ?? 0) + 0.45
  const markWidth = textWidth(rule?.isChanged ? CHANGED : WHY, SMALL)
  const fits = end + markWidth <= room - (lines.length > 1 ? 0 : margin)
  const isMarked = rule?.isChanged || rule?.isNeeded
  const count = lines.length + (isMarked && !fits ? 1 : 0)
  const mark = isMarked ? ([fits ? end : 0, (count - 1) * LINE_HEIGHT] as const) : undefined
  return { entry, lines, mark, height: count * LINE_HEIGHT + 2 * PADDING }
}

interface Column {
  readonly width: number
  readonly rows: readonly Wrapped[]
}

interface Arrangement {
  readonly columns: readonly Column[]
  readonly height: number
}

/** A role that continues in the second column has its heading again. */
const isHeaded = (rows: readonly Wrapped[], i: number): boolean =>
  rows[i]?.entry.heading !== (rows[i - 1]?.entry.heading ?? '')

const heightOf = ({ rows }: Column): number =>
  sum(rows.map(({ height }, i) => height + (isHeaded(rows, i) ? HEADING_HEIGHT : 0)))

const lowestOf = (all: readonly Arrangement[]): Arrangement =>
  all.reduce((best, each) => (each.height < best.height ? each : best))

function arrangementsOf(
  entries: readonly Entry[],
  width: number,
  type: number,
): Record<'usual' | 'lowest', Arrangement> {
  const column = (room: number): Column => ({
    width: room,
    rows: entries.map((entry) => wrapped(entry, room / type)),
  })
  const arranged = (...columns: Column[]): Arrangement => ({
    columns,
    height: Math.round(Math.max(...columns.map(heightOf)) * type + MARGIN),
  })
  const single = arranged(column(width - 2 * MARGIN))
  const byRole: Arrangement[] = []
  const continued: Arrangement[] = []
  for (const share of width < TWO_COLUMNS ? [] : SHARES) {
    const room = width - 3 * MARGIN
    const [left, right] = [column(share * room), column((1 - share) * room)]
    for (let i = 1; i < entries.length; i++) {
      const kind = isHeaded(left.rows, i) ? byRole : continued
      kind.push(
        arranged({ ...left, rows: left.rows.slice(0, i) }, { ...right, rows: right.rows.slice(i) }),
      )
    }
  }
  const whole = byRole.length > 0 ? lowestOf(byRole) : single
  const lowest = lowestOf([whole, single, ...continued])
  return { usual: whole.height - lowest.height > LEAST_SAVING * type ? lowest : whole, lowest }
}

/** The height at which the entries have the type of the Diagram's labels. */
export const legibleHeight = (entries: readonly Entry[], width: number): number =>
  arrangementsOf(entries, width, LEGIBLE_SIZE).usual.height

function arrangementIn(
  { width, height }: Size,
  entries: readonly Entry[],
  type: number,
): Arrangement {
  const { usual, lowest } = arrangementsOf(entries, width, type)
  return usual.height > height && type <= LEGIBLE_SIZE ? lowest : usual
}

/**
 * Lays the entries out below `top`, in a type in which `otherParts` would fit too, so that the parts look alike.
 * Even the smallest type may be too high for the panel.
 */
export function ruleLayout(
  entries: readonly Entry[],
  otherParts: readonly (readonly Entry[])[],
  panel: Size,
  top: number,
): RuleLayout {
  const room = { width: panel.width, height: panel.height - top }
  const type =
    TYPE_SIZES.find((size) =>
      [entries, ...otherParts].every(
        (each) => arrangementIn(room, each, size).height <= room.height,
      ),
    ) ?? Math.min(...TYPE_SIZES)
  const { columns, height } = arrangementIn(room, entries, type)
  const leftColumn = directionOf(textOf(entries.flatMap(({ pieces }) => pieces))) === 'rtl' ? 1 : 0
  const placed = columns.flatMap(({ width, rows }, n) => {
    const x = n === leftColumn ? MARGIN : panel.width - MARGIN - width
    let bottom = top + MARGIN / 2
    return rows.map((row, i) => {
      const y = bottom + (isHeaded(rows, i) ? HEADING_HEIGHT * type : 0)
      bottom = y + row.height * type
      return { ...row, isHeaded: isHeaded(rows, i), box: { x, y, width, height: bottom - y } }
    })
  })
  return { type, height: top + height, rows: placed }
}
