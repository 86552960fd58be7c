/** Short forms for the practice of Python lessons. */

import { fault } from '../../../scenario/document/authoring/shorthand.ts'
import type { RuleRun } from '../../../scenario/document/schema/rule-schema.ts'
import type { ActionSituation } from '../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { RecordEvidence } from '../../../simulation/trace/run-rules.ts'

export const ON_ARRIVAL = {
  kind: 'action',
  title: '{message} from {sender} is about to reach {machine}',
  question: 'What does {machine} do?',
} as const

/** Makes runs by hand with these parameters. */
export const byHand =
  (overrides: RuleRun['overrides'] = {}) =>
  (...interventions: Intervention[]): RuleRun => ({
    overrides: { byHand: 'on', ...overrides },
    interventions: interventions.toSorted((a, b) => a.time - b.time),
  })

export const gets = (
  machine: string,
  receives: string,
  nth = 1,
): Pick<ActionSituation, 'machine' | 'at'> => ({ machine, at: { receives, nth } })

export const lose = (message: string): Intervention => fault(0, 'lose', message)

export const delay = (message: string, byMs: number): Intervention => ({
  ...fault(0, 'delay', message),
  amount: byMs * 1000,
})

/** One of the machine's variables changes to this value, as Python prints it. */
export const changes = (variable: string, after = '*'): RecordEvidence => ({
  kind: 'change:text',
  entity: `*/${variable}`,
  where: { after },
})
