/** Marks a heal that no drawn event follows. Unmarked, its partition would seem to last to the end of the figure. */
import { NONE } from '../../simulation/trace/record.ts'
import { isCutOff } from './cable.ts'
import type { Item, LessonModel } from './model.ts'

export function finalHeals(model: LessonModel, drawn: readonly Item[], endNs: number): Item[] {
  const { trace, cards, partitions } = model
  const until = trace.firstAt(endNs + 1)
  const last = drawn.findLast(({ at }) => at < until)?.at ?? -1
  const heals = new Set(partitions.map(({ end }) => end).filter((end) => end !== NONE))
  const label = 'reconnected'
  return [...heals]
    .filter((at) => last < at && at < until)
    .flatMap((at) => {
      // To heal one machine, a scenario heals all and isolates the others again at the same instant.
      const after = trace.firstAt(trace.time(at) + 1)
      return cards
        .filter(({ host }) => isCutOff(model, host, at) && !isCutOff(model, host, after))
        .map((node): Item => {
          const entity = node.host
          return { type: 'mark', at, end: at, node, label, tone: 'muted', entity, arrivals: [] }
        })
    })
}
