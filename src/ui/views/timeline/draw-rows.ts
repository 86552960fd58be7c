/** The Timeline of one run: its rows, with bars, arrows, marks and labels in that order. */

import { isCutOff } from '../../../analysis/lesson/cable.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { laneTracks, messagesOf } from '../../../analysis/timeline/lane-tracks.ts'
import { countBefore, spansIn, withDetail } from '../../../analysis/timeline/track.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { joinWithAnd } from '../../../base/words.ts'
import { fits } from '../../drawing/picture/text.ts'
import { inOrder, labelBeside, labelInside } from './bar-labels.ts'
import { type Bar, drawHistogram, drawStack, stackOf } from './bars.ts'
import { drawMessages } from './messages.ts'
import { drawNote, drawPlayhead, INDENT, LABEL_HEIGHT, MARGIN, type Plot } from './plot.ts'
import { LEAST_PITCH, MOST_MESSAGES, machineOf, type Row } from './rows.ts'
import { drawCountdowns } from './timers.ts'
import { drawTraffic } from './traffic.ts'
import { drawValueChips } from './value-chips.ts'

const FEW_TIMERS = 3
/** In pixels. */
const NEAR = 24

export function drawName(
  { sketch, layers, left, right, moment }: Plot,
  { type, name, node, members, fold, y, height }: Row,
): void {
  const x = MARGIN + (type === 'track' ? 0 : INDENT)
  const room = left - 10 - x
  if (fold && !moment.show.isSaved)
    sketch.path(`M${MARGIN} ${y}${fold.isOpen ? 'm0 -3h10l-5 7' : 'm1 -5v10l7 -5'}Z`, {
      fill: 'ink-2',
    })
  if (type !== 'rest')
    sketch.line([left, y], [right, y], {
      stroke: node && height >= LEAST_PITCH ? 'line-strong' : 'line',
      weight: node ? 1.5 : 1,
    })
  const roles = node && height >= 40 ? node.roles : []
  const hasRole = roles.some(({ text }) => text !== '' && fits(text, room))
  const style =
    node || members
      ? { size: Math.min(members ? 14 : 16, height - 0.5, Math.max(12, height - 5)), bold: true }
      : {
          size: Math.min(height - 0.5, type === 'track' ? 14 : 13),
          bold: type === 'track',
          ink: 'ink-2',
        }
  const half = hasRole ? 18 : 10
  if (node)
    sketch.highlight(
      { x: x - 3, y: y - half, width: room + 6, height: 2 * half },
      moment.highlights.ofName(name),
    )
  sketch.text([x, hasRole ? y - 6 : y], type === 'rest' ? '•••' : name, { ...style, room })
  if (hasRole)
    layers.during({ at: 0, end: roles.at(-1)?.at ?? 0 }, (layer, { prefix }) => {
      const role = latest(roles, prefix)?.text ?? ''
      if (fits(role, room)) layer.text([x, y + 10], role, { size: 12, ink: 'ink-2', room })
    })
}

/** A machine is shaded while it is on the smaller side of a partition. */
export function shadePartitions(
  { layers, moment: { model, prefix }, xOf }: Plot,
  { node, y, height }: Row,
): void {
  for (const partition of model.partitions) {
    const { at, end } = partition
    if (node && at < prefix && isCutOff({ ...model, partitions: [partition] }, node.host, at + 1))
      layers.during(partition, (sketch, now) =>
        sketch.rect(
          { x: xOf(at), y: y - height / 2, width: xOf(end, now) - xOf(at), height },
          { fill: 'loss-tint' },
          0,
        ),
      )
  }
}

/** Where nothing else is drawn, the folded lanes show when their processors are busy. */
function drawProcessors(plot: Plot, rows: readonly Row[], bottom: number): void {
  const blank = plot.sketch.shapes.length
  for (const { node, fold, y } of rows)
    if (node && fold?.isOpen === false)
      for (const { spans } of machineOf(plot.moment.model, node)?.processors() ?? [])
        drawHistogram(plot, spans, y, 6)
  const isIdle = plot.sketch.shapes.length === blank
  drawNote(
    plot,
    { label: isIdle ? 'No events in this range' : 'The bars show busy processors' },
    bottom,
  )
}

