/** Evaluates the facts that a lesson states about a finished run: premises of questions, conditions of outcomes. */

import { findRecord } from '../../simulation/trace/matching.ts'
import type { RecordPredicate } from '../../simulation/trace/predicate.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { type Metrics, passes } from './predictions.ts'

/** As in a scenario document, which analysis may not import. */
type Fact =
  | { readonly occurs: RecordPredicate }
  | { readonly never: RecordPredicate }
  | { readonly switch: string; readonly is: string; readonly value: ParameterValue }
  | { readonly metric: string; readonly is: string; readonly value: string | number }

interface FinishedRun {
  readonly trace: Trace
  readonly metrics: Metrics
  /** Including defaults. */
  readonly parameters: Readonly<Record<string, ParameterValue>>
}

const comparable = (value: ParameterValue | undefined): string | number =>
  typeof value === 'number' ? value : String(value)

export function isTrue(fact: Fact, { trace, metrics, parameters }: FinishedRun): boolean {
  if ('occurs' in fact) return findRecord(trace, fact.occurs) !== NONE
  if ('never' in fact) return findRecord(trace, fact.never) === NONE
  const actual = 'switch' in fact ? comparable(parameters[fact.switch]) : metrics[fact.metric]
  return passes({ is: fact.is, value: comparable(fact.value) }, actual, metrics)
}
