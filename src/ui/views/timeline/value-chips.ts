/** A value stands on its machine's lane as a chip, which begins at the instant from which the machine has it. */

import type { Item } from '../../../analysis/lesson/model.ts'
import { spansIn } from '../../../analysis/timeline/track.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { addTarget } from './bar-target.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'

const HEIGHT = 23
const LEAST_HEIGHT = 15
/** A chip keeps this far from the arrows before and after it. */
const CLEARANCE = 6

const widthOf = (text: string, height = HEIGHT): number =>
  textWidth(text, Math.max(11, height - 8)) + (height < HEIGHT ? 9 : 14)

/** The width that a chip needs on the axis. */
export const roomForChip = ({ label }: Item): number => widthOf(label) + 2 * CLEARANCE

/** The record at which the next thing begins that would run into a chip: on its lane, or an arrow across that. NONE if there is none. */
export function endOfRoom(chip: Item, items: readonly Item[], rows: readonly Row[]): RecordIndex {
  const placeOf = (node: Item['node']): number => rows.findIndex((row) => row.node === node)
  const own = placeOf(chip.node)
  const records = items.flatMap(({ at, node, arrivals }) => {
    const sides = arrivals.map(({ to }) => (placeOf(to) - own) * (placeOf(node) - own))
    const arriving = arrivals.filter(({ to }) => to === chip.node).map((each) => each.at)
    return node === chip.node || sides.some((side) => side <= 0) ? [at, ...arriving] : []
  })
  return Math.min(NONE, ...records.filter((at) => at > chip.at))
}

export const itemsInRange = ({ model, prefix }: Moment, range: Plot['range']): Item[] =>
  spansIn(model.trace, model.unfolded, range, NONE).filter(({ at }) => at < prefix)

/** Draws the longest form of each value that has room. One whose shortest form would cover the previous chip is left out. */
export function drawValueChips(plot: Plot, rows: readonly Row[]): void {
  const { sketch, layers, moment, range, xOf } = plot
  if (!moment.show.hasValues) return
  const items = itemsInRange(moment, range)
  for (const { node, name, y, height: pitch } of rows) {
    const height = Math.max(LEAST_HEIGHT, Math.min(HEIGHT, pitch - 6))
    // An arrow that ends on this lane slants, so a chip that is short of room may reach beneath it.
    const fromArrival = (item: Item): Item => {
      const [arrival, other] = item.arrivals
      return arrival?.to === node && !other ? { ...item, at: arrival?.at ?? item.at } : item
    }
    const obstacles = items.map(fromArrival)
    let free = 0
    for (const chip of items.filter((each) => each.isValue && each.node === node)) {
      const { at, tone, forms = [] } = chip
      const end = endOfRoom(chip, obstacles, rows)
      const [x, limit] = [xOf(at), end < moment.prefix ? xOf(end) - CLEARANCE : sketch.width]
      const label = forms.find((form) => x + widthOf(form, height) <= limit) ?? forms.at(-1) ?? ''
      const width = widthOf(label, height)
      const gap = Math.max(0, Math.min(CLEARANCE, (limit - x - width) / 2))
      const box = { x: Math.max(free, x + gap), y: y - height / 2, width, height }
      box.x = Math.min(box.x, sketch.width - width - 1)
      sketch.isPartial ||= label !== chip.label || box.x + width > limit
      if (box.x < free) continue
      free = box.x + width + 2
      plot.signs.push(box)
      layers.from(at, () => {
        sketch.chip(box, label, tone)
        addTarget(plot, sketch, { ...chip, stages: undefined, box, owner: name, first: at }, moment)
      })
    }
  }
}
