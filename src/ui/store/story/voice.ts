/** The caption on screen with its tied events, and the motion that goes with it. */

import { compareCursors } from '../../../analysis/cursors.ts'
import type { Motion } from '../../../analysis/lesson/motion.ts'
import { countHappened, tiedEvents } from '../../../analysis/story/tied-events.ts'
import { figuresOf } from '../../../scenario/document/story/pictures.ts'
import { passagesOf, type Voice } from '../../../scenario/document/story/ties.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { Approach, AppState } from '../app-state.ts'
import { describesOwnRun } from '../changes/values.ts'
import { answerHere } from '../modes/mode.ts'
import { questionHere } from './questions.ts'
import { currentStep, pictureHere, stepHere } from './steps.ts'

const WORDS_PER_SECOND = 4

export const secondsToRead = (text: string): number =>
  1 + text.split(/\s+/).length / WORDS_PER_SECOND

/** The ties and keywords of the step or answer on screen. */
export const voiceHere = (state: AppState): Voice | undefined =>
  answerHere(state) ? questionHere(state)?.reveal : stepHere(state)

/** Where the step or answer on screen comes to rest. */
export const endHere = (state: AppState): Cursor | null =>
  (answerHere(state) ?? { to: state.storySteps[currentStep(state)] }).to ?? null

export function tiedEventsHere(state: AppState): Cursor[] {
  // A sentence about another run has no event in this one.
  const ties = describesOwnRun(state, stepHere(state)) ? undefined : voiceHere(state)?.ties
  const end = ties && endHere(state)
  return state.run && end ? tiedEvents(state.run.trace, ties, end) : []
}

/** Whether an answer's sentences accompany its motion. An answer without ties appears at the end. */
export const isAnswerTied = (state: AppState): boolean =>
  answerHere(state) !== null && tiedEventsHere(state).length > 0

export function passagesHere(state: AppState): string[] {
  const text = answerHere(state) ? questionHere(state)?.because : stepHere(state)?.text
  const ties = tiedEventsHere(state).length > 0 ? voiceHere(state)?.ties : undefined
  return passagesOf(text ?? '', ties ?? [])
}

/** Null unless the approach leads to a step or an answer. */
export function motionOf(state: AppState, { from, to, storyStep }: Approach): Motion | null {
  const picture = storyStep !== null || answerHere(state) ? pictureHere(state) : null
  if (!picture || !state.document) return null
  const [events, passages] = [tiedEventsHere(state), passagesHere(state)]
  const legs = [...events, to]
    .map((end, i) => ({
      to: end,
      endsAtTie: i < events.length,
      readingSeconds: secondsToRead(passages[i] ?? ''),
    }))
    .slice(countHappened(events, from))
    .filter((leg, i, all) => compareCursors(all[i - 1]?.to ?? from, leg.to) < 0)
  return {
    from,
    legs,
    figures: figuresOf(state.document, picture),
    show: picture.show,
    inside: picture.inside,
  }
}
