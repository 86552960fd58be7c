/** The page's state. The picture is rendered again from it whenever it changes, also for each frame of playback. */

import type { Keyframe, Motion } from '../../analysis/lesson/motion.ts'
import type { Explanation } from '../../explanation/explanation.ts'
import type { MapProgress } from '../../many-runs/what-if/results/window-list.ts'
import type { ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import type { Values } from '../../scenario/document/parameters.ts'
import type { Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import type { LessonPage } from '../../scenario/document/story/pages.ts'
import type { ChosenRange } from '../../sharing/links/chosen-range.ts'
import type { OwnLecture } from '../../sharing/links/lecture.ts'
import type { LinkState, MapView, OwnScenario } from '../../sharing/links/state.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Layer, RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RulePart } from '../../simulation/trace/run-rules.ts'
import type { RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Enlargement } from '../drawing/picture/enlargement.ts'
import type { ActionMenu } from './action-menu.ts'
import type { AppActions } from './app-actions.ts'
import type { FieldsWith } from './fields.ts'
import type { Theme } from './first-theme.ts'
import type { Bookmark } from './modes/bookmark.ts'
import type { Mode } from './modes/mode.ts'
import type { Runs } from './runs/runs.ts'

/** A run on the page. Its trace is still growing until `summary` is set. */
export interface RunView {
  readonly inputs: RunInputs
  readonly setup: RunSetup
  readonly trace: Trace
  readonly summary: RunSummary | null
  /** All its interventions, the document's first. The trace numbers them in this order. */
  readonly interventions?: readonly Intervention[]
  /** How many of these are the document's own. */
  readonly given?: number
}

/** A selected entity, and the record at which it was chosen. */
export interface Mark {
  readonly entity: string
  readonly record?: RecordIndex
  /** Which of two compared runs it is in; the first by default. */
  readonly comparedRun?: 1 | 2
}

/** The change that the second run lacks. A scenario's `compare` line or a link may name any run instead. */
export type Comparison =
  | { readonly kind: 'value'; readonly key: string }
  | { readonly kind: 'faults' }
  | { readonly kind: 'text' }
  | { readonly kind: 'linked'; readonly inputs: RunInputs }

/** Playback that stops at a given instant. */
export interface Approach {
  readonly from: Cursor
  readonly to: Cursor
  /** The story step that it leads to, which is shown meanwhile. */
  readonly storyStep: number | null
  /** The move that follows, and how long the text takes to read. Playback rests at `to` for what is left of that. */
  readonly next?: { readonly seconds: number; readonly move: () => void }
  /** Set once playback has arrived: how long it rests there. */
  readonly restSeconds?: number
}

/** What the user saw before they looked inside something. Leaving returns to it. */
export interface Exit {
  readonly inside: string | null
  readonly view?: Pick<AppState, 'tab' | 'figure' | 'timeRange'>
  /** These two are absent after an action. */
  readonly column?: Pick<AppState, 'pane' | 'listsSuggestions' | 'selection'>
  readonly playback?: Pick<AppState, 'cursor' | 'playing' | 'approach'>
}

/** What a step says in a run with the user's values. A part is absent where the author's still holds. */
export interface Caption {
  readonly run: RunView
  readonly step: StoryStep
  readonly title?: string | undefined
  readonly text?: string | undefined
}

/** The events of the Lesson picture, evenly spaced: position n is just after the nth. */
export interface EventScale {
  readonly trace: Trace
  readonly events: readonly RecordIndex[]
  positionAt(cursor: Cursor): number
  cursorAt(position: number): Cursor
  describe(position: number): string
  keyframes(motion: Motion): Keyframe[]
}

/** `opening`: a link's scenario is being loaded. `protocol`: code that has not run yet. */
export type Screen =
  | 'opening'
  | 'gallery'
  | 'scenario'
  | 'lab'
  | 'marking'
  | 'editor'
  | 'protocol'
  | 'syllabus'
  | 'course'
export type Tab = 'diagram' | 'rules' | 'states' | 'timeline' | 'wire'
export type Pane = 'story' | 'parameters' | 'why' | 'about' | 'run' | 'events'
export type Metrics = RunSummary['metrics']
export interface Answer {
  readonly choice: number | null
  readonly revealed: boolean
  /** Typed, where no choice holds in this run. */
  readonly guess?: number
  /** The choice when the answer was first revealed. It is the one that counts in a round of practice. */
  readonly first?: number | null | undefined
}

export interface Source {
  readonly document: ScenarioDocument
  readonly authored: boolean
}

/** Each field also has a row in `fields.ts`. */
export interface AppState {
  readonly screen: Screen
  /** The query of the lab's address, which selects what the lab shows. */
  readonly labQuery: string
  /** The short course's page: a lesson's id for its opening, `COURSE_END`, or empty for the list. */
  readonly coursePage: string
  /** The lesson from which the lab, the editor or the marking page was opened. */
  readonly origin: {
    readonly title: string
    readonly link: string
    /** The students' copy of `link`, which may be copied from the page. */
    readonly address: string
    readonly mode: Mode
  } | null
  /** The teacher's link with which the marking page was opened. */
  readonly markedLink: string
  /** A class list that waits for the marking page to read it. */
  readonly classFiles: readonly File[] | null
  readonly document: ScenarioDocument | null
  /** A teacher's own document, which a link must carry. */
  readonly authored: boolean
  /** A teacher's lesson or challenge, applied to `document`. A draft, which has no `run`, leaves that as it is. */
  readonly annotation: Annotation | null
  /** The scenario that a finished annotation was applied to, or the lesson of a round of practice. */
  readonly base: Source | null
  /** The id of the challenge that is being attempted. */
  readonly challenge: string | null
  /** A teacher's own lecture, which decides what comes next. */
  readonly lecture: OwnLecture | null
  /** The title and instructions of the Sandbox on screen. They stay with its bookmark when another run takes its place. */
  readonly ownScenario: OwnScenario | null
  /** Whether the user has opened or closed the outline; null if they have done neither. */
  readonly showsOutline: boolean | null
  /** The requested run. The previous run stays on screen until this one starts to arrive. */
  readonly inputs: RunInputs | null
  /** Why `inputs` cannot be run. */
  readonly refused: string | null
  /** The run on screen; `other` is the run that it is compared with. */
  readonly run: RunView | null
  readonly other: RunView | null
  /** The named run that is on screen, perhaps with the user's changes; null for the main run. */
  readonly named: string | null
  /** The main run's inputs, while a named run is on screen. */
  readonly main: RunInputs | null
  /** The runs that steps show, by `runKey`; null for one that failed. */
  readonly prepared: ReadonlyMap<string, RunView | null>
  /** The run that a move waits for. */
  readonly needed: RunInputs | null
  /** What the user is doing. Only `modes/go.ts` changes it. */
  readonly mode: Mode
  /** Where this mode leads back: the question of an answer, the opener of the map, or the run before the latest change. */
  readonly back: Bookmark | null
  /** The versions of a scenario that Undo has taken back, and `back` as it was after that. */
  readonly undone: { readonly back: Bookmark | null; readonly versions: readonly Bookmark[] } | null
  /** Whether the user has asked for a scenario's editor or for its list; null if for neither. */
  readonly editsText: boolean | null
  /** A scenario's text is being resolved or written. */
  readonly awaitsText: boolean
  /** The modes that the user has left, the latest last. The three places return to them. */
  readonly bookmarks: readonly Bookmark[]
  /** The last state that could be drawn, while the requested run cannot. */
  readonly held: AppState | null
  /** The user's values, which every step takes if its events exist with them. */
  readonly changes: Values
  /** The lesson's `changes`, its main run's parameters and its page, before a value was set during Present. */
  readonly earlierValues: {
    readonly changes: Values
    readonly parameters: Values
    readonly page: string | undefined
  } | null
  readonly caption: Caption | null
  /** The answer of the "Why" pane: undefined until it is known, and null if nothing has happened yet. */
  readonly whyAnswer: Explanation | null | undefined
  /** The second run, while it is being simulated. */
  readonly pendingOther: RunInputs | null
  /** What Compare compares. `other` follows it. */
  readonly comparison: Comparison | null
  /** Incremented as the trace grows, so that views redraw. */
  readonly traceVersion: number
  /** Where each story step begins; null if it does not occur in this run. */
  readonly storySteps: readonly (Cursor | null)[]
  /** Whether the whole run has arrived and been searched for its steps. */
  readonly stepsLocated: boolean
  /** A link's instant has not been simulated yet, so its step is unknown. */
  readonly awaitsLinkCursor: boolean
  /** A link leads into the Sandbox once the lesson’s run has arrived. */
  readonly awaitsSandbox: boolean
  /** The user has chosen this lesson, whose first step plays once it is on screen. A link opens at rest. */
  readonly awaitsFirstMotion: boolean
  /** The page that is being opened, until its run has arrived. */
  readonly awaitedPage: LessonPage | null
  readonly approach: Approach | null
  readonly tab: Tab
  /** How the user has zoomed and moved the diagram; null if not at all. */
  readonly diagramZoom: { readonly zoom: number; readonly pan: number } | null
  /** The part of the picture that the user has enlarged. A link does not hold it. */
  readonly enlargement: Enlargement | null
  /** Whether a protocol's code was asked for, in place of its story. */
  readonly code: boolean
  /** Counts the edits of code that were run, so that the history can tell them from other documents. */
  readonly edits: number
  /** The figure that the user has chosen in place of the step's. */
  readonly figure: string | null
  /** The name of the level that the user is looking inside. */
  readonly inside: string | null
  /** The ways out of that level, the outermost first. */
  readonly exits: readonly Exit[]
  /** The command or transaction that both compared runs show alone. Only a link sets it, and it ends with the comparison. */
  readonly topic: string | null
  /** The event of a figure whose concurrent events the user has asked for. */
  readonly chosenEvent: string | null
  /** The part of the rules that the user has opened, in place of the page's own. */
  readonly rulePart: RulePart | null
  /** Which step is shown where several share an instant. */
  readonly pinned: number
  /** Moves to make once the run has arrived, so that no key press is lost. */
  readonly waiting: readonly (() => void)[]
  /** The scenario that Next opens from the takeaway. */
  readonly successor: string | null
  /** The short course's page that Next opens instead. */
  readonly nextCoursePage: string | null
  readonly scale: EventScale | null
  /** The playback speed; 1 is normal. */
  readonly rate: number
  readonly cursor: Cursor
  readonly playing: boolean
  /** The lowest layer that the list of events shows. */
  readonly layer: Layer
  /** The range to which the user has zoomed the Timeline and the Wire, in ns; null for the step's own. */
  readonly timeRange: ChosenRange | null
  /** The Timeline's axis that the user has chosen with To scale; null for the step's own. */
  readonly timelineAxis: 'events' | 'time' | null
  /** The user has given the chart the whole picture. */
  readonly hidesMachines: boolean
  /** The axis that the Timeline has drawn; null where it has only one. */
  readonly drawnAxis: 'events' | 'time' | null
  /** The bar of the Timeline that the selection stands for. */
  readonly selectedBar: {
    readonly title: string
    readonly at: RecordIndex
    readonly end: RecordIndex
    /** The name of a declared bar, such as `T1`. */
    readonly name?: string | undefined
  } | null
  /** The machines whose rows are unfolded in the Timeline. `*` stands for the rows that the step leaves out. In an experiment, also the folds that are open in the Diagram. */
  readonly unfolded: readonly string[]
  readonly selection: Mark | null
  /** An open question hides everything after this instant (ns). */
  readonly hiddenFrom: number | null
  /** The id of the open question. */
  readonly openQuestion: string | null
  readonly answers: Readonly<Record<string, Answer>>
  /** Metrics of the background runs that answer questions; null while running, `broken-off` on failure. */
  readonly backgroundResults: Readonly<Record<string, Metrics | 'broken-off' | null>>
  readonly theme: Theme
  readonly presenting: boolean
  /** The second window with the lecturer's notes, while it is open. */
  readonly presenterWindow: Window | null
  readonly blank: boolean
  readonly singleKeys: boolean
  /** A message for the user, with an optional action. */
  readonly notice: Notice | null
  readonly menu: ActionMenu | null
  /** What the user has last typed or chosen for each argument of an operation or fault. */
  readonly lastArguments: Readonly<Record<string, string>>
  /** `plot:` and the name of one of the scenario’s own plots, or `sweep:` and the query of a sweep of it. */
  readonly dialog:
    | 'share'
    | 'keys'
    | 'makefile'
    | 'lecture'
    | `${'plot' | 'sweep'}:${string}`
    | null
  /** The dropped makefile's text; null: the document's. */
  readonly makefile: string | null
  /** What the side panel shows. */
  readonly pane: Pane
  /** The key of the parameter that was last touched, under which the card is open. */
  readonly card: string | null
  /** Whether the side panel lists every suggestion of the lesson. */
  readonly listsSuggestions: boolean
  /** What is chosen in the “What if?” map. */
  readonly whatIf: MapView
  /** The results of the map on screen. */
  readonly faultMap: MapProgress | null
  readonly embed: boolean
  /** A description of the last move, for screen readers. */
  readonly announcement: string
  /** An element outside the page. Each paragraph that `Announce` adds to it is spoken. */
  readonly announcer: HTMLElement | null
}

export interface Notice {
  readonly sentence: string
  /** It describes the run on screen, and so ends with it. */
  readonly isAboutRun?: true
  /** It asks nothing of the reader, and so leaves by itself. */
  readonly isBrief?: true
  readonly action?: { readonly label: string; readonly run: () => void }
}

/** Finds a library document: a promise while it is loading, and undefined for an unknown id. */
export type FindScenario = (id: string) => ScenarioDocument | Promise<ScenarioDocument> | undefined

export type Viewpoint = FieldsWith<'link', 'view'>

/** A scenario and the state in which to open it. */
export interface Opening
  extends Source,
    Partial<Pick<AppState, 'annotation' | 'base' | 'challenge' | 'lecture'>> {
  readonly inputs: RunInputs
  readonly ownScenario?: LinkState['ownScenario']
  /** Takes the place of the run and the cursor. */
  readonly page?: LessonPage | undefined
  /** The fingerprint of the run in which `cursor` was taken. */
  readonly fingerprint?: string | undefined
  /** The id of the step that a link names, or `TAKEAWAY`. */
  readonly step?: string | undefined
  readonly answer?: LinkState['answer']
  readonly main?: LinkState['main']
  readonly changes?: LinkState['changes']
  readonly experiment?: LinkState['experiment']
  readonly isRevealed?: LinkState['isRevealed']
  readonly showsAccount?: boolean
  readonly watch?: LinkState['watch']
  readonly demonstration?: LinkState['demonstration']
  /** The “What if?” map of the run is open. */
  readonly isMap?: boolean
  readonly entersSandbox?: LinkState['entersSandbox']
  readonly cursor?: Cursor
  readonly selection?: Mark | null
  readonly tab?: Tab
  /** What the sender of a link had chosen to look at. */
  readonly viewpoint?: Viewpoint
  readonly code?: boolean
  /** The document is an edit of the one on screen. */
  readonly isEdit?: boolean
  readonly compare?: Pick<RunInputs, 'parameters' | 'interventions'> | null
}

export type Store = AppState & AppActions & { readonly runs: Runs }
