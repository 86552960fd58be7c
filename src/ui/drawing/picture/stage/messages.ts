/** Messages on the stage: a trail from the sender, and a labelled token at its end. */

import type { Fate } from '../../../../analysis/lesson/cable.ts'
import { describeItem } from '../../../../analysis/lesson/events.ts'
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawFailure } from '../failures.ts'
import type { Moment } from '../moment.ts'
import {
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  pathThrough,
  RING,
  type Shape,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import { clearLabel, tipsOf } from './arrow-labels.ts'
import { gatewayOf } from './cables.ts'
import type { Flight } from './flights.ts'
import { TYPE } from './kit.ts'
import type { StageLayout } from './layout.ts'
import { arrowTexts, numberedMessages } from './order.ts'
import { distance, lengthOf, routeUpTo, stretchesIn } from './routes.ts'
import { union } from './slots.ts'

const TOKEN = 26
const DOT = 16
const HEAD = 11
/** A token that would cover something tries these shifts along its route. */
const SHIFTS = Array.from({ length: 41 }, (_, i) => Math.ceil(i / 2) * 0.025 * (i % 2 ? 1 : -1))

const tipOf = ({ route, part }: Flight): Point => routeUpTo(route, part).at(-1) as Point

function drawRoute(sketch: Sketch, route: readonly Point[], tone: Tone, weight: number): void {
  for (const [i, end] of route.slice(1).entries())
    sketch.arrow(route[i] as Point, end, tone, { weight })
}

function faded({ shapes }: Sketch, { opacity = 1 }: Flight, draw: () => void): void {
  const first = shapes.length
  draw()
  if (opacity === 1) return
  const fade = (shape: Shape): Shape =>
    shape.type === 'text' ? shape : { ...shape, opacity: opacity * (shape.opacity ?? 1) }
  shapes.push(...shapes.splice(first).map(fade))
}

function drawTrail(
  sketch: Sketch,
  { item, route, part, fate, isWaiting, hasArrived, roundLabel }: Flight,
  { bus }: StageLayout,
): void {
  if (isWaiting || (bus && fate && fate !== 'cut off' && roundLabel === undefined)) return
  if (hasArrived) {
    drawRoute(sketch, route, item.tone, 2.5)
    return
  }
  if (!bus && !fate) sketch.path(pathThrough(...route), { stroke: 'line', weight: 2 })
  if (bus)
    sketch.path(pathThrough(...route), {
      stroke: TONES[item.tone].stroke,
      weight: 4,
      opacity: 0.25,
    })
  const paint = {
    stroke: TONES[item.tone].stroke,
    weight: fate ? 1.5 : bus ? 4 : 3,
    dashed: item.dashed || !!fate,
  }
  sketch.path(pathThrough(...routeUpTo(route, part)), paint)
}

/** A trail that vanished behind another machine would seem to begin or end there, so it goes on faintly across it. */
function drawCrossings(sketch: Sketch, flight: Flight, { slots }: StageLayout): void {
  const { item, to, route, part, fate, hasArrived } = flight
  const drawn = hasArrived ? route : routeUpTo(route, part)
  const others = slots.filter(({ nodes }) => !nodes.includes(item.node) && !nodes.includes(to.node))
  for (const stretch of others.flatMap(({ body }) => stretchesIn(drawn, body)))
    sketch.path(pathThrough(...stretch), {
      stroke: TONES[item.tone].stroke,
      weight: fate ? 1.5 : 2.5,
      dashed: !!fate,
      opacity: 0.45,
    })
}

/** On a cable, a failure other than a partition is marked on the receiver's drop, so that the cable stays free. */
function signPoint(flight: Flight, { bus }: StageLayout): Point {
  const { port, tap } = flight.to
  return bus && flight.fate !== 'cut off' ? [port[0], (port[1] + tap[1]) / 2] : tipOf(flight)
}

/** The room that the signs of failures will take. */
export const signsOf = (flights: readonly Flight[], layout: StageLayout): Box[] =>
  flights.filter(({ fate }) => fate).map((each) => boxAround(signPoint(each, layout), 22, 22))

function markFailure(sketch: Sketch, flight: Flight, fate: Fate, layout: StageLayout): Box {
  const at = signPoint(flight, layout)
  const from = routeUpTo(flight.route, flight.part).at(-2)
  faded(sketch, flight, () => drawFailure(sketch, at, fate, from))
  return boxAround(at, 16, 16)
}

interface Token extends Flight {
  /** Without a label, it is a dot. */
  readonly label?: { readonly text: string; readonly box: Box }
}

/** Moves a message to the nearest place on its route at which its label covers no machine, text or other token. */
function labelled(
  sketch: Sketch,
  flight: Flight,
  text: string,
  obstacles: readonly Box[],
  clearsHead: boolean,
): Token {
  const width = textWidth(text, TYPE) + 16
  for (const shift of SHIFTS) {
    const moved = { ...flight, part: clamp(flight.part + shift, 0, flight.limit ?? 1) }
    const [x, y] = tipOf(moved)
    const box = boxAround([clamp(x, width / 2, sketch.width - width / 2), y], width, TOKEN)
    if (obstacles.some((each) => overlap(each, box)) || !sketch.firstFree([box])) continue
    if (!clearsHead || !sketch.coversText(headBoxOf(moved, box)))
      return { ...moved, label: { text, box } }
  }
  return flight
}

/** Moves a dot, or the sign of a failure, to the nearest place on its route at which it covers no text. */
function offTexts(sketch: Sketch, flight: Flight): Flight {
  for (const shift of SHIFTS) {
    const moved = { ...flight, part: clamp(flight.part + shift, 0, flight.limit ?? 1) }
    const box = boxAround(tipOf(moved), DOT, DOT)
    const hasHead = !flight.fate && !flight.isWaiting
    if (!sketch.coversText(hasHead ? union([box, headBoxOf(moved, box)]) : box)) return moved
  }
  return flight
}

/** A round's label stays on the cable, as near to its message as the earlier labels allow. */
function labelledOnCable(
  sketch: Sketch,
  flight: Flight,
  text: string,
  bus: Box,
  taken: readonly Box[],
): Token {
  const width = textWidth(text, TYPE) + 16
  const [x] = tipOf(flight)
  const reach = width / 2 + HEAD
  const box = [x, ...taken.flatMap((each) => [each.x - reach, each.x + each.width + reach])]
    .map((place) => clamp(place, reach, sketch.width - reach))
    .sort((a, b) => Math.abs(a - x) - Math.abs(b - x))
    .map((place) => boxAround([place, centreOf(bus)[1]], width, TOKEN))
    .find((place) => !taken.some((each) => overlap(each, place)))
  return box ? { ...flight, label: { text, box } } : flight
}

/** What the machines show beside themselves without text, and the rings of highlights. */
function marksOf({ highlights }: Sketch, { slots }: StageLayout): Box[] {
  const things = slots
    .flatMap((slot) => slot.things)
    .filter(({ thing: { as = 'value' }, isInside }) => !isInside && as !== 'value')
  return [...things.map(({ box }) => box), ...highlights.map(({ box }) => growBox(box, RING - 2))]
}

/** The arrows that have arrived or failed, with their labels. An arrow is left out if its label has no place. */
function restingOf(
  sketch: Sketch,
  flights: readonly Flight[],
  texts: ReadonlyMap<Flight, string>,
  obstacles: readonly Box[],
  forks: boolean,
): Map<Flight, Required<Token>['label']> {
  const labels = new Map<Flight, Required<Token>['label']>()
  const place = (flight: Flight, text: string, mayCross: boolean): void => {
    const isCopy = [...labels.keys()].some((each) => each.hasArrived && each.item === flight.item)
    if (forks && flight.hasArrived && isCopy) return
    const taken = [...obstacles, ...[...labels.values()].map(({ box }) => box)]
    const box = clearLabel(sketch, flight, text, flights, taken, mayCross)
    if (box) labels.set(flight, { text, box })
  }
  const insist = (flight: Flight, text: string): void => {
    if (flight.hasArrived && !isWritten(labels, text)) place(flight, text, true)
  }
  for (const [flight, text] of texts) {
    place(flight, text, false)
    if ([...texts.values()].filter((each) => each === text).length === 1) insist(flight, text)
  }
  for (const [flight, text] of texts) insist(flight, text)
  return labels
}

const isWritten = (labels: ReadonlyMap<Flight, { text: string }>, text: string): boolean =>
  [...labels.values()].some((each) => each.text === text)

/** Whether a label that only its number makes necessary lies on another arrow. */
function isCrowdedByNumbers(labels: ReturnType<typeof restingOf>): boolean {
  return [...labels].some(([{ item }, { text, box }]) => {
    const others = [...labels].flatMap(([flight, label]) => (label.text === text ? [] : flight))
    return (
      others.some((other) => other.item.label === item.label) &&
      others.some(({ route }) => stretchesIn(route, growBox(box, -4)).length > 0)
    )
  })
}

/** The arrows' texts and their places. The numbers are not worth a label's place. */
function arrowLabels(
  sketch: Sketch,
  moment: Moment,
  arrows: readonly Flight[],
  place: (texts: ReadonlyMap<Flight, string>) => ReturnType<typeof restingOf>,
): { texts: Map<Flight, string>; resting: ReturnType<typeof restingOf> } {
  const texts = arrowTexts(moment, arrows)
  const resting = place(texts)
  const lacksLabel = [...texts].some(([each, text]) => each.hasArrived && !isWritten(resting, text))
  const hasRoom = !lacksLabel && !(moment.grows && isCrowdedByNumbers(resting))
  const messages = numberedMessages(texts)
  if (messages.length > 0) sketch.order = { messages, isWritten: hasRoom }
  if (hasRoom) return { texts, resting }
  const plain = new Map(arrows.map((each) => [each, each.item.label]))
  return { texts: plain, resting: place(plain) }
}

/** The copies of a multicast share one label, which goes on the longest way without oncoming traffic. */
function tokensOf(
  sketch: Sketch,
  flights: readonly Flight[],
  layout: StageLayout,
  moment: Moment,
): Token[] {
  const { slots, bus } = layout
  const { model, highlights } = moment
  const isSandbox = moment.show.mode === 'sandbox'
  const ended = flights.filter(({ fate, hasArrived }) => fate || hasArrived)
  const marks = [...marksOf(sketch, layout), ...tipsOf(ended)]
  const obstacles = slots.map(({ body }) => growBox(body, bus ? 0 : -4))
  if (isSandbox) obstacles.push(...sketch.signs.map((sign) => growBox(sign, -4)))
  const arrows = (bus ? [] : ended).filter(
    ({ item, fate }) => !fate || highlights.ofLabel(item).length > 0,
  )
  const forks = !model.setup.protocol
  const { texts, resting } = arrowLabels(sketch, moment, arrows, (each) =>
    restingOf(sketch, flights, each, [...obstacles, ...marks], forks),
  )
  const textOf = (flight: Flight): string => texts.get(flight) ?? flight.item.label
  obstacles.push(...[...resting.values()].map(({ box }) => box))
  const named = new Set(
    [...resting.keys()].filter(({ hasArrived }) => hasArrived && forks).map(({ item }) => item),
  )
  const ofRounds: Token[] = []
  for (const flight of flights.filter(({ roundLabel }) => roundLabel !== undefined)) {
    const taken = [gatewayOf(layout), ...ofRounds.map(({ label }) => label)].flatMap(
      (each) => each?.box ?? [],
    )
    const text = flight.roundLabel
    ofRounds.push(bus && text ? labelledOnCable(sketch, flight, text, bus, taken) : flight)
  }
  obstacles.push(...ofRounds.flatMap(({ label }) => label?.box ?? []))
  const roomOf = ({ route, item, to }: Flight): number =>
    flights.some((each) => each.item.node === to.node && each.to.node === item.node)
      ? 0
      : Math.round(lengthOf(route))
  const isSubject = ({ item, to }: Flight): boolean =>
    highlights.singlesOut(item) && highlights.ofName(to.node.name).length > 0
  const others = flights
    .filter(({ roundLabel }) => roundLabel === undefined)
    .toReversed()
    .sort((a, b) => a.item.at - b.item.at || roomOf(b) - roomOf(a))
    .sort((a, b) => Number(isSubject(b)) - Number(isSubject(a)))
    .map((flight): Token => {
      const { item, to, fate, isWaiting } = flight
      const label = resting.get(flight)
      if (label) return { ...flight, label }
      // An arrow with no clear place for its label needs none if an equal message has one.
      if (flight.hasArrived && isWritten(resting, textOf(flight))) return flight
      if (fate || (isWaiting && !isSubject(flight)) || named.has(item)) return flight
      const text =
        bus && item.arrivals.length === 1 ? `${item.label} → ${to.node.name}` : textOf(flight)
      const clear = labelled(sketch, flight, text, [...obstacles, ...(bus ? [] : marks)], isSandbox)
      const token = clear.label ? clear : labelled(sketch, flight, text, obstacles, isSandbox)
      if (token.label) obstacles.push(token.label.box)
      if (token.label && !(token.hasArrived && model.setup.protocol)) named.add(item)
      return token
    })
    .map((token) => (isSandbox && !token.label ? offTexts(sketch, token) : token))
  return [...ofRounds, ...others]
}

/** An arrowhead at the front of a token tells which way it travels. */
function headOf(token: Flight, box: Box): Point[] {
  const [from, to] = routeUpTo(token.route, Math.max(0.01, token.part)).slice(-2) as [Point, Point]
  const length = distance(from, to) || 1
  const [dx, dy] = [(to[0] - from[0]) / length, (to[1] - from[1]) / length]
  const edge = Math.min(box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy), box.width)
  const [x, y] = centreOf(box)
  const corner = (ahead: number, aside: number): Point => [
    x + dx * (edge + ahead) - dy * aside,
    y + dy * (edge + ahead) + dx * aside,
  ]
  return [corner(HEAD, 0), corner(-5, 8), corner(-5, -8)]
}

