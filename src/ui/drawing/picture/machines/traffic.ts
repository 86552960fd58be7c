/** The frame that has the cable, the signals on it, and the messages that wait at their machines. */

import {
  type CableSignal,
  type Fate,
  partitionsAt,
  signalsAt,
  trafficAt,
  type Waiting,
} from '../../../../analysis/lesson/cable.ts'
import { describeItem } from '../../../../analysis/lesson/events.ts'
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import { pushTo } from '../../../../analysis/lesson/sorted.ts'
import { packetType } from '../../../../analysis/wording/names.ts'
import { clamp, mean } from '../../../../base/arithmetic.ts'
import { PACKET_NAMES } from '../../../../simulation/trace/kinds.ts'
import { type Moment, progressOf } from '../moment.ts'
import { along, type Box, boxAround, centreOf, growBox, type Sketch } from '../sketch.ts'
import { fits, textWidth } from '../text.ts'
import { inkOf } from '../tones.ts'
import type { PlacedCard } from './placement.ts'
import { readableMessages } from './readable-messages.ts'

export interface Cable {
  readonly cards: readonly PlacedCard[]
  readonly bus: Box
}

/** What signals need of a cable, which the cards and a declared stage both have. */
export interface TappedCable {
  readonly cards: readonly Pick<PlacedCard, 'node' | 'port' | 'tap'>[]
  readonly bus: Box
}

/** Each has a sign, a word and a colour of its own. */
export const FATES: Readonly<Record<Fate, { readonly sign: string; readonly tone: Tone }>> = {
  lost: { sign: '×', tone: 'loss' },
  refused: { sign: 'ø', tone: 'timer' },
  'cut off': { sign: '||', tone: 'pending' },
}

/** Places near x on the bus, nearest first. */
export function placesOn(bus: Box, x: number, text: string): Box[] {
  const width = Math.min(bus.width, textWidth(text, 14) + 22)
  const [least, most] = [bus.x + width / 2, bus.x + bus.width - width / 2]
  return [0, 0.3, -0.3, 0.6, -0.6, 1.2, -1.2, 2.2, -2.2].map((shift) =>
    boxAround([clamp(x + shift * width, least, most), centreOf(bus)[1]], width, 22),
  )
}

const cardOf = ({ cards }: Cable, node: LessonNode): PlacedCard | undefined =>
  cards.find((card) => card.node === node)

function drawPill(
  sketch: Sketch,
  { bus }: Cable,
  x: number,
  text: string,
  tone: Tone,
): Box | undefined {
  const box = sketch.firstFree(placesOn(bus, x, text))
  if (!box) return undefined
  sketch.rect(box, { fill: inkOf(tone), stroke: 'surface' }, 11)
  sketch.text(centreOf(box), text, {
    size: 14,
    bold: true,
    anchor: 'middle',
    ink: 'on-ink',
    room: box.width - 12,
  })
  return box
}

function addTarget(
  sketch: Sketch,
  { model, prefix }: Moment,
  item: Item,
  place: string,
  box: Box,
): void {
  sketch.targets.push({
    type: 'message',
    entity: model.trace.nameOf(item.entity),
    record: item.at,
    label: item.label,
    description: `${place}: ${describeItem(item, prefix)}`,
    box,
  })
}

/** Returns false if the cable has no room for its label. */
function drawFrame(sketch: Sketch, moment: Moment, cable: Cable, item: Item): boolean {
  const from = cardOf(cable, item.node)
  if (!from) return true
  const targets = item.arrivals.flatMap(({ to }) => cardOf(cable, to) ?? [])
  const distance = ({ tap }: PlacedCard): number => Math.abs(tap[0] - from.tap[0])
  const [to = from] = targets.toSorted((a, b) => distance(b) - distance(a))
  const receivers = new Set(targets).size > 1 ? `${new Set(targets).size} machines` : to.node.name
  const [x] = along(from.tap, to.tap, progressOf(moment, item.at, item.end))
  const box =
    drawPill(sketch, cable, x, `${item.label} → ${receivers}`, item.tone) ??
    drawPill(sketch, cable, x, item.label, item.tone)
  if (!box) return false
  sketch.highlight(box, moment.highlights.ofLabel(item), 11)
  addTarget(sketch, moment, item, 'On the network', box)
  return true
}

const isFate = (state: Waiting['state']): state is Fate => state in FATES

