/** The machines along one Ethernet or ring. */
import { partitionsAt, sideOf } from '../../../analysis/lesson/cable.ts'
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { latest, pushTo } from '../../../analysis/lesson/sorted.ts'
import { count } from '../../../analysis/numbers.ts'
import type { NetworkSetup } from '../../../trace/networks.ts'
import type { Moment } from '../moment.ts'
import { boxAround, centreOf, grown, overlap, type Sketch } from '../sketch.ts'
import { fits, textWidth } from '../text.ts'
import { drawCards } from './card.ts'
import { drawFooter } from './footer.ts'
import type { Placement } from './placement.ts'
import { networkTitle, patternsOf, rateOf } from './topology.ts'
import { type Cable, drawTraffic } from './traffic.ts'

function drawOutlines(
  sketch: Sketch,
  { prefix, highlights }: Moment,
  { outlines, cards }: Placement,
): void {
  for (const { group, box, isFramed } of outlines) {
    const hosts = group.membership && (latest(group.membership, prefix)?.hosts ?? [])
    const inside = cards.filter(({ node }) => hosts?.includes(node.host))
    const isPartial = hosts !== undefined && inside.length < group.members.length
    const isPlain = group.isAlike || !isFramed
    if (isFramed)
      sketch.rect(box, { fill: 'paper', stroke: isPlain ? 'edge' : 'group', dashed: isPartial }, 10)
    sketch.highlight(grown(box, isFramed ? 0 : 2), highlights.of(group.label), {}, 10)
    // While some machines have no member, those that have one are ringed.
    if (isPartial)
      for (const card of inside)
        sketch.rect(grown(card.box, 2), { stroke: 'group', weight: 2.5 }, 9)
    const heading = hosts ? `${group.label} · ${count(hosts.length, 'member')}` : group.label
    const room = box.width - 16
    sketch.text(
      [box.x + (isFramed ? 8 : 1), box.y + 12],
      fits(heading, room) ? heading : group.label,
      {
        size: 14,
        bold: true,
        ink: isPlain ? 'ink-2' : 'group-ink',
        room,
      },
    )
  }
}

const namesOf = (nodes: readonly LessonNode[]): string =>
  nodes.length > 5 ? `${nodes.length} machines` : nodes.map(({ name }) => name).join(', ')

/** A gap in the cable between the two sides. If the cards are not in the cable's order, the smaller side is ringed. */
function drawPartitions(
  sketch: Sketch,
  moment: Moment,
  { cards, bus }: Cable,
  network: NetworkSetup,
): void {
  const { model, prefix, highlights } = moment
  const cuts = partitionsAt(model, prefix).filter((each) => each.network === network.entity)
  if (cuts.length === 0) return
  const sides = new Map<string, LessonNode[]>()
  for (const { node } of cards) pushTo(sides, sideOf(cuts, node), node)
  const [, ...smaller] = [...sides.values()].sort((a, b) => b.length - a.length)
  const between = sides.size > 1 ? ` between ${[...sides.values()].map(namesOf).join(' and ')}` : ''
  const [, y] = centreOf(bus)
  for (const { metre, isolated } of cuts) {
    const taps = (isNear: boolean): number[] =>
      cards.filter(({ node }) => node.metre < metre === isNear).map(({ tap }) => tap[0])
    const [left, right] = [
      Math.max(bus.x, ...taps(true)),
      Math.min(bus.x + bus.width, ...taps(false)),
    ]
    const isClean = !isolated && left < right
    if (!isClean)
      for (const { box, port, tap } of cards.filter(({ node }) =>
        smaller.some((side) => side.includes(node)),
      )) {
        sketch.rect(grown(box, 2), { stroke: 'loss', weight: 2, dashed: true }, 9)
        sketch.line(port, tap, { stroke: 'loss', weight: 3, dashed: true })
      }
    const text = isClean ? 'partition' : `partition: ${namesOf(smaller.flat())} cut off`
    const width = Math.min(bus.width - 24, textWidth(text, 12) + 10)
    const isRoomy = !isClean || right - left > width + 30
    const middle = Math.min(
      Math.max((left + right) / 2, bus.x + (isRoomy ? width / 2 + 10 : 0)),
      bus.x + bus.width - (isRoomy ? width / 2 + 10 : 0),
    )
    const box = boxAround([middle, y], isRoomy ? width + 16 : 14, bus.height + 14)
    const isFree = sketch.firstFree([box]) !== undefined
    if (isFree) sketch.rect(box, { fill: 'surface' }, 0)
    for (const x of [box.x, box.x + box.width])
      sketch.path(`M${x} ${box.y}l3 ${box.height / 3}l-6 ${box.height / 3}l3 ${box.height / 3}`, {
        stroke: 'loss',
        weight: 3,
      })
    if (isRoomy && isFree)
      sketch.text([middle, y], text, {
        size: 12,
        bold: true,
        anchor: 'middle',
        ink: 'loss-ink',
        room: width,
      })
    sketch.highlight(grown(box, 2), highlights.of('partition'))
    sketch.targets.push({
      type: 'partition',
      entity: network.name,
      label: 'partition',
      description: `Heal the partition${between}`,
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
  sketch.highlight(bus, patternsOf(moment, network), {}, isRing ? 10 : 3)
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
  drawFooter(sketch, moment, hidden)
  if (!bus) return
  drawPartitions(sketch, moment, { cards, bus }, network)
  drawTraffic(sketch, moment, { cards, bus })
  drawName(sketch, moment, { cards, bus }, network)
}
