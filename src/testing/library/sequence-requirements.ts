/** The requirements of the sequence diagram. Each lists what a picture does wrong, judged by its shapes and the trace. */

import { isDeepStrictEqual } from 'node:util'
import { fateOf } from '../../analysis/lesson/cable.ts'
import { isReply, withExchanges } from '../../analysis/lesson/exchanges.ts'
import { writeEndOf } from '../../analysis/lesson/lane-events.ts'
import type { Item, LessonModel, LessonNode } from '../../analysis/lesson/model.ts'
import { cursorAt, positionAt } from '../../analysis/lesson/position.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { pushTo } from '../../analysis/lesson/sorted.ts'
import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { writeBoxOf } from '../../ui/drawing/picture/sequence/writes.ts'
import type { Point } from '../../ui/drawing/picture/sketch.ts'
import { TONES } from '../../ui/drawing/picture/tones.ts'
import { type Diagram, type Drawn, diagramsOf } from './drawn-diagram.ts'
import { PICTURE_SIZE, type SampledPicture } from './sampled-runs.ts'

const diagrams = new WeakMap<SampledPicture, Diagram>()

export function diagramOf(picture: SampledPicture): Diagram {
  const diagram = diagrams.get(picture) ?? (diagramsOf([picture], picture.panels)[0] as Diagram)
  diagrams.set(picture, diagram)
  return diagram
}

const exchangeOf = ({ trace }: LessonModel, { entity, type }: Item): number =>
  type === 'message' && entity >= 0 && entity !== NONE
    ? trace.within(entity, EntityType.exchange)
    : NONE

/** When a host first takes an exchange's message. */
const takesOf = cached((trace: Trace) => {
  const takes = new Map<string, number>()
  for (const record of recordsOf(trace, ['received']).toReversed())
    takes.set(`${record.entity} ${trace.within(record.receiver, EntityType.host)}`, record.index)
  // A script takes a posted message with a record of its own.
  for (const record of recordsOf(trace, ['messageTaken']).toReversed())
    takes.set(`${record.entity} ${trace.within(record.recipient, EntityType.host)}`, record.index)
  return takes
})

function takenAt(
  model: LessonModel,
  item: Item,
  { to, at, taken }: Item['arrivals'][number],
): number {
  const isOnlyLane = model.lanes.filter(({ host }) => host === to.host).length === 1
  if (isReply(item) || item.dashed || !isOnlyLane) return taken ?? at
  const exchange = exchangeOf(model, item)
  const take = takesOf(model.trace).get(`${exchange} ${to.host}`) ?? at
  if (take <= at) return at
  // The kernel answers a LOCATE on arrival. What the server takes later is the request that follows it.
  const isFollowed = model.unfolded
    .overlapping(at, take, Number.POSITIVE_INFINITY)
    .filter((each) => each.at > at && each.label !== item.label && !isReply(each))
    .filter((each) => exchangeOf(model, each) === exchange)
    .some(({ arrivals }) =>
      arrivals.some((each) => each.to === to && !each.lost && each.at <= take),
    )
  return isFollowed ? at : take
}

const postedIn = cached(
  (trace: Trace) => new Set(recordsOf(trace, ['messagePosted']).map(({ entity }) => entity)),
)

function isNeverTaken(model: LessonModel, item: Item, to: LessonNode): boolean {
  const exchange = exchangeOf(model, item)
  return postedIn(model.trace).has(exchange) && !takesOf(model.trace).has(`${exchange} ${to.host}`)
}

/** Something on a lane. A message counts from when it is taken. */
interface LanePoint {
  readonly at: number
  readonly x: number
  readonly what: string
  readonly arrival?: { readonly at: number; readonly isNeverTaken: boolean }
}

/** Two messages of which one is never taken have only the order of their arrival. */
const precedes = (a: LanePoint, b: LanePoint): boolean =>
  a.arrival && b.arrival && (a.arrival.isNeverTaken || b.arrival.isNeverTaken)
    ? a.arrival.at < b.arrival.at
    : a.at < b.at

