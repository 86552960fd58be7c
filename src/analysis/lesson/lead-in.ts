/** Where Play begins a step that has no range, so that its picture is seen to come about. */
import type { Cursor } from '../../trace/cursor.ts'
import { bisect } from '../../trace/search.ts'
import { nowAt } from './figure.ts'
import type { LessonModel } from './model.ts'
import { cursorAt, positionAt } from './position.ts'

/** More events would scroll through a sequence diagram in a blur. */
const DIAGRAM_EVENTS = 12

/** Just before the figures first change. Undefined if they never do, as in a plot of many runs. */
export function leadIn(
  model: LessonModel,
  figures: readonly string[],
  to: Cursor,
): Cursor | undefined {
  const last = Math.floor(positionAt(model, to))
  const names = figures.length > 0 ? figures : [model.defaultFigure]
  if (names.includes('sequence') || names.includes('topology'))
    return cursorAt(model, Math.max(0, last - DIAGRAM_EVENTS))
  const drawnAt = (cursor: Cursor): string => {
    const now = nowAt(model.trace.prefix(cursor), cursor.time, to.time)
    return JSON.stringify(names.map((name) => model.figures.get(name)?.(now)))
  }
  const start = drawnAt(cursorAt(model, 0))
  if (start === drawnAt(to)) return undefined
  const changed = bisect(0, last, (position) => drawnAt(cursorAt(model, position)) === start)
  return cursorAt(model, Math.max(0, changed - 1))
}
