/** A network's row at the scale of a command: when the cable is busy, and where frames collide. */

import { levelName } from '../../../analysis/inside/level.ts'
import { collisionsIn } from '../../../analysis/timeline/session-tracks.ts'
import type { Span } from '../../../analysis/timeline/track.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { boxAround } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { inkOf } from '../../drawing/picture/tones.ts'
import { drawHistogram } from './bars.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'

/** With a thicker line, a frame now and then would look like a cable that is always busy. */
const THINNEST = 1.5
const MARK = 11
/** The width of a mark's button. It also stands for the collisions that follow within this distance. */
const REACH = 22
const LABEL = 'collision'
const LABEL_SIZE = 12

/**
 * Draws a network’s load, and thins out its collisions so that each can be seen and hit. Of collisions at 0, 2, 10 and
 * 30 px, the second has no triangle, and only the first and the last have a button.
 */
export function drawTraffic(plot: Plot, { name, network, y, bar }: Row): void {
  if (!network) return
  const { sketch, layers, past, xOf } = plot
  const { trace } = plot.moment.model
  drawHistogram(plot, network.spans, y, bar, 'ink-3', THINNEST)
  const apart = (all: readonly Span[], distance: number): Span[] => {
    const kept: Span[] = []
    for (const each of all) {
      const last = kept.at(-1)
      if (!last || xOf(each.at) - xOf(last.at) >= distance) kept.push(each)
    }
    return kept
  }
  const triangles = apart(collisionsIn(trace, network, past), MARK / 3)
  const marks = apart(triangles, REACH)
  for (const { at, end } of triangles)
    layers.from(end, () => {
      const triangle = `M${xOf(at) - MARK / 2} ${y - MARK / 2}h${MARK}l${-MARK / 2} ${MARK}Z`
      sketch.path(triangle, { fill: 'loss', stroke: 'surface', weight: 1 })
    })
  const width = textWidth(LABEL, LABEL_SIZE) + 4
  // A label hides some of the traffic, so only the first mark that has room for one gets it.
  const labelled = marks.find(({ at }) => {
    const next = triangles.find((each) => each.at > at)
    return xOf(at) + REACH + width <= (next ? xOf(next.at) : sketch.width)
  })
  for (const mark of marks)
    layers.from(mark.end, () => {
      const { at, end } = mark
      const x = xOf(at)
      const box = boxAround([x, y], REACH, bar)
      const last = triangles.findLast((each) => xOf(each.at) - x < REACH) ?? mark
      const extra = mark === labelled ? width : xOf(last.at) - x
      if (mark === labelled) {
        sketch.rect({ ...box, x: x + MARK / 2, width }, { fill: 'surface' }, 0)
        sketch.text([x + MARK / 2 + 2, y], LABEL, {
          size: LABEL_SIZE,
          bold: true,
          ink: inkOf('loss'),
        })
      }
      const entity = trace.nameOf(trace.within(trace.entity(at), EntityType.frame))
      sketch.targets.push({
        type: 'event',
        entity,
        record: at,
        label: LABEL,
        level: levelName('frame', entity),
        description: `${name}: collision, at ${moment(trace.time(at))}.`,
        box: { ...box, width: REACH + extra },
        bar: { owner: name, end },
      })
    })
}