/** Requirement 1: on each lane, things stand in the order in which they happened, and no arrow points back. */
export function orderIsTrue(picture: SampledPicture): string[] {
  const { model, prefix, layout, drawn } = diagramOf(picture)
  const { grid } = layout
  const lanes = new Map<LessonNode, LanePoint[]>()
  const isAlone = (node: LessonNode): boolean => grid.all[grid.laneOf(node)]?.length === 1
  const wrong: string[] = []
  for (const { item, rays, target } of drawn) {
    const x = rays[0]?.[0]?.[0] ?? target.box.x
    if (isAlone(item.node)) pushTo(lanes, item.node, { at: item.at, x, what: item.label })
    if (rays.some((ray) => ray.some(([each]) => each < x))) wrong.push(`${item.label} points back`)
    for (const arrival of item.arrivals) {
      const { to, lost } = arrival
      const at = takenAt(model, item, arrival)
      const isOnce = item.arrivals.filter((other) => other.to === to).length === 1
      if (lost || at >= prefix || !isAlone(to) || !isOnce) continue
      const y = grid.y(2 * grid.laneOf(to))
      const end = rays.map((ray) => ray.at(-1) as Point).find((end) => Math.abs(end[1] - y) < 0.2)
      const own = { at: arrival.at, isNeverTaken: isNeverTaken(model, item, to) }
      const what = `the arrival of ${item.label}`
      if (end) pushTo(lanes, to, { at, x: end[0], what, arrival: own })
      else if (!(own.isNeverTaken && arrival.staysOffLane))
        wrong.push(`${item.label} does not end at ${to.name}`)
    }
  }
  for (const [{ name }, points] of lanes)
    for (const later of points) {
      const earlier = points.find((each) => precedes(each, later) && each.x > later.x + 0.2)
      if (earlier) wrong.push(`${name}: ${later.what} is drawn before ${earlier.what}`)
    }
  return wrong
}

/** Requirement 2, for exchanges with one request. Only a range may begin between a request and its reply. */
export function exchangesAreWhole(picture: SampledPicture): string[] {
  const { model, prefix, layout, records } = diagramOf(picture)
  const exchanges = new Map<number, Item[]>()
  for (const item of model.unfolded.all) pushTo(exchanges, exchangeOf(model, item), item)
  exchanges.delete(NONE)
  return [...exchanges.values()].flatMap(([request, ...replies]) => {
    if (!request || isReply(request) || !replies.every(isReply)) return []
    return replies.flatMap(({ at, label, node, arrivals }) => {
      const isAnswer =
        arrivals.length > 0 &&
        request.arrivals.some((each) => each.to === node && !each.lost && each.at <= at)
      if (at >= prefix || !isAnswer || records.has(at) === records.has(request.at)) return []
      if (!records.has(at)) return [`${request.label} has lost its reply ${label}`]
      return layout.window ? [`${label} has lost its request ${request.label}`] : []
    })
  })
}

/** Requirement 2: within a step, the message that led to the highlighted item outlasts the traffic on other lanes. */
export function causesGoLast(picture: SampledPicture): string[] {
  const { model, drawn, records } = diagramOf(picture)
  const { from } = picture.step
  const marked = drawn.findLast(({ group }) => group.matches.length > 0)?.source
  if (!from || !marked) return []
  const cause = model.items.all.findLast(({ arrivals }) =>
    arrivals.some(({ to, at, lost }) => to === marked.node && at <= marked.at && !lost),
  )
  if (!cause || cause.at < model.trace.prefix(from) || records.has(cause.at)) return []
  const isBackground = ({ item, group }: Drawn): boolean =>
    item.type === 'message' &&
    item.at < marked.at &&
    item.node !== marked.node &&
    group.matches.length === 0
  return drawn.filter(isBackground).length > 1
    ? [`${cause.label}, which leads to ${marked.label}, is left out`]
    : []
}

/** Requirement 3. */
export function repeatsFold(picture: SampledPicture): string[] {
  const { prefix, layout, drawn, texts } = diagramOf(picture)
  return drawn.flatMap(({ item, source, rays, group }) => {
    const { cycle, label } = source
    const wrong: string[] = []
    if (new Set(rays.map(([start]) => String(start))).size > 1) wrong.push(`${label} is no fan`)
    const begun = (source.repeats ?? []).filter(({ at }) => at < prefix)
    const rounds = cycle?.rounds.filter((at) => at < prefix).length ?? 0
    const count = cycle ? rounds : begun.length
    if (count < 2) return wrong
    // In the middle of a round, the count is a range.
    const round = cycle ? layout.slots.filter((each) => each.source.cycle === cycle) : []
    const isPartial = round.some(
      ({ source: { repeats = [] } }) =>
        repeats.filter(({ at }) => at < prefix).length * (cycle?.rounds.length ?? 0) <
        count * repeats.length,
    )
    const times = isPartial ? `${count - 1}–${count}` : count
    if (!texts.includes(`× ${times} `)) wrong.push(`${label} is not counted ${times} times`)
    const arrows = drawn.filter((other) => other.group === group).length
    if (!cycle) return rays.length > 0 && arrows < 2 ? [...wrong, `${label} is no sheaf`] : wrong
    const box = layout.brackets.find((each) => each.cycle === cycle)?.box
    const x = rays[0]?.[0]?.[0]
    if (!box || (x !== undefined && (x < box.x || x > box.x + box.width)))
      wrong.push(`${label} is outside its bracket`)
    const answersLaterItem = drawn.some(
      ({ source: other }) =>
        other.cycle === cycle &&
        other.at > item.at &&
        other.tone === 'request' &&
        other.at === begun[1]?.request,
    )
    return answersLaterItem ? [...wrong, `the round begins with the reply ${label}`] : wrong
  })
}

