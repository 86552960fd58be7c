/** The metrics that a question or goal can be about. */
import { useMemo } from 'react'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Metrics } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

export interface MetricChoices {
  /** Name, and label with this run's value. */
  readonly options: readonly (readonly [string, string])[]
  readonly values: Metrics
}

export function metricChoices(
  named: ScenarioDocument['metrics'] = [],
  values: Metrics = {},
): MetricChoices {
  const options = named
    .filter(({ kind }) => kind === 'run')
    .map(
      ({ name, label, unit = '' }) =>
        [name, `${label}: ${valueWords(values[name], unit)}`] as const,
    )
  return { options, values }
}

export function useMetrics(): MetricChoices {
  const named = useApp((s) => s.document?.metrics)
  const metrics = useApp((s) => s.run?.summary?.metrics)
  return useMemo(() => metricChoices(named, metrics), [named, metrics])
}

export const COMPARISONS = [
  ['=', 'is'],
  ['!=', 'is not'],
  ['<', 'is below'],
  ['<=', 'is at most'],
  ['>', 'is above'],
  ['>=', 'is at least'],
] as const

/** This run's value as a teacher would type it; a fraction is rounded. */
export function typedValue(value: Metrics[string] | undefined): string {
  if (typeof value !== 'number') return value ?? 'none'
  return String(Number.isInteger(value) ? value : Number(value.toPrecision(2)))
}
