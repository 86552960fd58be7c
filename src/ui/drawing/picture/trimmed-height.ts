/** On an upright phone the text follows the picture. A step's lanes therefore move as close as they can without any loss. */

import { BEGIN } from '../../../analysis/cursors.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { cursorAt, positionAt } from '../../../analysis/lesson/position.ts'
import { sum } from '../../../base/arithmetic.ts'
import { cached } from '../../../base/cached.ts'
import type { Parts } from '../../../base/parts.ts'
import { drawsRules } from './draws-rules.ts'
import { sizeBeforeZoom } from './legible-height.ts'
import { DIAGRAM_CHROME } from './machines-room.ts'
import type { PictureRun } from './moment.ts'
import { losesNothing } from './panel-losses.ts'
import { type Panel, type PictureSize, type Size, scaleFor, sceneOf } from './scene.ts'
import { LANE_PITCH } from './sequence/lanes.ts'

/** This leaves room for a question with its choices, so a lower picture would gain nothing (px). */
const LEAST_PICTURE = 200
/** In a lower chart, even two lanes have no room for a label beside the sign of a loss. */
const LEAST_CHART = 124
/** Any other figure keeps this share of its height, because its shape has a meaning too. */
const LEAST_SHARE = 0.7
/** A chart is at most this much higher than it must be. */
const PRECISION = 8
/** A diagram is laid out once for its step. Other figures change, and so are also tried after these shares of it. */
const EARLIER = [0, 0.4, 0.8]

const heightOf = ({ sketch, scale }: Panel): number => sketch.height * scale

const isDiagram = ({ sketch }: Panel): boolean => Number.isFinite(sketch.playhead)

function leastHeightOf(chart: Panel): number {
  const { lanes, isToScale } = chart.sketch
  return isDiagram(chart) && !isToScale
    ? Math.max(LEAST_CHART, DIAGRAM_CHROME + LANE_PITCH * (lanes.length - 1))
    : LEAST_SHARE * heightOf(chart)
}

/** A run's last figure, or all parts of its wrapped range. */
function chartsOf(panels: readonly Panel[], { step }: PictureRun, index: number): Panel[] {
  if (step?.figures?.join() === 'topology') return []
  const own = panels.filter(({ comparedRun }) => comparedRun === index + 1)
  return own.filter(({ sketch }, i) => !sketch.isStage && (sketch.range || i === own.length - 1))
}

/** Outside a step's range, it is not known what else the picture will have to hold. */
const isWithinStep = ({ step }: PictureRun): boolean =>
  !!step?.highlight && isStep(step.show) && step.show?.inside === undefined

function afterShare(run: PictureRun, share: number): PictureRun {
  const { model, cursor, step } = run
  const [from, to] = [
    positionAt(model, step?.first ?? step?.from ?? BEGIN),
    positionAt(model, cursor),
  ]
  return { ...run, cursor: cursorAt(model, Math.round(from + share * (to - from))) }
}

/** `legible` is the size to which the picture has grown from `box`. The machines stay as they are there. */
export function* searchTrimmedSize(
  runs: readonly PictureRun[],
  box: Size,
  legible: PictureSize,
): Parts<PictureSize> {
  if (!legible.grows || !runs.every(isWithinStep) || drawsRules(runs)) return legible
  const zoom = scaleFor(legible)
  const drawnAt = (frame: readonly PictureRun[], size: PictureSize): Panel[] =>
    sceneOf(frame, undefined, sizeBeforeZoom(size, zoom))
  const usualOf = cached((frame: readonly PictureRun[]) => drawnAt(frame, legible))
  const charts = runs.map((run, i) => chartsOf(usualOf(runs), run, i))
  const earlier = charts.flat().every(isDiagram) ? [] : EARLIER
  const frames = [runs, ...earlier.map((share) => runs.map((run) => afterShare(run, share)))]
  // A session's terminal takes the place of its chart, and needs the whole box.
  const least = runs.some(({ model }) => chartKindOf(model) !== 'lesson')
    ? box.height
    : LEAST_PICTURE
  const sizeWith = (chartHeight: number): PictureSize => {
    const spareOf = (chart: Panel): number => Math.max(0, heightOf(chart) - chartHeight)
    const trims = charts.map((own) => Math.floor(zoom * sum(own.map(spareOf))))
    return { ...legible, height: legible.height - sum(trims), trims }
  }
  let tooLow = Math.max(0, ...charts.flat().map(leastHeightOf))
  let enough = Math.max(0, ...charts.flat().map(heightOf))
  for (let tried = tooLow; enough - tooLow > PRECISION; tried = (tooLow + enough) / 2) {
    yield
    const size = sizeWith(tried)
    const isKept = (frame: readonly PictureRun[]): boolean =>
      losesNothing(usualOf(frame), drawnAt(frame, size))
    if (size.height >= least && frames.every(isKept)) enough = tried
    else tooLow = tried
  }
  return sizeWith(enough)
}
