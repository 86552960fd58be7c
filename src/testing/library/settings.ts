/** Collects each scenario's test-settings.ts for the tests that cover the whole library. */
import type { Mutation } from '../../document/library-entry.ts'
import type { Layer } from '../../trace/record.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'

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

/** A lesson's claim that an effect has a cause. */
export interface Cause {
  readonly claim: string
  readonly metric: string
  /** What the cause does to the metric. */
  readonly effect: 'lowers' | 'raises' | 'changes'
  /** The least ratio between the two runs' values; 1.1 by default. */
  readonly factor?: number
  readonly with: RunVariant
  /** Turns the cause off; the rest is as in `with`. */
  readonly without: RunVariant
}

export interface TestSettings {
  readonly outage: readonly [Outage, ...Outage[]]
  readonly causes: readonly [Cause, ...Cause[]]
  /** The layer and start time of golden.txt. */
  readonly golden: { readonly layer: Layer; readonly fromMs?: number }
  /** For each question, parameters that change its answer: proof that the run computes it. */
  readonly otherAnswers: readonly {
    readonly prediction: string
    readonly parameters: Readonly<Record<string, ParameterValue>>
    readonly seed?: number
    readonly answer: RegExp
  }[]
  /** Parameters for about ten times the default size, for `npm run bench -- scale`. */
  readonly scale?: Readonly<Record<string, ParameterValue>>
}

const files = import.meta.glob<TestSettings>('../../systems/*/scenarios/*/test-settings.ts', {
  eager: true,
  import: 'settings',
})
const here = import.meta.url

export const SETTINGS = new Map(
  Object.entries(files).map(([path, settings]) => [
    path.split('/').at(-2)!,
    { ...settings, folder: new URL('.', new URL(path, here)) },
  ]),
)

export const OTHER_ANSWERS = [...SETTINGS].flatMap(([id, { otherAnswers }]) =>
  otherAnswers.map((each) => ({ id, ...each })),
)
