/** The requirements by which a sequence diagram is true about who sent what, and when. They judge every slide too. */
import { isReply } from '../../analysis/lesson/exchanges.ts'
import type { Item } from '../../analysis/lesson/model.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { shortTime } from '../../analysis/wording/numbers.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { xAtTime } from '../../ui/drawing/picture/sequence/time-axis.ts'
import type { Box, Sketch } from '../../ui/drawing/picture/sketch.ts'
import type { Diagram, Drawn } from './drawn-diagram.ts'
import { EDGE_REQUIREMENTS } from './edge-requirements.ts'

const arrowsOf = ({ drawn }: Diagram): Drawn[] => drawn.filter(({ rays }) => rays.length > 0)

const textsOf = ({ sketch }: Diagram, { item }: Drawn): string[] =>
  [...sketch.events].flatMap(([shape, { record }]) =>
    shape.type === 'text' && record === item.at ? shape.full : [],
  )

/** A count stands on one lane's bundle of adjacent arrows. */
function countsHaveOneSender(diagram: Diagram): string[] {
  const { laneOf } = diagram.layout.grid
  const arrows = arrowsOf(diagram)
  return arrows.flatMap((arrow) => {
    const { item, group } = arrow
    const text = textsOf(diagram, arrow).join(' ')
    if (!arrow.box || !/× \d+$/.test(text) || item.label.includes('×')) return []
    if (group.members.some(({ node }) => laneOf(node) !== laneOf(item.node)))
      return `“${text}” joins different senders`
    const last = group.members.at(-1)?.at ?? item.at
    const isBetween = ({ item: { node, at }, group: its, source }: Drawn): boolean =>
      its !== group && !source.cycle && node === item.node && item.at < at && at < last
    return arrows.some(isBetween) ? `“${text}” counts arrows that are not adjacent` : []
  })
}

/** An arrow may go without a label only if an equal one from its own lane has one. */
function sendersAreLabelled(diagram: Diagram): string[] {
  const { laneOf } = diagram.layout.grid
  const kindOf = ({ item }: Drawn): string => `${laneOf(item.node)} ${item.train ?? item.label}`
  const labelled = new Set(diagram.drawn.filter(({ box }) => box).map(kindOf))
  if (diagram.sketch.problems.length > 0) return []
  return arrowsOf(diagram)
    .filter((arrow) => !labelled.has(kindOf(arrow)))
    .map(({ item }) => `${item.node.name}’s ${item.label} has no label`)
}

/** Arrows that leave one point were sent at one instant, or are a kernel's consecutive requests. */
function fansAreSentTogether(diagram: Diagram): string[] {
  const { trace, setup } = diagram.model
  if (diagram.layout.axis) return []
  const arrows = arrowsOf(diagram)
  return arrows.flatMap(({ item, rays }, i) => {
    const isFromHere = (other: Drawn): boolean => `${other.rays[0]?.[0]}` === `${rays[0]?.[0]}`
    const previous = arrows.slice(0, i).findLast(isFromHere)?.item
    const pause = previous ? trace.time(item.at) - trace.time(previous.at) : 0
    const transit = Math.max(0, trace.time(item.end) - trace.time(item.at))
    const most = setup.protocol || isReply(item) ? 0 : 2 * transit
    return pause > most ? `${item.label} is in a fan, but was sent ${pause} ns later` : []
  })
}

/** A message of a burst that leaves after an earlier one has arrived, or has been lost, is drawn after its end. */
function burstsOverlapOnlyInFlight(diagram: Diagram): string[] {
  if (diagram.layout.axis) return []
  const arrows = arrowsOf(diagram).filter(({ group }) => group.type === 'sheaf')
  return arrows.flatMap(({ item, group, x }) =>
    arrows
      .filter((other) => other.group === group && other.item.end < item.at)
      .filter(({ endXs }) => Math.max(...endXs) > x + 0.5)
      .map(() => `${item.label} overlaps one that has ended before it leaves`),
  )
}

