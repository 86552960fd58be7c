/** Draws buses, rings and lines, with each message on the network that carries it. */

import { fateOf, hasFailed, partitionsAt, trafficAt } from '../../../../analysis/lesson/cable.ts'
import { describeItem } from '../../../../analysis/lesson/events.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { Intervals } from '../../../../analysis/lesson/sorted.ts'
import { brief, length as duration } from '../../../../analysis/wording/numbers.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import {
  MAIN_NETWORK,
  type NetworkSetup,
  networkOfFrame,
} from '../../../../simulation/trace/networks.ts'
import { drawFailure, reachOf } from '../failures.ts'
import { type Moment, matchesOf, progressOf } from '../moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  pathThrough,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf } from '../tones.ts'
import { drawCards } from './card.ts'
import { drawFooter } from './footer.ts'
import { readableMessages } from './readable-messages.ts'
import type { PlacedNetwork, Topology } from './topology-placement.ts'
import { FATES } from './traffic.ts'

const MESSAGES_SHOWN = 48
const KIND_NAMES = { bus: 'Ethernet', ring: 'token ring', line: 'line' }
const CORNER = 14

/** The nearest place to a point that covers no card or text. */
function placeNear(sketch: Sketch, [x, y]: Point, text: string, height: number): Box | undefined {
  const width = textWidth(text, height - 6) + 12
  const beside = [1, -1].map((side) => boxAround([x + side * (width / 2 + 12), y], width, height))
  const boxes = [-22, 22, -34, 34, -48, 48, -62, 62, -76]
    .map((dy) => boxAround([x, y + dy], width, height))
    .toSpliced(2, 0, ...beside)
  return sketch.firstFree(
    boxes.filter((box) => !sketch.targets.some((target) => overlap(target.box, box))),
  )
}

/** Clockwise from the top right. */
function cornersOf({ x, y, width, height }: Box): Point[] {
  const [right, bottom] = [x + width, y + height]
  return [
    [right - CORNER, y],
    [right, y + CORNER],
    [right, bottom - CORNER],
    [right - CORNER, bottom],
    [x + CORNER, bottom],
    [x, bottom - CORNER],
    [x, y + CORNER],
    [x + CORNER, y],
  ]
}

function aroundRing(box: Box, from: Point, to: Point): Point[] {
  const [cx, cy] = centreOf(box)
  const angle = ([x, y]: Point): number => Math.atan2(y - cy, x - cx)
  const turn = (point: Point): number => (angle(point) - angle(from) + 2 * Math.PI) % (2 * Math.PI)
  return cornersOf(box)
    .filter((corner) => turn(corner) < turn(to))
    .sort((a, b) => turn(a) - turn(b))
}

function routeOn({ network, box, drops }: PlacedNetwork, from: number, to: number): Point[] {
  const [a, b] = [from, to].map((wanted) => drops.find(({ host }) => host === wanted))
  if (!a || !b || a === b) return []
  const [x] = centreOf(box)
  if (network?.kind === 'bus') return [a.port, [x, a.tap[1]], [x, b.tap[1]], b.port]
  return [
    a.port,
    a.tap,
    ...(network?.kind === 'ring' ? aroundRing(box, a.tap, b.tap) : []),
    b.tap,
    b.port,
  ]
}

/** The first `part` of a route, by length. */
function travelled(route: readonly Point[], part: number): Point[] {
  const legs = route.slice(1).map((to, i) => {
    const from = route[i] as Point
    return { from, to, length: Math.hypot(to[0] - from[0], to[1] - from[1]) }
  })
  let rest = part * legs.reduce((sum, { length }) => sum + length, 0)
  const points = route.slice(0, 1)
  for (const { from, to, length } of legs) {
    if (rest >= 1 && length > 0) points.push(along(from, to, Math.min(1, rest / length)))
    rest -= length
  }
  return points
}

