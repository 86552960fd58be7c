/** What a lesson description puts on the cards of a run, for tests. */
import { buildLessonModel } from '../../analysis/lesson/build.ts'
import type { LessonDescription } from '../../analysis/lesson/description.ts'
import type { Figure } from '../../analysis/lesson/figure.ts'
import type { Trial } from '../runs/trial.ts'

interface CardHistory {
  readonly roles: readonly string[]
  readonly statuses: readonly string[]
}

/** By machine name: its roles and statuses in order. */
export function cardHistories(
  run: Trial,
  describe: LessonDescription,
): Record<string, CardHistory> {
  return Object.fromEntries(
    buildLessonModel(run, [describe]).cards.map(({ name, roles, statuses }) => [
      name,
      { roles: roles.map(({ text }) => text), statuses: statuses.map(({ text }) => text) },
    ]),
  )
}

/** One of the description's figures, at the end of the run. */
export function finalFigure(
  run: Trial,
  describe: LessonDescription,
  name: string,
): Figure | undefined {
  const time = run.trace.time(run.trace.length - 1)
  return buildLessonModel(run, [describe]).figures.get(name)?.({
    prefix: run.trace.length,
    time,
    until: time,
    past: (records, last = records.length) => records.slice(-last),
  })
}
