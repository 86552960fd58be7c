/** Finds a message or an event by the words with which the picture names it. */
import { laneEventsOf } from '../../analysis/lesson/lane-events.ts'
import { labelForms } from '../../analysis/lesson/message-fields.ts'
import type { Item, LessonModel, LessonNode } from '../../analysis/lesson/model.ts'
import { withValue } from '../../analysis/lesson/session-values.ts'
import { eventSentences } from '../../analysis/sandbox/named-events.ts'
import { shortTime } from '../../analysis/wording/numbers.ts'
import { groupBy } from '../../base/group-by.ts'
import { nearest } from '../../base/nearest.ts'
import { count, joinWithAnd } from '../../base/words.ts'
import type { Phrase } from '../../scenario/text/parsed-text.ts'
import { todaysLabels } from '../../scenario/upgrade/former-labels.ts'
import { spelledAs } from '../../sharing/links/assignments.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { isSince, type MessageTarget, type Since, targetOf } from './results/instants.ts'
import { wordsOf } from './results/phrase-words.ts'
import { machineNamed, type System } from './system.ts'

/** A lane of the picture. */
export interface Party {
  readonly shown: string
  /** Its machine's name in links. */
  readonly machine: string
}

export interface Named {
  /** A message's label, or an event's sentence. */
  readonly words: string
  /** The label with the value that a scenario's chart shows, and its short forms. */
  readonly valued?: readonly string[]
  readonly ns: number
  /** When it is complete. A crash before then would cut a frame or a write short. */
  readonly doneNs: number
  readonly from?: Party | undefined
  readonly to: readonly Party[]
}

export interface NamedMessage extends Named, MessageTarget {}

const partyOf = ({ trace }: LessonModel, { name, host }: LessonNode): Party => ({
  shown: name,
  machine: host === NONE ? name : trace.nameOf(host),
})

function partiesOf(model: LessonModel, item: Item): Pick<Named, 'from' | 'to'> {
  const receivers = [...item.arrivals.map(({ to }) => to), ...(item.underWayTo ?? [])]
  return {
    from: partyOf(model, item.node),
    to: [...new Set(receivers)].map((node) => partyOf(model, node)),
  }
}

const messagesIn = ({ unfolded }: LessonModel): Item[] =>
  unfolded.all.filter(({ type, entity }) => type === 'message' && entity !== NONE)

/** In the order in which they are sent. */
export function messagesSince(model: LessonModel, ns: number): NamedMessage[] {
  const { trace } = model
  const sendings = new Map(
    laneEventsOf(model).flatMap(({ event, at, done }) => (event === 'sends' ? [[at, done]] : [])),
  )
  return messagesIn(model)
    .filter(({ at }) => trace.time(at) >= ns)
    .map((item) => ({
      words: item.label,
      ...(model.values && { valued: labelForms(withValue(model, item)) }),
      ns: trace.time(item.at),
      doneNs: sendings.get(item.at) ?? trace.time(item.at),
      ...partiesOf(model, item),
      ...targetOf(model, item),
    }))
}

export function eventsSince(model: LessonModel, since: Since): Named[] {
  const ends = messagesIn(model).flatMap((item) =>
    [item, ...item.arrivals].map(({ at }) => ({ at, item })),
  )
  const messagesAt = groupBy(ends, ({ at }) => at)
  return eventSentences(model)
    .filter((event) => isSince(model, event, since))
    .map(({ at, sentence, doneNs }) => {
      const item = messagesAt.get(at)?.find((each) => sentence.endsWith(each.item.label))?.item
      return {
        words: sentence,
        ns: model.trace.time(at),
        doneNs,
        ...(item ? partiesOf(model, item) : { to: [] }),
      }
    })
}

export const isParty = (system: System, word: string, { shown, machine }: Party): boolean =>
  shown.toLowerCase() === word.toLowerCase() || machineNamed(system, word)?.name === machine