/** Where each drawn item begins, and where each of its arrows ends. */
function pointsInTime({ drawn, prefix }: Diagram): { at: number; x: number; item: Item }[] {
  return drawn.flatMap(({ item, x, endXs, source }) =>
    // The arrivals of a folded round are drawn inside its bracket, whenever they happen.
    [{ at: item.at, x }, ...item.arrivals.map(({ at }, i) => ({ at, x: endXs[i] ?? x }))]
      .filter(({ at }) => at < prefix && !source.repeats)
      .map((point) => ({ ...point, item })),
  )
}

const phaseBandsOf = ({ shapes }: Sketch): Box[] =>
  shapes.flatMap((shape) =>
    shape.type === 'rect' && shape.box.y === 8 && shape.box.height === 24 ? shape.box : [],
  )

/** Nothing that precedes a phase is drawn under its band. */
function phasesKeepTheirEdges(diagram: Diagram): string[] {
  const { model, prefix, sketch, layout } = diagram
  const bands = phaseBandsOf(sketch)
  const until = Math.min(Math.max(1, prefix), layout.until)
  const phase = model.phases.findLast(({ at }) => at < until)
  const [current] = bands
  if (!phase?.text || !current) return []
  return pointsInTime(diagram)
    .filter(({ at, x }) => at < phase.at && x > current.x + 0.5 && x > layout.grid.left + 8.5)
    .map(({ item }) => `${item.label} is drawn under “${phase.text}”, which begins later`)
}

/** No phase's band passes the cursor, or covers a wait that mostly follows the phase's end. */
function phasesEndInTime({ model, sketch, layout, prefix }: Diagram): string[] {
  const { timeOf } = layout.grid
  const ends = phaseBandsOf(sketch).map(({ x, width }) => x + width)
  const cursor = sketch.shapes.flatMap((shape) =>
    shape.type === 'path' && shape.stroke === 'ink' && shape.weight === 2
      ? Number(/^M([\d.]+) [\d.]+L\1 [\d.]+$/.exec(shape.d)?.[1] ?? Number.NaN) || []
      : [],
  )[0]
  const overrun = (layout.waits ?? []).filter(({ since, at, x, width, endTime }) => {
    const isEarly = ({ at: edge }: { at: number }): boolean =>
      since < edge && 4 * (timeOf(edge) - timeOf(since)) < (endTime ?? timeOf(at)) - timeOf(since)
    const covers = (band: Box): boolean => band.x < x - 4 && band.x + band.width > x + width / 2
    return at < prefix && model.phases.some(isEarly) && phaseBandsOf(sketch).some(covers)
  })
  return [
    // A band is at least 2 px wide.
    ...(ends.some((end) => end > (cursor ?? end) + 2.5) ? ['a phase passes the cursor'] : []),
    ...overrun.map(({ text }) => `a phase covers the wait of ${text} after its end`),
  ]
}

/** A message that is sent after a mark on its receiver's lane does not leave from the mark's first half. */
function messagesFollowMarks(diagram: Diagram): string[] {
  const { axis, grid } = diagram.layout
  const marks = diagram.drawn.filter(({ item }) => item.type === 'mark')
  return arrowsOf(diagram).flatMap(({ item, group, x }) => {
    if (axis || group.type !== 'single') return []
    return marks
      .filter((mark) => item.arrivals.some(({ to }) => to === mark.item.node))
      .filter((mark) => grid.timeOf(mark.item.at) < grid.timeOf(item.at))
      .filter(({ box }) => box && x < box.x + box.width / 2 - 0.5)
      .map((mark) => `${item.label} seems to leave before ${mark.item.label}`)
  })
}

