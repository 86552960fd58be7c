/** Puts events into sentences, in the words of the picture. */
import { listed } from '../analysis/describe-intervention.ts'
import type { Item, LessonModel, LessonNode } from '../analysis/lesson/model.ts'
import { entityTitle } from '../analysis/names.ts'
import { EntityType } from '../trace/entities.ts'
import { NONE } from '../trace/record.ts'
import { inOrder, isRoutine, nameOf, type PictureEvent, reasonOf } from './events.ts'

/** What one machine does, and what several do. */
export type Predicate = readonly [singular: string, plural: string]

export interface Words {
  readonly title: string
  readonly text: string
}

export const paragraphs = (...all: readonly (string | undefined)[]): string =>
  [...new Set(all.filter(Boolean))].join('\n\n')

export const asTitle = (sentence: string): string =>
  sentence.replaceAll('**', '').replace(/\.$/, '')

const MOST_NAMES = 5
const LONGEST_LABEL = 32

/** Labels are free text. One that begins with one of these verbs can be the predicate of a sentence. */
const VERBS: ReadonlySet<string> = new Set(
  `abort accept activate append apply audit clear commit create decide defer delete deliver deny discard drop execute exit
  free grant hold ignore install load log marshal merge pay presume read redo freeze resume restore recover undo vote reject
  release send set stop store unmarshal write`.split(/\s+/),
)
const STATES =
  /^(\w+(ed|ing)|frozen|read-only|in|leader|follower|candidate|primary|backup|idle|ready|active|inside|done|complete|empty)\b/

export function namesOf(nodes: readonly (LessonNode | undefined)[]): string {
  const names = [...new Set(nodes.flatMap((node) => node?.name ?? []))]
  names.sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
  if (names.length <= MOST_NAMES) return listed(names)
  const [, stem, first] = /^(\D+)(\d+)$/.exec(names[0] ?? '') ?? []
  const isRange = names.every((name, i) => name === `${stem}${Number(first) + i}`)
  return isRange ? `${names[0]}–${names.at(-1)}` : `${names.length} machines`
}

const bold = (text: string): string =>
  `**${text.length > LONGEST_LABEL ? `${text.slice(0, LONGEST_LABEL - 1)}…` : text}**`

/** A label that is no part of the sentence's grammar. */
const quoted = (label: string): string => `“${bold(label)}”`

