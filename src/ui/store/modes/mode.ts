/** The modes of a scenario: what the user is doing with it. `behaviours.ts` says what each one does. */

import type { Explanation, Omission } from '../../../explanation/explanation.ts'
import type { StoryStep } from '../../../scenario/document/document.ts'
import type { AnsweredQuestion } from '../../../scenario/document/schema/sandbox-schema.ts'
import type { Demonstration } from '../../../sharing/links/state.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { Intervention, RunInputs } from '../../../simulation/trace/run-inputs.ts'

/** A run with the user's changes, and its explanation. */
export interface Experiment {
  /** The run without those changes. */
  readonly baseline: RunInputs
  /** The id of the step at which they were made, or `TAKEAWAY`. */
  readonly page: string | undefined
  /** Which of its steps is shown where several share an instant. */
  readonly step: number | null
  /** Absent until it is known; null if there is nothing to explain. */
  readonly explanation?: Explanation | null
  /** The runs that each omit a fault, while they are being simulated. */
  readonly omissions: readonly Omission[]
  /**
   * Whether it comes from a link. It then waits for those runs, because the link names a step of the final
   * explanation, and it does not hold up a lecture.
   */
  readonly isLinked?: boolean
  /** The user has gone from the result to a line of its list. */
  readonly isRevealed?: boolean
  /** The run is one that the author has chosen for a rule. Any further change makes it the user's own. */
  readonly demonstration?: Demonstration
  /** The demonstration whose run the user has changed. That run is no step's, and not the user's Sandbox. */
  readonly changedDemonstration?: Demonstration
}

/** A revealed question, whose answering run is on screen. */
export interface AnswerMode {
  readonly kind: 'answer'
  readonly storyStep: StoryStep
  /** The range that is played; known once the run has arrived. */
  readonly from?: Cursor
  readonly to?: Cursor
}

/** What a sandbox's mode keeps of its clock. */
export interface ClockState {
  readonly isPaused: boolean
  /** The user has pressed Pause. In a shell, the pause that a link or the slider causes ends at the last prompt. */
  readonly staysPaused?: boolean
  /** Next has started the clock, which pauses again at this instant. */
  readonly pausesAtNs?: number | undefined
  /** The furthest instant from which the user has gone back. */
  readonly seenNs: number
  /** The user is going through the actions with Next and Back. */
  readonly isReplayed?: boolean
  /** The session is the author's answer to a question, until the user changes it. It comes to rest at `endNs`. */
  readonly answer?: { readonly question: AnsweredQuestion; readonly endNs: number }
}

/** A sandbox of operations. Its run is not explained, because the side column describes each instant by itself. */
export interface OperationsMode extends ClockState {
  readonly kind: 'operations'
  readonly experiment: Experiment
}

/** A sandbox of typed commands. It has an experiment while a scene or a fault is explained. */
export interface ShellMode extends ClockState {
  readonly kind: 'shell'
  readonly experiment: Experiment | null
}

/** The modes that show a run at a cursor. */
export type RunMode =
  /** The lesson's steps and their questions. */
  | { readonly kind: 'story' }
  | AnswerMode
  | { readonly kind: 'takeaway' }
  /** A step's run with the user's faults or values. */
  | { readonly kind: 'experiment'; readonly experiment: Experiment }
  | OperationsMode
  /** The numbered account of a sandbox of operations. */
  | { readonly kind: 'account'; readonly experiment: Experiment }
  | ShellMode
  /** The map's run with one of its faults. */
  | { readonly kind: 'watch'; readonly experiment: Experiment; readonly fault: Intervention }
  | { readonly kind: 'challenge'; readonly experiment: Experiment | null }
  /** A teacher is writing a challenge, or correcting the run of their own steps. */
  | { readonly kind: 'draft' }
  /** A protocol without a story. It is always explained, because it may fail without a fault. */
  | { readonly kind: 'code'; readonly experiment: Experiment }

/** The “What if?” map keeps the mode of the run that it maps, which gives it its baseline and its link. */
export type Mode = RunMode | { readonly kind: 'map'; readonly of: RunMode }

/** The three places of the switch in the side column. */
export type Place = 'lesson' | 'sandbox' | 'map'

