/** The states that the transactions of all systems share. */

import type { RecordIndex } from '../../trace/record.ts'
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

/** Adds a stretch unless the bar says the same already. Returns whether it has. */
export function addStretch(
  stretches: Stretch[],
  at: RecordIndex,
  state: Omit<Stretch, 'at'>,
): boolean {
  const last = stretches.at(-1)
  if (
    last?.words[0] === state.words[0] &&
    last?.duringQuestion?.words[0] === state.duringQuestion?.words[0]
  )
    return false
  stretches.push({ ...state, at: Math.max(at, last?.at ?? 0) })
  return true
}

/** The labels that a transaction had in these phases up to release 1.7.0, which stored steps may highlight. */
export const formerLabels = (subject: string, ...phases: string[]): string[] =>
  phases.flatMap((word) => [`${subject} · ${word}`, `${subject} · ${overWholeBar(word)}`])