const headBoxOf = (token: Flight, box: Box): Box =>
  union(headOf(token, box).map((corner) => boxAround(corner, 0, 0)))

function drawHead(sketch: Sketch, token: Token, box: Box): void {
  sketch.path(`${pathThrough(...headOf(token, box))}Z`, { fill: inkOf(token.item.tone) })
}

/** A round's label stays on the cable while its arrowhead goes on, and a message that has arrived leaves only that. */
const hasLooseHead = ({ roundLabel, label, part }: Token): boolean =>
  roundLabel !== undefined && (label !== undefined || part === 1)

function drawLooseHead(sketch: Sketch, token: Token): void {
  const part = Math.min(token.part, 1 - HEAD / lengthOf(token.route))
  drawHead(sketch, token, boxAround(tipOf({ ...token, part }), 1, 1))
}

function drawToken(sketch: Sketch, token: Token): Box {
  const { item, label, hasArrived, isWaiting } = token
  const { text = '', box = boxAround(tipOf(token), DOT, DOT) } = label ?? {}
  if (hasArrived) {
    if (label) sketch.label(growBox(box, -2), text, item.tone)
    return box
  }
  if (hasLooseHead(token) && !label) return box
  if (!isWaiting && !hasLooseHead(token)) drawHead(sketch, token, box)
  sketch.rect(box, { fill: inkOf(item.tone) }, box.height / 2)
  sketch.text(centreOf(box), text, { size: TYPE, bold: true, anchor: 'middle', ink: 'on-ink' })
  return box
}

