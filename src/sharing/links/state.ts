/** The contents of a link: the arguments of the run and of the picture. */

import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { FaultKind } from '../../scenario/document/fault-kinds.ts'
import type { Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import type { LessonPage } from '../../scenario/document/story/pages.ts'
import type { ResolvedText } from '../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Layer } from '../../simulation/trace/record.ts'
import type { Intervention, ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RulePart } from '../../simulation/trace/run-rules.ts'
import type { ChosenRange } from './chosen-range.ts'
import type { OwnLecture } from './lecture.ts'
import type { TextChanges } from './text-changes.ts'

export const PANES = ['parameters', 'about', 'try', 'run', 'events'] as const

export interface LinkState {
  /** Its parameters may be only the changed ones; the others have their defaults. */
  readonly inputs: RunInputs
  /** A user's own document; absent for a library scenario. */
  readonly document?: ScenarioDocument
  /** Stands for `document` if that is the library's lesson with edited code. */
  readonly edit?: LessonEdit
  /** An older link's `document` is only the edited code of the library's lesson with that id. */
  readonly isLesson?: true
  /** A teacher's lesson or challenge on top of the scenario. `inputs` is relative to the result, unless it is a draft. */
  readonly annotation?: Annotation
  /** The ids of the questions in a round of practice. Without any, a new round is drawn. */
  readonly practice?: readonly string[]
  readonly lecture?: OwnLecture
  readonly ownScenario?: OwnScenario
  /** The id of the challenge that the run is an attempt at. */
  readonly challenge?: string
  /** A page of the library's lesson, as it is now. It stands for the run and the cursor, which are left at their defaults. */
  readonly page?: LessonPage
  /** The cursor is at no page's resting place, so src/sharing/upgrade must not take it for one. */
  readonly isExact?: true
  /** The scenario opens in its Sandbox, with any work that this tab has done there. */
  readonly entersSandbox?: boolean
  readonly cursor: Cursor
  /** The id of the story step, where several share the cursor's instant. */
  readonly step?: string
  /** The step's answer is shown, and `inputs` is the run that gave it. */
  readonly answer?: true
  /** The user's settings for the lesson's main run, if `inputs` is another run. */
  readonly main?: Pick<RunInputs, 'parameters' | 'seed'>
  /** The user's values that stay through the steps. */
  readonly changes?: RunInputs['parameters']
  /** The step of the experiment, from 1. Its baseline is the run of `step`; for the main run, `main` if that differs. */
  readonly experiment?: number
  /** The experiment's result stays on screen, although the cursor has gone back to one of its events. */
  readonly isRevealed?: true
  /** Whether a sandbox of operations shows its numbered account. sharing/upgrade/account-links.ts decides for a link that does not say. */
  readonly showsAccount?: boolean
  /** The fault that “Watch it” has added to the run of a “What if?” map, as `--at` takes it. */
  readonly watch?: string
  /** The experiment demonstrates one of the protocol's rules, or did so until the user changed its run. */
  readonly demonstration?: Demonstration
  /** "Why this event?" is open, for the selected record or else for the instant. */
  readonly why?: number | 'now'
  /** The identifier of the selected entity. */
  readonly selection: string | null
  /** The record at which it was selected. */
  readonly record?: number
  /** Which of two compared runs holds the selection; the first by default. */
  readonly selectedIn?: 2
  readonly view: LinkView
  /** The fingerprint of the author's run, so that a build that simulates it differently can warn. */
  readonly fingerprint?: string
  /** A sentence for each part of the stored link that has no effect today. It is never written. */
  readonly ignored?: readonly string[]
}

/** What makes a Sandbox a user's own scenario. `withText` gives one another text. */
export interface OwnScenario {
  /** Its name in its author's browser. The students' copy has none, so nothing that is done there is stored. */
  readonly id?: string
  /** If it has a text, these two are copies from that, so that a reader needs no parser for them. */
  readonly title: string
  readonly instructions: string
  /** As its author has typed it, which may be ahead of `resolved`. It is absent until the scenario is edited as text. */
  readonly text?: string
  readonly resolved?: ResolvedScenario
}

export interface ResolvedScenario extends ResolvedText {
  /** The last text that had a run, without its comments. Students get this one. */
  readonly text: string
  /** Those of that text, while the typed one is ahead and has others. */
  readonly words?: Pick<OwnScenario, 'title' | 'instructions'>
}

/** A run that shows a rule being followed, the harm without the rule, or the same faults with it. */
export interface Demonstration {
  /** The rule's id. */
  readonly rule: string
  readonly kind: 'example' | 'without' | 'with'
}

export interface LessonEdit extends Pick<ScenarioDocument, 'seed' | 'interventions'> {
  readonly edition: string
  /** To the code of that edition. */
  readonly changes: TextChanges
}

export interface MapView {
  readonly kind: FaultKind
  /** A fault in the chosen window, as `--at` takes it. */
  readonly window: string | null
}

export interface LinkView {
  readonly layer: Layer
  /** The diagram if absent. */
  readonly tab?: 'rules' | 'states' | 'timeline' | 'wire'
  /** The side panel's pane, unless that is the story or `why`. */
  readonly pane?: (typeof PANES)[number]
  /** The “What if?” map is open, in place of any pane. */
  readonly whatIf?: MapView
  /** The figure that takes the place of the step's. */
  readonly figure?: string
  /** The name of the level that is open. */
  readonly inside?: string
  /** The instant to which leaving that level returns. */
  readonly left?: Cursor
  /** The command or transaction that two compared runs show alone. One run opens it as a level instead. */
  readonly topic?: string
  /** The event of a figure whose concurrent events are shown. */
  readonly chosenEvent?: string
  /** The part of the rules that the user has opened. */
  readonly rulePart?: RulePart
  /** The key of the parameter whose card is open or explained. */
  readonly card?: string
  readonly diagramZoom?: { readonly zoom: number; readonly pan: number }
  /** The range of the timeline, unless it is the step's. */
  readonly timeRange?: ChosenRange
  /** The timeline's axis, unless it is the step's. */
  readonly timelineAxis?: 'events' | 'time'
  /** The chart has the whole picture. */
  readonly hidesMachines?: true
  /** The timeline's unfolded rows. */
  readonly unfolded?: readonly string[]
  /** Shows a protocol's code in place of its story. */
  readonly code?: true
  /** The run to compare with, which has the same scenario and seed. */
  readonly compare: OtherRun | null
}
export interface OtherRun {
  /** The other run's parameters, which override this run's. */
  readonly parameters: Readonly<Record<string, ParameterValue>>
  /** All interventions of the other run. */
  readonly interventions: readonly Intervention[]
}

export const USUAL_VIEW: LinkView = { layer: 'message', compare: null }