/**
 * Whether a mark only announces a bar, so that one label serves both. It has the bar’s instant and colour, or else its
 * label: the mark “log COMMIT” announces a write of that name that begins 10 px later and is 20 px long, but not one
 * that begins 30 px later.
 */
function announces(mark: Bar, bar: Bar): boolean {
  const distance = Math.abs(mark.box.x - bar.box.x)
  const isAlike = mark.tone === bar.tone && !['plain', 'muted'].includes(mark.tone)
  const reach = mark.box.x < bar.box.x ? Math.max(NEAR, bar.box.width) : NEAR
  return mark.label === bar.label ? distance < reach : isAlike && distance < 1 && !!bar.isState
}

/** The first “timeout” stands for its repeats, and the partition's own bar says “cut off”. */
function isSaid({ axis, moment: { model } }: Plot, rows: readonly Row[], mark: Bar): boolean {
  const partitions = rows.some(({ name }) => name === 'Partition') ? model.partitions : []
  return (
    !!axis.repeats?.has(mark.at) || partitions.some(({ at, end }) => [at, end].includes(mark.at))
  )
}

/**
 * Draws a lane’s marks. A protocol’s timers that fire are marks too, unless they would hide the rest: three timeouts
 * are marked, but four heartbeat timers are not.
 */
function drawMarks(plot: Plot, { node, y, bar }: Row, withNotes: boolean): Bar[] {
  const { model } = plot.moment
  if (!node) return []
  const { notes, marks } = laneTracks(model)(node)
  const timers = model.setup.protocol && machineOf(model, node)?.timers()
  const firings = timers
    ? spansIn(model.trace, timers.spans, plot.range, MOST_MESSAGES)
        .filter((span) => timers.lookOf(span, plot.moment.prefix).tone === 'timer')
        .map((span) => [{ ...span, at: span.end }, timers] as const)
    : []
  const marked = spansIn(model.trace, marks.spans, plot.range, MOST_MESSAGES).map(({ at }) =>
    model.trace.time(at),
  )
  const extras =
    firings.length > FEW_TIMERS
      ? []
      : firings.filter(([{ at }]) => !marked.includes(model.trace.time(at)))
  const stack = stackOf(plot, withNotes && !timers ? notes : marks, 1, extras)
  return drawStack(plot, stack, y, bar + 2)
}

/** Where the messages are too many to draw, a histogram shows when each machine sends. */
function drawSent(plot: Plot, { node, y, edge }: Row): void {
  if (!node) return
  const { sent } = laneTracks(plot.moment.model)(node)
  drawHistogram(plot, sent, y + (edge && edge + 4), edge ? 6 : 14, 'request')
}

const denseNote = ({ moment }: Plot, sent: number): ReturnType<typeof withDetail> =>
  withDetail(
    count(sent, 'message'),
    moment.show.isSaved ? 'too many to draw' : 'zoom in to see each one',
  )

/** A multicast that no machine receives has no arrow. Without a note, a member that sends 88 INVITEs would look silent. */
function noteUndrawn(plot: Plot, messages: readonly Item[], bottom: number): void {
  const undrawn = messages.filter(
    ({ at, arrivals, underWayTo }) =>
      at < plot.moment.prefix && arrivals.length === 0 && !underWayTo?.length,
  )
  const senders = joinWithAnd([...new Set(undrawn.map(({ node }) => node.name))])
  const names = joinWithAnd([...new Set(undrawn.map(({ name, label }) => name || label))])
  const note = withDetail('Not drawn', `${names} from ${senders}, which nobody has received`)
  if (undrawn[0]) plot.layers.from(undrawn[0].at, () => drawNote(plot, note, bottom))
}

