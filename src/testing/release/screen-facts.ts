/** What a link puts on the screen, in terms that outlast changes to wording and drawing. */
import { askedIn } from '../../analysis/sandbox/operation-rows.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { experimentIndex, explanationHere } from '../../ui/store/changes/experiment.ts'
import { pathOf, shownLevel } from '../../ui/store/inside/level-here.ts'
import { keepSandboxes } from '../../ui/store/links/kept-sandboxes.ts'
import { readLink } from '../../ui/store/links/link.ts'
import {
  answerHere,
  experimentHere,
  placeOf,
  sandboxAnswerHere,
} from '../../ui/store/modes/mode.ts'
import { figuresHere, pictureRuns, stepFocus } from '../../ui/store/pictures/step-focus.ts'
import { tabHere } from '../../ui/store/pictures/tab.ts'
import { isRound } from '../../ui/store/scenario.ts'
import { sandboxScene } from '../../ui/views/timeline/sandbox/scene.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { testPage } from '../page/page.ts'
import { findMissing, recordsHash } from './corpus.ts'

const SIZE = { width: 1200, height: 900 }

function teacherNotes({ document }: AppState): string[] {
  return [
    ...document.story.map(({ note }) => note),
    ...document.predictions.flatMap(({ choices }) => choices.map(({ feedback }) => feedback)),
  ].filter(Boolean)
}

/** An account may gain or lose pages, so only its ends are told apart. */
function accountPage(state: AppState): string {
  const index = experimentIndex(state)
  if (index === explanationHere(state).steps.length - 1) return 'last'
  return index === 0 ? 'first' : 'between'
}

export function factsOf(state: AppState): object {
  const { run, cursor } = state
  const model = lessonModelOf(run)
  const asked = askedIn(model, run.inputs.interventions, run.summary.didNotApply)
  const tab = tabHere(state)
  return {
    place: placeOf(state),
    pane: state.pane,
    time: cursor.time,
    isPlaying: state.playing,
    isExplained: Boolean(experimentHere(state)?.explanation),
    tab,
    figure: tab === 'diagram' && state.figure !== null ? stepFocus(state).figures[0] : null,
    calls: asked.flatMap(({ call }) => (call ? `${call.target}: ${call.text}` : [])),
    notes: state.annotation ? teacherNotes(state) : [],
    actions: findMissing(run.inputs.interventions.map(formatIntervention), run.summary.didNotApply),
    machines: model.setup.hosts.map(({ name }) => name).join(' '),
    levels: pathOf(state, shownLevel(state)?.name).map(({ name }) => name),
    timeOutside: state.exits.find(({ inside }) => inside === null)?.playback?.cursor.time ?? null,
    round: isRound(state) ? state.document.story.map(({ id }) => id) : null,
    isAnswer: answerHere(state) !== null,
    accountPage: state.mode.kind === 'account' ? accountPage(state) : null,
  }
}

/** The pane and the tab that are open. */
export function viewOf(state: AppState): object {
  const { pane, card, listsSuggestions, code } = state
  return { place: placeOf(state), pane, tab: tabHere(state), card, listsSuggestions, code }
}

/** The runs that a link shows side by side, and the plots of its step. */
export function comparisonOf(state: AppState): object {
  const { run, other, pane, cursor } = state
  return {
    pane,
    time: cursor.time,
    runs: [run, other].map((each) => each && recordsHash(each.summary.fingerprint)),
    plots: figuresHere(state).filter((name) => name.startsWith('plot:')),
  }
}

/** `runs` may change with the scenario's revision, and `facts` may not. */
export function timelineFactsOf(state: AppState): { facts: object; runs: string[] } {
  const { run, other, timeRange, cursor } = state
  const { place, tab, actions, machines } = factsOf(state)
  const showsBoth = state.comparison !== null
  return {
    facts: { place, tab, actions, machines, time: cursor.time, timeRange, showsBoth },
    runs: [run, ...(showsBoth ? [other] : [])].map(({ summary }) =>
      recordsHash(summary.fingerprint),
    ),
  }
}

/** What the chosen tab draws. A later release may draw more. */
export function drawnIn(state: AppState): string[] {
  const [runs, tab] = [pictureRuns(state), tabHere(state)]
  const [{ step }] = runs
  const stageRuns = runs.map((run) => ({ ...run, step: { ...run.step, figures: ['topology'] } }))
  const stage = sceneOf(tab === 'diagram' ? runs : stageRuns, undefined, SIZE)
  const chartOf = tab === 'timeline' && step?.show?.sandbox ? sandboxScene : timelineScenes()
  const { timeRange, unfolded } = state
  const chart = tab === 'diagram' ? stage : chartOf(runs, SIZE, { tab, timeRange, unfolded }).panels
  const machines = stage
    .flatMap(({ sketch }) => sketch.targets)
    .flatMap(({ type, entity }) => (type === 'machine' ? `machine ${entity}` : []))
  const lanes = chart
    .flatMap(({ sketch }) => sketch.rows)
    .flatMap(({ machine }) => (machine ? `lane of ${machine}` : []))
  const hasEvents = chart.some(({ sketch }) => sketch.targets.some(({ record }) => record >= 0))
  return [...new Set([...machines, ...lanes, ...(hasEvents ? ['events'] : [])])]
}

export async function pageAt(link: string, page = testPage(libraryDocument, { plays: false })) {
  const { opening } = await readLink(link, libraryDocument)
  await page.act(({ openRun }) => openRun(opening))
  return page
}

export const stateAt = async (link: string): Promise<AppState> => (await pageAt(link)).state()

/** Reloads a tab at a link, and returns to the user's own session, which only the tab's storage holds. */
export async function keptSandboxAfter(link: string): Promise<AppState> {
  const page = testPage(libraryDocument, { plays: false })
  keepSandboxes(page.store)
  await pageAt(link, page)
  await page.act((state) => (sandboxAnswerHere(state) ? state.undo() : state.visit('sandbox')))
  return page.state()
}
