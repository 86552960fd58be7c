/** Loads the descriptions that apply to a finished run and builds its model, once for each trace. */
import type { LessonRun } from '../../../analysis/lesson/description.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { atOnce, type Parts } from '../../../base/parts.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { loadGraphLayout } from './machines/graph-layout.ts'

const models = new WeakMap<Trace, LessonModel>()

export function lessonModelOf(run: LessonRun | null | undefined): LessonModel | null {
  return (run && models.get(run.trace)) ?? null
}

/** `compute` decides whether other work may run between the parts of the building. */
export async function loadLessonModel(
  run: LessonRun,
  compute: (parts: Parts<LessonModel>) => LessonModel | Promise<LessonModel> = atOnce,
): Promise<LessonModel> {
  if (!run.trace.isWhole) throw new Error('The Lesson view needs a finished run.')
  const [{ buildInParts }, { lessonsFor }] = await Promise.all([
    import('../../../analysis/lesson/build.ts'),
    import('../../../scenario/registry/lessons.ts'),
    run.setup.networks && loadGraphLayout(),
  ])
  const modules = await Promise.all(lessonsFor(run).map(({ load }) => load()))
  const known = lessonModelOf(run)
  if (known && (known.since ?? 0) <= (run.since ?? 0)) return known
  function* build(): Parts<LessonModel> {
    const model = yield* buildInParts(
      run,
      modules.map(({ describeLesson }) => describeLesson),
    )
    models.set(run.trace, model)
    return model
  }
  return compute(build())
}
