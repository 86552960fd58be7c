/** A bar for each pause of a kernel's processor that the system does not draw itself. Without one, a late event has no visible cause. */

import type { Item, LessonModel } from './model.ts'
import { recordsOf } from './records.ts'

export function undrawnPauses({ trace, cards, unfolded }: LessonModel): Item[] {
  if (!recordsOf(trace, ['intervention']).some(({ action }) => action === 'pause')) return []
  return recordsOf(trace, ['burstOpen']).flatMap(({ index: at, stage, host }): Item[] => {
    const node = stage === 'paused' && cards.find((card) => card.host === trace.find(host))
    if (!node || unfolded.all.some((item) => item.at === at)) return []
    const [end, entity] = [trace.closeOf(at), node.host]
    return [{ type: 'span', at, end, node, label: 'paused', tone: 'timer', entity, arrivals: [] }]
  })
}