/** Where each mode belongs, and whether it is one of the lesson's own pages. */
const TRAITS: Readonly<Record<Mode['kind'], { place: Place; isPage: boolean }>> = {
  story: { place: 'lesson', isPage: true },
  answer: { place: 'lesson', isPage: true },
  takeaway: { place: 'lesson', isPage: true },
  experiment: { place: 'lesson', isPage: false },
  challenge: { place: 'lesson', isPage: false },
  draft: { place: 'lesson', isPage: false },
  code: { place: 'lesson', isPage: false },
  operations: { place: 'sandbox', isPage: false },
  account: { place: 'sandbox', isPage: false },
  shell: { place: 'sandbox', isPage: false },
  map: { place: 'map', isPage: false },
  watch: { place: 'map', isPage: false },
}

export const STORY: RunMode = { kind: 'story' }

interface InMode {
  readonly mode: Mode
}

export const placeOf = ({ mode }: InMode): Place => TRAITS[mode.kind].place

export const isOnPage = ({ mode }: InMode): boolean => TRAITS[mode.kind].isPage

export const runModeOf = ({ mode }: InMode): RunMode => (mode.kind === 'map' ? mode.of : mode)

export function answerHere(state: InMode): AnswerMode | null {
  const mode = runModeOf(state)
  return mode.kind === 'answer' ? mode : null
}

export function experimentHere(state: InMode): Experiment | null {
  const mode = runModeOf(state)
  return 'experiment' in mode ? mode.experiment : null
}

export const demonstrationHere = ({ mode }: InMode): Demonstration | undefined =>
  mode.kind === 'experiment' ? mode.experiment.demonstration : undefined

/** The demonstration that the experiment is, or began as. */
export const demonstrationBehind = (experiment: Experiment | null): Demonstration | undefined =>
  experiment?.demonstration ?? experiment?.changedDemonstration

export const isAtTakeaway = (state: InMode): boolean => runModeOf(state).kind === 'takeaway'

/** Whether the run is that of a sandbox of operations, with its clock or with its account. */
export const showsOperations = (state: InMode): boolean =>
  ['operations', 'account'].includes(runModeOf(state).kind)

export const newExperiment = (baseline: RunInputs, page: string | undefined): Experiment => ({
  baseline,
  page,
  step: null,
  omissions: [],
})

/** It remembers the demonstration behind the `earlier` experiment, or its link would be taken for the run of its step. */
export function experimentAfter(
  earlier: Experiment | null,
  baseline: RunInputs,
  page: string | undefined,
): Experiment {
  const changedDemonstration = demonstrationBehind(earlier)
  return { ...newExperiment(baseline, page), ...(changedDemonstration && { changedDemonstration }) }
}

/** An explanation in a shell is played step by step, like any other. */
export const isClocked = (mode: Mode): mode is OperationsMode | ShellMode =>
  mode.kind === 'operations' || (mode.kind === 'shell' && !mode.experiment)

export const sandboxAnswerHere = ({ mode }: InMode): ClockState['answer'] =>
  isClocked(mode) ? mode.answer : undefined

/** `next`, running or paused as `mode` is. */
export const withPauseOf = <Next extends Mode>(mode: Mode, next: Next): Next =>
  isClocked(mode) && isClocked(next)
    ? { ...next, isPaused: mode.isPaused, staysPaused: mode.staysPaused }
    : next

export const shellMode = (experiment: Experiment | null): ShellMode => ({
  kind: 'shell',
  experiment,
  isPaused: false,
  seenNs: 0,
})

export const operationsMode = (experiment: Experiment, isPaused: boolean): OperationsMode => ({
  kind: 'operations',
  experiment: { ...experiment, explanation: null },
  isPaused,
  seenNs: 0,
})

export function accountMode({ explanation: _none, ...experiment }: Experiment): RunMode {
  return { kind: 'account', experiment }
}

/** A watched fault is explained, even if its map is of a sandbox, whose run is not. */
export function watchMode(
  { explanation: _none, demonstration: _other, ...experiment }: Experiment,
  fault: Intervention,
): RunMode {
  return { kind: 'watch', experiment, fault }
}
