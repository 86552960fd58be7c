/** A network's row at the scale of a command: when the cable is busy, and where frames collide. */
import { moment } from '../../analysis/numbers.ts'
import { collisionsIn } from '../../analysis/timeline/session-tracks.ts'
import { EntityType } from '../../trace/entities.ts'
import { boxAround } from '../picture/sketch.ts'
import { drawHistogram } from './bars.ts'
import type { Plot } from './plot.ts'
import type { Row } from './rows.ts'

/** The width of a collision's mark. It also stands for the collisions that follow within this distance. */
const MARK = 8

export function drawTraffic(plot: Plot, { name, network, y, bar }: Row): void {
  if (!network) return
  const { sketch, layers, past, xOf } = plot
  const { trace } = plot.moment.model
  drawHistogram(plot, network.spans, y, bar)
  let last = -Infinity
  for (const { at, end } of collisionsIn(trace, network, past)) {
    const x = xOf(at)
    if (x - last < MARK) continue
    last = x
    layers.from(end, () => {
      const triangle = `M${x - MARK / 2} ${y - bar / 2}h${MARK}l${-MARK / 2} ${MARK}Z`
      sketch.path(triangle, { fill: 'loss', stroke: 'surface', weight: 0.5 })
      sketch.targets.push({
        type: 'event',
        entity: trace.nameOf(trace.within(trace.entity(at), EntityType.frame)),
        record: at,
        label: 'collision',
        description: `${name}: collision, at ${moment(trace.time(at))}.`,
        box: boxAround([x, y], 2, bar),
        bar: { owner: name, end },
      })
    })
  }
}
