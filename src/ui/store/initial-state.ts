import type { AppState, Viewpoint } from './app-state.ts'
import { firstTheme } from './first-theme.ts'
import { readPreference } from './memory.ts'
import { STORY } from './modes/mode.ts'

/** What belongs to one scenario, and is cleared when another is opened. */
const NO_RUN = {
  mode: STORY,
  back: null,
  held: null,
  refused: null,
  run: null,
  other: null,
  named: null,
  main: null,
  prepared: new Map(),
  needed: null,
  changes: {},
  caption: null,
  whyAnswer: undefined,
  pendingOther: null,
  comparisonCandidate: null,
  storySteps: [],
  stepsLocated: false,
  awaitsLinkCursor: false,
  awaitedPage: null,
  approach: null,
  playing: false,
  waiting: [],
  selection: null,
  hiddenFrom: null,
  openQuestion: null,
  answers: {},
  backgroundResults: {},
  faultMap: null,
  menu: null,
  lastArguments: {},
  notice: null,
  dialog: null,
  announcement: '',
} satisfies Partial<AppState>

export const USUAL_VIEWPOINT: Viewpoint = {
  pane: 'story',
  listsSuggestions: false,
  figure: null,
  topic: null,
  chosenEvent: null,
  layer: 'message',
  diagramZoom: null,
  timeRange: null,
  unfolded: [],
  whatIf: { kind: 'crash', window: null },
}

export const NEW_SCENARIO: Partial<AppState> = { ...NO_RUN, ...USUAL_VIEWPOINT, screen: 'scenario' }

export function initialState(): AppState {
  return {
    ...NO_RUN,
    ...USUAL_VIEWPOINT,
    screen: 'gallery',
    labQuery: '',
    origin: null,
    markedLink: '',
    classFiles: null,
    document: null,
    authored: false,
    annotation: null,
    base: null,
    challenge: null,
    lecture: null,
    inputs: null,
    bookmarks: [],
    traceVersion: 0,
    tab: 'diagram',
    code: false,
    edits: 0,
    pinned: 0,
    scale: null,
    successor: null,
    rate: 1,
    cursor: { time: 0, ordinal: -1 },
    selectedBar: null,
    theme: firstTheme(),
    presenting: false,
    presenterWindow: null,
    blank: false,
    enlargement: null,
    singleKeys: readPreference('single-keys') !== 'off',
    makefile: null,
    embed: false,
  }
}
