/**
 * Cuts a phone's picture down to its machines or to its figures. The whole picture is still laid out, so the machines
 * stay in place when the figures return beneath them.
 */

import type { PicturePart } from '../../../scenario/document/story/pictures.ts'
import { atStepEnd, sizeBeforeZoom } from './legible-height.ts'
import type { PictureRun } from './moment.ts'
import { type Panel, type PictureSize, scaleFor, sceneOf } from './scene.ts'

const isMachines = ({ sketch }: Panel): boolean => !!sketch.isStage

/** The upper edge of the figures. Undefined unless they lie below machines. */
function edgeOf(panels: readonly Panel[]): number | undefined {
  const first = panels.findIndex((panel) => !isMachines(panel))
  const hasBoth = first > 0 && !panels.slice(first).some(isMachines)
  return (hasBoth && panels[first]?.y) || undefined
}

/** All the panels if the picture has no two parts. */
export function panelsOfPart(
  panels: readonly Panel[],
  part: PicturePart | undefined,
): readonly Panel[] {
  const edge = part && edgeOf(panels)
  if (!edge) return panels
  return part === 'machines'
    ? panels.filter(isMachines)
    : panels.flatMap((panel) => (isMachines(panel) ? [] : { ...panel, y: panel.y - edge }))
}

/** A phone keeps one size for a whole step, and the edge does not move within it. */
const edges = new WeakMap<PictureSize, number | undefined>()

/** The part's height on the screen (px). */
export function heightOfPart(
  runs: readonly PictureRun[],
  size: PictureSize,
  part: PicturePart | undefined,
): number {
  if (!part) return size.height
  const zoom = scaleFor(size)
  if (!edges.has(size))
    edges.set(size, edgeOf(sceneOf(atStepEnd(runs), undefined, sizeBeforeZoom(size, zoom))))
  const edge = edges.get(size)
  if (!edge) return size.height
  return Math.round(part === 'machines' ? edge * zoom : size.height - edge * zoom)
}
