/** Reduces a run's model to the machines and messages that a step is about. */
import { identityMatcher } from '../matching.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import { Intervals } from './sorted.ts'

/** A step's `show` field; see src/document/story-schema.ts. */
export interface Subject {
  readonly machines?: readonly string[]
  readonly lanes?: readonly string[]
  readonly messages?: readonly string[]
  readonly cards?: boolean
  readonly network?: boolean
  readonly axis?: 'events' | 'time'
}

const reduced = new WeakMap<LessonModel, Map<string, LessonModel>>()

function matcherOf(patterns: readonly string[] | undefined): (text: string) => boolean {
  const matchers = patterns?.map(identityMatcher)
  return (text) => matchers?.some((matches) => matches(text)) ?? true
}

function reduce(model: LessonModel, { machines, lanes, messages }: Subject): LessonModel {
  const [isMachine, isLane, isMessage] = [matcherOf(machines), matcherOf(lanes), matcherOf(messages)]
  const hosts = new Set(model.cards.filter(({ name }) => isMachine(name)).map(({ host }) => host))
  const isShown = ({ name, host }: LessonNode): boolean => isMachine(name) || hosts.has(host)
  const among = (items: Intervals<Item>, keeps: (node: LessonNode) => boolean): Intervals<Item> =>
    new Intervals(
      items.all.flatMap((item) => {
        const arrivals = item.arrivals.filter(({ to }) => keeps(to))
        const isCutOff = arrivals.length === 0 && item.arrivals.length > 0
        const isNamed = isMessage(item.label) || (item.train !== undefined && isMessage(item.train))
        return keeps(item.node) && isNamed && !isCutOff ? [{ ...item, arrivals }] : []
      }),
    )
  const hasLane = (node: LessonNode): boolean => isShown(node) && isLane(node.name)
  return {
    ...model,
    cards: model.cards.filter(isShown),
    lanes: model.lanes.filter(hasLane),
    groups: model.groups
      .map((group) => ({ ...group, members: group.members.filter(isShown) }))
      .filter(({ members }) => members.length > 0),
    items: among(model.items, hasLane),
    traffic: among(model.traffic, isShown),
  }
}

export function withSubject(model: LessonModel, subject: Subject | undefined): LessonModel {
  const { machines, lanes, messages } = subject ?? {}
  if (!subject || !(machines || lanes || messages)) return model
  const known = reduced.get(model) ?? new Map<string, LessonModel>()
  const key = JSON.stringify([machines, lanes, messages])
  const found = known.get(key) ?? reduce(model, subject)
  reduced.set(model, known.set(key, found))
  return found
}
