/** The diagram's labels for the sentences of the inspector and the list of events. */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import { setMessageLabels } from '../wording/message-labels.ts'
import type { LessonModel } from './model.ts'
import { PacketFields } from './packet-fields.ts'

/** For a frame the diagram's label, and for an exchange that of its request, or else its code. */
export function messageLabelsOf(model: LessonModel): (entity: EntityId) => string | undefined {
  const { trace, unfolded, traffic } = model
  const labels = new Map<EntityId, string>()
  const messages = [...traffic.all, ...unfolded.all]
  for (const { type, entity, label, tone } of messages) {
    if (type !== 'message' || entity === NONE) continue
    if (trace.typeOf(entity) === EntityType.frame) labels.set(entity, label)
    const exchange = trace.within(entity, EntityType.exchange)
    if (exchange !== NONE && tone !== 'reply' && !labels.has(exchange)) labels.set(exchange, label)
  }
  const codeOf = (exchange: EntityId): string | undefined => {
    if (!trace.localName(exchange).startsWith('send')) return undefined
    const open = trace.recordsOf(exchange).find((record) => trace.kind(record) === Kind.sendOpen)
    if (open === undefined) return undefined
    const { code } = new PacketFields(model, trace.field(open, 'sendOpen', 'contents'))
    return code === '' || code === 'message' ? undefined : code.toUpperCase()
  }
  return (entity) => labels.get(entity) ?? codeOf(entity)
}

const labelsOf = cached(messageLabelsOf)

/** Whatever `write` puts into words names messages as the diagram does. */
export function withMessageLabels<T>(model: LessonModel | null, write: () => T): T {
  if (!model) return write()
  setMessageLabels(model.trace, labelsOf(model))
  try {
    return write()
  } finally {
    setMessageLabels(model.trace, undefined)
  }
}
