/** The machines along one Ethernet or ring. */

import {
  ONLY_FRAMES_BLOCKED,
  partitionsAt,
  passesSignals,
  sideOf,
} from '../../../../analysis/lesson/cable.ts'
import type { Partition } from '../../../../analysis/lesson/model.ts'
import { hasLeftOutline } from '../../../../analysis/lesson/process-groups.ts'
import { latest, pushTo } from '../../../../analysis/lesson/sorted.ts'
import { betweenSides } from '../../../../analysis/wording/member-lists.ts'
import { count } from '../../../../analysis/wording/numbers.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import type { NetworkSetup } from '../../../../simulation/trace/networks.ts'
import type { Moment } from '../moment.ts'
import { along, type Box, boxAround, centreOf, growBox, overlap, type Sketch } from '../sketch.ts'
import { fits, textWidth } from '../text.ts'
import { drawCards } from './card.ts'
import { TYPE } from './card-size.ts'
import { drawFooter, needsFooter } from './footer.ts'
import type { PlacedCard, Placement } from './placement.ts'
import { networkTitle, patternsOf, rateOf } from './topology.ts'
import { type Cable, drawTraffic, metreScale, type TappedCable } from './traffic.ts'

function drawOutlines(
  sketch: Sketch,
  { model, prefix, highlights }: Moment,
  { outlines, cards }: Placement,
): void {
  for (const { group, box, isFramed } of outlines) {
    const hosts = group.membership && (latest(group.membership, prefix)?.hosts ?? [])
    const present = group.members.filter(
      (node) => hosts?.includes(node.host) ?? !hasLeftOutline(model, group.label, node, prefix),
    )
    const inside = cards.filter(({ node }) => present.some(({ host }) => host === node.host))
    const isPartial = present.length < group.members.length
    const isPlain = group.isAlike || !isFramed
    if (isFramed)
      sketch.rect(box, { fill: 'paper', stroke: isPlain ? 'edge' : 'group', dashed: isPartial }, 10)
    sketch.highlight(growBox(box, isFramed ? 0 : 2), highlights.of(group.label), 10)
    // While some machines have no member, those that have one are ringed.
    if (isPartial)
      for (const card of inside)
        sketch.rect(growBox(card.box, 2), { stroke: 'group', weight: 2.5 }, 9)
    const heading = hosts ? `${group.label} · ${count(hosts.length, 'member')}` : group.label
    const room = box.width - 16
    sketch.text(
      [box.x + (isFramed ? 8 : 1), box.y + 12],
      fits(heading, room) ? heading : group.label,
      {
        size: TYPE,
        bold: true,
        ink: isPlain ? 'ink-2' : 'group-ink',
        room,
      },
    )
  }
}

const namesOf = (cards: readonly PlacedCard[]): string =>
  cards.length > 5 ? `${cards.length} machines` : cards.map(({ node }) => node.name).join(', ')

/** Where the cable divides the two sides of a cut, if their cards stand apart. */
export function gapOf(
  {
    cards,
    bus,
  }: { readonly cards: readonly Pick<PlacedCard, 'node' | 'tap'>[]; readonly bus: Box },
  cut: Partition,
): readonly [number, number] | undefined {
  const taps = (side: string): number[] =>
    cards.filter(({ node }) => sideOf([cut], node) === side).map(({ tap }) => tap[0])
  const between = (left: string, right: string): readonly [number, number] => [
    Math.max(bus.x, ...taps(left)),
    Math.min(bus.x + bus.width, ...taps(right)),
  ]
  return [between('0', '1'), between('1', '0')].find(([left, right]) => left < right)
}

/** A break is in the middle of its gap. Among stations it is at its own metre, because their signals are seen to end there. */
export function breakX(
  { model: { setup } }: Moment,
  cable: TappedCable,
  { isolated, metre }: Partition,
  [left, right]: readonly [number, number],
): number {
  const isExact = !isolated && setup.hosts.some(({ station }) => station)
  return isExact ? metreScale(cable, setup.cable.metres)(metre) : (left + right) / 2
}

