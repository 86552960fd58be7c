/** A message's label travels beside its arrowhead until the arrow has passed the label's own place. */
import { clamp } from '../../../../base/arithmetic.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import type { Ray } from './arrows.ts'

/** From the tip to a label beside it. */
const GAP = 8
/** The length of an arrowhead, which the label must not hide. */
const HEAD = 12

/** Whether the arrow has come as near to the label as it ever will, with its head clear of it. */
export function hasPassed({ line: [from, to], tip }: Ray, label: Box): boolean {
  const side = Math.sign(to[1] - from[1])
  const needed = (centreOf(label)[1] - from[1]) * side + label.height / 2 + HEAD
  const flown = Math.abs(tip[1] - from[1])
  return Math.round(flown) >= Math.floor(clamp(needed, 0, Math.abs(to[1] - from[1])))
}

/** The label, moved back along its arrow to just behind the head. It comes to rest without a hop. */
export function placeOnTheWay({ line: [from, to], tip }: Ray, label: Box): Box {
  const side = Math.sign(to[1] - from[1])
  const distance = (centreOf(label)[1] - from[1]) * side
  const end = Math.min(distance + label.height / 2 + HEAD, Math.abs(to[1] - from[1]))
  const ahead = end - Math.abs(tip[1] - from[1])
  const back = side * clamp(ahead, 0, Math.max(0, distance - label.height / 2))
  const slope = (to[0] - from[0]) / (to[1] - from[1])
  return { ...label, x: label.x - back * slope, y: label.y - back }
}

/** Right of the tip, where nothing is drawn yet, then left of it, and then ahead of it. All stay between the two lanes. */
export function placesAtTip({ line: [from, to], tip }: Ray, { width, height }: Box): Box[] {
  const down = Math.sign(to[1] - from[1])
  const margin = height / 2 + 2
  const y =
    from[1] + down * clamp(Math.abs(tip[1] - from[1]), margin, Math.abs(to[1] - from[1]) - margin)
  const beside = [1, -1].map((side): Point => [tip[0] + side * (width / 2 + GAP), y])
  const ahead = tip[1] + down * (height / 2 + GAP)
  const hasRoom = (to[1] - ahead) * down >= margin
  return [...beside, ...(hasRoom ? [[tip[0], ahead] as const] : [])].map((centre) =>
    boxAround(centre, width, height),
  )
}

/** At the arrow's start, across the sender's lane and clear of a bar on it. */
export function placesAtStart({ line: [from, to] }: Ray, { width, height }: Box): Box[] {
  const y = from[1] - Math.sign(to[1] - from[1]) * (height + GAP / 2)
  return [0, 1, -1].map((side) => boxAround([from[0] + (side * width) / 4, y], width, height))
}
