/** Evaluates questions. The correct choice is computed from the run, unless the author has marked one. */
import { isMetricError } from '../../simulation/trace/script.ts'

type Value = number | string | null | undefined
export type Metrics = Readonly<Record<string, number | string | null>>

/** Repeats the scenario document's type, because analysis may import only the trace's types. */
export type Test =
  | { readonly is: string; readonly value: number | string; readonly within?: number }
  | { readonly from: number; readonly to: number }
  | { readonly is: string; readonly metric: string }

export interface Question {
  readonly metric?: string
  readonly variable?: string
  readonly invariant?: string
  readonly choices: readonly { readonly test?: Test; readonly correct?: boolean }[]
}

/** The key of a question's variable or invariant among a run's results. No metric can have this name. */
export const OBSERVED = 'observed value'

export interface RunAnswer {
  /** The choice that holds, null when none does. */
  readonly choice: number | null
  readonly value: number | string | null
}

export function answerOf(question: Question, metrics: Metrics): RunAnswer {
  const value = metrics[question.metric ?? OBSERVED]
  const choice = question.choices.findIndex(({ test, correct }) =>
    test ? passes(test, value, metrics) : correct,
  )
  return { choice: choice < 0 ? null : choice, value: value ?? null }
}

/** Stands for a value that was not found, such as a threshold that no cable reaches. */
const NOTHING = 'none'

export function passes(test: Test, value: Value, metrics: Metrics): boolean {
  if (value === undefined || isMetricError(value)) return false
  if (value === null) return 'value' in test && test.is === '=' && test.value === NOTHING
  if ('from' in test) return typeof value === 'number' && value >= test.from && value <= test.to
  if ('metric' in test) return compare(value, test.is, metrics[test.metric], 0)
  return compare(value, test.is, test.value, test.within ?? 0)
}

function compare(left: Value, is: string, right: Value, within: number): boolean {
  if (typeof left === 'number' && typeof right === 'number') {
    const apart = left - right
    const equal = (apart < 0 ? -apart : apart) <= within
    switch (is) {
      case '=':
        return equal
      case '!=':
        return !equal
      case '<':
        return left < right
      case '<=':
        return left <= right
      case '>=':
        return left >= right
      case '>':
        return left > right
      default:
        return false
    }
  }
  if (right === null || right === undefined || isMetricError(right)) return false
  if (is === '=') return String(left) === String(right)
  return is === '!=' && String(left) !== String(right)
}

/** A guess is correct if it is within 10% of the run's value. */
export function guessIsClose(guess: number, value: number): boolean {
  const apart = guess - value
  const size = value < 0 ? -value : value
  return (apart < 0 ? -apart : apart) <= size / 10
}

/** If no choice holds, the user is asked for a number, but only for a numeric answer: a word cannot be guessed. */
export function wantsNumber(runs: RunAnswer | null): boolean {
  return runs !== null && runs.choice === null && typeof runs.value === 'number'
}