/** A whole label wins: `x=1` is not `write x=1`. */
function withWords<One extends Named>(all: readonly One[], words: string): One[] {
  const wanted = wordsOf(words)
  const found = all.filter((each) => wordsOf(each.words).includes(wanted))
  const whole = found.filter((each) => wordsOf(each.words) === wanted)
  if (found.length > 0) return whole.length > 0 ? whole : found
  return all.filter(({ valued }) => valued?.some((form) => wordsOf(form) === wanted))
}

export interface Matches<One> {
  readonly all: readonly One[]
  /** The receiver that the phrase names. */
  readonly to?: string | undefined
}

/** All that the phrase may mean, in order, whatever its ordinal. */
export function matching<One extends Named>(
  system: System,
  named: readonly One[],
  phrase: Phrase,
): Matches<One> {
  const { words, from, to, whole } = phrase
  const between = named.filter(
    (each) =>
      (!from || (each.from && isParty(system, from, each.from))) &&
      (!to || each.to.some((party) => isParty(system, to, party))),
  )
  // An event begins with its machine, which the picture may call otherwise.
  const shown = words.replace(/^\S+(?= )/, (first) => machineNamed(system, first)?.shown ?? first)
  const readings = [words, shown, ...todaysLabels(system.setup.scenario.id, words)]
  for (const reading of new Set(readings)) {
    const all = withWords(between, reading)
    if (all.length > 0) return { all, to }
  }
  return { all: whole === words ? [] : withWords(named, whole) }
}

const LISTED_MAX = 8

/** Says what occurs instead. `matches` have the phrase's words, but are too few. */
function othersInstead(
  noun: 'message' | 'event',
  named: readonly Named[],
  matches: number,
  { whole, from, to }: Phrase,
): string {
  if (matches > 0)
    return `After the line above, “${whole}” occurs only ${matches > 1 ? count(matches, 'time') : 'once'}.`
  if (named.length === 0) return `No ${noun} occurs after the line above.`
  const subject = wordsOf(whole).replace(/^( \S+ ).*/, '$1')
  const own =
    noun === 'event' ? named.filter(({ words }) => wordsOf(words).startsWith(subject)) : []
  const labels = (own.length > 0 ? own : named).map((each) => {
    const sender = from && each.from ? ` from ${each.from.shown}` : ''
    const receiver = to && each.to[0] ? ` to ${joinWithAnd(each.to.map(({ shown }) => shown))}` : ''
    return `“${each.words.replace(/, because .*|\.$/, '')}${sender}${receiver}”`
  })
  const distinct = [...new Set(labels)]
  const more = distinct.length > LISTED_MAX ? [`${distinct.length - LISTED_MAX} more`] : []
  const known = new Set(named.flatMap(({ words }) => words.match(/\p{L}+/gu) ?? []))
  const strange = whole.match(/\p{L}+/gu)?.find((word) => !known.has(spelledAs(word, [...known])))
  const near = strange ? nearest(strange, [...known]) : ''
  const listed = joinWithAnd([...distinct.slice(0, LISTED_MAX), ...more])
  const hint = near && ` None has the word “${strange}”${near}.`
  return `No such ${noun} occurs after the line above, but there ${distinct.length > 1 ? 'are' : 'is'} ${listed}.${hint}`
}

export interface Absence {
  readonly missing: string
  readonly isPast?: true
}

/** Says why the phrase names none of `later`. `earlier` are those before the line above. */
export function absence(
  system: System,
  noun: 'message' | 'event',
  [earlier, later]: readonly [readonly Named[], readonly Named[]],
  phrase: Phrase,
): Absence {
  const [past, { length }] = [
    matching(system, earlier, phrase).all,
    matching(system, later, phrase).all,
  ]
  const [last, missing] = [past.at(-1), othersInstead(noun, later, length, phrase)]
  if (!last || past.length < phrase.nth) return { missing }
  const when = `“${phrase.whole}” happened before the line above, at ${shortTime(last.ns)}.`
  return { missing: `${when} ${missing}`, isPast: true }
}
