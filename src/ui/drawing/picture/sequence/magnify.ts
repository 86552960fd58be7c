/** A step's sequence diagram is enlarged while it has room to spare, so that the back rows can read it. */

import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import { cacheLayout } from '../layout-cache.ts'
import { forLayout, type Moment } from '../moment.ts'
import type { Size } from '../scene.ts'
import { isSpacious, type Layout, layoutOf, NARROW_DIAGRAM } from './layout.ts'

const SCALES = [1.45, 1.3, 1.15]
/** The compact rows of a session have little room to spare. */
const SESSION_SCALES = [1.1]
/** Leaves room for a label between a lane's bars and its neighbour's. */
const LEAST_PITCH = 72
const LEAST_PITCH_UNDER_STAGE = 44

const labelsOf = ({ slots }: Layout): number => slots.filter(({ box }) => box).length

function keepsEverything(moment: Moment, size: Size, scale: number): boolean {
  const small = { width: size.width / scale, height: size.height / scale }
  const { stage } = moment.model
  if (small.width < NARROW_DIAGRAM) return false
  const kind = chartKindOf(moment.model)
  if (kind === 'lesson' && moment.show.axis !== 'time' && !isSpacious(moment, small)) return false
  const [usual, large] = [layoutOf(moment, size, 0), layoutOf(moment, small, 0)]
  return (
    !large.problem &&
    (kind !== 'lesson' || large.grid.pitch >= (stage ? LEAST_PITCH_UNDER_STAGE : LEAST_PITCH)) &&
    (kind !== 'lesson' || large.grid.all.length >= usual.grid.all.length) &&
    large.textSize >= usual.textSize &&
    labelsOf(large) >= labelsOf(usual)
  )
}

/** Compared runs have one scale. */
export function magnification(moment: Moment, size: Size): number {
  const { peer, duration } = moment
  const moments = peer ? [moment, { ...peer, duration, peer: moment }] : [moment]
  if (moment.show.history || moments.some(({ range }) => !range)) return 1
  const fits = (scale: number): boolean =>
    moments.every((each) => keepsEverything(forLayout(each), size, scale))
  const key = ['scale', moment.range, peer?.range, duration]
  const scales = chartKindOf(moment.model) !== 'lesson' ? SESSION_SCALES : SCALES
  return cacheLayout(moment, size, key, () => scales.find(fits) ?? 1)
}
