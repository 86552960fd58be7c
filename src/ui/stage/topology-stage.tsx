/** The Details stage for rings, lines and internetworks, which the single-cable stage cannot draw. */
import type { ReactElement } from 'react'
import { LessonPicture } from '../lesson/lesson-picture.tsx'
import { useLessonModel } from '../lesson/use-lesson-model.ts'
import { useApp } from '../store/context.ts'

export function TopologyStage(): ReactElement {
  const { run, other, cursor, selection, select } = useApp((s) => s)
  const models = [useLessonModel(run), useLessonModel(other)].filter((model) => model !== null)
  const runs = models.map((model, i) => ({
    model,
    cursor,
    title: other ? `Run ${i + 1}` : undefined,
  }))
  return (
    <section className="topology-stage" aria-label="Stage">
      <LessonPicture
        runs={runs}
        step={{ to: cursor, figures: ['topology'] }}
        selection={selection}
        onPick={({ entity, comparedRun }) =>
          select({ entity, ...(comparedRun === 2 ? { comparedRun } : {}) })
        }
      />
    </section>
  )
}
