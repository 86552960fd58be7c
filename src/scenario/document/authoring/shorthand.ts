/** Short forms for writing scenario documents in TypeScript. Each returns the plain data of docs/scenario-format.md. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import type {
  Comparator,
  Condition,
  Fact,
  Figure,
  MetricSpec,
  Parameter,
  PlacedFault,
  ScenarioDocument,
} from '../document.ts'

export type { Lesson, Parameter } from '../document.ts'
export type Outcome = NonNullable<ScenarioDocument['outcomes']>[number]

interface ParameterOptions {
  /** Tells a student what the parameter changes, in whole sentences. */
  readonly description: string
  /** It has an effect only if these hold. */
  readonly usedWhen?: readonly Condition[]
  /** For a new parameter of a released Python lesson. See `added` in docs/scenario-format.md. */
  readonly added?: readonly string[]
}

interface NumberOptions extends ParameterOptions {
  readonly unit?: string
  readonly step?: number
  readonly typed?: boolean
}

interface ChoiceOptions<Value extends string> extends ParameterOptions {
  /** The label of each value; on and off, if absent. JavaScript lists keys that are whole numbers first, in ascending order. */
  readonly values?: Readonly<Record<Value, string>>
  /** If absent, `fix`, or else the first value. */
  readonly default?: NoInfer<Value>
  /** The value that selects the correct variant. */
  readonly fix?: NoInfer<Value>
}

export function numberParameter(
  key: string,
  label: string,
  [min, initial, max]: readonly [min: number, initial: number, max: number],
  { description, unit = '', step = 1, ...rest }: NumberOptions,
): Parameter {
  const range = { min, max, step, default: initial, unit }
  return { key, label, says: description, kind: 'number', ...range, ...rest }
}

export function choiceParameter<Value extends string = 'on' | 'off'>(
  key: string,
  label: string,
  { description, values: labels, ...rest }: ChoiceOptions<Value>,
): Parameter {
  const entries = Object.entries<string>(labels ?? { on: 'on', off: 'off' })
  const values = entries.map(([value, text]) => ({ value, label: text }))
  const initial = rest.fix ?? values[0]?.value ?? ''
  return { key, label, says: description, kind: 'choice', values, default: initial, ...rest }
}

/** Give the lesson's own faults the condition `NOT_BY_HAND`. */
export const byHandParameter = (options: Pick<ParameterOptions, 'added'> = {}): Parameter =>
  choiceParameter('byHand', 'Workload', {
    description:
      'By hand, nothing happens until you select a machine and ask it for an operation, and no frame is lost at random.',
    values: { off: 'the lesson’s', on: 'by hand' },
    ...options,
  })

/** Stands for the value of a parameter, or for the entry that `map` has for that value. */
export function parameter(key: string): { switch: string }
export function parameter<const Map>(key: string, map: Map): { switch: string; map: Map }
export function parameter(key: string, map?: unknown): { switch: string; map?: unknown } {
  return map === undefined ? { switch: key } : { switch: key, map }
}

/** Binds arguments or options to the parameters of the same names. */
export const bound = <Key extends string>(...keys: Key[]): Record<Key, { switch: string }> =>
  Object.fromEntries(keys.map((key) => [key, parameter(key)])) as Record<Key, { switch: string }>

const condition =
  (comparator: Comparator) =>
  (key: string, value: ParameterValue): Condition => ({ switch: key, is: comparator, value })

// Conditions on the value of a parameter.
export const is = condition('=')
export const isNot = condition('!=')
export const atLeast = condition('>=')
export const atMost = condition('<=')
export const above = condition('>')
export const below = condition('<')

export function metric(name: string, label: string, unit?: string): MetricSpec {
  return { name, kind: 'run', label, ...(unit === undefined ? {} : { unit }) }
}

/** Counts the different states that the document's crash points can leave. */
metric.statesReachable = (label: string): MetricSpec => ({
  name: 'statesReachable',
  kind: 'sweep',
  cuts: 'states',
  label,
})

export function metricIs(name: string, comparator: Comparator, value: number | string): Fact {
  return { metric: name, is: comparator, value }
}

/** A published or derived value with which the metric `name` is compared. */
export function referenceValue(
  name: string,
  value: number,
  unit: string,
  rest: Omit<Figure, 'metric' | 'value' | 'unit'>,
): Figure {
  return { metric: name, value, unit, ...rest }
}

/** A value that follows from the mechanism, and that the metric must equal exactly. */
referenceValue.derived = (
  name: string,
  value: number,
  unit: string,
  { source, ...rest }: Pick<Figure, 'source' | 'when'>,
): Figure => referenceValue(name, value, unit, { source, tag: 'D', ...rest, tolerancePercent: 0 })

export const NOT_BY_HAND = is('byHand', 'off')

/** A fault of a named run or a scene. */
export function fault(ms: number, action: ActionName, target: string): Intervention {
  return { time: Math.round(ms * NS_PER_MS), action, target }
}

/** An operation that is asked for by hand, such as `propose X`. */
export function call(ms: number, target: string, text: string): Intervention {
  return { ...fault(ms, 'call', target), text }
}

/** A fault of the document itself, which occurs if the conditions on its parameters hold. */
export function faultWhen(
  action: ActionName,
  target: string,
  timeMs: PlacedFault['timeMs'],
  when: readonly Condition[],
  amount?: number,
): PlacedFault {
  return { timeMs, action, target, when, ...(amount === undefined ? {} : { amount }) }
}