/** Whether a label below a row would stand where the next lane's labels do. */
export function isNearNextLane(rows: readonly Row[], i: number): boolean {
  const { height, bar } = rows[i] as Row
  return !!rows[i + 1]?.node && height < bar + 2 * LABEL_HEIGHT
}

export function drawRows(
  plot: Plot,
  rows: readonly Row[],
  messages: readonly Item[],
  top: number,
  bottom: number,
): void {
  const { sketch, moment, past } = plot
  const { model } = moment
  const { trace } = model
  for (const row of rows) shadePartitions(plot, row)
  for (const row of rows) drawName(plot, row)
  plot.layers.endBackground()
  // A step ends on its most important event, which the playhead must not hide.
  drawPlayhead(plot, top, bottom)
  const blank = sketch.shapes.length
  for (const row of rows) drawCountdowns(plot, row)
  const bars = rows.map(({ stack, y, bar }) => (stack ? drawStack(plot, stack, y, bar) : []))
  for (const row of rows) drawTraffic(plot, row)
  plot.filled.push(...bars.flat().flatMap(({ tone, box }) => (tone === 'strong' ? box : [])))
  const isDense = messages.length > MOST_MESSAGES
  if (isDense) for (const row of rows) drawSent(plot, row)
  const labelMessages = drawMessages(plot, isDense ? [] : messages, rows)
  drawValueChips(plot, rows)
  const withNotes = spansIn(trace, model.unfolded, plot.range, 1).length === 0
  const marks = rows.map((row) => drawMarks(plot, row, withNotes))
  if (sketch.shapes.length === blank && !rows.some(({ network }) => network))
    drawProcessors(plot, rows, bottom)
  const sentBefore = (time: number): number => countBefore(messagesOf(model), trace.firstAt(time))
  const sent = sentBefore(past.to + 1) - sentBefore(past.from)
  if (isDense && sent > 0) drawNote(plot, denseNote(plot, sent), bottom)
  const short = bars.map((each) => labelInside(plot, each))
  const isMarked = ({ matches, tone }: Bar): boolean => matches.length > 0 || tone === 'loss'
  // A bar and the mark that announces it have one label, which stands inside the bar if it can.
  const around = rows.map(({ node }, i) => {
    const [own = [], unlabelled = [], all = []] = [marks[i], short[i], bars[i]]
    const inside = all.filter((bar) => !unlabelled.includes(bar))
    const kept = own.filter(
      (mark) => !isSaid(plot, rows, mark) && !inside.some((bar) => announces(mark, bar)),
    )
    const rest = unlabelled.filter((bar) => !kept.some((mark) => announces(mark, bar)))
    return node ? [...inOrder(kept), ...rest] : []
  })
  const label = (isWanted: (bar: Bar) => boolean): void => {
    for (const [i, { height, bar }] of rows.entries()) {
      // Between close rows or a session's stacked programs, a label would seem to belong to the neighbour.
      const isSummary = chartKindOf(model) === 'summary'
      const isStacked = isSummary && new Set(bars[i]?.map(({ box }) => box.y)).size > 2
      const least = Math.max(1.7 * LABEL_HEIGHT, isSummary ? bar + LABEL_HEIGHT : 0)
      const staysInRow = isStacked || height < least
      const isClose = staysInRow || isNearNextLane(rows, i)
      const row = isClose ? [...(bars[i] ?? []), ...(marks[i] ?? [])] : undefined
      labelBeside(plot, around[i]?.filter(isWanted) ?? [], row, staysInRow)
    }
  }
  label(isMarked)
  for (const [i, own] of bars.entries())
    if (!rows[i]?.node)
      labelBeside(
        plot,
        short[i]?.filter(
          ({ forms }) => forms || (own.length <= 3 && short[i]?.length === own.length),
        ) ?? [],
        own,
      )
  labelMessages()
  label((bar) => !isMarked(bar))
  if (!isDense) noteUndrawn(plot, messages, bottom)
}
