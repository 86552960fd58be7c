/** Marks where a protocol's operation fails, such as a write whose entry is deleted. No message tells of that. */

import { NONE } from '../../simulation/trace/record.ts'
import type { Item, LessonModel } from './model.ts'

export function failedOperations({ trace, cards, setup, unfolded, work }: LessonModel): Item[] {
  if (!setup.protocol) return []
  return work().operations.flatMap((operation): Item | Item[] => {
    const { state, isWrong, isShared, end: at, host: entity, words, result } = operation
    const node = cards.find(({ host }) => host === entity)
    // A wrong result has the mark of its harm, and a crash or the code may have marked the failure.
    if (state !== 'failed' || isWrong || isShared || at === NONE || !node) return []
    const isMarked = unfolded.all.some(
      (item) =>
        item.type !== 'message' &&
        (item.tone === 'loss' || item.power) &&
        item.node.host === entity &&
        trace.time(item.at) === trace.time(at),
    )
    const label = `${operation.label}: ${words || result || 'fails'}`
    return isMarked
      ? []
      : { type: 'mark', at, end: at, node, label, tone: 'loss', entity, arrivals: [] }
  })
}
