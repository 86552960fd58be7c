/** The rules by which a sequence diagram is true about who sent what, and when. They judge every slide too. */
import { isReply } from '../../analysis/lesson/exchanges.ts'
import type { Item } from '../../analysis/lesson/model.ts'
import type { Diagram, Drawn } from './drawn-diagram.ts'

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
    const transit = trace.time(item.end) - trace.time(item.at)
    const most = setup.protocol || isReply(item) ? 0 : 2 * transit
    return pause > most ? `${item.label} is in a fan, but was sent ${pause} ns later` : []
  })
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

/** Nothing that precedes a phase is drawn under its band. */
function phasesKeepTheirEdges(diagram: Diagram): string[] {
  const { model, prefix, sketch, layout } = diagram
  const bands = sketch.shapes.flatMap((shape) =>
    shape.type === 'rect' && shape.box.y === 8 && shape.box.height === 24 ? shape.box : [],
  )
  const until = Math.min(Math.max(1, prefix), layout.until)
  const phase = model.phases.findLast(({ at }) => at < until)
  const [current] = bands
  if (!phase?.text || !current) return []
  return pointsInTime(diagram)
    .filter(({ at, x }) => at < phase.at && x > current.x + 0.5 && x > layout.grid.left + 8.5)
    .map(({ item }) => `${item.label} is drawn under “${phase.text}”, which begins later`)
}

/** Each lists what is wrong with a diagram. */
export const TIMING_RULES: Readonly<Record<string, (diagram: Diagram) => string[]>> = {
  countsHaveOneSender,
  sendersAreLabelled,
  fansAreSentTogether,
  phasesKeepTheirEdges,
}