/** Returns the middle of the arrow, unless no single network carries the message. */
function drawArrows(
  sketch: Sketch,
  moment: Moment,
  { networks }: Topology,
  item: Item,
): Point | undefined {
  const carrier = carrierOf(moment, item)
  let middle: Point | undefined
  for (const arrival of item.arrivals) {
    const { to, at } = arrival
    const fate = fateOf(moment.model, item, arrival)
    const route = networks
      .filter(({ network }) => !carrier || network?.entity === carrier.entity)
      .map((placed) => routeOn(placed, item.node.host, to.host))
      .find(({ length }) => length > 0)
    const points = travelled(route ?? [], progressOf(moment, item.at, at) * reachOf(arrival, fate))
    const [tip, base] = [points.pop(), points.at(-1)]
    if (!tip || !base) continue
    const isLost = fate !== undefined && at < moment.prefix
    const tone = isLost ? FATES[fate].tone : item.tone
    const paint = { stroke: inkOf(tone), weight: 4, dashed: item.dashed }
    sketch.path(pathThrough(...points), paint)
    if (isLost) {
      sketch.line(base, tip, paint)
      drawFailure(sketch, tip, fate, base)
    } else sketch.arrow(base, tip, tone, paint)
    middle = travelled(route ?? [], 0.5).at(-1)
  }
  return middle
}

function carrierOf(
  { model: { trace, setup } }: Moment,
  { entity }: Item,
): NetworkSetup | undefined {
  return trace.typeOf(entity) === EntityType.frame
    ? networkOfFrame(trace, setup, entity)
    : undefined
}

/** A line can hold many frames, but an Ethernet only one. */
function carriedOf(moment: Moment, inFlight: readonly Item[]): Item[] {
  const { model, prefix, time } = moment
  const buses = new Set(inFlight.map((item) => carrierOf(moment, item)))
  return [...buses].flatMap((network) => {
    const own = inFlight.filter((item) => carrierOf(moment, item) === network)
    if (network?.kind !== 'bus' || own.length === 1) return own
    const alone = { ...model, partitions: [], traffic: new Intervals(own) }
    const { onCable } = trafficAt(alone, prefix, time, false)
    return own.filter((item) => onCable.includes(item) || hasFailed(item, prefix))
  })
}

function waitingPlace(moment: Moment, { networks }: Topology, item: Item): Point | undefined {
  const { drops } = networks.find(({ network }) => network === carrierOf(moment, item)) ?? {}
  const isSent = moment.model.trace
    .recordsOf(item.entity, 0, moment.prefix)
    .some((i) => moment.model.trace.kind(i) === Kind.frameDone)
  const node = isSent ? item.arrivals[0]?.to : item.node
  return drops?.find(({ host }) => host === node?.host)?.port
}

function drawMessages(sketch: Sketch, moment: Moment, topology: Topology): void {
  const { model, prefix, time, highlights, highlighted } = moment
  const trails = [...highlighted.values()]
    .flat()
    .filter(({ end }) => end < prefix)
    .sort((a, b) => a.at - b.at)
    .map((item) => ({ item, at: drawArrows(sketch, moment, topology, item) }))
  const inFlight =
    readableMessages(moment) ??
    model.traffic.overlapping(model.trace.firstAt(time), prefix, MESSAGES_SHOWN)
  const carried = carriedOf(moment, inFlight)
  const arrows = inFlight.map((item) => ({
    item,
    at: carried.includes(item)
      ? drawArrows(sketch, moment, topology, item)
      : waitingPlace(moment, topology, item),
  }))
  const labelled = new Set<string>()
  for (const { item, at } of [...arrows, ...trails.reverse()]) {
    // One label per route, and one for a whole trail.
    const route = String(at?.map(Math.round))
    const matches = [...highlights.ofLabel(item), ...matchesOf(moment, item)]
    if (!at) continue
    sketch.highlights.push({ matches, box: boxAround(at, 8, 8) })
    if (labelled.has(route) || (item.end < prefix && labelled.has(item.label))) continue
    const fate =
      hasFailed(item, prefix) && item.arrivals[0] && fateOf(model, item, item.arrivals[0])
    const text = fate ? `${FATES[fate].sign} ${item.label} ${fate}` : item.label
    const box = placeNear(sketch, at, text, 21)
    if (!box) continue
    labelled.add(route).add(item.label)
    sketch.chip(box, text, fate ? FATES[fate].tone : item.tone, matches, 10)
    sketch.targets.push({
      type: 'message',
      entity: model.trace.nameOf(item.entity),
      record: item.at,
      label: item.label,
      description: `On the network: ${describeItem(item, prefix)}`,
      box,
    })
  }
}

export const patternsOf = ({ highlights }: Moment, { name, kind }: NetworkSetup): string[] =>
  [name, KIND_NAMES[kind]].flatMap((text) => highlights.of(text))

export function networkTitle({ kind, name, ttrtNs }: NetworkSetup): string {
  if (kind === 'ring')
    return name !== MAIN_NETWORK ? name : ttrtNs ? 'Timed-token ring' : KIND_NAMES.ring
  return name === MAIN_NETWORK ? KIND_NAMES.bus : `${KIND_NAMES.bus} ${name}`
}