export function drawBreak(sketch: Sketch, bus: Box, x: number, text: string): Box {
  const width = text === '' ? 14 : Math.min(bus.width, textWidth(text, 12) + 26)
  const middle = clamp(x, bus.x + width / 2, bus.x + bus.width - width / 2)
  const box = boxAround([middle, centreOf(bus)[1]], width, bus.height + 14)
  const third = box.height / 3
  if (sketch.firstFree([box])) {
    sketch.rect(box, { fill: 'surface' }, 0)
    sketch.text(centreOf(box), text, {
      size: 12,
      bold: true,
      anchor: 'middle',
      ink: 'loss-ink',
      room: width - 12,
    })
  }
  for (const edge of [box.x, box.x + box.width])
    sketch.path(`M${edge} ${box.y}l3 ${third}l-6 ${third}l3 ${third}`, {
      stroke: 'loss',
      weight: 3,
    })
  return box
}

/** Rings the machines of one side. One that is alone also loses its drop cable, unless it shares that with others or signals pass. */
function drawSide(
  sketch: Sketch,
  { cards }: Cable,
  side: readonly PlacedCard[],
  name: string,
  isBreak: boolean,
): Box {
  const usual = side.length > 1 ? name : 'cut off'
  const text = isBreak ? usual : ONLY_FRAMES_BLOCKED
  const width = textWidth(text, 13) + 4
  const boxes = side.map((card) => {
    const { box, port, tap } = card
    sketch.rect(growBox(box, 2), { stroke: 'loss', weight: 2, dashed: true }, 9)
    const [x, y] = along(port, tap, 0.45)
    const isShared = cards.some(
      (other) => other !== card && other.tap[0] === x && other.port[1] === port[1],
    )
    if (isBreak && side.length === 1 && !isShared) {
      sketch.rect(boxAround([x, y], 8, 9), { fill: 'surface' }, 0)
      sketch.path(`M${x - 8} ${y - 2}l16 -5M${x - 8} ${y + 7}l16 -5`, { stroke: 'loss', weight: 3 })
    }
    const places = [1, -1].map((to) => boxAround([x + to * (width / 2 + 10), y], width, 15))
    const place = isShared && side.length > 1 ? undefined : sketch.firstFree(places)
    const style = { size: 13, bold: true, anchor: 'middle', ink: 'loss-ink' } as const
    const label = isShared ? `${card.node.name} ${text}` : text
    if (place) sketch.text([isShared ? x : centreOf(place)[0], y], label, style)
    return place ?? boxAround([x, y], 18, 18)
  })
  return boxes[0] ?? boxAround([0, 0], 0, 0)
}

/** The cable has a gap only if that separates the sides, so that no message travels through one. */
function drawPartitions(sketch: Sketch, moment: Moment, cable: Cable, network: NetworkSetup): void {
  const { model, prefix, highlights } = moment
  const cuts = partitionsAt(model, prefix).filter((each) => each.network === network.entity)
  const sidesOf = (some: readonly Partition[]): PlacedCard[][] => {
    const sides = new Map<string, PlacedCard[]>()
    for (const card of cable.cards) pushTo(sides, sideOf(some, card.node), card)
    return [...sides.values()]
  }
  for (const [i, cut] of cuts.entries()) {
    const sides = sidesOf(cuts)
    const between = sides.length > 1 ? ` ${betweenSides(sides.map(namesOf))}` : ''
    // Of two equal sides, the one that the user chose is marked.
    const isChosen = ([card]: PlacedCard[]): number =>
      Number(!!card && !!cut.isolated?.includes(card.node.host))
    const [, smaller = []] = sidesOf([cut]).sort(
      (a, b) => b.length - a.length || isChosen(a) - isChosen(b),
    )
    const isBreak = !passesSignals(model, cut)
    const gap = !isBreak || (cut.isolated && smaller.length === 1) ? undefined : gapOf(cable, cut)
    const box = gap
      ? drawBreak(
          sketch,
          cable.bus,
          breakX(moment, cable, cut, gap),
          gap[1] - gap[0] > 90 ? 'partition' : '',
        )
      : drawSide(sketch, cable, smaller, `side ${String.fromCharCode(66 + i)}`, isBreak)
    sketch.highlight(growBox(box, 2), highlights.of('partition'))
    const description = `Heal the partition${between}`
    sketch.targets.push({
      type: 'partition',
      entity: network.name,
      label: 'partition',
      description,
      box,
    })
  }
}

