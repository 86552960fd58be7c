/** Cards take the place of a session's stage in a narrow picture, and their labels must last as long. */
import type { Item } from '../../../../analysis/lesson/model.ts'
import { choosesLabels, labelledRounds } from '../../../../analysis/sandbox/labelled-rounds.ts'
import type { Moment } from '../moment.ts'

const MOST_UNDER_WAY = 32

/** The messages under way for which playback slows down. Undefined if every message can be drawn. */
export function readableMessages({ model, prefix, playback, show }: Moment): Item[] | undefined {
  if (!playback || playback === 'paused' || !choosesLabels(model)) return undefined
  if (playback === 'hurried') return []
  const labelled = labelledRounds(model, show)
    .overlapping(prefix, prefix, MOST_UNDER_WAY)
    .flatMap(({ messages }) => messages.map(({ at }) => at))
  return model.traffic
    .overlapping(prefix, prefix, MOST_UNDER_WAY)
    .filter(({ at }) => labelled.includes(at))
}
