/** What a scenario's test-settings.ts declares. */
import type { Mutation } from '../../scenario/document/library-entry.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'

/** A run of the scenario. Faults are written as on the command line: `2s:crash:S`. */
export interface RunVariant {
  readonly parameters?: Readonly<Record<string, ParameterValue>>
  readonly faults?: readonly string[]
  readonly seed?: number
  /** Overrides arguments or options that no parameter reaches, as a mutant does. */
  readonly overrides?: Pick<Mutation, 'args' | 'kernel' | 'network'>
}

/** Faults that destroy the scenario's service. */
export interface Outage extends RunVariant {
  readonly faults: readonly string[]
  /**
   * For every metric of the document: its value, null for none, or a comparison with the run without the faults.
   * `notHealth` gives the reason why a metric, such as a count of frames, says nothing about success.
   */
  readonly expected: Readonly<
    Record<string, number | null | 'lower' | 'higher' | { text: string } | { notHealth: string }>
  >
}

/** An outage of the default run. */
export function outage(faults: readonly string[], expected: Outage['expected']): Outage {
  return { faults, expected }
}

/** A lesson's claim that an effect has a cause. */
export interface Cause {
  readonly claim: string
  readonly metric: string
  /** What the cause does to the metric. */
  readonly effect: 'lowers' | 'raises' | 'changes'
  /** The least ratio between the two runs' values; 1.1 by default. */
  readonly factor?: number
  /** The run that has the cause; the default run, if absent. */
  readonly with?: RunVariant
  /** Turns the cause off; the rest is as in `with`. */
  readonly without: RunVariant
}

const cause =
  (effect: Cause['effect']) =>
  (metric: string, claim: string, runs: Pick<Cause, 'factor' | 'with' | 'without'>): Cause => ({
    claim,
    metric,
    effect,
    ...runs,
  })

export const lowers = cause('lowers')
export const raises = cause('raises')
export const changes = cause('changes')

/** The tests ask for at least one outage and one cause. */
export interface TestSettings {
  readonly outage: readonly Outage[]
  readonly causes: readonly Cause[]
  /** For each question, parameters that change its answer: proof that the run computes it. */
  readonly otherAnswers?: readonly {
    readonly prediction: string
    readonly parameters: Readonly<Record<string, ParameterValue>>
    readonly seed?: number
    readonly answer: RegExp
  }[]
  /** Runs by hand, with their calls in `faults`, that show the effects of parameters which random calls seldom reach. */
  readonly byHand?: readonly RunVariant[]
  /** Parameters for about ten times the default size, for `npm run bench -- scale`. */
  readonly scale?: Readonly<Record<string, ParameterValue>>
}
