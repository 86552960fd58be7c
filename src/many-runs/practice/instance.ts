/** What a run supplies to a practice question. */
import type { Choice, PracticePicture } from '../../scenario/document/story/practice.ts'
import type { CaseNames } from '../../simulation/trace/placeholder.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { RunRule } from '../../simulation/trace/run-rules.ts'

export interface Instance {
  readonly title: string
  /** When the event or the fault happens, and where the answer rests. */
  readonly eventNs: number
  readonly endNs: number
  /** The index of the right choice. */
  readonly answer: number
  readonly reason: string
  /** The rules that the machine follows in its response. */
  readonly rules?: readonly RunRule[]
  /** Those of the answer's run, if that differs from the question's. */
  readonly interventions?: readonly Intervention[]
  readonly names: CaseNames
  /** The labels of what the question is about. */
  readonly highlight: readonly string[]
  readonly reveal?: PracticePicture
}

/** The one choice whose conditions hold, and its index. */
export function rightChoice<Condition>(
  choices: readonly Choice<Condition>[],
  holds: (condition: Condition) => boolean,
): readonly [choice: Choice<Condition>, index: number] {
  const right = choices.filter(({ when }) => when.every(holds))
  const [choice] = right
  if (choice && right.length === 1) return [choice, choices.indexOf(choice)]
  const texts = right.map(({ text }) => `“${text}”`).join(' and ')
  throw new Error(choice ? `Several choices hold: ${texts}.` : 'No choice holds.')
}