function drawCable(
  sketch: Sketch,
  moment: Moment,
  { cards, bus }: Cable,
  network: NetworkSetup,
): void {
  const isRing = network.kind === 'ring'
  for (const { port, tap } of new Map(cards.map((card) => [String(card.port), card])).values())
    sketch.line(port, [tap[0], port[1] < bus.y ? bus.y : bus.y + bus.height], {
      stroke: 'wire',
      weight: 2,
    })
  sketch.rect(
    bus,
    isRing ? { stroke: 'wire', weight: 3 } : { fill: 'coax', stroke: 'wire' },
    isRing ? 10 : 3,
  )
  if (isRing) {
    const [x, bottom] = [bus.x + 30, bus.y + bus.height]
    sketch.arrow([x - 8, bus.y], [x + 8, bus.y], 'strong')
    sketch.arrow([x + 8, bottom], [x - 8, bottom], 'strong')
  }
  sketch.highlight(bus, patternsOf(moment, network), isRing ? 10 : 3)
}

/** The network's name is its target, so that the rest of the cable is left to the messages. */
function drawName(
  sketch: Sketch,
  { model }: Moment,
  { bus, cards }: Cable,
  network: NetworkSetup,
): void {
  const isRing = network.kind === 'ring'
  const text = isRing ? `${networkTitle(network)}, ${rateOf(network)}` : networkTitle(network)
  const width = textWidth(text, 12) + 4
  const xs = [
    bus.x + bus.width - width - (isRing ? 12 : 0),
    bus.x + (isRing ? 48 : 0),
    ...cards.map(({ tap }) => tap[0] + 6),
  ]
  const places = xs.map((x) => ({ x, y: isRing ? bus.y + 2 : bus.y - 18, width, height: 16 }))
  const isCrossed = ({ x }: { x: number }): boolean =>
    !isRing && cards.some(({ tap }) => tap[0] > x && tap[0] < x + width)
  const box = sketch.firstFree(
    places.filter(
      (place) => !isCrossed(place) && !sketch.targets.some((target) => overlap(target.box, place)),
    ),
  )
  if (box) sketch.text(centreOf(box), text, { size: 12, ink: 'ink-3', anchor: 'middle' })
  if (!model.isDetailed && !model.setup.networks) return
  const description = `Network ${network.name} (${network.label})`
  sketch.targets.push({
    type: 'network',
    entity: network.name,
    label: network.name,
    description,
    box: box ?? { ...bus, width: 20 },
  })
}

export function drawNetwork(
  sketch: Sketch,
  moment: Moment,
  placement: Placement,
  network: NetworkSetup,
): void {
  const { cards, bus } = placement
  drawOutlines(sketch, moment, placement)
  if (bus) drawCable(sketch, moment, { cards, bus }, network)
  const hidden = drawCards(sketch, moment, cards)
  if (needsFooter(moment.model, cards)) drawFooter(sketch, moment, hidden)
  if (!bus) return
  drawPartitions(sketch, moment, { cards, bus }, network)
  drawTraffic(sketch, moment, { cards, bus })
  drawName(sketch, moment, { cards, bus }, network)
}
