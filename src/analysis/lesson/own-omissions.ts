/** Says that a protocol's own figure, such as a ring, lacks arrows for some messages of its run. */

import { nowAt } from './figure.ts'
import { messagesInFigure } from './figure-entities.ts'
import type { LessonModel } from './model.ts'

/** The sentence is about the picture at `endNs`, so that it stays the same during playback. */
export function ownOmissions(model: LessonModel, names: readonly string[], endNs: number): string {
  const prefix = model.trace.prefix({ time: endNs, ordinal: -1 })
  const figures = names.flatMap((name) => model.figures.get(name)?.(nowAt(prefix, endNs)) ?? [])
  if (!model.setup.protocol || figures.length === 0) return ''
  const drawn = new Set(figures.flatMap((figure) => [...messagesInFigure(model, figure)]))
  const messages = model.unfolded.all.filter(({ type, at }) => type === 'message' && at < prefix)
  const last = messages.findLastIndex(({ at }) => !drawn.has(at))
  if (last < 0) return ''
  const isEarlier = last < messages.findIndex(({ at }) => drawn.has(at))
  return `The final picture omits ${isEarlier ? 'earlier' : 'some'} messages.`
}