/** One note for each drop cable. A failure comes first; the rest are counted, and can be opened. */
function drawWaiting(sketch: Sketch, moment: Moment, cable: Cable, all: readonly Waiting[]): void {
  const byDrop = new Map<string, (Waiting & { card: PlacedCard })[]>()
  for (const each of all.toSorted((a, b) => Number(isFate(b.state)) - Number(isFate(a.state)))) {
    const card = cardOf(cable, each.node)
    if (card) pushTo(byDrop, String(card.port), { ...each, card })
  }
  const ports = [...byDrop.values()].flatMap(([first]) => (first ? [first.card] : []))
  const [, middle] = centreOf(cable.bus)
  const isSplit = partitionsAt(moment.model, moment.prefix).length > 0
  for (const [key, waiting] of byDrop) {
    const { item, node, state, card } = waiting[0] as (typeof waiting)[number]
    const [x] = card.tap
    const isAbove = card.port[1] < middle
    const gaps = ports
      .filter((other) => other !== card && other.port[1] < middle === isAbove)
      .map(({ tap }) => Math.abs(tap[0] - x) - 3)
    const room = Math.min(2 * x - 4, 2 * (sketch.width - x) - 4, ...gaps)
    const items = new Set(waiting.map((each) => each.item))
    const more = items.size > 1 ? ` +${items.size - 1}` : ''
    const fate = isFate(state) ? FATES[state] : undefined
    const texts = fate
      ? [`${fate.sign} ${item.label} ${state}${more}`, `${fate.sign} ${state}${more}`, fate.sign]
      : [`${item.label}${more}`, `${items.size}`]
    const y = isAbove ? cable.bus.y - 16.5 : cable.bus.y + cable.bus.height + 16.5
    const boxOf = (text: string): Box =>
      boxAround([x, y], Math.min(room, textWidth(text, 11) + 12), 17)
    const fitting = texts.filter((each) => fits(each, room - 8))
    // The name of a partition may stand beside the drop cable.
    const text =
      fitting.find((each) => !isSplit || sketch.firstFree([boxOf(each)])) ?? fitting.at(-1) ?? ''
    const own = boxOf(text)
    const beside = (isSplit ? [0, -48, 48] : []).map((dx) => ({ ...own, x: own.x + dx }))
    const box = sketch.firstFree(beside) ?? own
    sketch.chip(box, text, fate?.tone ?? item.tone, moment.highlights.ofLabel(item), 8)
    const placeOf = (each: Waiting): string =>
      `${{ waiting: 'Waiting at', arrived: 'Arrived at', lost: 'Lost on its way to', refused: 'Refused by', 'cut off': 'Cut off from' }[each.state]} ${each.node.name}`
    if (items.size === 1) addTarget(sketch, moment, item, placeOf({ item, node, state }), box)
    else {
      const list = waiting.map((each) => ({
        text: `${placeOf(each)}: ${describeItem(each.item, moment.prefix)}`,
        entity: moment.model.trace.nameOf(each.item.entity),
      }))
      const label = `${items.size} messages`
      sketch.targets.push({
        type: 'more',
        entity: key,
        label,
        description: `Show ${label}. ${list[0]?.text}`,
        box,
        list,
      })
    }
  }
}

/** Through the taps if they stand in the cable's order, so that a signal reaches a machine where it is drawn. */
export function metreScale({ cards, bus }: TappedCable, metres: number): (metre: number) => number {
  const ends = [
    [0, bus.x],
    [metres, bus.x + bus.width],
  ] as const
  const taps = cards
    .map(({ node, tap }) => [node.metre, tap[0]] as const)
    .sort((a, b) => a[0] - b[0] || a[1] - b[1])
  const isOrdered =
    new Set(taps.map(([, x]) => x)).size > 1 &&
    taps.every(([, x], i) => x >= (taps[i - 1]?.[1] ?? 0))
  const points = isOrdered ? [ends[0], ...taps, ends[1]] : ends
  return (metre) => {
    const exact = isOrdered && taps.find(([at]) => at === metre)
    if (exact) return exact[1]
    const next = Math.max(
      1,
      points.findIndex(([at]) => at >= metre),
    )
    const [[m0, x0], [m1, x1]] = [points[next - 1] ?? ends[0], points[next] ?? ends[1]]
    return clamp(
      x0 + ((x1 - x0) * (metre - m0)) / Math.max(1e-6, m1 - m0),
      bus.x,
      bus.x + bus.width,
    )
  }
}

/** The part of the bus that signals can reach. It ends at a station that stands at the cable's end. */
export function reachOfSignals(cable: TappedCable, metres: number): Box {
  const { cards, bus } = cable
  const xs = [...[0, metres].map(metreScale(cable, metres)), ...cards.map(({ tap }) => tap[0])]
  const left = Math.max(bus.x, Math.min(...xs) - bus.height / 2)
  const right = Math.min(bus.x + bus.width, Math.max(...xs) + bus.height / 2)
  return { ...bus, x: left, width: right - left }
}

