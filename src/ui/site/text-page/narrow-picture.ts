/** Sizes a picture for a phone. The live page must keep its caption in view, whereas a page of text has height to spare. */
import { legibleSize, sizeBeforeZoom } from '../../drawing/picture/legible-height.ts'
import { type PictureSize, scaleFor, sceneOf } from '../../drawing/picture/scene.ts'
import type { Picture } from './illustrations.ts'

/** The room that the live page has. At either height, a picture grows further if it needs to. */
const LOW = { width: 390, height: 328 }
const HIGH = { ...LOW, height: 480 }

const shortestRoute = ({ panels }: Picture): number =>
  Math.min(...panels.flatMap(({ sketch }) => sketch.routeLengths))

const stageLabels = ({ panels }: Picture): number =>
  panels
    .flatMap(({ sketch }) => (sketch.isStage ? sketch.shapes : []))
    .filter(({ type }) => type === 'text').length

export function narrowPicture(wide: Picture): Picture {
  const { runs } = wide
  // Only the panels of a stage with arrows are read.
  const hasRoutes = Number.isFinite(shortestRoute(wide))
  const at = (size: PictureSize): Picture => ({
    runs,
    size,
    panels: hasRoutes ? sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size))) : [],
  })
  // A Timeline or a Wire takes the height that it is given.
  if (runs[0]?.chart) return at({ ...HIGH, extra: HIGH.height - LOW.height })
  const high = at(legibleSize(runs, HIGH))
  if (!hasRoutes) return high
  // A higher stage has larger machines, which may squeeze the arrows between neighbours, and their labels.
  const low = at(legibleSize(runs, LOW))
  const isSqueezed =
    shortestRoute(high) < shortestRoute(low) || stageLabels(high) < stageLabels(low)
  return isSqueezed ? low : high
}
