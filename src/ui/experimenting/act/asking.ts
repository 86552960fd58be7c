/** Asks a machine for an operation, with the arguments that the user gave last. */

import type { StoreApi } from 'zustand/vanilla'
import { namedEventsOf } from '../../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { readNumber } from '../../../base/typed-number.ts'
import {
  downSentence,
  isDecimal,
  type Offer,
  type OfferedArgument,
  type Offers,
  offersOf,
  parseCall,
} from '../../../simulation/trace/calls.ts'
import { lineProblem } from '../../../simulation/trace/terminal.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { endHeldPlayback } from '../../store/action-menu.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { finishEntry, isByHandHere, presentOf } from '../../store/changes/by-hand.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { isPaused } from '../../store/playback/sandbox-clock.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { mayUse } from '../../store/scenario.ts'

/** Whether the operation makes sense in the machine's state at that time. */
export function isOffered(
  model: LessonModel | null,
  machine: string,
  { name }: Offer,
  time: number,
): boolean {
  const all = model?.cards.find(({ id }) => id === machine)?.offered
  const prefix = (all && model?.trace.prefix({ time, ordinal: -1 })) ?? 0
  return all?.findLast(({ at }) => at < Math.max(1, prefix))?.names.includes(name) ?? true
}

/** The operations of a machine that have `other` among the choices of an argument. */
export const offersNaming = (state: AppState, machine: string, other: string): Offer[] =>
  offersOf(state.run?.setup.offers, machine).filter(
    ({ args }) => mayUse(state, 'call') && args.some(({ choices }) => choices?.includes(other)),
  )

/** Machines share an operation's row and last arguments if they suggest the same, apart from one another's names. */
export const keyOf = (offers: Offers | undefined, { name, args }: Offer): string =>
  [name, ...args.map(({ usual }) => (offersOf(offers, usual).length > 0 ? '' : usual))].join(' ')

export const keepArgument = (store: StoreApi<Store>, key: string, word: string): void =>
  store.setState(({ lastArguments }) => ({ lastArguments: { ...lastArguments, [key]: word } }))

/** Entries of one machine get instants of their own, so that there is a place between them. A paused clock stays exact. */
export function justAfter(state: AppState, machine: string, time: number): number {
  const model = lessonModelOf(state.run)
  if (!model || !isByHandHere(state) || isPaused(state)) return time
  const host = model.trace.find(machine)
  const times = [
    ...namedEventsOf(model).filter((each) => each.host === host),
    ...userFaults(state).filter(({ target }) => target === machine),
  ].map((each) => each.time)
  const gaps = times.filter((each) => each > time).map((each) => (each - time) / 2)
  return times.includes(time) ? time + Math.floor(Math.min(NS_PER_US, ...gaps)) : time
}

export function isDown({ run }: AppState, machine: string, time: number): boolean {
  const model = lessonModelOf(run)
  const prefix = model?.trace.prefix({ time, ordinal: -1 }) ?? 0
  return !!model?.outages.some(
    ({ host, at, end }) => host === model.trace.find(machine) && at < prefix && prefix <= end,
  )
}

/** A number is rewritten as a call has it. Any other word is left for `parseCall` to judge. */
export function writtenArgument(
  argument: OfferedArgument,
  typed: string,
): string | { readonly problem: string } {
  const { name, usual, range, type, choices, takesAnyWord } = argument
  const word = typed.trim()
  const isNumber = !choices && (range !== undefined || type === 'decimal')
  if (isNumber && word !== usual && !(range ? /^[+-]?\d+$/.test(word) : isDecimal(word))) {
    const [min, max] = range ?? []
    const number = readNumber(word, { label: `“${name}”`, min, max, isWhole: type !== 'decimal' })
    if (typeof number === 'number') return String(number)
    if (!takesAnyWord) return { problem: number }
  }
  return /^\S+$/.test(word) ? word : { problem: `Write one word for “${name}”.` }
}

/** Without a time, it follows the previous entry, however soon after that it is asked for. */
export function ask(
  store: StoreApi<Store>,
  machine: string,
  offer: Offer,
  words: readonly string[],
  chosenTime?: number,
  refuse = (sentence: string): void => store.getState().notify({ sentence }),
): void {
  // A free argument is always written, because “propose” alone does not say what is proposed. A default that is
  // not one word cannot be written.
  const needed = offer.args.findLastIndex(
    ({ isOptional, usual, choices }, i) =>
      (!choices && /^\S+$/.test(usual)) || !isOptional || words[i] !== usual,
  )
  const given = offer.args
    .slice(0, Math.min(words.length, needed + 1))
    .map((argument, i) => writtenArgument(argument, words[i] ?? ''))
  const bad = given.find((word) => typeof word !== 'string')
  if (bad) return refuse(bad.problem)
  endHeldPlayback(store)
  whenReady(store, () => {
    finishEntry(store)
    const state = store.getState()
    const [time, text] = [chosenTime ?? presentOf(state), [offer.name, ...given].join(' ')]
    const what = {
      time: justAfter(state, machine, Math.round(time)),
      action: 'call' as const,
      target: machine,
      text,
    }
    const call = lineProblem(text) ?? parseCall(state.run?.setup.offers, what)
    if (typeof call === 'string') refuse(call)
    else if (isDown(state, machine, what.time)) refuse(downSentence(machine, call))
    else state.intervene({ ...what, text: call.text })
  })
}
