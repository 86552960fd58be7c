/** Keeps a model's latest layouts, because most do not depend on the cursor. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import type { Moment } from './moment.ts'
import type { Size } from './scene.ts'

const LAYOUTS_KEPT = 32

const layoutsOf = cached((_: LessonModel) => new LruCache<string, unknown>(LAYOUTS_KEPT))

export function cacheLayout<T>(moment: Moment, size: Size, what: unknown, compute: () => T): T {
  const { model, highlights, show, isTrimmed = false } = moment
  const known = layoutsOf(model)
  const key = JSON.stringify([what, size.width, size.height, highlights.patterns, show, isTrimmed])
  const found = known.has(key) ? (known.get(key) as T) : compute()
  known.set(key, found)
  return found
}
