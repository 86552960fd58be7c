/** The kinds of chart that a model makes. The stage, the Diagram and the Timeline each lay them out differently. */
import type { LessonModel } from './model.ts'

/**
 * - `lesson`: a protocol's run, in which each arrow is one message.
 * - `session`: the whole system's commands, in which each arrow is one message, as it is inside a transaction.
 * - `summary`: the whole system's commands, in which an arrow may stand for a round of messages.
 */
export type ChartKind = 'lesson' | 'session' | 'summary'

export const chartKindOf = (model: Pick<LessonModel, 'overview' | 'sections'>): ChartKind =>
  model.overview ? 'summary' : model.sections.length > 0 ? 'session' : 'lesson'
