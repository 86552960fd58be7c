/** Puts events into sentences, in the words of the picture. */

import { withoutNote } from '../analysis/lesson/message-fields.ts'
import type { Item, LessonNode } from '../analysis/lesson/model.ts'
import { joinWithAnd } from '../analysis/wording/describe-intervention.ts'
import { literal, withoutMarks } from '../analysis/wording/marks.ts'
import { isLostAtSender, type PictureEvent, reasonOf } from './events.ts'

export interface Words {
  readonly title: string
  readonly text: string
}

export const paragraphs = (...all: readonly (string | undefined)[]): string =>
  [...new Set(all.filter(Boolean))].join('\n\n')

export const asTitle = (sentence: string): string => withoutMarks(sentence).replace(/\.$/, '')

const MOST_NAMES = 5
const LONGEST_LABEL = 32

export function namesOf(nodes: readonly (LessonNode | undefined)[]): string {
  const names = [...new Set(nodes.flatMap((node) => node?.name ?? []))]
  names.sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
  if (names.length <= MOST_NAMES) return joinWithAnd(names)
  const [, stem, first] = /^(\D+)(\d+)$/.exec(names[0] ?? '') ?? []
  const isRange = names.every((name, i) => name === `${stem}${Number(first) + i}`)
  return isRange ? `${names[0]}–${names.at(-1)}` : `${names.length} machines`
}

const bold = (text: string): string =>
  `**${literal(text.length > LONGEST_LABEL ? `${text.slice(0, LONGEST_LABEL - 1)}…` : text)}**`

/** A message's label in bold. A long one such as `APPEND(term=2, …)` is shortened to its name. */
export function messageName(named: Pick<Item, 'label'> | PictureEvent): string {
  const message = ('item' in named && named.item) || named
  return bold(named.label.length > LONGEST_LABEL ? withoutNote(message) : named.label)
}

/** A message at the start of a sentence. A small initial would look like an ordinary word. */
export const messageSubject = (item: Item | PictureEvent): string =>
  `${/^\p{Ll}/u.test(item.label) ? 'The message ' : ''}${messageName(item)}`

/** The sentence for one message, whose `losses` are those at each receiver that it misses. */
export function lossSentence(losses: readonly PictureEvent[]): string {
  const [first] = losses as [PictureEvent]
  const from = `from ${first.item?.node.name}`
  // A lost retransmission is named as one, because the first copy may have arrived.
  const message = `${first.item?.dashed ? `The resent ${messageName(first)}` : messageSubject(first)} ${from}`
  const receivers = namesOf(losses.map(({ node }) => node))
  if (isLostAtSender(first)) return `${message} to ${receivers} is lost in its sender’s crash.`
  const reason = reasonOf(first)
  if (reason === 'overrun')
    return `${receivers} has no free buffer for ${messageName(first)} ${from}.`
  return ['ignored', 'refused', 'discarded'].includes(reason)
    ? `${message} is discarded by ${receivers}.`
    : `${message} does not reach ${receivers}.`
}

/** A sentence for an event without a stated reason. It only quotes the label, whose meaning is unknown here. */
export function eventSentence(event: PictureEvent): string {
  const { type, node, label, item } = event
  if (type === 'loss') return lossSentence([event])
  if (type === 'arrival')
    return `${node?.name} receives ${messageName(event)} from ${item?.node.name}.`
  if (type === 'timeout')
    return item || !label
      ? `A timer of ${node?.name} ends.`
      : `The timer ${bold(label)} of ${node?.name} ends.`
  if (type !== 'send') return `${node?.name} shows “${bold(label)}”.`
  const to = namesOf(item?.arrivals.map((each) => each.to) ?? [])
  return `${node?.name} sends ${messageName(event)}${to && ` to ${to}`}.`
}
