/** Draws a track: as labelled bars, or as a histogram where they are too many to tell apart. */
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { type Intervals, latest } from '../../../analysis/lesson/sorted.ts'
import {
  countBefore,
  coverageOf,
  type Look,
  type Span,
  spansIn,
  type TimeRange,
  type Track,
  untilNext,
  workOf,
} from '../../../analysis/timeline/track.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { Box, Sketch } from '../../drawing/picture/sketch.ts'
import { TONES } from '../../drawing/picture/tones.ts'
import { addTarget, type PlacedBar } from './bar-target.ts'
import { drawCommitPoint, drawDeclared, THINNEST } from './declared-bars.ts'
import { hasBegun, type Now } from './layers.ts'
import type { Plot } from './plot.ts'

/** With more spans in view, a track is a histogram. */
export const MOST_SPANS = 240
/** With more, only the bars that open a level or are wide enough to be hit can be selected. */
const MOST_TARGETS = 30
const MOST_LEVELS = 3
/** Declared bars never share a place. If they need more levels than this, they are a histogram. */
export const MOST_DECLARED_LEVELS = 16
const NARROW = 7
/** A narrower bar is not divided into its stages. */
const DIVIDED = 150
/** A label such as “aborted” needs this much room after its stage begins. */
const OUTCOME = 70
const COLUMN = 4

/** The spans of a track that are in view, each on a level where it overlaps no other. */
export interface Stack {
  readonly track: Track
  /** Null if they are too many. */
  readonly spans: readonly (readonly [Span, level: number, Track])[] | null
  readonly levels: number
  /** Where bars have been joined: the spans that they stand for, each on the level of its bar. */
  readonly joined?: Stack['spans']
}

type InView = Pick<Plot, 'moment' | 'range'>

/**
 * Each span takes the first level that is free when it begins, and a child one below its parent's, which it keeps until
 * that ends.
 * So spans from 0 to 5, 2 to 8 and 6 to 9 take the levels 0, 1 and 0.
 */
export function levelsInOrder(spans: readonly Span[], most = Number.POSITIVE_INFINITY): number[] {
  const ends: number[] = []
  const byName = new Map<string | undefined, { level: number; end: number }>()
  return spans.map(({ at, end, declared }) => {
    const { level: above = -1, end: parentEnd = 0 } = byName.get(declared?.parent) ?? {}
    const free = ends.findIndex((each, level) => level > above && each <= at)
    const level = free < 0 ? Math.min(ends.length, most - 1) : free
    ends[level] = Math.max(ends[level] ?? 0, end, parentEnd)
    if (declared) byName.set(declared.name, { level, end: Math.max(end, parentEnd) })
    return level
  })
}

function declaredStack(track: Track, found: readonly Span[]): Stack {
  const own = levelsInOrder(found)
  const levels = Math.max(...own) + 1
  if (levels > MOST_DECLARED_LEVELS) return { track, spans: null, levels: 1 }
  return { track, spans: found.map((span, i) => [span, own[i] ?? 0, track]), levels }
}

/**
 * Puts each span in view on the first level where it overlaps no other. An overlap of up to a 300th of the range is too
 * short to see: in a range of 300 ms, bars from 0 to 101 ms and from 100 to 200 ms share a level.
 * `extras` are spans of other tracks. They take the levels that the track’s own leave free.
 */
export function stackOf(
  { moment, range }: InView,
  track: Track,
  most = MOST_LEVELS,
  extras: readonly (readonly [Span, Track])[] = [],
): Stack {
  const { trace } = moment.model
  const found = spansIn(trace, track.spans, range, MOST_SPANS + 1)
  if (found.length > MOST_SPANS) return { track, spans: null, levels: 1 }
  if (found[0]?.declared) return declaredStack(track, found)
  const levels: TimeRange[][] = []
  const spans = [...found.map((span) => [span, track] as const), ...extras].map(([span, own]) => {
    const [from, to] = [trace.time(span.at), trace.time(Math.min(span.end, trace.length - 1))]
    // An overlap that is too short to see needs no level.
    const slack = (range.to - range.from) / 300
    const free = levels.findIndex((taken) =>
      taken.every((each) => Math.min(each.to, to) - Math.max(each.from, from) <= slack),
    )
    const level = free < 0 ? Math.min(levels.length, most - 1) : free
    levels[level] = [...(levels[level] ?? []), { from, to }]
    return [span, level, own] as const
  })
  return { track, spans, levels: levels.length }
}

/**
 * Draws spans as columns of 4 px, whose height is the share of their time that the spans cover. Any span at all makes a
 * column visible: in a row of 18 px, a disk that is busy half of the time has 9 px, and a single access 6.
 */
