/** Makes a bar, or one of its stretches, something that the user can select. */
import type { Look, Span } from '../../../analysis/timeline/track.ts'
import { length, moment } from '../../../analysis/wording/numbers.ts'
import type { Box, Sketch } from '../../drawing/picture/sketch.ts'
import type { Now } from './layers.ts'
import type { Plot } from './plot.ts'

export interface PlacedBar extends Span, Look {
  readonly box: Box
  readonly owner: string
  /** The first record of the whole span. */
  readonly first: number
}

/** The bars of transactions and of jobs open the levels of their topics. */
export function levelOfBar(
  { moment: { model } }: Plot,
  { opens, stages, declared, first }: PlacedBar,
): string | undefined {
  return (
    opens ?? ((stages ?? declared) && model.levels?.ofTopic(model.topics.get(first)?.at(-1) ?? ''))
  )
}

export function addTarget(plot: Plot, sketch: Sketch, bar: PlacedBar, { prefix }: Now): void {
  const { trace } = plot.moment.model
  const { at, end, box, owner, label, entity = trace.entity(at) } = bar
  const duration = end < prefix ? trace.time(end) - trace.time(at) : 0
  const times = `at ${moment(trace.time(at))}${duration > 0 ? `, for ${length(duration)}` : ''}`
  const isNamed = bar.declared && owner.endsWith(bar.declared.name)
  sketch.targets.push({
    type: 'event',
    entity: trace.nameOf(entity),
    record: at,
    label,
    description: `${isNamed ? '' : `${owner}: `}${label}, ${times}.`,
    box,
    level: levelOfBar(plot, bar),
    bar: {
      owner,
      end,
      first: (bar.stages ?? bar.declared) && bar.first,
      name: bar.declared?.name,
      beginsEarlier: trace.time(at) < plot.range.from,
    },
  })
}
