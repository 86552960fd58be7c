/** Short forms for a lesson's effects. See "Why a result moves" in docs/writing-a-scenario.md. */
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import type { Comparison, Effect, Fact, Movement } from '../document.ts'

export type { Effect } from '../document.ts'

type Comparisons = readonly Comparison[]

/** The text must be true in both directions. */
export function whenChanged(key: string, when: Comparisons, text: string): Effect {
  return { switch: key, when, text }
}

export function whenRaised(key: string, when: Comparisons, text: string): Effect {
  return { switch: key, direction: 'up', when, text }
}

export function whenLowered(key: string, when: Comparisons, text: string): Effect {
  return { switch: key, direction: 'down', when, text }
}

export function whenSet(
  key: string,
  to: ParameterValue | readonly ParameterValue[],
  when: Comparisons,
  text: string,
): Effect {
  return { switch: key, to: [to].flat(), when, text }
}

const moving =
  (movement: Movement) =>
  (metric: string): Comparison => ({ metric, movement })

export const rises = moving('rises')
export const falls = moving('falls')
export const differs = moving('differs')
export const stays = moving('stays')
/** The metric moves in the same direction as the parameter. */
export const follows = moving('follows')
export const opposes = moving('opposes')

/** The new run has a value for the metric. At the head of a parameter's first effect, it chooses the card's quantity. */
export const measured = (metric: string): Comparison => ({ metric, is: '!=', value: 'none' })

/** The check fails in the new run, and not in the baseline. */
export const breaks = (check: string): Comparison => ({ check, fails: true })
export const repairs = (check: string): Comparison => ({ check, fails: false })

/** A fact about the baseline. A plain fact is about the new run. */
export const before = (fact: Fact): Comparison => ({ before: fact })