export function drawHistogram(
  plot: Plot,
  spans: Intervals<Span>,
  y: number,
  height: number,
  fill = 'ink-3',
  least = Math.max(3, height / 3),
): void {
  const { layers, moment, past, left, x } = plot
  const { trace } = moment.model
  const coverage = coverageOf(trace, spans)
  const columns: (Span & { readonly to: number; readonly path: string })[] = []
  for (let place = left, last = x(past.to); place < last; place += COLUMN) {
    const width = Math.min(COLUMN, last - place)
    const [from, to] = [x.invert(place), x.invert(place + width)]
    const share = (coverage(to) - coverage(from)) / (to - from)
    const [first, end] = [trace.firstAt(from), trace.firstAt(to)]
    const size = Math.max(least, share * height)
    if (share > 1e-9 || countBefore(spans, end) > countBefore(spans, first))
      columns.push({
        at: first - 1,
        end,
        to,
        path: rectPath({ x: place, y: y - size / 2, width, height: size }),
      })
  }
  layers.batches(columns, (sketch, { time }, begun) =>
    sketch.path(begun.map(({ to, path }) => (to <= time + 1 ? path : '')).join(''), { fill }),
  )
}

const rectPath = ({ x, y, width, height }: Box): string =>
  `M${x.toFixed(1)} ${y.toFixed(1)}h${width.toFixed(1)}v${height.toFixed(1)}h${(-width).toFixed(1)}Z`

/** A span or one of its stages, with the look that it ends with. */
export interface Bar extends PlacedBar {
  /** It goes without a label if it is too short to hold one. */
  readonly isMinor: boolean
  readonly matches: readonly string[]
  /** While its look may change. */
  readonly life: Span
  lookAt(prefix: number): Look
}

/** The part of a bar that the cursor has uncovered. */
export function boxAt({ xOf }: Plot, { box, end }: Bar, now: Now): Box {
  return { ...box, width: Math.max(THINNEST, xOf(end, now) - box.x) }
}

/**
 * Divides a bar into its stages if it is at least 150 px wide. In 100 px, “voting” and “committing” would have no room
 * for their words, so the bar stays whole, and takes the words of its latest stage.
 * In a session, it also stays whole if its outcome would have no room before the chart's edge.
 */
function partsOf(
  { moment, xOf, range, sketch }: Plot,
  span: Span,
  track: Track,
): (Span & Pick<Bar, 'lookAt'>)[] {
  const look = track.lookOf(span, moment.prefix)
  const stages = (moment.isQuestionOpen && look.stagesDuringQuestion?.()) || (look.stages ?? [])
  const [first] = stages
  const { at, end } = span
  if (!first) return [{ at, end, lookAt: (prefix) => track.lookOf(span, prefix) }]
  const whole = (prefix: number): Look => {
    const stage = latest(stages, prefix) ?? first
    const { label, alias, tone, brief, briefest } = { ...stage, ...stage.whole }
    return {
      ...look,
      label,
      alias,
      tone,
      forms: [label, brief, briefest],
    }
  }
  const begin = Math.max(at + 1, moment.model.trace.firstAt(range.from))
  const shown = untilNext(stages).filter(
    (stage) =>
      stage.end >= begin && stage.at < moment.prefix && !(stages.length === 2 && stage.at === end),
  )
  const isLiveSummary =
    chartKindOf(moment.model) === 'summary' && !moment.step && !moment.show.inside
  const hidesOutcome =
    isLiveSummary && end < moment.prefix && sketch.width - xOf(stages.at(-1)?.at ?? at) < OUTCOME
  if (xOf(end) - xOf(at) < DIVIDED || hidesOutcome) return [{ at, end, lookAt: whole }]
  return shown.map((stage, i) => {
    const next = i === 0 && stages[1]?.at === end ? stages[1] : undefined
    return {
      at: Math.max(at, stage.at),
      end: Math.min(end, stage.end),
      lookAt: (prefix) => ({
        ...look,
        // A bar with a single phase is named after its outcome.
        ...(next && end < prefix ? { ...next, ...next.whole } : stage),
        isSummary: false,
      }),
    }
  })
}

const topOf = (level: number, levels: number, middle: number, height: number): number =>
  middle + (level - levels / 2) * (height + 2) + 1

