/** What the picture shows for the text in the story panel. */

import { dequal } from 'dequal'
import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import type { Level } from '../../../analysis/inside/level.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { partingOf } from '../../../explanation/parting.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import {
  comparedPicture,
  figuresOf,
  isComposed,
  type Picture,
} from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { stepOfPicture, withSecondRun } from '../../drawing/picture/composition.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { PictureRun, PictureStep, Playback } from '../../drawing/picture/moment.ts'
import { isHistoryFolded } from '../../drawing/picture/stage/seating.ts'
import type { AppState, RunView } from '../app-state.ts'
import { beforeValue, startingValue } from '../changes/before.ts'
import { experimentStep, isAtResult } from '../changes/experiment.ts'
import { hasTyped, isChangedHere } from '../changes/faults.ts'
import { describeValues, differingValues } from '../changes/values.ts'
import { grows, levelHere, shownLevel } from '../inside/level-here.ts'
import type { RunMode } from '../modes/mode.ts'
import { answerHere, isAtTakeaway, runModeOf } from '../modes/mode.ts'
import { sceneHere } from '../modes/shell.ts'
import { hasSessionPace } from '../playback/lesson-playback.ts'
import { hasClock } from '../playback/sandbox-clock.ts'
import { hasStory, replacesCards } from '../scenario.ts'
import { questionHere } from '../story/questions.ts'
import { rivalRun, stepValues } from '../story/rival.ts'
import { currentStep, outside, pictureHere, sideOfStep, storyOf } from '../story/steps.ts'
import { endHere } from '../story/voice.ts'
import { comparedRunTitle, withRivalTitles } from './compared-run-title.ts'
import { experimentFocus, wholeHistory } from './experiment-focus.ts'
import { cursorIn, otherRest } from './other-cursor.ts'
import { inPlaceOfHistory } from './protocol-picture.ts'
import { isProtocolTab } from './protocol-tabs.ts'
import { withRulePart } from './rule-part.ts'
import { sandboxFocus } from './sandbox-focus.ts'
import { scenarioFigures } from './scenario-figures.ts'
import { isPlot, loadPlots, plotsOf, takenByPlot } from './sweep-plots.ts'
import { figuresOfTab, tabHere } from './tab.ts'

export function stepFocus(state: AppState): PictureStep {
  const focus = chosenFocus(state)
  const isOnlyCards = focus.figures?.length === 1 && focus.figures[0] === 'topology'
  return replacesCards(state) && !isOnlyCards
    ? { ...focus, show: { ...focus.show, cards: false } }
    : focus
}

const explainedFocus = (state: AppState): PictureStep => experimentFocus(state) ?? storyFocus(state)

/** A map opens at the picture of the mode that it maps. */
const FOCUS: Readonly<Record<RunMode['kind'], (state: AppState) => PictureStep>> = {
  story: storyFocus,
  answer: storyFocus,
  takeaway: storyFocus,
  experiment: explainedFocus,
  operations: sandboxFocus,
  account: (state) => experimentFocus(state) ?? sandboxFocus(state),
  shell: storyFocus,
  watch: explainedFocus,
  challenge: explainedFocus,
  draft: storyFocus,
  code: explainedFocus,
}

/** The machines keep the places that they had outside. */
function levelFocus(state: AppState, level: Level): PictureStep {
  const { placed, show } = FOCUS[runModeOf(state).kind](outside(state))
  const { name: inside, topic, hosts } = level
  const taking = hosts.map((host) => state.run?.trace.nameOf(host) ?? '')
  return {
    to: state.cursor,
    figures: [state.figure ?? 'sequence'],
    placed: [...(placed ?? show?.machines ?? ['*']), ...taking],
    show: { inside, endsAtCursor: grows(state, level), ...(topic !== undefined && { topic }) },
  }
}

function chosenFocus(state: AppState): PictureStep {
  const level = levelHere(state)
  if (level) return levelFocus(state, level)
  const { figure, topic } = state
  const focus = FOCUS[runModeOf(state).kind](state)
  if (topic !== null) return { to: focus.to, figures: [figure ?? 'sequence'], show: { topic } }
  return figure === null || figure === focus.figures?.[0]
    ? focus
    : { to: focus.to, figures: [figure] }
}

