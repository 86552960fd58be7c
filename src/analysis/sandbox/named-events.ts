/** The events of a run as plain sentences, by which the author of a sandbox names them. */

import { cached } from '../../base/cached.ts'
import { matcher } from '../../base/name-pattern.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { laneEventsOf } from '../lesson/lane-events.ts'
import type { LessonModel } from '../lesson/model.ts'
import { byRecord } from '../lesson/sorted.ts'
import { decisionSentence, machineName } from '../lesson/work.ts'
import { withoutMarks } from '../wording/marks.ts'
import { knownAt } from './operation-rows.ts'

export interface NamedEvent {
  readonly at: RecordIndex
  readonly host: EntityId
  readonly sentence: string
  /** When it is complete. A crash before then would cut a frame or a write short. */
  readonly doneNs: number
}

/** A pattern matches any part of a sentence, and its `*` matches any text. */
export const sentenceMatcher = (pattern: string): ((sentence: string) => boolean) =>
  matcher(`*${pattern}*`)

export const withMachine = (text: string, machine: string): string =>
  text.replaceAll('{machine}', () => machine)

export const eventSentences = cached((model: LessonModel): readonly NamedEvent[] => {
  const { trace, outages } = model
  const { decisions, operations } = model.work()
  const event = (at: RecordIndex, host: EntityId, text = '', doneNs?: number): NamedEvent[] =>
    at === NONE || !text
      ? []
      : [{ at, host, sentence: withoutMarks(text), doneNs: doneNs ?? trace.time(at) }]
  const act = (at: RecordIndex, host: EntityId, words: string, doneNs?: number): NamedEvent[] =>
    host === NONE ? [] : event(at, host, `${machineName(model, host)} ${words}`, doneNs)
  return [
    ...decisions.flatMap((each) => event(each.at, each.host, decisionSentence(model, each))),
    ...operations.flatMap((each) => event(knownAt(each), each.host, each.sentence)),
    ...laneEventsOf(model).flatMap((each) =>
      act(each.at, each.host, `${each.event} ${each.label}`, each.done),
    ),
    ...outages.flatMap(({ at, end, host }) => [
      ...act(at, host, 'crashes'),
      ...act(end, host, 'restarts'),
    ]),
  ].sort(byRecord)
})

const searchesOf = cached((_: LessonModel) => new Map<string, readonly NamedEvent[]>())

/** In order. The result is kept, because the side column asks again at each event. */
export function eventsLike(model: LessonModel, pattern: string): readonly NamedEvent[] {
  const matches = sentenceMatcher(pattern)
  const found =
    searchesOf(model).get(pattern) ??
    eventSentences(model).filter(({ sentence }) => matches(sentence))
  searchesOf(model).set(pattern, found)
  return found
}
