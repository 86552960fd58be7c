/** Names the messages and events that a further line would find, in words by which the resolver finds them again. */
import { laneEventsOf } from '../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { ORDINALS } from '../../scenario/text/keywords.ts'
import { parseText } from '../../scenario/text/parse.ts'
import type { Phrase } from '../../scenario/text/parsed-text.ts'
import { eventsSince, matching, messagesSince, type Named, type NamedMessage } from './naming.ts'
import type { Placer } from './placer.ts'
import type { System } from './system.ts'

function ordinal(nth: number): string {
  const suffix = (Math.floor(nth / 10) % 10 !== 1 && ['th', 'st', 'nd', 'rd'][nth % 10]) || 'th'
  return `the ${ORDINALS[nth - 1] ?? nth + suffix}`
}

function phraseIn(line: string): Phrase | undefined {
  const { act } = parseText(line).steps[0] ?? {}
  return act?.kind === 'strike' ? act.message : act?.kind === 'until' ? act.event : undefined
}

/** The words, with an ordinal if they need one. Undefined if a line would read them as something else. */
function naming<One extends Named>(
  system: System,
  all: readonly One[],
  one: One,
  verb: string,
  words: string,
): string | undefined {
  const found = (text: string): { matches: readonly One[]; nth: number } => {
    const phrase = phraseIn(`${verb} ${text}`)
    return { matches: phrase ? matching(system, all, phrase).all : [], nth: phrase?.nth ?? 1 }
  }
  const first = found(words)
  const nth = first.matches.indexOf(one) + 1
  if (nth === 0 || nth === first.nth) return nth === 0 ? undefined : words
  // Only a message can be counted in front of its words.
  const [before] =
    verb === 'drop' ? [''] : ((one.from && /^.+? (?:sends|receives) /.exec(words)) ?? [])
  const counted =
    before === undefined
      ? `${words} for ${ordinal(nth)} time`
      : `${before}${ordinal(nth)} ${words.slice(before.length)}`
  const second = found(counted)
  return second.matches[second.nth - 1] === one ? counted : undefined
}

/** Such as `REPLY 105 from S to A`. A multicast has its receiver only if one is given. */
export function messageWords({ words, from, to }: NamedMessage, machine?: string): string {
  const receiver = to.length === 1 ? to[0] : to.find((each) => each.machine === machine)
  return [words, from && `from ${from.shown}`, receiver && `to ${receiver.shown}`]
    .filter(Boolean)
    .join(' ')
}

export interface Occurring<One> {
  /** In order. */
  readonly all: readonly One[]
  readonly phraseOf: (one: One) => string | undefined
}

const aboveNext = (placer: Placer): ReturnType<Placer['above']> => placer.above(placer.lines.length)

/** `machine` is the only receiver at which the next line is to strike. */
export function messagesAfter(
  placer: Placer,
  model: LessonModel,
  machine?: string,
): Occurring<NamedMessage> {
  const all = messagesSince(model, aboveNext(placer).since.ns).filter((each) =>
    placer.isFree(each, machine),
  )
  return {
    all,
    phraseOf: (one) => naming(placer.system, all, one, 'drop', messageWords(one, machine)),
  }
}

const firstClause = (words: string): string => words.replace(/(, because |[.;:] ).*|\.$/, '')

export function eventsAfter(placer: Placer, model: LessonModel): Occurring<Named> {
  const all = eventsSince(model, aboveNext(placer).since)
  const onLanes = new Set(laneEventsOf(model).map(({ event, label }) => `${event} ${label}`))
  const clause = ({ words }: Named): string => {
    const [, machine, verb, label = ''] = /^(.+?) (begins|ends|writes) (.*)/.exec(words) ?? []
    if (!onLanes.has(`${verb} ${label}`)) return firstClause(words)
    // A lane's label need not be a noun, as in `P1 begins “has learned X”`.
    return `${machine} ${verb} ${verb === 'writes' ? `to ${label}` : `“${firstClause(label)}”`}`
  }
  return { all, phraseOf: (one) => naming(placer.system, all, one, 'wait until', clause(one)) }
}
