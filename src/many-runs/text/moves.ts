/** What the writer must find a line for: an action, or the release of a held message. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { NS_PER_US } from '../../base/time-units.ts'
import type { Step } from '../../scenario/text/parsed-text.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { releasedAt, waitsForRelease } from '../../simulation/trace/calls.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { messagesSince } from './naming.ts'

export interface Move {
  /** A release has the very object of its hold, which then has no length. */
  readonly action: Intervention
  /** Its place among the lines. For a fault on a message, that is the message's sending. */
  readonly ns: number
  readonly isRelease?: boolean
  /** It keeps its instant, even if another would give the same results. */
  readonly isPinned?: boolean
  /** The line that it has had so far. */
  readonly step?: Step | undefined
}

export const isSameAction = (one: Intervention, other: Intervention): boolean =>
  formatIntervention(one) === formatIntervention(other)

export const isStrike = ({ action }: Intervention): boolean => actsOn(action, 'message')

/** A hold that has been released is two moves. */
export function movesOf(action: Intervention, model: LessonModel): Move[] {
  const [name] = action.target.split('@')
  const messages = isStrike(action) ? messagesSince(model, 0) : []
  const ns = messages.find((each) => each.name === name)?.ns ?? action.time
  if (action.action !== 'hold' || waitsForRelease(action)) return [{ action, ns }]
  const { amount = 0, ...hold } = action
  const endNs = action.time + Math.round(amount * NS_PER_US)
  return [
    { action: hold, ns: Math.min(ns, endNs) },
    { action: hold, ns: endNs, isRelease: true },
  ]
}

/** A message that is sent at the instant of an operation may be that operation's. */
export const byInstant = (a: Move, b: Move): number =>
  a.ns - b.ns || Number(isStrike(a.action)) - Number(isStrike(b.action))

export const shifted = (move: Move, byNs: number): Intervention => ({
  ...move.action,
  time: move.action.time + (move.isPinned ? 0 : byNs),
})

/** Adds the moves to the actions that have lines. `indexes` says where each hold is among those. */
export function withMoves(
  placed: readonly (Intervention | undefined)[],
  indexes: ReadonlyMap<Intervention, number>,
  moves: readonly Move[],
  byNs: number,
): Intervention[] {
  const [actions, places] = [[...placed], new Map(indexes)]
  for (const move of moves) {
    const place = places.get(move.action) ?? actions.length
    const hold = actions[place]
    places.set(move.action, place)
    actions[place] = hold
      ? releasedAt(hold, move.ns + (move.isPinned ? 0 : byNs))
      : shifted(move, byNs)
  }
  return actions.filter((each) => each !== undefined).sort((a, b) => a.time - b.time)
}