function storyFocus(state: AppState): PictureStep {
  const { storySteps, document, run, cursor } = state
  const [answer, finished] = [answerHere(state), isAtTakeaway(state)]
  const to = state.approach?.to ?? cursor
  if (!document || !run) return { to }
  if (hasTyped(state) && isChangedHere(state)) {
    const section = latest(lessonModelOf(run)?.sections ?? [], run.trace.prefix(cursor))
    // At its result, a prepared session may choose what to draw of its last command.
    const isAtEnd = isAtResult(state) && cursor.time === experimentStep(state)?.picture.to.time
    const show = isAtEnd ? sceneHere(state)?.outcome?.show : undefined
    const chosen = show && section && { show, first: run.trace.cursorAfter(section.at) }
    const figures = [section?.figure ?? 'sequence']
    return { to: cursor, figures, show: { hasValues: true }, ...chosen }
  }
  const picture = pictureHere(state)
  if (!picture) {
    // A run without a step here keeps the figures of the last one.
    const step = isComposed(document) ? storyOf(state)[state.pinned] : undefined
    const figures = figuresOf(document, step).filter((name) => !name.startsWith('plot:'))
    // No author has chosen what matters in a run without steps. A session has pages of its own.
    const isWhole =
      hasStory(state) && storyOf(state).length === 0 && !lessonModelOf(run)?.sections[0]
    return isWhole ? { to, figures, show: wholeHistory(state) } : { to, figures }
  }
  const end = finished ? cursor : answer ? answer.to : storySteps[currentStep(state)]
  const focus = stepOfPicture(document, picture, run, end ?? to, cursor)
  const { figures, first } = focus
  // Outside the step's range, its level has nothing to show.
  const { show } = picture
  const isOwn = !finished || document.takeaway?.picture !== undefined
  // Where no step lies ahead, the picture follows the cursor.
  if (!end || !isOwn || (answer ? compareCursors(cursor, end) > 0 : sideOfStep(state) === 'after'))
    return { to, figures, show }
  const from = answer
    ? answer.from
    : storySteps.findLast((begin) => begin && compareCursors(begin, end) < 0)
  if (!first || compareCursors(first, cursor) <= 0) return { ...focus, from }
  // What a step leaves out before its range is a range too.
  const start = from && compareCursors(from, cursor) <= 0 ? from : { time: 0, ordinal: 0 }
  return { first: start, to: first, figures, show, highlight: [] }
}

/** The run that is drawn beside the one on screen: the user's comparison, or else the step's. */
export function secondRunOf(state: AppState): RunView | null {
  return state.other || state.inside ? state.other : (rivalRun(state) ?? null)
}

/** The names of the figures of both runs. */
export function figuresHere(state: AppState): string[] {
  const picture = pictureHere(state)
  const second = picture && comparedPicture(picture)
  const others = second && state.document ? figuresOf(state.document, second) : []
  return [...(stepFocus(state).figures ?? []), ...others]
}

/** The user's values for the plots of the first run, and for those of the second if it has others. */
export function plotValues(state: AppState): Values[] {
  const { document, run, other } = state
  const values = stepValues(state)
  if (!document || !run || !other) return [values]
  const before = Object.entries({
    ...values,
    ...differingValues(document, other.inputs, run.inputs),
  })
  return [
    values,
    Object.fromEntries(before.filter(([key, value]) => value !== startingValue(state, key))),
  ]
}

export async function loadPlotsHere(state: AppState): Promise<void> {
  const { document } = state
  if (document)
    await Promise.all(
      plotValues(state).map((values) => loadPlots(document, figuresHere(state), values)),
    )
}

/** Two runs would leave the rules or the states no room. Only a run that is compared with another has a title. */
const alone = (run: PictureRun): PictureRun =>
  run.title ? { ...run, title: `Only one of two runs · ${run.title}` } : run

/** A picture that has no chart keeps its machines. */
function withoutMachines(run: PictureRun): PictureRun {
  const { step } = run
  return !step || step.figures?.join() === 'topology' || isHistoryFolded(step.show)
    ? run
    : { ...run, step: { ...step, show: { ...step.show, cards: false } } }
}

/** The models must have been loaded; a second run is left out until its model is. */
export function pictureRuns(state: AppState, model = lessonModelOf(state.run)): PictureRun[] {
  const { document } = state
  const all = runsOf(state, model)
  const tab = tabHere(state)
  const ofTab =
    document && all[0] && isProtocolTab(tab)
      ? [inPlaceOfHistory(document, alone(all[0]), figuresOfTab(state, tab))]
      : (scenarioFigures()?.runsOf(state, all) ?? all)
  const isQuestionOpen = runModeOf(state).kind === 'story' && questionHere(state) !== null
  const runs = ofTab
    .map((run) => withRulePart(state, run))
    .map((run) => (state.hidesMachines ? withoutMachines(run) : run))
    .map((run) =>
      isQuestionOpen && run.step ? { ...run, step: { ...run.step, isQuestionOpen } } : run,
    )
  return document?.sweeps
    ? runs.map((run, i) => ({
        ...run,
        plots: plotsOf(document, run.step?.figures, plotValues(state).at(-i)),
      }))
    : runs
}

