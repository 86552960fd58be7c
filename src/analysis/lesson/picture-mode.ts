/** The four modes in which a run is drawn, and what each needs besides the author's `show`. */

import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { MachineSet, StagePlan } from '../../simulation/trace/stage-plan.ts'
import type { Item, LessonModel } from './model.ts'

/** What a counterexample draws of its range. Items are given by their first records. */
export interface Rounds {
  readonly needed: readonly number[]
  /** The rest of the needed items' rounds. Each is drawn if it fits at all. */
  readonly wanted: readonly (readonly number[])[]
  /** The first of these are drawn, for as long as the diagram stays legible. */
  readonly optional: readonly (readonly number[])[]
}

/** Asks for the complete history of a run, which scrolls if it does not fit. */
export interface History {
  /** The first records of the items that the user has struck or asked for. No fold or filter hides them. */
  readonly entries: readonly number[]
  /** The record before which playback stops. No fold crosses it, so that each count is exact there. */
  readonly end: number
  /** Whether the user can go on beyond `end`. The answer to “Why?” stops at its event. */
  readonly goesOn?: boolean
  /** In Compare, the time at which the two histories begin, because their runs part after it. */
  readonly sharedNs?: number | undefined
  /** A slide cannot scroll, so it has no buttons, and shows the part with either the first entry or the result. */
  readonly still?: 'entry' | 'result'
  /** Heartbeats and their like are left out, as in the Sandbox whose run this is. */
  readonly omitsBackground?: boolean
  /** The names of the folds that the user has opened. */
  readonly opened?: readonly string[]
}

/** All that decides where the machines stand. It is fixed before the user's first action, so that no action moves them. */
export interface Seating {
  /** The stage has the whole picture, and the history is folded away until the user opens it. */
  readonly fills: boolean
  /** The machines that stay on the stage even if the run no longer involves them. */
  readonly machines: readonly string[]
  /** The picture that the experiment began from. */
  readonly origin?: Origin | undefined
  /** A run by hand has no origin, so its cards have a standard size. */
  readonly isStandard?: boolean
}

interface OriginRun {
  readonly model: LessonModel
  readonly cursor: Cursor
  readonly step: { readonly to: Cursor }
}

/** It keeps its run private, so that pictures can be compared by value and used as keys of caches. */
export class Origin {
  readonly #run: OriginRun

  constructor(run: OriginRun) {
    this.#run = run
  }

  get run(): OriginRun {
    return this.#run
  }
}

/** Asks for the picture of a sandbox, which is drawn from the past alone. */
export interface SandboxView {
  /** The instant at which the user begins. */
  readonly readyNs: number
  /** The time that passes in each second, if it is constant. */
  readonly paceNs?: number | undefined
  /** The size of the Diagram's labels. */
  readonly typeSize?: number | undefined
  /** Patterns for the marks that the Diagram leaves out. */
  readonly omittedMarks?: readonly string[] | undefined
  /** What the sandbox changes in the lesson's stage. */
  readonly stage?: Pick<StagePlan, 'history' | 'share'> & Pick<MachineSet, 'at'>
}

/** A mark, or with an `end` a bar, that only an explanation draws. */
export interface Addition extends Pick<Item, 'at' | 'label' | 'tone'> {
  readonly end?: number
  readonly host: number
  readonly process?: number | undefined
}

/** A step draws its range whole. An author's `show` names no mode, and so is a step's. */
interface StepMode {
  readonly mode?: 'step'
}

/** An experiment draws a run that no author has composed. So do a rule's demonstration and the map. */
interface ExperimentMode {
  readonly mode: 'experiment'
  /** Compared runs and a time axis have none. */
  readonly history?: History
  readonly seating?: Seating
  readonly additions?: readonly Addition[]
  /** Idle machines have lanes too. */
  readonly keepsLanes?: boolean
}

/** A counterexample draws only the messages that lead to a violation. */
interface CounterexampleMode {
  readonly mode: 'counterexample'
  readonly rounds: Rounds
  readonly additions?: readonly Addition[]
}

/** A Sandbox draws the past alone, and follows the cursor. */
interface SandboxMode extends Omit<ExperimentMode, 'mode'> {
  readonly mode: 'sandbox'
  readonly sandbox: SandboxView
}

type ModeField = keyof SandboxMode | keyof CounterexampleMode

/** Any mode's field can be read, but the compiler refuses to set it in another mode. */
type Only<Mode> = Mode & { readonly [Field in Exclude<ModeField, keyof Mode>]?: never }

export type PictureMode =
  Only<StepMode> | Only<ExperimentMode> | Only<CounterexampleMode> | Only<SandboxMode>

export const isStep = ({ mode = 'step' }: PictureMode = {}): boolean => mode === 'step'
