/** The states that the transactions of all systems share. */

import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { BarState, Stretch } from './declared-bar.ts'
import type { Tone } from './figure.ts'
import { overWholeBar } from './whole-bar.ts'

export const WITHHELD: BarState = { words: ['shown after Reveal', '?'], tone: 'plain' }

export const underWay = (tone: Tone, ...words: string[]): BarState => ({ words, tone })

/** A state that would answer a question. */
export const revealing = (tone: Tone, ...words: string[]): BarState => ({
  words,
  tone,
  duringQuestion: WITHHELD,
})

/** The picture shows a crash even during a question. */
export const whileDown = (machine: string, state: BarState): BarState => ({
  ...state,
  duringQuestion: underWay('timer', `${machine} is down`),
})

/** Whether a bar with these stretches does not say that already. */
export function isChange(
  stretches: readonly Stretch[],
  { words, duringQuestion }: BarState,
): boolean {
  const last = stretches.at(-1)
  return last?.words[0] !== words[0] || last?.duringQuestion?.words[0] !== duringQuestion?.words[0]
}

export function addStretch(
  stretches: Stretch[],
  at: RecordIndex,
  state: Omit<Stretch, 'at'>,
): void {
  if (isChange(stretches, state))
    stretches.push({ at: Math.max(at, stretches.at(-1)?.at ?? 0), ...state })
}

/** The labels that a transaction had in these phases up to release 1.7.0, which stored steps may highlight. */
export const formerLabels = (subject: string, ...phases: string[]): string[] =>
  phases.flatMap((word) => [`${subject} · ${word}`, `${subject} · ${overWholeBar(word)}`])