/** Consecutive replies that different machines send to one receiver within a hundredth of their transit time leave one x. */
function simultaneousRepliesAreAligned({ model: { trace }, layout, drawn }: Diagram): string[] {
  const isLone = ({ item, group, rays, source }: Drawn): boolean =>
    isReply(item) && group.type === 'single' && rays.length === 1 && !source.cycle
  return drawn.flatMap((later, i) => {
    const earlier = drawn[i - 1]
    if (layout.axis || !earlier || !isLone(earlier) || !isLone(later)) return []
    const [a, b] = [earlier.item, later.item]
    const isSimultaneous =
      layout.grid.laneOf(a.node) !== layout.grid.laneOf(b.node) &&
      a.arrivals[0]?.to === b.arrivals[0]?.to &&
      100 * (trace.time(b.at) - trace.time(a.at)) < trace.time(a.end) - trace.time(a.at)
    const isInterrupted = drawn.some(({ item }) =>
      [{ at: item.end, to: item.node }, ...item.arrivals].some(
        ({ at, to }) => to === a.node && a.at < at && at <= b.at,
      ),
    )
    // The sends of a shared lane stand one after another, so only the first of them can be aligned.
    const isTaken = drawn
      .slice(0, i)
      .some(
        ({ item, x }) =>
          x === earlier.x &&
          isReply(item) &&
          layout.grid.laneOf(item.node) === layout.grid.laneOf(b.node),
      )
    return isSimultaneous && !isInterrupted && !isTaken && earlier.x !== later.x
      ? `${a.node.name} and ${b.node.name} send ${b.label} at one instant, but not in the picture`
      : []
  })
}

/** In a range that does not name its waits, a pause of over 20 ms, a third of the time and twenty times any transit is labelled, unless it is a bar of work. */
function longWaitsAreLabelled(diagram: Diagram): string[] {
  const { model, range, layout, drawn, prefix, texts } = diagram
  const time = (record: number): number => model.trace.time(record)
  if (
    !range ||
    range.waits ||
    layout.axis ||
    layout.window ||
    drawn.some(({ source }) => source.repeats)
  )
    return []
  const items = drawn.map(({ item }) => item)
  const transits = items.flatMap(({ at, arrivals }) =>
    arrivals.map((each) => time(each.at) - time(at)),
  )
  const records = items
    .flatMap(({ at, end, arrivals, outerFrame }) => [
      at,
      end,
      ...(outerFrame ? [outerFrame.sent < at ? outerFrame.sent : outerFrame.at] : []),
      ...arrivals.flatMap(({ at, taken = at }) => [at, taken]),
    ])
    .filter((at) => at < prefix)
    .sort((a, b) => a - b)
  const total = time(records.at(-1) ?? 0) - time(records[0] ?? 0)
  return records.flatMap((end, i) => {
    const start = records[i - 1] ?? end
    const pause = time(end) - time(start)
    const isLong = pause > Math.max(20e6, total / 3, 20 * Math.max(...transits))
    const isWork = items.some((bar) => bar.tone === 'strong' && bar.at <= start && end <= bar.end)
    return isLong && start >= range.first && !isWork && !texts.includes(shortTime(pause))
      ? `a wait of ${shortTime(pause)} has no label`
      : []
  })
}

/** Bars on different lanes overlap visibly if they overlap in time. */
function barsOverlap({ model: { trace }, layout, drawn, prefix }: Diagram): string[] {
  const bars = drawn.filter(
    ({ item, source, box }) => item.type === 'span' && !source.repeats && box,
  )
  if (layout.axis) return []
  return bars.flatMap(({ item, endXs: [right = Number.NaN] }, i) =>
    bars
      .slice(i + 1)
      .filter((later) => item.end < prefix && trace.time(later.item.at) < trace.time(item.end))
      .filter((later) => right - later.x < 10)
      .map((later) => `${later.item.label} begins during ${item.label}, but not in the picture`),
  )
}

/**
 * An arrowhead or the end of a bar stands visibly right of every earlier event, on any lane.
 * A multicast's copies count as one arrival within a twentieth of their transit time, or on one lane.
 * Replies that are aligned as simultaneous have a requirement of their own.
 */
