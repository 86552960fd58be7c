/**
 * What it means to drag an arrowhead to the right. A diagram is seldom to scale, so the time of a place is interpolated
 * between the events on either side: a message that is dropped between two events arrives between them.
 */

import { scaleLinear } from 'd3-scale'
import { clamp } from '../../../base/arithmetic.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { ACTION_TABLE } from '../../../simulation/trace/actions.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { Panel } from '../../drawing/picture/scene.ts'
import type { Point } from '../../drawing/picture/sketch.ts'
import { sentAt } from './picked-entity.ts'

const REACH = 14
/** Beyond the last event, this distance doubles the time since the message was sent. */
const DOUBLING = 100

/** Its places are in the coordinates of the whole picture. */
export interface Arrowhead {
  readonly tip: Point
  delayTo(x: number): Intervention & { readonly amount: number }
}

function arrowheadOf(run: PictureRun, panel: Panel, record: number, tip: Point): Arrowhead | null {
  const { trace, unfolded } = run.model
  const item = unfolded.all.find(({ arrivals }) => arrivals.some(({ at }) => at === record))
  const arrival = item?.arrivals.find(({ at }) => at === record)
  if (!item || !arrival || arrival.lost || record >= trace.prefix(run.cursor)) return null
  const frame = trace.within(item.entity, EntityType.frame)
  const sent = sentAt(trace, frame)
  if (!sent || arrival.to.host === NONE) return null
  const instants = panel.sketch.timeScaleOf?.(run, arrival.to.name).instants ?? []
  if (instants.length === 0) return null
  const own = { x: tip[0], time: trace.time(record) }
  const later = instants
    .map(({ x, time }) => ({ x: panel.x + x * panel.scale, time }))
    .filter(({ x, time }) => x > own.x && time >= own.time)
    .sort((a, b) => a.x - b.x)
  const last = later.at(-1) ?? own
  const stops = [own, ...later, { x: last.x + DOUBLING, time: 2 * last.time - sent.time }]
  const timeAt = scaleLinear(
    stops.map(({ x }) => x),
    stops.map(({ time }) => time),
  )
  return {
    tip,
    delayTo: (x) => ({
      time: sent.time,
      action: 'delay',
      target: `${trace.nameOf(frame)}@${trace.localName(arrival.to.host)}`,
      amount: clamp(
        Math.ceil((timeAt(x) - own.time) / NS_PER_US),
        1,
        ACTION_TABLE.delay.amount?.max ?? 1,
      ),
    }),
  }
}

/** The nearest arrowhead within reach, if its message has arrived over a network and its panel has a direction of time. */
export function arrowheadAt(
  run: PictureRun,
  panels: readonly Panel[],
  [x, y]: Point,
): Arrowhead | null {
  const [nearest] = panels
    .filter(({ comparedRun }) => comparedRun === 1)
    .flatMap((panel) =>
      [...panel.sketch.tips].map(([record, at]) => {
        const tip: Point = [panel.x + at[0] * panel.scale, panel.y + at[1] * panel.scale]
        return { panel, record, tip, distance: Math.hypot(tip[0] - x, tip[1] - y) }
      }),
    )
    .filter(({ distance, panel }) => distance <= REACH * Math.max(1, panel.scale))
    .sort((a, b) => a.distance - b.distance)
  return nearest ? arrowheadOf(run, nearest.panel, nearest.record, nearest.tip) : null
}
