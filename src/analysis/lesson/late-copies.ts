/** A label says that a fault keeps a message back, if that parts an arrow from its multicast or lasts beyond the final picture. */
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { FigurePlan, LateCopy } from './figure-plan.ts'
import { labelForms } from './message-fields.ts'
import type { Item } from './model.ts'

/** A multicast has one label near its sender, so an arrow that parts from the others needs its own. */
function withOwnLabel(item: Item, { host, word }: LateCopy): Item {
  const label = `${word}: ${labelForms(item).at(-1)}`
  const arrivals = item.arrivals.map((each) => (each.to.host === host ? { ...each, label } : each))
  return { ...item, arrivals }
}

export function withLateLabels(trace: Trace, { late, endNs }: FigurePlan, item: Item): Item {
  const { arrivals, underWayTo = [] } = item
  const isMulticast = arrivals.length + underWayTo.length > 1
  const withFault = (labelled: Item, fault: LateCopy): Item => {
    const { host, word } = fault
    if (isMulticast && arrivals.some(({ to }) => to.host === host))
      return withOwnLabel(labelled, fault)
    const hasArrived = arrivals.every(({ at }) => at !== NONE && trace.time(at) <= endNs)
    if (hasArrived && underWayTo.length === 0) return labelled
    const receiver = isMulticast && underWayTo.find((node) => node.host === host)
    const note = ` (${word}${receiver ? ` for ${receiver.name}` : ''})`
    return { ...labelled, label: labelled.label + note, note: (labelled.note ?? '') + note }
  }
  return late.filter(({ at }) => at === item.at).reduce(withFault, item)
}
