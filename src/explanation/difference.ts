/** Compares the events of a run with those of its baseline. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { pushTo } from '../analysis/lesson/sorted.ts'
import { type PictureEvent, pictureEventsOf, timeOf } from './events.ts'

/** A `moved` event happens in the baseline too, but at another time. */
export type Novelty = 'same' | 'moved' | 'new'

export interface Difference {
  noveltyOf(event: PictureEvent): Novelty
  /** When the baseline has an event that is not new. */
  usualTimeOf(event: PictureEvent): number | undefined
  /** The baseline's events that never come, in order, with their times. */
  readonly missing: readonly (PictureEvent & { readonly time: number })[]
}

const identityOf = ({ type, node, label, item }: PictureEvent): string =>
  `${type} ${node?.id} ${label} ${item?.node.id} ${item?.dashed === true}`

function grouped(
  events: readonly PictureEvent[],
  keyOf: (event: PictureEvent) => string,
): Map<string, PictureEvent[]> {
  const groups = new Map<string, PictureEvent[]>()
  for (const event of events.toReversed()) pushTo(groups, keyOf(event), event)
  return groups
}

/** Without a baseline, every event is new. */
export function differenceOf(model: LessonModel, baseline: LessonModel | undefined): Difference {
  const novelties = new Map<PictureEvent, Novelty>()
  const usualTimes = new Map<PictureEvent, number | undefined>()
  let [own, others] = [pictureEventsOf(model), baseline ? pictureEventsOf(baseline) : []]
  // Equal times are paired first, so that one extra event does not displace all later ones.
  for (const novelty of ['same', 'moved'] as const) {
    const keyIn = (run: LessonModel | undefined) => (event: PictureEvent) =>
      `${identityOf(event)} ${novelty === 'same' && run && timeOf(run, event)}`
    const waiting = grouped(others, keyIn(baseline))
    const paired = new Set<PictureEvent>()
    for (const event of own) {
      const other = waiting.get(keyIn(model)(event))?.pop()
      if (!other) continue
      paired.add(other)
      novelties.set(event, novelty)
      usualTimes.set(event, baseline && timeOf(baseline, other))
    }
    own = own.filter((event) => !novelties.has(event))
    others = others.filter((event) => !paired.has(event))
  }
  return {
    noveltyOf: (event) => novelties.get(event) ?? 'new',
    usualTimeOf: (event) => usualTimes.get(event),
    missing: others.map((event) => ({ ...event, time: baseline ? timeOf(baseline, event) : 0 })),
  }
}
