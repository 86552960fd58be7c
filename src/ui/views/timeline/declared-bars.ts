/** Draws a declared transaction or group: a stretch for each of its states, and a tick at its commit point. */

import {
  type DeclaredBar,
  duringQuestion,
  SIGNS,
  type Stretch,
} from '../../../analysis/lesson/declared-bar.ts'
import { type Span, untilNext } from '../../../analysis/timeline/track.ts'
import { countWhile } from '../../../base/search.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { type Box, growBox } from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import { addTarget } from './bar-target.ts'
import { hasBegun, type Now } from './layers.ts'
import type { Plot } from './plot.ts'
import { holds, labelStretches, type PlacedStretch, type Room } from './stretch-labels.ts'

export const THINNEST = 3
/** A stretch of this width has room for a label such as “−W3”. */
const LABELLED = 42
/** The Diagram's lanes for these bars, so that `Group: *` highlights the same in both tabs. */
const LANES = { transaction: 'Transaction', group: 'Group' } as const

type Level = Pick<Box, 'y' | 'height'>

interface Place extends Level, Room {
  readonly owner: string
}

export function drawCommitPoint(
  { layers, moment, range, sketch, xOf }: Plot,
  at: RecordIndex | undefined,
  { y, height }: Level,
): void {
  if (at === undefined || at >= moment.prefix || moment.isQuestionOpen) return
  const time = moment.model.trace.time(at)
  if (time < range.from || time > range.to) return
  layers.from(at, () =>
    sketch.rect({ x: xOf(at) - 2, y: y - 3, width: 4, height: height + 6 }, { fill: 'ink' }, 0),
  )
}

/** Of the states of one instant, only the last is drawn. */
function stretchesIn({ moment, range }: Plot, bar: DeclaredBar, span: Span): (Stretch & Span)[] {
  const { trace } = moment.model
  const all = moment.isQuestionOpen ? duringQuestion(bar) : bar.stretches
  const first = Math.max(0, countWhile(all, ({ at }) => trace.time(at) < range.from) - 1)
  // A stretch keeps its true end beyond the range, because its Details tell that.
  const begun = untilNext(all.slice(first).filter((stretch) => hasBegun(stretch, moment))).filter(
    ({ at }) => trace.time(at) <= range.to,
  )
  return begun
    .filter(
      ({ at, end }, i) =>
        i === begun.length - 1 || trace.time(end) > Math.max(range.from, trace.time(at)),
    )
    .map((stretch) => ({
      ...stretch,
      end: Math.min(stretch.end, span.end),
      words: (trace.time(stretch.at) < range.from && stretch.lastingWords) || stretch.words,
    }))
}

/** The names of the whole bar mean its latest stretch. */
function matchesOf(
  { moment }: Plot,
  bar: DeclaredBar,
  stretch: Stretch & Span,
  isLatest: boolean,
  owner: string,
): string[] {
  const { highlights, step } = moment
  if (highlights.patterns.length === 0 || stretch.end < (step?.from ?? 0)) return []
  const { words, aliases = [] } = stretch
  const names = [
    ...words.flatMap((each) => [each, `${bar.name} · ${each}`]),
    ...aliases,
    ...(isLatest ? [bar.name] : []),
  ]
  const rows = [owner, LANES[bar.kind]]
  return [...new Set(rows.flatMap((row) => names.flatMap((name) => highlights.of(name, row))))]
}

/** After a change that is too brief to label, the next would seem to be the only one: “W3 leaves”, when W2 has just left too. */
function withoutPartialNews<T extends PlacedStretch>(stretch: T, i: number, all: readonly T[]): T {
  const isPartial = i > 1 && (all[i - 1]?.box.width ?? 0) < LABELLED
  return isPartial && stretch.lastingWords ? { ...stretch, words: stretch.lastingWords } : stretch
}

/**
 * Among other groups, a bar whose stretches are all too short for its name is drawn whole, with only that name.
 * So a job whose three stretches are 20 px each reads “job 2”, and not three blanks.
 */
function undivided(
  { name, shortNames = [], isAmongOthers }: DeclaredBar,
  stretches: readonly (Stretch & Span)[],
  boxOf: (span: Span) => Box,
): (Stretch & Span) | undefined {
  const [first] = stretches
  if (!first || !isAmongOthers || stretches.some((each) => holds(boxOf(each), name)))
    return undefined
  return {
    ...first,
    end: stretches.at(-1)?.end ?? first.end,
    words: [name, ...shortNames],
    lastingWords: undefined,
    aliases: stretches.flatMap(({ aliases = [] }) => aliases),
  }
}

/** Returns where the bar or its label ends. */
export function drawDeclared(plot: Plot, span: Span, declared: DeclaredBar, place: Place): number {
  const { layers, xOf } = plot
  const { kind, name, entity, shortNames = [name.split(' ', 2).join(' ')] } = declared
  const { y, height, owner } = place
  const boxOf = ({ at, end }: Span, now: Now): Box => ({
    x: xOf(at),
    y,
    width: Math.max(THINNEST, xOf(end, now) - xOf(at)),
    height,
  })
  const parts = stretchesIn(plot, declared, span)
  const whole = undivided(declared, parts, (each) => boxOf(each, plot.moment))
  const stretches = whole ? [whole] : parts
  for (const stretch of stretches) {
    const { at, end, words, tone, isProvisional } = stretch
    const { fill, stroke } = TONES[tone]
    const matches = matchesOf(plot, declared, stretch, stretch === stretches.at(-1), owner)
    const target = {
      at,
      end,
      tone,
      owner,
      declared,
      first: span.at,
      label: whole ? name : `${name} · ${words[0]}`,
      ...(entity !== undefined && { entity }),
    }
    layers.during(stretch, (sketch, now) => {
      const box = boxOf(stretch, now)
      sketch.rect(box, { fill, stroke, dashed: isProvisional }, 3)
      sketch.highlight(box, matches)
      addTarget(plot, sketch, { ...target, box }, now)
    })
  }
  drawCommitPoint(plot, declared.commitPoint, place)
  const isShared = !whole && !owner.endsWith(name)
  const groupNames = kind === 'group' && isShared ? [name, ...shortNames] : []
  const placed = stretches
    .map((each) => ({ ...each, box: boxOf(each, plot.moment) }))
    .map(withoutPartialNews)
  plot.signs.push(growBox(boxOf(span, plot.moment), -2))
  let reach = place.left
  layers.during(span, (sketch, now) => {
    const begun = placed
      .filter((each) => hasBegun(each, now))
      .map((each) => (each.end < now.prefix ? each : { ...each, box: boxOf(each, now) }))
    const { tone = 'plain', words = [] } = begun.at(-1) ?? {}
    const lastResorts =
      kind === 'group'
        ? [
            ...words.map((text) => `${shortNames[0]} · ${text}`),
            ...(declared.isAmongOthers ? groupNames : []),
            ...words,
          ]
        : [name + (SIGNS[tone] ?? '')]
    // Written beside a group that has ended, its last members would seem to remain.
    const room = kind === 'group' && !whole && span.end < now.prefix ? undefined : place
    reach = labelStretches(sketch, begun, {
      name: isShared ? name : undefined,
      lastResorts: isShared ? lastResorts : [],
      groupNames,
      room,
    })
  })
  return reach
}
