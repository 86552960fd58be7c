/** In a graph of several networks, each network that joins just two machines is a line between them. */

import { partitionsAt } from '../../../../analysis/lesson/cable.ts'
import { duration } from '../../../../analysis/wording/durations.ts'
import { type NetworkSetup, networksOf } from '../../../../simulation/trace/networks.ts'
import { patternsOf, rateOf } from '../machines/topology.ts'
import type { Moment } from '../moment.ts'
import { along, boxAround, centreOf, type Point, pathThrough, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { cablesOf, hasCableMenu } from './cables.ts'
import { LINE, TYPE } from './kit.ts'
import type { StageLayout } from './layout.ts'
import { distance, lengthOf } from './routes.ts'

/** A line's label is this far below it, clear of the messages. */
const LABEL_DROP = 42

export const linesOf = ({ model }: Moment, { plan }: StageLayout): NetworkSetup[] =>
  plan.layout === 'graph' && !plan.links
    ? (model.setup.networks ?? []).filter(({ attachments }) => attachments.length === 2)
    : []

/** A fixed link is a pale band with a chevron, because a line with an arrowhead is a message. */
export function drawLink(sketch: Sketch, route: readonly Point[]): void {
  const [from, to] = route.slice(-2) as [Point, Point]
  const length = distance(from, to)
  sketch.routeLengths.push(lengthOf(route))
  if (length < 1) return
  const [dx, dy] = [(to[0] - from[0]) / length, (to[1] - from[1]) / length]
  const corner = (back: number, aside: number): Point => [
    to[0] - dx * back - dy * aside,
    to[1] - dy * back + dx * aside,
  ]
  sketch.path(pathThrough(...route), { stroke: 'line-strong', weight: 7, opacity: 0.6 })
  sketch.path(pathThrough(corner(11, -7), corner(3, 0), corner(11, 7)), {
    stroke: 'edge',
    weight: 2,
  })
  sketch.signs.push(boxAround(corner(6, 0), 12, 12))
}

export function drawLines(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const cuts = partitionsAt(moment.model, moment.prefix).filter(({ isolated }) => !isolated)
  const lines = linesOf(moment, layout)
  // As on the cards, a mesh has no room for labels.
  const isMesh = lines.filter(({ kind }) => kind === 'line').length > 1
  for (const network of lines) {
    const { attachments, kind, name, entity, latencyNs = 0 } = network
    const [first, second] = attachments.map(({ host }) =>
      [...layout.machines.values()].find(({ node }) => node.host === host),
    )
    if (!first || !second) continue
    const [from, to] = [first.box, second.box]
    sketch.drawn.push({
      type: 'link',
      from: first.node.name,
      to: second.node.name,
      isDirected: false,
    })
    const [start, end] = [centreOf(from), centreOf(to)]
    const [x, y] = along(start, end, 0.5)
    const isCut = cuts.some((cut) => cut.network === entity)
    sketch.line(start, end, { stroke: isCut ? 'loss' : 'wire', weight: 3, dashed: isCut })
    const box = boxAround([x, y], LINE, LINE)
    sketch.highlight(box, [
      ...patternsOf(moment, network),
      ...(isCut ? moment.highlights.of('partition') : []),
    ])
    if (isCut) {
      sketch.cross([x, y])
      sketch.targets.push({
        type: 'partition',
        entity: name,
        label: 'partition',
        description: `Heal the partition in ${name}`,
        box,
      })
    } else if (moment.show.mode === 'sandbox') {
      const ends = attachments.map(({ host }) => moment.model.trace.nameOf(host))
      sketch.targets.push({
        type: 'network',
        entity: name,
        label: name,
        description: `The link between ${ends.join(' and ')}`,
        box,
        path: pathThrough(start, end),
      })
    }
    const label =
      kind === 'line'
        ? `${rateOf(network)}, ${duration(latencyNs)} delay`
        : kind === 'bus'
          ? 'Ethernet'
          : name
    if (
      !isMesh &&
      start[1] === end[1] &&
      textWidth(label, TYPE) <= distance(start, end) - Math.max(from.width, to.width)
    )
      sketch.text([x, y + LABEL_DROP], label, { size: TYPE, anchor: 'middle', ink: 'ink-2' })
  }
}

export function addCableTarget(sketch: Sketch, { model }: Moment, layout: StageLayout): void {
  const { bus } = layout
  const { cable } = model.setup
  if (!bus || !hasCableMenu(model)) return
  for (const [i, box] of cablesOf(layout, bus).entries()) {
    const entity = model.trace.nameOf((networksOf(model.setup)[i] ?? cable).entity)
    const description = i === 0 ? 'The cable' : 'The cable of the second site'
    sketch.targets.push({ type: 'network', entity, label: entity, description, box })
  }
}