function endsFollowEarlierEvents(diagram: Diagram): string[] {
  const { layout, drawn, prefix } = diagram
  const { timeOf, laneOf } = layout.grid
  if (layout.axis) return []
  const unfolded = drawn.filter(({ source }) => !source.repeats)
  const ends = unfolded.flatMap(({ item, endXs }) => {
    const lanes = item.arrivals.map(({ to }) => laneOf(to))
    const isFirstOnLane = (i: number): boolean =>
      item.arrivals.every(({ at }, other) => lanes[other] !== lanes[i] || at >= item.arrivals[i].at)
    return (item.type === 'span' ? [{ at: item.end }] : item.arrivals)
      .map(({ at }, i) => ({ at, x: endXs[i], item }))
      .filter(({ at, x }, i) => at < prefix && x !== undefined && isFirstOnLane(i))
  })
  const starts = unfolded.filter(({ isAligned }) => !isAligned)
  const events = [...ends, ...starts.map(({ item, x }) => ({ at: item.at, x, item }))]
  return ends.flatMap(({ at, x, item }) => {
    const time = item.arrivals
      .map((copy) => timeOf(copy.at))
      .filter((copy) => 20 * (timeOf(at) - copy) <= copy - timeOf(item.at))
      .reduce((a, b) => Math.min(a, b), timeOf(at))
    const least = item.type === 'span' ? 7.9 : 3.9
    return events
      .filter((other) => timeOf(other.at) < time && x - other.x < least)
      .map((other) => `${item.label} ends later than ${other.item.label}, but not in the picture`)
  })
}

/** On a time axis, no frame's arrow begins before the frame is on the network. */
function framesLeaveWhenTransmitted(diagram: Diagram): string[] {
  const { trace } = diagram.model
  const { axis, grid } = diagram.layout
  if (!axis) return []
  const transmissions = new Map(
    recordsOf(trace, ['transmitOpen']).map(({ entity, index }) => [
      trace.within(entity, EntityType.frame),
      index,
    ]),
  )
  return arrowsOf(diagram).flatMap(({ item, x }) => {
    const at = transmissions.get(item.entity)
    return at !== undefined && at <= item.end && x < xAtTime(axis, grid, trace.time(at)) - 0.5
      ? `${item.label} leaves before it is transmitted`
      : []
  })
}

/** A reply is dashed only if its server has not answered anew since the previous copy. */
function newRepliesAreSolid(diagram: Diagram): string[] {
  const { trace } = diagram.model
  const exchangeOf = ({ entity }: Item): number => trace.within(entity, EntityType.exchange)
  const isReplyFrame = ({ type, entity }: Item): boolean =>
    type === 'message' && entity >= 0 && /^REPLY\.\d+$/.test(trace.localName(entity))
  return arrowsOf(diagram).flatMap(({ item }) => {
    if (!item.dashed || !isReplyFrame(item)) return []
    const copies = trace.childrenOf(trace.parentOf(item.entity))
    const previous = copies.findLast(
      (each) => each < item.entity && trace.localName(each).startsWith('REPLY.'),
    )
    const since = previous === undefined ? item.at : (trace.recordsOf(previous)[0] ?? item.at)
    const isNew = recordsOf(trace, ['replied']).some(
      ({ entity, index, replier }) =>
        entity === exchangeOf(item) &&
        since < index &&
        index < item.at &&
        trace.within(replier, EntityType.host) === item.node.host,
    )
    return isNew ? `${item.label} is dashed, but is a new reply` : []
  })
}

/** Each lists what is wrong with a diagram. */
export const TIMING_REQUIREMENTS: Readonly<Record<string, (diagram: Diagram) => string[]>> = {
  countsHaveOneSender,
  sendersAreLabelled,
  fansAreSentTogether,
  burstsOverlapOnlyInFlight,
  phasesKeepTheirEdges,
  phasesEndInTime,
  messagesFollowMarks,
  simultaneousRepliesAreAligned,
  longWaitsAreLabelled,
  barsOverlap,
  endsFollowEarlierEvents,
  framesLeaveWhenTransmitted,
  newRepliesAreSolid,
  ...EDGE_REQUIREMENTS,
}
