/** A protocol's values, messages and events, as its records spell them. */
import type { Value } from '../python/values.ts'
import { safeRepr } from './drawing.ts'
import type { Display, NodeId } from './model.ts'
import type { Delivery, Message } from './network.ts'

export const textOf = (value: Value): string =>
  typeof value === 'string' ? value : safeRepr(value)

export const fieldsOf = ({ fields }: Message): string =>
  (fields?.names ?? [])
    .map((name, i) => `${name}=${safeRepr(fields?.values[i] ?? null)}`)
    .join(', ')

export function eventWords(
  { name }: NodeId,
  handler: string,
  delivery: Delivery | null,
  { messages }: Display,
): string {
  const message = delivery?.message
  if (message) {
    // A display may draw the message under another name.
    const what = messages.get(message.name)?.label ? 'a message' : message.name.toUpperCase()
    return `${name} receives ${what} from ${message.sender.name}`
  }
  if (handler === 'start') return `${name} starts`
  return `the “${handler.replace(/^on_/, '').replaceAll('_', ' ')}” timer of ${name} fires`
}
