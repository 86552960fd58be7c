/** What can decide a question: a metric, an invariant or a variable of the run on screen, or its author. */
import { useMemo } from 'react'
import { observedValue, variableNames } from '../../../analysis/story/observed.ts'
import type { Metrics } from '../../../analysis/story/predictions.ts'
import {
  type AnnotatedQuestion,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { useApp } from '../../store/context.ts'
import { offersShell } from '../../store/modes/shell.ts'
import { offeredChecks } from './goals.ts'
import { typedValue, useMetrics } from './metrics.ts'

type Decider = Pick<AnnotatedQuestion, 'metric' | 'variable' | 'invariant' | 'until'>
type Choices = AnnotatedQuestion['choices']

export interface Deciders {
  /** Key and label. A metric's key is its name, and the author's is empty. */
  readonly options: readonly (readonly [string, string])[]
  readonly metrics: Metrics
  resultOf(decider: Decider): Metrics[string] | undefined
}

export const keyOf = ({ metric = '', variable, invariant }: Decider): string =>
  variable ? `variable:${variable}` : invariant ? `invariant:${invariant}` : metric

export function deciderOf(key: string): Decider {
  const [, kind = 'metric', name] = /^(?:(variable|invariant):)?(.*)/.exec(key) ?? []
  return name ? { [kind]: name } : {}
}

/** The trace keeps the semaphores of the shell's servers as variables, but they decide no question. */
const SHELL_SEMAPHORE = /\.(host\/changes|files\/needed)$/

/** The options include what the question already has. */
export function useDeciders({ invariant, variable: chosen }: Decider): Deciders {
  const isShell = useApp(offersShell)
  const metrics = useMetrics()
  const document = useApp((s) => s.document)
  const run = useApp((s) => (s.run?.summary ? s.run : null))
  return useMemo(
    () => ({
      options: [
        ...metrics.options,
        ...offeredChecks(document, run?.setup.checks ?? [], invariant).map(
          ({ id, label }) => [keyOf({ invariant: id }), `Invariant: ${label}`] as const,
        ),
        ...(run ? variableNames(run) : [])
          .filter((variable) => !isShell || variable === chosen || !SHELL_SEMAPHORE.test(variable))
          .map((variable) => [keyOf({ variable }), `Variable: ${variable}`] as const),
      ],
      metrics: metrics.values,
      resultOf: ({ metric, until, ...observed }) => {
        if (metric) return metrics.values[metric]
        if (!run || !keyOf(observed)) return undefined
        const reveal = until === undefined ? {} : { reveal: { to: { ms: until / 1e6 } } }
        return observedValue(run, { ...observed, ...reveal })
      },
    }),
    [document, metrics, run, isShell, invariant, chosen],
  )
}

export const EMPTY_CHOICE = { is: '=', value: '', text: '' } as const

/** Choices of which exactly one is correct in any run. */
export function suggestedChoices({ resultOf }: Deciders, decider: Decider): Choices {
  if (!keyOf(decider)) return [EMPTY_CHOICE, EMPTY_CHOICE]
  const actual = resultOf(decider)
  const value = decider.invariant ? 'violated' : typedValue(actual)
  const choices = (...rows: [Choices[number]['is'], string][]): Choices =>
    rows.map(([is, text]) => ({
      is,
      value: value.slice(0, TEXT_LIMITS.value),
      text: text.slice(0, TEXT_LIMITS.choice),
    }))
  if (decider.invariant) return choices(['!=', 'It is not violated'], ['=', 'It is violated'])
  if (typeof actual !== 'number' || actual === 0)
    return choices(['=', value], ['!=', `Not ${value}`])
  return Number.isInteger(actual)
    ? choices(['<', `Less than ${value}`], ['=', value], ['>', `More than ${value}`])
    : choices(['<', `Less than ${value}`], ['>=', `${value} or more`])
}

export const NEW_QUESTION: AnnotatedQuestion = {
  text: '',
  choices: [EMPTY_CHOICE, EMPTY_CHOICE],
  because: '',
}
