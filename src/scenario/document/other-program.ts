/** The other program that a make scenario can build: the value that its parameter does not have. */

import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from './document.ts'

const KEY = 'program'

export interface OtherProgram {
  readonly key: string
  readonly value: string
  readonly label: string
}

/** Null for a user's own makefile, which has no such parameter. */
export function otherProgram(
  { switches: parameters }: Pick<ScenarioDocument, 'switches'>,
  turned: Readonly<Record<string, ParameterValue>>,
): OtherProgram | null {
  const its = parameters.find(({ key }) => key === KEY)
  if (its?.kind !== 'choice') return null
  const now = turned[KEY] ?? its.default
  const other = its.values.find(({ value }) => value !== now)
  return other ? { key: KEY, value: other.value, label: other.label } : null
}
