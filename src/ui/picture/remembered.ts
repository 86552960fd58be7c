/** Keeps a model's latest layouts, because most do not depend on the cursor. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { Moment } from './moment.ts'
import type { Size } from './scene.ts'

const LAYOUTS_KEPT = 32

const kept = new WeakMap<LessonModel, Map<string, unknown>>()

export function remembered<T>(moment: Moment, size: Size, what: unknown, compute: () => T): T {
  const { model, highlights, show } = moment
  const known = kept.get(model) ?? new Map<string, unknown>()
  const key = JSON.stringify([what, size.width, size.height, highlights.patterns, show])
  const found = known.has(key) ? (known.get(key) as T) : compute()
  known.delete(key)
  kept.set(model, known.set(key, found))
  if (known.size > LAYOUTS_KEPT) known.delete(known.keys().next().value as string)
  return found
}
