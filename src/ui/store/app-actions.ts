import type { Suggestion } from '../../scenario/document/document.ts'
import type { OwnLecture } from '../../sharing/links/lecture.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Layer } from '../../simulation/trace/record.ts'
import type { Intervention, ParameterValue, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { TypedFault } from '../../simulation/trace/typed-faults.ts'
import type { Enlargement } from '../drawing/picture/enlargement.ts'
import type { AppState, Comparison, Mark, Notice, Opening, Pane, Tab } from './app-state.ts'
import type { Theme } from './first-theme.ts'
import type { Place } from './modes/mode.ts'

/** The page at which a part of a lecture opens: the first or last that it shows, or the one with this id. */
export type PartEntry = 'first' | 'last' | { readonly page: string }

export interface AppActions {
  open(id: string): void
  /** In the gallery, begins to simulate a lesson, so that it opens sooner. */
  expectLesson(id: string): void
  openRun(opening: Opening): void
  gallery(): void
  /** `query` is what follows `#lab?` in the address. */
  openLab(query?: string): void
  openEditor(): void
  /** Opens the protocol draft that this tab has chosen, or else a new protocol. */
  openProtocol(): void
  openSyllabus(): void
  openCourse(page: string): void
  openMarking(link: string): void
  openLecture(lecture: OwnLecture, entry?: PartEntry): Promise<void>
  /** Opens a new round of practice on the lesson that is open. */
  practise(): Promise<void>
  /** Runs the scenario again with several changes at once. */
  change(changes: Partial<RunInputs>): void
  setParameter(key: string, value: ParameterValue): void
  intervene(intervention: Intervention, replaced?: Intervention, first?: Intervention): void
  removeIntervention(index: number): void
  /** Stops a run that is still being simulated. */
  cancelRun(): void
  seek(cursor: Cursor): void
  step(direction: 1 | -1): void
  /** A direct move is not spent on finishing an animation, or on returning to an answer or a page that was left. */
  storyStep(direction: 1 | -1, isDirect?: boolean, isHurried?: boolean): void
  /** Moves to the previous or next event on the selection's machine. */
  stepLane(direction: 1 | -1): void
  /** Leaves the level that the user is looking inside. */
  goUp(): void
  toStart(): void
  toEnd(): void
  play(on?: boolean): void
  setLayer(layer: Layer): void
  /** Null shows the whole picture again. */
  enlarge(enlargement: Enlargement | null): void
  /** A factor above 1 zooms in. */
  zoomTimeline(factor: number): void
  /** Shows the whole run. */
  fitTimeline(): void
  select(mark: Mark | null): void
  choose(choice: number): void
  guess(value: number): void
  reveal(): void
  /** Null ends the comparison. Without an argument, it is about the user's faults, or else their latest value. */
  compare(comparison?: Comparison | null): void
  toDifference(): void
  setSingleKeys(on: boolean): void
  setBlank(on: boolean): void
  setTheme(theme: Theme): void
  present(on: boolean): void
  openPresenterWindow(): void
  show(dialog: AppState['dialog']): void
  openMenu(menu: Partial<NonNullable<AppState['menu']>>): void
  notify(notice: Notice | null): void
  setTab(tab: Tab): void
  setRate(rate: number): void
  setPane(pane: Pane): void
  /** Shows the parameters, with the card under this one. It changes no value. */
  openCard(key: string): void
  listSuggestions(on: boolean): void
  /** Goes to the Lesson, the Sandbox or “What if?”, unless the scenario lacks it or it would give an answer away. */
  visit(place: Place): void
  /** Injects the fault of the window that is chosen in the map. */
  watchChoice(): void
  applySuggestion(suggestion: Suggestion): void
  /** Takes back the latest fault, tried value or typed line. */
  undo(): void
  /** Removes the user's faults and tried values, and returns to the story. */
  resume(): void
  /** Types a line on a workstation's terminal, at the cursor. */
  typeLine(host: string, text: string, fault?: TypedFault): void
}
