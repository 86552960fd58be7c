/** Says of every field of the store how it starts, what resets it, and whether bookmarks and links hold it. */
import type { AppState } from './app-state.ts'
import { STORY } from './modes/mode.ts'

type Occasion =
  /** Another scenario, or another link, is opened. */
  | 'opening'
  /** Any call of `go`. */
  | 'transition'
  /** The switch goes to the Lesson, the Sandbox or “What if?”. */
  | 'place'
  /** A step or an experiment chooses the picture. */
  | 'page'
  /** The shell plays a scene, explains a fault or returns to its tour. */
  | 'scene'
  /** An empty Sandbox begins. */
  | 'sandbox'

interface Field<Value> {
  readonly initial: Value
  /** The occasions on which it returns to its initial value. */
  readonly resets?: readonly Occasion[]
  /** A `position` is always restored, a `scenario` only from another one, and `sandbox` on the way into or out of the Sandbox. */
  readonly bookmark?: 'position' | 'scenario' | 'sandbox'
  /** A link holds the value of a `view` field, and is computed from the `source` fields. A change of either renews the address. */
  readonly link?: 'view' | 'source'
}

const OF_SCENARIO = { resets: ['opening'] } as const
const DOCUMENT = { bookmark: 'scenario', link: 'source' } as const
const POSITION = { bookmark: 'position', link: 'source' } as const
const KEPT_VIEW = { bookmark: 'position', link: 'view' } as const
const OF_LEVEL = { resets: ['opening', 'transition', 'page'], ...KEPT_VIEW } as const

/** `app-state.ts` says what each field means. */
const FIELDS = {
  // The screen and its scenario. An opening sets the scenario's fields itself.
  screen: { initial: 'gallery', link: 'source' },
  coursePage: { initial: '', link: 'source' },
  labQuery: { initial: '', link: 'source' },
  origin: { initial: null },
  markedLink: { initial: '', link: 'source' },
  classFiles: { initial: null },
  document: { initial: null, ...DOCUMENT },
  authored: { initial: false, ...DOCUMENT },
  annotation: { initial: null, ...DOCUMENT },
  base: { initial: null, ...DOCUMENT },
  challenge: { initial: null, ...DOCUMENT },
  lecture: { initial: null, ...DOCUMENT },
  nextCoursePage: { initial: null },
  successor: { initial: null },
  edits: { initial: 0 },

  // The mode and its runs.
  mode: { initial: STORY, ...OF_SCENARIO, ...POSITION },
  back: { initial: null, ...OF_SCENARIO, ...POSITION },
  undone: { initial: null, ...OF_SCENARIO },
  bookmarks: { initial: [] },
  inputs: { initial: null, ...POSITION },
  ownScenario: { initial: null, ...OF_SCENARIO, ...POSITION },
  named: { initial: null, ...OF_SCENARIO, ...POSITION },
  main: { initial: null, ...OF_SCENARIO, ...POSITION },
  changes: { initial: {}, ...OF_SCENARIO, ...POSITION },
  earlierValues: { initial: null, ...OF_SCENARIO, bookmark: 'position' },
  run: { initial: null, ...OF_SCENARIO, link: 'source' },
  other: { initial: null, ...OF_SCENARIO, link: 'source' },
  pendingOther: { initial: null, ...OF_SCENARIO },
  comparison: { initial: null, ...OF_SCENARIO, ...POSITION },
  refused: { initial: null, ...OF_SCENARIO },
  prepared: { initial: new Map(), ...OF_SCENARIO },
  needed: { initial: null, ...OF_SCENARIO },
  held: { initial: null, ...OF_SCENARIO },
  waiting: { initial: [], ...OF_SCENARIO },
  awaitsText: { initial: false },
  traceVersion: { initial: 0 },
  scale: { initial: null },
  whyAnswer: { initial: undefined, ...OF_SCENARIO },
  faultMap: { initial: null, ...OF_SCENARIO },

  // The story.
  storySteps: { initial: [], ...OF_SCENARIO, ...POSITION },
  stepsLocated: { initial: false, ...OF_SCENARIO },
  pinned: { initial: 0, ...POSITION },
  awaitsLinkCursor: { initial: false, ...OF_SCENARIO },
  awaitsSandbox: { initial: false, resets: ['opening', 'transition'] },
  awaitsFirstMotion: { initial: false, ...OF_SCENARIO },
  awaitedPage: { initial: null, ...OF_SCENARIO, link: 'source' },
  caption: { initial: null, ...OF_SCENARIO },
  hiddenFrom: { initial: null, ...OF_SCENARIO },
  openQuestion: { initial: null, resets: ['opening', 'transition'] },
  answers: { initial: {}, ...OF_SCENARIO, bookmark: 'scenario' },
  backgroundResults: { initial: {}, ...OF_SCENARIO, bookmark: 'position' },

  // Playback.
  cursor: { initial: { time: 0, ordinal: -1 }, ...POSITION },
  approach: { initial: null, resets: ['opening', 'transition'], link: 'source' },
  playing: { initial: false, resets: ['opening', 'transition'] },
  rate: { initial: 1 },

  // What the user has chosen to look at.
  tab: { initial: 'diagram', bookmark: 'sandbox', link: 'source' },
  code: { initial: false, link: 'source' },
  editsText: { initial: null, ...OF_SCENARIO },
  figure: { initial: null, resets: ['opening', 'sandbox', 'page', 'scene'], ...KEPT_VIEW },
  inside: { initial: null, ...OF_LEVEL },
  exits: { initial: [], ...OF_LEVEL },
  topic: { initial: null, ...OF_LEVEL },
  chosenEvent: { initial: null, resets: ['opening', 'sandbox', 'page'], ...KEPT_VIEW },
  rulePart: { initial: null, resets: ['opening', 'place'], ...KEPT_VIEW },
  timeRange: { initial: null, resets: ['opening', 'sandbox'], ...KEPT_VIEW },
  timelineAxis: { initial: null, ...OF_SCENARIO, link: 'view' },
  hidesMachines: { initial: false, ...OF_SCENARIO, link: 'view' },
  drawnAxis: { initial: null },
  unfolded: { initial: [], resets: ['opening', 'sandbox'], ...KEPT_VIEW },
  layer: { initial: 'message', ...OF_SCENARIO, link: 'view' },
  diagramZoom: { initial: null, ...OF_SCENARIO, link: 'view' },
  whatIf: { initial: { kind: 'crash', window: null }, ...OF_SCENARIO, link: 'view' },
  pane: { initial: 'story', resets: ['opening', 'place'], link: 'view' },
  card: { initial: null, resets: ['opening', 'place'], link: 'view' },
  listsSuggestions: { initial: false, resets: ['opening', 'place'], link: 'view' },
  selection: { initial: null, resets: ['opening', 'place', 'scene'], link: 'source' },
  selectedBar: { initial: null },
  enlargement: { initial: null },

  // Menus, dialogs and messages.
  menu: { initial: null, resets: ['opening', 'transition'] },
  lastArguments: { initial: {}, ...OF_SCENARIO },
  dialog: { initial: null, ...OF_SCENARIO },
  makefile: { initial: null },
  notice: { initial: null, resets: ['opening', 'place', 'scene'] },
  announcement: { initial: '', ...OF_SCENARIO },

  // The window. The stored preferences replace the first two values.
  theme: { initial: 'light' },
  singleKeys: { initial: true },
  presenting: { initial: false },
  presenterWindow: { initial: null },
  announcer: { initial: null },
  showsOutline: { initial: null },
  blank: { initial: false },
  embed: { initial: false },
} as const satisfies Record<keyof AppState, Field<unknown>>

