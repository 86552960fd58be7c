/** A multicast has one label near its sender. An arrow that a fault parts from the others needs its own. */
import type { FigurePlan } from './figure-plan.ts'
import { labelForms } from './message-fields.ts'
import type { Item } from './model.ts'

export function withLateLabels({ late }: FigurePlan, item: Item): Item {
  const own = late.filter(({ at }) => at === item.at)
  if (own.length === 0 || item.arrivals.length < 2) return item
  const arrivals = item.arrivals.map((arrival) => {
    const word = own.find(({ host }) => host === arrival.to.host)?.word
    return word ? { ...arrival, label: `${word}: ${labelForms(item).at(-1)}` } : arrival
  })
  return { ...item, arrivals }
}
