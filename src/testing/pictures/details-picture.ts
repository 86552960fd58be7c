/** What the detailed machines show at an instant, without a page. */
import type { LessonRun } from '../../analysis/lesson/description.ts'
import { detailsOf } from '../../analysis/lesson/details.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'

export async function machinesInDetails(run: LessonRun, cursor: Cursor) {
  const model = detailsOf(await loadLessonModel(run))
  const step = { to: cursor, figures: ['topology'] }
  const sketches = sceneOf([{ model, cursor }], step, { width: 1000, height: 420 }).map(
    ({ sketch }) => sketch,
  )
  const targets = sketches.flatMap(({ targets }) => targets).filter(({ type }) => type !== 'more')
  return {
    texts: sketches.flatMap(({ shapes }) =>
      shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : [])),
    ),
    /** The description of an entity's target. */
    said: (name: string) => targets.find(({ entity }) => entity === name)?.description,
  }
}