type Name = keyof AppState
type Column = 'resets' | 'bookmark' | 'link'
type Entry = Occasion | NonNullable<Field<unknown>['bookmark' | 'link']>

type EntriesOf<Row, C extends Column> =
  Row extends Record<C, infer Cell>
    ? Cell extends readonly unknown[]
      ? Cell[number]
      : Cell
    : never

/** The names of the fields that have this entry in a column. */
type NamesWith<C extends Column, E extends Entry> = {
  [N in Name]: E extends EntriesOf<(typeof FIELDS)[N], C> ? N : never
}[Name]

export type FieldsWith<C extends Column, E extends Entry> = Pick<AppState, NamesWith<C, E>>

// The initial values are checked only here, because the type of a bookmark is derived from the table.
const ROWS = Object.entries<Field<unknown>>(FIELDS satisfies { [N in Name]: Field<AppState[N]> })

export const INITIAL_VALUES = Object.fromEntries(
  ROWS.map(([name, { initial }]) => [name, initial]),
) as unknown as AppState

/** The part of a state whose fields have this entry in a column. */
export function fieldsWith<C extends Column, E extends Entry>(
  column: C,
  entry: E,
  state: AppState = INITIAL_VALUES,
): FieldsWith<C, E> {
  const rows = ROWS.filter(([, field]) => [field[column as Column]].flat().includes(entry))
  return Object.fromEntries(rows.map(([name]) => [name, state[name as Name]])) as FieldsWith<C, E>
}

export const resetFor = <O extends Occasion>(occasion: O): FieldsWith<'resets', O> =>
  fieldsWith('resets', occasion)

export const LINKED_FIELDS: readonly Name[] = ROWS.flatMap(([name, { link }]) =>
  link ? (name as Name) : [],
)
