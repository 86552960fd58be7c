/** Generated sentences name packets ("REPLY 2 to C’s coordinator"); the diagram names messages ("YES"). */
import { EntityType } from '../../simulation/trace/entities.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import { drawnNetworkName, exchangeName, frameName, networkName } from '../wording/names.ts'
import { replaceTransactionIds } from '../wording/transaction-names.ts'
import type { Item, LessonModel } from './model.ts'

export function messageName({ label, node, arrivals }: Item): string {
  const [to, ...others] = new Set(arrivals.map((arrival) => arrival.to.name))
  return `${label} from ${node.name}${to && others.length === 0 ? ` to ${to}` : ''}`
}

/** Rewrites a text about `entity` so that it names the message as the diagram does. */
export function withDiagramNames(
  model: LessonModel | null,
  entity: EntityId,
  text: string,
): string {
  if (!model || entity === NONE) return text
  const { trace } = model
  if (trace.typeOf(entity) === EntityType.cable)
    return text.replace(networkName(trace, entity), drawnNetworkName(trace, model.setup, entity))
  const isFrame = trace.within(entity, EntityType.frame) !== NONE
  const type = isFrame ? EntityType.frame : EntityType.exchange
  const subject = trace.within(entity, type)
  if (subject === NONE) return replaceTransactionIds(trace, text)
  for (const item of model.items.all) {
    if (item.type !== 'message') continue
    const message = (item.repeats ?? [item]).find(
      (each) => trace.within(each.entity, type) === subject,
    )
    if (!message) continue
    const name = (isFrame ? frameName : exchangeName)(trace, subject)
    const receiver = text.split(`${name} at `)[1]?.match(/^[\w-]+/)?.[0]
    const own = `${message.label} from ${message.node.name} to ${receiver}`
    return receiver
      ? text.replace(`${name} at ${receiver}`, () => own)
      : text.replace(name, () => messageName(message))
  }
  return text
}