/** Requirement 5: the sign at the end of every failed arrow, by its fate, without its position. */
export function failureSigns(picture: SampledPicture): [fate: string, sign: string][] {
  const { model, prefix, sketch, drawn } = diagramOf(picture)
  return drawn.flatMap(({ item, rays }): [string, string][] => {
    const fates = new Set(
      item.arrivals.map((each) => each.at < prefix && fateOf(model, item, each)),
    )
    const [fate] = fates
    const tip = rays[0]?.at(-1)
    if (!fate || fates.size > 1 || !tip) return []
    const signs = sketch.shapes.flatMap((shape) => {
      const [, x, y, rest] =
        (shape.type === 'path' && /^M([\d.]+) ([\d.]+)([a-z].*)/.exec(shape.d)) || []
      const distance = Math.hypot(Number(x) - tip[0], Number(y) - tip[1])
      return rest && distance < 10 && shape.type === 'path' && shape.weight
        ? [{ rest, distance }]
        : []
    })
    return [
      [fate, signs.length === 1 ? (signs[0]?.rest ?? '') : signs.length === 0 ? 'none' : 'several'],
    ]
  })
}

/** Requirement 5: a highlighted mark has a halo, and the fill of its tone. */
export function highlightsKeepColour(picture: SampledPicture): string[] {
  const { model, prefix, layout, sketch, drawn } = diagramOf(picture)
  return drawn.flatMap((slot) => {
    const { item, group } = slot
    if (item.type !== 'mark' || group.matches.length === 0) return []
    const box = writeBoxOf(model.trace, layout, slot, sketch.playhead) ?? slot.box
    const tone = (writeEndOf(model.trace, item.at) ?? -1) >= prefix ? 'pending' : item.tone
    const fill = sketch.shapes.find(
      (shape) => shape.type === 'rect' && isDeepStrictEqual(shape.box, box),
    )
    const isKept = fill?.type === 'rect' && fill.fill === TONES[tone].fill
    return isKept && sketch.highlights.some((each) => isDeepStrictEqual(each.box, box))
      ? []
      : [`${item.label} has no halo of its own`]
  })
}

/** All of a range is drawn, nothing else is but open bars and rounds, and nothing moves or appears early as it plays. */
export function rangeIsDrawn(picture: SampledPicture): string[] {
  const { model, step } = picture
  const { prefix, sketch, drawn, records } = diagramOf(picture)
  if (!step.first || sketch.problems.length > 0) return []
  const first = model.trace.prefix(step.first)
  const cursor = cursorAt(model, (positionAt(model, step.first) + positionAt(model, step.to)) / 2)
  const panels = sceneOf([{ model, cursor }], step, PICTURE_SIZE)
  const halfway = diagramOf({ ...picture, cursor, panels })
  const { unfolded } = diagramOf(picture).model
  const startOf = ({ rays, target }: Drawn): string => String(rays[0]?.[0] ?? target.box.x)
  // A range that begins with a restart includes the crash that it ends.
  const isEarlier = ({ at, end, power }: Drawn['item']): boolean =>
    at < first && !(power === 'crash' && end === first)
  return [
    ...unfolded.all
      .filter((item) => !isEarlier(item) && item.at < prefix && !records.has(item.at))
      .map(({ label }) => `${label} is missing`),
    ...drawn
      .filter(({ item }) => isEarlier(item) && !(item.type === 'span' && item.end > first))
      .filter(
        ({ item }) =>
          !withExchanges(
            unfolded,
            unfolded.all.filter(({ at }) => at === item.at),
            prefix,
            NONE,
          ).some(({ at }) => at >= first),
      )
      .map(({ item }) => `${item.label} is from before the range`),
    ...halfway.drawn.flatMap((each, i) => [
      ...(startOf(each) === startOf(drawn[i] as Drawn) ? [] : [`${each.item.label} moves`]),
      ...(each.item.at < Math.max(1, halfway.prefix) ? [] : [`${each.item.label} appears early`]),
    ]),
  ]
}