function drawDeclaredBars(
  plot: Plot,
  { track, spans, levels }: Stack,
  y: number,
  height: number,
): void {
  const { moment, range, xOf } = plot
  if (!spans?.[0]?.[0].declared || moment.time < range.from) return
  const begun = spans.filter(([span]) => hasBegun(span, moment))
  for (const [level, own] of groupBy(begun, (each) => each[1])) {
    let { left } = plot
    for (const [i, [span]] of own.entries()) {
      const next = own[i + 1]?.[0]
      const place = {
        owner: track.name,
        y: topOf(level, levels, y, height),
        height,
        left,
        right: next ? xOf(next.at) : plot.sketch.width,
      }
      if (span.declared) left = drawDeclared(plot, span, span.declared, place)
    }
  }
}

function barsOf(plot: Plot, { track, spans, levels }: Stack, y: number, height: number): Bar[] {
  const { moment, xOf } = plot
  const { prefix, highlights, step } = moment
  return (moment.time < plot.range.from ? [] : (spans ?? []))
    .filter(([span]) => !span.declared && hasBegun(span, moment))
    .flatMap(([span, level, own]) =>
      partsOf(plot, span, own).map((part, i, parts): Bar => {
        const { at, end } = part
        const look = part.lookAt(prefix)
        const top = topOf(level, levels, y, height)
        const box = { x: xOf(at), y: top, width: Math.max(THINNEST, xOf(end) - xOf(at)), height }
        const isMarked =
          end >= (look.isState ? prefix : (step?.from ?? 0)) && (spans?.length ?? 0) <= MOST_TARGETS
        const names = isMarked ? [look.label, look.alias ?? ''] : []
        const matches = [...new Set(names.flatMap((name) => highlights.of(name, track.name)))]
        const isMinor =
          !!look.isSummary ||
          // Beside its bar, an owner's name would stand on idle time, or seem to name the next bar.
          !!look.worksFor ||
          end < span.end ||
          i < parts.length - 1 ||
          (look.isState ? end < prefix : own !== track && end > at)
        const life = { at, end: span.end }
        return {
          ...look,
          ...part,
          life,
          first: span.at,
          box,
          owner: track.name || own.name,
          matches,
          isMinor,
        }
      }),
    )
}

function drawBands(sketch: Sketch, box: Box, bands: Bar['bands'] = []): void {
  const height = box.height / bands.length
  for (const [i, tone] of bands.entries()) {
    const { fill, stroke } = TONES[tone]
    sketch.rect({ ...box, y: box.y + i * height, height }, { fill, stroke, weight: 1 }, 1)
  }
}

/** `y` is the middle of the stack, and `height` that of one level. */
export function drawStack(plot: Plot, stack: Stack, y: number, height: number): Bar[] {
  if (!stack.spans) drawHistogram(plot, workOf(stack.track), y, height)
  drawDeclaredBars(plot, stack, y, height)
  const bars = barsOf(plot, stack, y, height)
  const isNarrow = ({ box, level }: Bar): boolean => box.width < NARROW || level !== undefined
  for (const bar of bars) {
    const opens = bar.opens !== undefined || (bar.stages !== undefined && !bar.isSummary)
    const isTarget = opens || bars.length <= MOST_TARGETS || bar.box.width >= 2 * NARROW
    if (isTarget || !isNarrow(bar))
      plot.layers.during(bar.life, (sketch, now) => {
        const box = boxAt(plot, bar, now)
        if (!isNarrow(bar)) sketch.chip(box, '', bar.lookAt(now.prefix).tone, bar.matches)
        drawBands(sketch, box, bar.bands)
        if (isTarget)
          addTarget(plot, sketch, { ...bar, box, label: bar.lookAt(now.prefix).label }, now)
      })
  }
  const narrow = bars.filter(isNarrow).map((bar) => ({ ...bar.life, bar }))
  plot.layers.batches(narrow, (sketch, now, begun) => {
    const byTone = groupBy(
      begun,
      ({ bar, end }) => (end < now.prefix ? bar : bar.lookAt(now.prefix)).tone,
    )
    for (const [tone, alike] of byTone) {
      const filled = alike.map(({ bar }) => {
        const { box, level = 1 } = bar
        return rectPath({
          ...boxAt(plot, bar, now),
          y: box.y + (1 - level) * height,
          height: Math.max(1, level * height),
        })
      })
      const hasLevels = alike[0]?.bar.level !== undefined
      sketch.path(filled.join(''), { fill: TONES[tone].stroke, opacity: hasLevels ? 0.25 : 1 })
    }
  })
  for (const { at, end, life, commitPoint, box } of bars) {
    // A tick would cover a narrow bar.
    const isWhole = at === life.at && end === life.end && box.width >= NARROW
    if (isWhole || at === commitPoint) drawCommitPoint(plot, commitPoint, box)
  }
  return bars
}
