/** An arrow that stops on its way would seem to be for the lane that it approaches, so its label names its receiver. */
import { NONE } from '../../simulation/trace/record.ts'
import { isCutShort, partitionsAt, sideOf } from './cable.ts'
import type { FigurePlan } from './figure-plan.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'

/** The machines for which the arrow could be taken. There are none if it ends at its receiver. */
function possibleReceivers(
  model: LessonModel,
  { endNs, late, omittedHosts }: FigurePlan,
  item: Item,
  { to, at, lost, isLostAtSender }: Item['arrivals'][number],
): LessonNode[] {
  const { trace, cards, setup } = model
  const others = cards.filter(({ host }) => host !== item.node.host && !omittedHosts.includes(host))
  const isUnderWay = at === NONE || trace.time(at) > endNs
  if (!isUnderWay && !lost) return []
  const isKeptBack = late.some((each) => each.at === item.at)
  if (isUnderWay ? !isKeptBack : isLostAtSender || isCutShort(trace, item)) return others
  const partitions = setup.networks ? [] : partitionsAt(model, isUnderWay ? item.at : at)
  const isBeyond = (node: LessonNode): boolean =>
    sideOf(partitions, node) !== sideOf(partitions, item.node)
  return isBeyond(to) ? others.filter(isBeyond) : []
}

export function withNamedReceiver(model: LessonModel, plan: FigurePlan, item: Item): Item {
  const { arrivals, via = [], underWayTo = [], label, note = '' } = item
  const [arrival] = arrivals
  if (!arrival || arrivals.length + via.length + underWayTo.length > 1) return item
  if (possibleReceivers(model, plan, item, arrival).length < 2) return item
  const added = ` (to ${arrival.to.name})`
  return { ...item, label: label + added, note: note + added }
}
