/** Runs a session of the whole system, and draws its Timeline as the page does. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { timelineScale, timelineScenes } from '../../ui/views/timeline/scene.ts'
import { trial } from '../runs/trial.ts'

export const document = libraryDocument('whole-system')
export const type = (ms: number, text: string, target = 'W1') => ({
  time: ms * 1e6,
  action: 'type',
  target,
  text,
})
export const fault = (ms: number, action: string, target: string) => ({
  time: ms * 1e6,
  action,
  target,
})
export const modelOf = (
  interventions: RunInputs['interventions'],
  parameters = {},
): Promise<LessonModel> =>
  loadLessonModel(
    trial(document, {
      parameters: { ...document.sessionParameters, ...parameters },
      interventions,
    }),
  )

export const LAPTOP = { width: 950, height: 340 }
export const PHONE = { width: 390, height: 279 }
/** The Timeline's box in px: on two laptops, on two projectors and on a phone. */
export const BOXES = [
  LAPTOP,
  { width: 864, height: 313 },
  { width: 744, height: 363 },
  { width: 1395, height: 486 },
  PHONE,
]

export function drawn(model: LessonModel, ms: number, box = LAPTOP, { causes, ...settings } = {}) {
  const runs = [{ model, cursor: { time: ms * 1e6, ordinal: -1 }, causes }]
  const scale = timelineScale(runs, box)
  const scene = timelineScenes()(
    runs,
    { width: box.width / scale, height: box.height / scale },
    { tab: 'timeline', timeRange: null, unfolded: [], isLive: true, ...settings },
  )
  const [panel] = scene.panels
  const { shapes, targets } = panel.sketch
  return {
    ...scene,
    panel,
    overflow: scene.height * scale - box.height,
    names: panel.rows.map(({ name }) => name),
    places: panel.rows.map(({ name, y }) => [name, y]),
    text: shapes.flatMap(({ text }) => text ?? []).join('\n'),
    arrows: targets.filter(({ path }) => path),
    barsOf: (owner: string) => targets.filter(({ bar }) => bar?.owner === owner),
  }
}

export const MAKE = [type(0, 'make')]