/** Each signal has a stripe of the cable, so that two that overlap are both seen. A jam is red and dashed. */
export function drawSignals(
  sketch: Sketch,
  { model }: Moment,
  cable: TappedCable,
  signals: readonly CableSignal[],
): void {
  const xOf = metreScale(cable, model.setup.cable.metres)
  const stripes = Math.min(3, signals.length)
  const bus = growBox(cable.bus, 2)
  for (const [i, { stretches, host }] of signals.entries()) {
    const stripe = {
      y: bus.y + ((i % stripes) * bus.height) / stripes,
      height: bus.height / stripes,
    }
    const sender = cable.cards.find(({ node }) => node.host === host)
    // A sender has the same colour as in the space-time diagram.
    const colour =
      model.setup.hosts.findIndex(({ entity }) => entity === host) % 2 ? 'reply' : 'request'
    if (sender) sketch.line(sender.port, sender.tap, { stroke: colour, weight: 4 })
    for (const { from, to, jam } of stretches) {
      const box = { ...stripe, x: xOf(from) - 1, width: xOf(to) - xOf(from) + 2 }
      sketch.rect(
        box,
        jam ? { fill: 'loss-tint', stroke: 'loss', dashed: true } : { fill: colour },
        1,
      )
    }
  }
}

type Stretch = CableSignal['stretches'][number]
const ROUNDING_METRES = 1e-6

/** Two signals that end at a cut touch each other there, but do not collide. One that begins now has no length yet. */
function shareCable(p: Stretch, q: Stretch): boolean {
  const shared = Math.min(p.to, q.to) - Math.max(p.from, q.from)
  return p.from === p.to || q.from === q.to ? shared >= 0 : shared > ROUNDING_METRES
}

/** Names signals that no message stands for. */
export function nameSignals(
  sketch: Sketch,
  { model: { trace }, highlights }: Moment,
  cable: TappedCable,
  signals: readonly CableSignal[],
): void {
  const [first] = signals
  if (!first) return
  const senders = [...new Set(signals.map(({ host }) => trace.localName(host)))]
  const meet = (a: CableSignal, b: CableSignal): boolean =>
    a !== b && a.stretches.some((p) => b.stretches.some((q) => shareCable(p, q)))
  const collides = signals.some(
    (a) => a.stretches.some(({ jam }) => jam) || signals.some((b) => meet(a, b)),
  )
  const who = senders.length > 3 ? `${senders.length} stations` : senders.join(', ')
  const type = PACKET_NAMES[packetType(trace, first.frame)] || 'frame'
  const text = collides
    ? `collision: ${who}`
    : `${senders.length > 1 ? 'frames' : type} from ${who}`
  const xs = cable.cards
    .filter(({ node }) => signals.some(({ host }) => host === node.host))
    .map(({ tap }) => tap[0])
  const x = mean(xs) || centreOf(cable.bus)[0]
  const box = sketch.firstFree(
    placesOn(cable.bus, x, text).map((place) => ({ ...place, y: cable.bus.y - 25, height: 22 })),
  )
  if (!box) return
  sketch.chip(box, text, collides ? 'loss' : 'plain', collides ? highlights.of('collision') : [], 9)
  const entity = trace.nameOf(first.frame)
  sketch.targets.push({
    type: 'message',
    entity,
    record: first.open,
    label: text,
    description: `On the network: ${text}`,
    box,
  })
}

export function drawTraffic(sketch: Sketch, moment: Moment, cable: Cable): void {
  const { model, prefix, time } = moment
  // Stations send frames that are not messages, and the detailed model shows every signal.
  const isExact = model.isDetailed || model.setup.hosts.some(({ station }) => station)
  const signals = isExact ? signalsAt(model, prefix, time) : []
  const readable = readableMessages(moment)
  const { onCable, atMachines } = readable
    ? { onCable: readable, atMachines: [] }
    : trafficAt(model, prefix, time, isExact)
  drawSignals(sketch, moment, cable, signals)
  const crowdedOut = onCable
    .filter((item) => !drawFrame(sketch, moment, cable, item))
    .map((item): Waiting => ({ item, node: item.node, state: 'waiting' }))
  drawWaiting(sketch, moment, cable, [...crowdedOut, ...atMachines])
  const named = [...onCable, ...atMachines.map(({ item }) => item)].map(({ entity }) => entity)
  if (signals.length > 1 || signals.some(({ frame }) => !named.includes(frame)))
    nameSignals(sketch, moment, cable, signals)
}
