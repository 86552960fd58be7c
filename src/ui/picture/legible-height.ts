/** A narrow picture is drawn taller than its box, and scrolls, if its labels would otherwise be too small to read. */
import { cursorAt } from '../../analysis/lesson/position.ts'
import type { PictureRun } from './moment.ts'
import { PHONE_WIDTH, type Size, scaleFor, sceneOf } from './scene.ts'

const SMALLEST_LABEL = 8.5
const HEIGHTS = [220, 280, 360, 460, 580, 720, 900]

/** In px on the screen. */
function smallestLabel(runs: readonly PictureRun[], size: Size): number {
  const zoom = scaleFor(size)
  const panels = sceneOf(runs, undefined, { width: size.width / zoom, height: size.height / zoom })
  const sizes = panels.flatMap(({ sketch, scale }) =>
    sketch.shapes.flatMap((shape) => (shape.type === 'text' ? shape.size * scale * zoom : [])),
  )
  return Math.min(...sizes)
}

/** The least height at which the labels are legible, or else as large as the width allows. */
export function legibleHeight(runs: readonly PictureRun[], box: Size): number {
  if (box.width === 0 || box.width >= PHONE_WIDTH) return box.height
  let best = { height: box.height, label: 0 }
  for (const height of [box.height, ...HEIGHTS.filter((each) => each > box.height)]) {
    const label = smallestLabel(runs, { ...box, height })
    if (label >= SMALLEST_LABEL) return height
    if (label > best.label + 0.5) best = { height, label }
  }
  return best.height
}

/** The runs at the end of their steps, so that the height stays the same during playback. */
export function atStepEnd(runs: readonly PictureRun[]): PictureRun[] {
  return runs.map(({ model, step, title, plots }) => {
    // Outside the story's steps there are no highlights, and `to` moves with the cursor.
    const to = step?.highlight ? step.to : cursorAt(model, model.events.length)
    return { model, title, plots, cursor: to, step: { ...step, to } }
  })
}