function playbackOf(state: AppState): Playback | undefined {
  const { playing, approach } = state
  const isMoving = playing && !approach?.restSeconds
  const level = shownLevel(state)
  if (level && level.topic === undefined) return undefined
  if (level || (hasTyped(state) && isChangedHere(state))) return isMoving ? 'paced' : 'paused'
  // A lesson draws every message in motion, unless it has so many that its diagram summarises them too.
  const model = lessonModelOf(state.run)
  if (!isMoving || !approach || !model || chartKindOf(model) !== 'summary') return undefined
  return approach.storyStep !== null || answerHere(state) || hasSessionPace(state)
    ? 'paced'
    : 'hurried'
}

function runsOf(state: AppState, model: ReturnType<typeof lessonModelOf>): PictureRun[] {
  const { run, other, cursor, document, selectedBar } = state
  if (!model || !document) return []
  const first = {
    model,
    cursor,
    step: stepFocus(state),
    playback: playbackOf(state),
    ...(selectedBar?.name && { selectedBar }),
  }
  const second = lessonModelOf(secondRunOf(state))
  if (!second) return [first]
  if (!run || !other) {
    const runs = withSecondRun(document, pictureHere(state) as Picture, first, second)
    return withRivalTitles(state, runs)
  }
  // The runs of a text have the same lines, whatever their instants.
  const title = (a: RunView, b: RunView): string =>
    (state.comparison?.kind === 'text' &&
      describeValues(document, differingValues(document, a.inputs, b.inputs))) ||
    comparedRunTitle(a, b, document)
  const isBefore = state.comparison?.kind === 'value' && beforeValue(state, state.comparison.key)
  const own = cursorIn(state, other)
  const steps = hasEqualPlots(state, first.step)
    ? [cursor, own].map((to): PictureStep => ({ to, figures: figuresOf(document, undefined) }))
    : [first.step, otherFocus(state, other, own, first.step)]
  const [lead, step] = steps.map((each) => fromParting(each, model, second)) as [
    PictureStep,
    PictureStep,
  ]
  // Half the height would turn the stage into cards.
  const hasStage = model.stage && lead.show?.cards !== false && !state.hidesMachines
  const place = hasStage ? 'right' : undefined
  return [
    { ...first, step: lead, title: `Run 1: ${title(run, other)}` },
    {
      ...first,
      model: second,
      cursor: own,
      step: { ...step, place },
      title: `Run 2: ${title(other, run)}${isBefore ? ' (before)' : ''}`,
    },
  ]
}

function fromParting(step: PictureStep, one: LessonModel, two: LessonModel): PictureStep {
  const { show } = step
  if (!show?.history) return step
  const history = { ...show.history, sharedNs: partingOf(one, two)?.sharedNs }
  return { ...step, show: { ...show, history } }
}

/** A plot over the compared parameter is the same for both runs, and would show neither. */
function hasEqualPlots(state: AppState, { figures = [] }: PictureStep): boolean {
  const { document } = state
  if (!document || figures.length === 0 || !figures.every(isPlot)) return false
  const [now, before] = plotValues(state).map((values) =>
    figures.map((name) => takenByPlot(document, name, values)),
  )
  return dequal(now, before)
}

/** The first run's picture, with its range, history and marks located in the second. */
function otherFocus(
  state: AppState,
  other: RunView,
  cursor: Cursor,
  lead: PictureStep,
): PictureStep {
  const { figures } = lead
  if (hasClock(state)) return { ...stepFocus({ ...state, run: other, cursor }), figures }
  const [picture, event] = [pictureHere(state), otherRest(state)]
  const isInRange = lead.highlight && compareCursors(lead.to, endHere(state) ?? lead.to) === 0
  if (state.document && picture && event && (isInRange || isAtTakeaway(state)))
    return {
      ...stepOfPicture(state.document, picture, other, event, cursor),
      figures,
      show: lead.show,
    }
  const {
    mode: _mode,
    additions: _additions,
    rounds: _rounds,
    sandbox: _sandbox,
    history,
    ...rest
  } = lead.show ?? {}
  const show = isStep(lead.show) ? lead.show : ({ ...rest, mode: 'experiment' } as const)
  const end = lead.until ?? lead.to
  const to = compareCursors(end, cursor) > 0 ? end : cursor
  if (!history) return { to, figures, placed: lead.placed, show }
  // With other values, the first run's instants mean nothing in the second.
  const first = state.comparison?.kind === 'faults' ? lead.first : lead.first && BEGIN
  const whole = { entries: [], end: other.trace.prefix(to), opened: state.unfolded }
  return {
    first,
    to,
    figures,
    placed: lead.placed,
    show: { ...rest, mode: 'experiment', history: whole },
  }
}