/** Without the brackets and signs that held its numbers. */
export const plainName = (label: string): string =>
  nameOf(label).replace(/ ?[[(][\s,#]*[\])]|(?<=\w) \w+ =.*|[\s#:,=]+$/g, '') || label

/** Messages that differ in their fields share only their name. */
export function messageName(...items: readonly (Pick<Item, 'label'> | undefined)[]): string {
  const [label = '', ...others] = new Set(items.map((item) => item?.label ?? ''))
  return bold(others.length > 0 || label.length > LONGEST_LABEL ? plainName(label) : label)
}

function conjugated(verb: string, rest = ''): Predicate {
  const singular = /(s|sh|ch|o|x)$/.test(verb)
    ? `${verb}es`
    : `${verb.replace(/(?<![aeo])y$/, 'ie')}s`
  return [`${singular} ${rest}`.trim(), `${verb} ${rest}`.trim()]
}

/** The verb of a mark such as `redo debit`. */
export function verbOf({ type, label }: PictureEvent): string | undefined {
  const [, word = ''] = /^([a-z]+) \S/.exec(label) ?? []
  return type === 'mark' && VERBS.has(word) ? word : undefined
}

function ofSeries(events: readonly PictureEvent[]): Predicate | undefined {
  const verb = events.length > 1 && verbOf(events[0] as PictureEvent)
  if (!verb) return undefined
  const objects = events.toSorted(inOrder).map(({ label }) => bold(label.slice(verb.length + 1)))
  const [first = '', ...rest] = new Set(objects)
  return conjugated(
    verb,
    rest.length < MOST_NAMES ? listed([first, ...rest]) : `${first} and ${rest.length} more`,
  )
}

function ofLabel({ type, label, tone, isResumed }: PictureEvent): Predicate {
  if (isResumed) return [`shows ${quoted(label)} again`, `show ${quoted(label)} again`]
  const [, word = '', rest = ''] = /^([a-z]+)(?: (.+))?$/.exec(label) ?? []
  const object = rest && bold(rest)
  if (word === 'has' || (word === 'no' && !rest.startsWith('such '))) {
    const what = word === 'no' ? bold(label) : object
    return [`has ${what}`, `have ${what}`]
  }
  // A status of one word may be a plural, such as the contents of a cart.
  const isVerb = type !== 'status' || rest !== '' || VERBS.has(word.slice(0, -1))
  if (isVerb && /[^su]s$/.test(word))
    return conjugated(word.replace(/(?<=ss|sh|ch|x)es$|s$/, ''), object)
  if (label === 'committed' || label === 'aborted')
    return conjugated(label.replace(/(?<=t)t?ed$/, ''))
  if (label === 'duplicate') return conjugated('recognize', `a ${bold(label)}`)
  if (label === 'failed') return ['fails', 'fail']
  if (word === 'wrote') return [`has written ${object}`, `have written ${object}`]
  if (type === 'mark')
    return VERBS.has(word) && !(tone === 'loss' && /^(fail|unknown|refused)/.test(rest))
      ? conjugated(word, object)
      : conjugated('report', quoted(label))
  if (/^(voted|decided|started|exited|returned|replied|finished)\b/.test(label))
    return [`has ${bold(label)}`, `have ${bold(label)}`]
  return STATES.test(label)
    ? [`is now ${bold(label)}`, `are now ${bold(label)}`]
    : [`now shows ${quoted(label)}`, `now show ${quoted(label)}`]
}

/** The bars and marks of a typed command are about its program, and not about the machine. */
function ofCommand({ type, label, tone }: PictureEvent): Predicate | undefined {
  if (type === 'span' && tone === 'muted') return conjugated('run', bold(label))
  if (label === 'killed') return ['kills its program', 'kill their programs']
  const [, reason] = /^fails: (.+)/.exec(label) ?? []
  return reason ? conjugated('report', `a failure: ${bold(reason)}`) : undefined
}

function receiversOf(items: readonly (Item | undefined)[], { lanes }: LessonModel): string {
  const receivers = new Set(items.flatMap((item) => item?.arrivals.map(({ to }) => to) ?? []))
  const isAll = receivers.size > 2 && receivers.size === lanes.length - 1
  return isAll ? 'all the others' : namesOf([...receivers])
}

/** `YES from P1 and P2, and NO from P3`. */
function sendersOf(events: readonly PictureEvent[]): string {
  const isFew = new Set(events.map(({ label }) => label)).size <= 2
  const keyOf = ({ label }: PictureEvent): string =>
    (isFew && label.length <= LONGEST_LABEL / 2) || nameOf(label).length < 2 ? label : nameOf(label)
  const parts = [...new Set(events.map(keyOf))].map((key) => {
    const items = events.filter((event) => keyOf(event) === key).map(({ item }) => item)
    return `${messageName(...items)} from ${namesOf(items.map((item) => item?.node))}`
  })
  return parts.join(', and ')
}

/** `events` are of one type, and happen on one machine. */
export function predicateOf(events: readonly PictureEvent[], model: LessonModel): Predicate {
  const event = events.at(-1) as PictureEvent
  const items = events.map(({ item }) => item)
  switch (event.type) {
    case 'send': {
      const to = receiversOf(items, model)
      const verb = event.item?.dashed ? 'resend' : 'send'
      return conjugated(verb, `${messageName(...items)}${to && ` to ${to}`}`)
    }
    case 'arrival':
      return conjugated('receive', sendersOf(events))
    case 'timeout':
      return isRoutine(event)
        ? [`runs its ${bold(event.label)} timer`, `run their ${bold(event.label)} timers`]
        : conjugated('time', 'out')
    case 'write': {
      const plural = event.label.replace(/ies\b/, 'y').replace(/(?<=^\w+|and \w+)s\b/g, '')
      return [event.label, plural.replaceAll(' its ', ' their ')]
    }
    case 'row': {
      const rest = `${event.value ? bold(event.value) : 'nothing'} under “${event.label}”`
      return [`now has ${rest}`, `now have ${rest}`]
    }
    default:
      return (model.topics.has(event.at) && ofCommand(event)) || ofSeries(events) || ofLabel(event)
  }
}

export const missedPredicate = ({ item }: PictureEvent): Predicate =>
  conjugated(
    'get',
    `no ${bold(plainName(item?.label ?? '').replace(/ ?[:=#].*/, ''))} from ${item?.node.name}`,
  )

export function lossSentence(losses: readonly PictureEvent[]): string {
  const [first] = losses
  const message = sendersOf(losses)
  const receivers = namesOf(losses.map(({ node }) => node))
  const reason = first ? reasonOf(first) : ''
  if (reason === 'overrun') return `${receivers} has no free buffer for ${message}.`
  return ['ignored', 'refused', 'discarded'].includes(reason)
    ? `${message} is discarded by ${receivers}.`
    : `${message} does not reach ${receivers}.`
}

/** Replaces internal paths such as `A.client/send1` with what the picture calls them. */
export function inPictureWords(
  { trace, unfolded, cards, lanes }: LessonModel,
  text: string,
): string {
  return text.replace(/\b[A-Za-z]\w*(?:[./][\w#-]*\w)+/g, (path) => {
    const entity = trace.find(path)
    if (entity === NONE) return path
    const type = trace.typeOf(entity)
    const item =
      (type === EntityType.exchange || type === EntityType.frame) &&
      unfolded.all.find(
        (each) =>
          each.type === 'message' &&
          each.entity !== NONE &&
          trace.within(each.entity, type) === entity,
      )
    if (item) return item.label
    const nodes = [...lanes, ...cards]
    const node =
      nodes.find(({ id }) => id === path) ??
      (type === EntityType.process || type === EntityType.branch
        ? nodes.find(({ id }) => id === trace.nameOf(trace.within(entity, EntityType.host)))
        : undefined)
    return node?.name ?? entityTitle(trace, entity)
  })
}
