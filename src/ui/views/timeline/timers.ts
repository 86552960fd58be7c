/** A protocol's timers, as wedges under their lane that run out when the timer is due. */

import { spansIn } from '../../../analysis/timeline/track.ts'
import { roughLength } from '../../../analysis/wording/numbers.ts'
import { type Point, pathThrough } from '../../drawing/picture/sketch.ts'
import { INDENT, MARGIN, type Plot } from './plot.ts'
import { machineOf, type Row } from './rows.ts'

/** With more in view, a lane shows none. */
const MOST_TIMERS = 60

export function drawCountdowns(plot: Plot, { node, y, edge, height }: Row): void {
  const { layers, moment, past, x, xOf } = plot
  const { trace, setup } = moment.model
  const track = node && setup.protocol && machineOf(moment.model, node)?.timers()
  const spans = track ? spansIn(trace, track.spans, past, MOST_TIMERS + 1) : []
  if (!track || spans.length > MOST_TIMERS) return
  const timers = spans.map((span) => ({ ...span, due: track.lookOf(span, 0).due ?? 0 }))
  const [top, depth] = [y + edge + 1, Math.min(12, height / 2 - edge)]
  layers.batches(timers, (sketch, now, begun) => {
    const wedges = begun.map(({ at, end, due }) => {
      const corner = (place: number): Point => [
        place,
        top + (depth * Math.max(0, due - x.invert(place))) / Math.max(1, due - trace.time(at)),
      ]
      const [from, to] = [xOf(at, now), xOf(end, now)]
      return `${pathThrough([from, top], corner(from), corner(to), [to, top])}Z`
    })
    sketch.path(wedges.join(''), { fill: 'timer', opacity: 0.3 })
  })
  if (height < 46 || plot.left < 100) return
  const all = { at: timers[0]?.at ?? 0, end: Math.max(0, ...timers.map(({ end }) => end)) }
  layers.during(all, (sketch, { prefix, time }) => {
    const dues = timers.filter(({ at, end }) => at < prefix && prefix <= end).map(({ due }) => due)
    if (dues.length === 0 || time > past.to) return
    const text = `timer ${roughLength(Math.max(0, Math.min(...dues) - time))}`
    sketch.text([MARGIN + INDENT, y + (node.roles.length > 0 ? 23 : 15)], text, {
      size: 11,
      ink: 'timer-ink',
    })
  })
}