/** The trails go under the shapes from the index `machines` on, and the labels over everything. */
export function drawMessages(
  sketch: Sketch,
  moment: Moment,
  layout: StageLayout,
  flights: readonly Flight[],
  machines: number,
): void {
  const { model, prefix, highlights } = moment
  const tokens = tokensOf(sketch, flights, layout, moment)
  if (!layout.bus) sketch.routeLengths.push(...flights.map(({ route }) => lengthOf(route)))
  sketch.drawn.push({ type: 'flights', flights: tokens, prefix })
  const above = sketch.shapes.splice(machines)
  sketch.layer('trails', () => {
    for (const token of tokens) faded(sketch, token, () => drawTrail(sketch, token, layout))
  })
  sketch.shapes.push(...above)
  if (!layout.bus)
    for (const token of tokens) faded(sketch, token, () => drawCrossings(sketch, token, layout))
  for (const token of tokens) if (hasLooseHead(token) && !token.fate) drawLooseHead(sketch, token)
  for (const token of tokens.toSorted((a, b) => Number(!!a.label) - Number(!!b.label))) {
    const { item, fate, arrival } = token
    const box = fate ? markFailure(sketch, token, fate, layout) : drawToken(sketch, token)
    // A token is the heaviest thing on the stage already, so it needs no outline.
    const matches = fate ? highlights.ofLoss(fate) : highlights.ofLabel(item)
    if (fate) sketch.highlight(box, matches, box.height / 2)
    else if (matches.length > 0) sketch.highlights.push({ matches, box })
    if (fate && token.label && token.roundLabel) drawToken(sketch, token)
    else if (fate && token.label) {
      sketch.label(growBox(token.label.box, -2), token.label.text, item.tone)
      sketch.highlights.push({ matches: highlights.ofLabel(item), box })
    }
    const isCopy =
      layout.bus && !fate && token !== tokens.find((each) => each.item === item && !each.fate)
    if (isCopy) continue
    sketch.targets.push({
      type: 'message',
      entity: model.trace.nameOf(item.entity),
      record: item.at,
      ...(!layout.bus && arrival !== NONE && { arrival }),
      label: item.label,
      description: `${token.hasArrived ? 'Arrived' : 'On the network'}: ${describeItem(item, prefix)}`,
      box,
    })
  }
}