function drawWires(sketch: Sketch, moment: Moment, { network, box, drops }: PlacedNetwork): void {
  const { model, prefix, highlights } = moment
  const partition = model.partitions.find(
    (each) => each.network === network?.entity && each.at < prefix && each.end >= prefix,
  )
  const paintOf = (isCut: boolean) => ({
    stroke: isCut ? 'loss' : 'wire',
    weight: 2,
    dashed: !network || isCut,
  })
  const paint = paintOf(partition !== undefined)
  // An isolation leaves the other machines of a bus connected.
  const isolated =
    network?.kind === 'bus' &&
    partition?.isolated &&
    partitionsAt(model, prefix).flatMap((each) => each.isolated ?? [])
  for (const { host = -1, port, tap } of drops) {
    const isCut = isolated ? isolated.includes(host) : partition !== undefined
    sketch.line(port, tap, paintOf(isCut))
    if (isolated && isCut) sketch.cross(along(port, tap, 0.5))
  }
  if (!network) return
  const { kind, name, label, attachments } = network
  const matches = [...patternsOf(moment, network), ...(partition ? highlights.of('partition') : [])]
  if (kind === 'bus') sketch.rect(box, { fill: 'coax', stroke: 'wire' }, 3)
  if (kind !== 'line') sketch.highlight(growBox(box, 2), matches, 12)
  else if (matches.length > 0) {
    const d = drops.map(({ port, tap }) => pathThrough(port, tap)).join('')
    sketch.path(d, { stroke: 'ink', weight: 13 })
    sketch.path(d, { stroke: 'surface', weight: 7 })
    sketch.path(d, paint)
    sketch.highlights.push({ matches, box })
  }
  const [x, y] = centreOf(box)
  if (kind === 'ring') {
    sketch.path(`${pathThrough(...cornersOf(box))}Z`, { ...paint, weight: 4 })
    sketch.arrow([x - 8, box.y], [x + 8, box.y], 'strong')
  }
  if (partition && !isolated) sketch.cross([x, kind === 'ring' ? box.y + box.height : y])
  const hosts = attachments.map(({ host }) => model.trace.nameOf(host)).join(', ')
  const state = !partition
    ? ''
    : kind === 'bus'
      ? partition.isolated
        ? ', partitioned'
        : `, cut at ${Math.round(partition.metre)} m`
      : ', cut'
  const title = kind === 'line' ? 'The line' : `Network ${name}`
  const description = `${title} (${label}) connects ${hosts}${state}`
  sketch.targets.push({
    type: partition ? 'partition' : 'network',
    entity: name,
    label: name,
    description: partition ? `Heal the partition. ${description}` : description,
    box: boxAround([x, y], Math.max(20, box.width), 20),
  })
}

export const rateOf = ({ bitNs }: NetworkSetup): string =>
  bitNs <= 1000 ? `${brief(1000 / bitNs)} Mb/s` : `${brief(1e6 / bitNs)} kb/s`

/** A line is labelled only if it is the only one: a mesh has no room. */
function drawName(sketch: Sketch, { network, box, drops }: PlacedNetwork, lines: number): void {
  if (!network || (network.kind === 'line' && lines > 1)) return
  const { kind, latencyNs = 0 } = network
  const [x, y] = centreOf(box)
  if (kind === 'ring') {
    for (const [i, text] of [networkTitle(network), rateOf(network)].entries())
      sketch.label(boxAround([x, y - 9 + 18 * i], box.width - 8, 17), text, 'muted')
    return
  }
  const text =
    kind === 'line'
      ? `${rateOf(network)}, ${duration(Number(latencyNs.toPrecision(3)))} delay`
      : networkTitle(network)
  const below = box.y + box.height + (kind === 'line' ? 56 : 31)
  const isSlanted = kind === 'line' && drops.some(({ port }) => Math.abs(port[1] - y) > 8)
  const place = placeNear(sketch, [x, isSlanted ? y - 12 : below], text, 17)
  if (place) sketch.label(place, text, 'muted')
}

export function drawTopology(sketch: Sketch, moment: Moment, topology: Topology): void {
  const { cards, networks } = topology
  drawFooter(sketch, moment, drawCards(sketch, moment, cards))
  for (const placed of networks) drawWires(sketch, moment, placed)
  const lines = networks.filter(({ network }) => network?.kind === 'line').length
  for (const placed of networks) drawName(sketch, placed, lines)
  drawMessages(sketch, moment, topology)
}
