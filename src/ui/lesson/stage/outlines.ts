/** What encloses several machines: the heading of a set, the outline of a process group, and the cut of a partition. */
import { partitionsAt, sideOf } from '../../../analysis/lesson/cable.ts'
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { latest, pushTo } from '../../../analysis/lesson/sorted.ts'
import { identityMatcher } from '../../../analysis/matching.ts'
import { current } from '../machines/card-view.ts'
import { drawBreak, gapOf } from '../machines/network.ts'
import type { Moment } from '../moment.ts'
import { type Box, boxAround, centreOf, clamp, grown, overlap, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { LINE, TYPE } from './kit.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { HEADING, union, withHeading } from './slots.ts'

const boxOf = ({ slot, box }: PlacedMachine): Box => (slot.set.crowd ? box : slot.box)

/** Joins machines for as long as their common box holds no other machine, and does not cross the cable. */
function clusters(
  { machines, bus }: StageLayout,
  members: readonly PlacedMachine[],
): PlacedMachine[][] {
  const others = [...machines.values()].filter((each) => !members.includes(each)).map(boxOf)
  const obstacles = bus ? [bus, ...others] : others
  const found: PlacedMachine[][] = []
  for (const member of members) {
    const own = found.find((cluster) => {
      const box = union([...cluster, member].map(boxOf))
      return !obstacles.some((obstacle) => overlap(box, obstacle))
    })
    if (own) own.push(member)
    else found.push([member])
  }
  return found.sort((a, b) => b.length - a.length)
}

export function drawHeadings(
  sketch: Sketch,
  { highlights }: Moment,
  { plan, slots }: StageLayout,
): void {
  for (const set of plan.machines) {
    const own = slots.filter((slot) => slot.set === set)
    if (!set.label || !own[0]) continue
    const all = union(own.map(({ extent }) => extent))
    const y = own[0].side === 'below' ? all.y + all.height - 8 : all.y + 8
    const [x] = centreOf(all)
    sketch.text([x, y], set.label, { size: TYPE, anchor: 'middle', ink: 'ink-2' })
    sketch.highlight(boxAround([x, y], textWidth(set.label, TYPE), TYPE), highlights.of(set.label))
  }
}

function membersByGroup({ model, prefix }: Moment): Map<string, LessonNode[]> {
  const { cards, groups } = model.whole ?? model
  const members = new Map<string, LessonNode[]>()
  for (const node of cards)
    for (const { group } of current(node.memberships, prefix)) pushTo(members, group, node)
  for (const { label, membership, members: all } of groups) {
    const hosts = membership && (latest(membership, prefix)?.hosts ?? [])
    members.set(
      label,
      all.filter(({ host }) => hosts?.includes(host) ?? true),
    )
  }
  return members
}

/** A group whose machines are not neighbours has several outlines. The largest carries its name. */
export function drawGroups(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const matchers = (layout.plan.groups ?? []).map(identityMatcher)
  for (const [name, nodes] of membersByGroup(moment)) {
    const isOutlined = matchers.some((matches) => matches(name))
    // A group that has neither an outline nor a heading can still be highlighted.
    const matches = layout.plan.machines.some(({ label }) => label === name)
      ? []
      : moment.highlights.of(name)
    if (!isOutlined && matches.length === 0) continue
    const members = [...layout.machines.values()].filter(({ node }) => nodes.includes(node))
    for (const [i, cluster] of clusters(layout, members).entries()) {
      const side = cluster[0]?.slot.side ?? 'above'
      const inner = grown(union(cluster.map(boxOf)), 5)
      const box = isOutlined ? withHeading(inner, side, HEADING - 3) : inner
      if (isOutlined) sketch.rect(box, { fill: 'group-tint', stroke: 'group', weight: 2 }, 12)
      sketch.highlight(box, matches, 12)
      if (!isOutlined || (i > 0 && textWidth(name, TYPE) > box.width)) continue
      const width = textWidth(name, TYPE)
      const x = clamp(centreOf(box)[0], width / 2, sketch.width - width / 2)
      const place = sketch.firstFree([
        boxAround([x, side === 'below' ? box.y + box.height - 13 : box.y + 13], width, TYPE),
      ])
      if (place && width > box.width - 6) sketch.rect(grown(place, 3), { fill: 'group-tint' })
      if (place)
        sketch.text(centreOf(place), name, {
          size: TYPE,
          bold: true,
          anchor: 'middle',
          ink: 'group-ink',
        })
    }
    if (isOutlined && members.length > 0)
      sketch.description += ` ${name}: ${members.map(({ node }) => node.name).join(', ')}.`
  }
}

/** Writes a word above or below a box, or on its edge, and returns the word's place. */
function drawCaption(sketch: Sketch, box: Box, text: string): Box {
  const width = textWidth(text, TYPE) + 8
  const x = clamp(centreOf(box)[0], width / 2, sketch.width - width / 2)
  const ys = [box.y + box.height + 7, box.y - 7, box.y + box.height, box.y]
  const place = sketch.firstFree(ys.map((y) => boxAround([x, y], width, LINE)))
  if (place) sketch.label(place, text, 'loss')
  return place ?? boxAround([x, box.y], LINE, LINE)
}

/** A partition breaks the cable if that separates its sides. Otherwise it encloses the smaller side. */
export function drawPartitions(
  sketch: Sketch,
  { model, prefix, highlights }: Moment,
  layout: StageLayout,
): void {
  const { bus } = layout
  const all = [...layout.machines.values()]
  for (const cut of partitionsAt(model, prefix)) {
    const [smaller = [], larger = []] = ['1', '0']
      .map((side) => all.filter(({ node }) => sideOf([cut], node) === side))
      .sort((a, b) => a.length - b.length)
    const gap = bus && gapOf({ cards: all, bus }, cut)
    const places = gap
      ? [
          drawCaption(
            sketch,
            grown(drawBreak(sketch, bus, (gap[0] + gap[1]) / 2, ''), 5),
            'partition',
          ),
        ]
      : clusters(layout, smaller).map((cluster) => {
          const box = grown(union(cluster.map(boxOf)), 7)
          sketch.rect(box, { stroke: 'loss', weight: 3, dashed: true }, 16)
          return drawCaption(sketch, box, 'cut off')
        })
    const sides = [smaller, larger].map((side) => side.map(({ node }) => node.name).join(', '))
    for (const box of places.slice(0, 1)) {
      sketch.highlight(box, highlights.of('partition'))
      const description = `Heal the partition between ${sides.join(' and ')}`
      sketch.targets.push({
        type: 'partition',
        entity: model.trace.nameOf(cut.network),
        label: 'partition',
        description,
        box,
      })
    }
  }
}
