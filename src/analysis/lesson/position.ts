/** Pacing by order: at position n, the first n events of the model have happened. */

import { countWhile } from '../../base/search.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { LessonModel } from './model.ts'

function timesAround({ trace, events }: LessonModel, passed: number): [number, number] {
  const before = trace.time(events[passed - 1] ?? 0)
  const next = events[passed]
  return [before, next === undefined ? before : trace.time(next)]
}

export function positionAt(model: LessonModel, cursor: Cursor): number {
  const prefix = model.trace.prefix(cursor)
  const passed = countWhile(model.events, (record) => record < prefix)
  const [from, to] = timesAround(model, passed)
  return to > from ? passed + Math.min(0.999, (cursor.time - from) / (to - from)) : passed
}

export function cursorAt(model: LessonModel, position: number): Cursor {
  if (position <= 0) return { time: 0, ordinal: 0 }
  const { trace, events } = model
  const passed = Math.min(events.length, Math.floor(position))
  const [from, to] = timesAround(model, passed)
  const next = events[passed]
  if (next !== undefined && to === from) return trace.cursorAfter(next - 1)
  const elapsed =
    to > from ? Math.min(to - from - 1, Math.floor((position - passed) * (to - from))) : 0
  return { time: from + elapsed, ordinal: -1 }
}

/** The last event before a position, as a sentence. */
export function describeEvent(model: LessonModel, position: number): string {
  const record = model.events[Math.min(model.events.length, Math.floor(position)) - 1]
  return model.sentences.get(record ?? -1) ?? 'The run starts.'
}
