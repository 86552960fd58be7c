/** Checks that at most one choice of a question can be correct in any run. */
import type { Prediction, PredictionTest } from '../document.ts'
import { Refusal } from '../refusal.ts'

const INVARIANT_RESULTS: readonly unknown[] = ['violated', 'holds']

/** The numbers for which a choice is correct. Each end may be included or not. */
interface Range {
  readonly from: number
  readonly to: number
  readonly hasEnds: boolean
}

/** Either the run decides and every choice has a test, or the author marks one choice. */
export function checkDecider(question: Prediction, place: string): void {
  const { choices, invariant } = question
  const given = (['metric', 'variable', 'invariant'] as const).filter((key) => question[key])
  if (given.length > 1) throw new Refusal(place, `give only one of ${given.join(' and ')}`)
  for (const [i, { test, correct }] of choices.entries()) {
    const refuse = (problem: string): never => {
      throw new Refusal(place, `choices[${i}] ${problem}`)
    }
    if (!given[0] && test) refuse('has a test, but no metric, variable or invariant is named')
    if (!given[0]) continue
    if (correct !== undefined) refuse(`cannot be marked correct, because the ${given[0]} decides`)
    if (!test) return refuse('needs a test')
    const isWord = 'value' in test && INVARIANT_RESULTS.includes(test.value)
    if (invariant && !(isWord && ['=', '!='].includes(test.is)))
      refuse('must test whether the invariant is "violated" or "holds"')
  }
  if (!given[0] && choices.filter(({ correct }) => correct).length !== 1)
    throw new Refusal(place, 'mark exactly one choice as correct')
}

/** Refuses an empty range, and two choices that overlap. */
export function checkChoices({ choices }: Prediction, place: string): void {
  const ranges = choices.map(({ test }) => test && rangeOf(test))
  ranges.forEach((range, i) => {
    if (!range) return
    const { from, to } = range
    if (from > to)
      throw new Refusal(place, `choices[${i}] tests from ${from} to ${to}, which is empty`)
    const other = ranges.findIndex((each, j) => j < i && each && overlap(each, range))
    if (other >= 0)
      throw new Refusal(place, `choices[${other}] and choices[${i}] can both be right at once`)
  })
}

/** Null where it depends on another metric, or is about a word. */
function rangeOf(test: PredictionTest): Range | null {
  if ('from' in test) return { from: test.from, to: test.to, hasEnds: true }
  if ('metric' in test || typeof test.value !== 'number' || test.is === '!=') return null
  const { is, value, within = 0 } = test
  if (is === '=') return { from: value - within, to: value + within, hasEnds: true }
  const hasEnds = is.endsWith('=')
  return is.startsWith('<')
    ? { from: Number.NEGATIVE_INFINITY, to: value, hasEnds }
    : { from: value, to: Number.POSITIVE_INFINITY, hasEnds }
}

function overlap(one: Range, other: Range): boolean {
  const from = Math.max(one.from, other.from)
  const to = Math.min(one.to, other.to)
  return from < to || (from === to && one.hasEnds && other.hasEnds)
}
