/** The lanes and items that a scenario's plan keeps. Its figure draws these, whichever way time runs. */

import { fateOf } from '../../../../analysis/lesson/cable.ts'
import { withDiscards } from '../../../../analysis/lesson/discards.ts'
import { failedOperations } from '../../../../analysis/lesson/failed-operations.ts'
import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import { forcedTimeouts } from '../../../../analysis/lesson/forced-timeouts.ts'
import { withLateLabels } from '../../../../analysis/lesson/late-copies.ts'
import type { Item, LessonModel } from '../../../../analysis/lesson/model.ts'
import { withNamedReceiver } from '../../../../analysis/lesson/named-receivers.ts'
import { undrawnPauses } from '../../../../analysis/lesson/pauses.ts'
import { indexesOf } from '../../../../analysis/lesson/records.ts'
import { foldRepeats } from '../../../../analysis/lesson/repeats.ts'
import { byRecord, Intervals } from '../../../../analysis/lesson/sorted.ts'
import { among } from '../../../../analysis/lesson/subject.ts'
import { isUsed } from '../../../../analysis/sandbox/drawn-model.ts'
import { cached } from '../../../../base/cached.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'

/** Without a `setup` line, each lane begins with its latest mark, such as `leader, term 1`. */
function itemsInView({ unfolded, trace, setup }: LessonModel, plan: FigurePlan): Item[] {
  const first = trace.firstAt(plan.fromNs)
  const earlier = unfolded.all.filter(({ at, type }) => at < first && type === 'mark')
  const states = setup.protocol && !plan.hasSetup ? earlier : []
  const latest = new Set(new Map(states.map((item) => [item.node, item])).values())
  return unfolded.all.filter(
    (item) =>
      plan.draws(item) &&
      (item.at >= first || latest.has(item) || (item.type === 'span' && item.end > first)),
  )
}

export const plannedModel = cached((plan: FigurePlan) =>
  cached((model: LessonModel): LessonModel => {
    const marks = plan.marks.flatMap(({ at, host, label }): Item[] => {
      const node = model.lanes.find((lane) => lane.host === host && !lane.isTrack)
      return node && label
        ? [{ type: 'mark', at, end: at, node, label, tone: 'loss', entity: host, arrivals: [] }]
        : []
    })
    const isInView = ({ at }: Item): boolean => model.trace.time(at) >= plan.fromNs
    const all = [
      // A timeout shares its record with the bar that it causes, and must stand before that.
      ...forcedTimeouts(model).filter(isInView),
      ...itemsInView(model, plan)
        .map((item) => withNamedReceiver(model, plan, withDiscards(model.trace, item)))
        .map((item) => withLateLabels(model.trace, plan, item)),
      ...undrawnPauses(model).filter(({ end }) => end > model.trace.firstAt(plan.fromNs)),
      ...failedOperations(model).filter(isInView),
      ...marks,
    ].sort(byRecord)
    const unfolded = new Intervals(among(all, ({ host }) => !plan.omittedHosts.includes(host)))
    const kept = { ...model, unfolded, items: unfolded, hidden: { lanes: [], items: false } }
    const lanes = model.lanes.filter(
      (lane) =>
        !plan.omittedHosts.includes(lane.host) &&
        (model.cards.includes(lane) || isUsed(kept, lane, NONE)),
    )
    return { ...kept, lanes }
  }),
)

/** No fold crosses the start of a phase, an action of the author's, or a message that a fault strikes. */
export function withFolds(
  { trace, phases }: LessonModel,
  { struck }: FigurePlan,
  items: readonly Item[],
): Item[] {
  const records = [...indexesOf(trace, 'intervention'), ...struck.flatMap((at) => [at, at + 1])]
  const barriers = [...phases, ...records.map((at) => ({ at }))].sort(byRecord)
  return foldRepeats(items, { barriers, spans: true, fewest: 3 })
}

/** Items with a match share no label with their neighbours, so each message that a fault strikes has one. */
export const struckMatches =
  ({ struck }: FigurePlan) =>
  ({ at, type }: Item): string[] =>
    type === 'message' && struck.includes(at) ? [`${at}`] : []

/** Explains the signs that have no word beside them, if there are any before `end`. */
export function keyOfSigns(model: LessonModel, end: RecordIndex): string {
  const has = (test: (item: Item, arrival: Item['arrivals'][number]) => boolean): boolean =>
    model.unfolded.all.some((item) =>
      item.arrivals.some((each) => each.at < end && test(item, each)),
    )
  const isCutOff = has((item, each) => fateOf(model, item, each) === 'cut off')
  const waits = has((_, { taken }) => taken !== undefined)
  return [
    isCutOff ? ' Two bars end a message that is cut off.' : '',
    waits ? ' From a small circle on, a message waits for its receiver.' : '',
  ].join('')
}
