/** Makes own steps of what is on screen, and of the pages of an explanation. */

import { BEGIN } from '../../../analysis/cursors.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { decisionsBehind } from '../../../analysis/lesson/slice.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { literal, withoutMarks } from '../../../analysis/wording/marks.ts'
import { capital } from '../../../analysis/wording/names.ts'
import type { Cause, ExplanationStep } from '../../../explanation/explanation.ts'
import { annotatedRun, usualRun } from '../../../scenario/document/annotation/annotated-runs.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { type Intervention, isTyped } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { experimentIndex, explanationHere } from '../../store/changes/experiment.ts'
import { hasTyped } from '../../store/changes/faults.ts'
import { demonstrationHere, isOnPage, placeOf } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { actionsOf, isReplayed } from '../../store/modes/replay.ts'
import { shownTitle, titleHere } from '../../store/own-scenario.ts'
import { chartHere, pictureOfNewStep } from '../../store/pictures/chart.ts'
import { listHere } from '../../store/pictures/experiment-focus.ts'
import { hasStory, isOnlyCode, isRound } from '../../store/scenario.ts'
import { inputsOfBase } from '../../store/story/annotating.ts'
import { sideOfStep } from '../../store/story/steps.ts'
import { type Row, readRows, shortened } from './outline.ts'
import { eventAt, withEvents } from './step-events.ts'

/** Two runs, a challenge and a round of practice are kept as links instead. */
function canBeStep(state: AppState): boolean {
  const { run, inputs, comparison } = state
  const isPlainRun = hasStory(state) && !isRound(state) && !isOnlyCode(state) && !comparison
  return isPlainRun && run?.inputs === inputs && lessonModelOf(run) !== null
}

/** A page of a lesson is added as that page. A map, a curve's card and an empty Sandbox stay live, as links. */
export function isOwnStepHere(state: AppState): boolean {
  if (!canBeStep(state) || placeOf(state) === 'map' || demonstrationHere(state)) return false
  if (state.pane === 'parameters' && state.card !== null) return false
  if (placeOf(state) === 'sandbox') return Boolean(state.inputs?.interventions.length)
  if (!isOnPage(state)) return true
  const isElsewhere = sideOfStep(state) !== 'at' && !state.approach
  return isElsewhere || state.inside !== null
}

export const canCopyExplanation = (state: AppState): boolean =>
  canBeStep(state) && state.mode.kind !== 'map' && explanationHere(state) !== null

/** A typed session or a scenario has a page for each action, unless its explanation is open. */
export const canAddAllPages = (state: AppState): boolean =>
  canCopyExplanation(state) ||
  (canBeStep(state) && (state.mode.kind === 'shell' || isReplayed(state)) && !isEmptySandbox(state))

/** As many of the paragraphs as a caption holds. */
export function captionOf(paragraphs: readonly string[]): string {
  const text = paragraphs.filter(Boolean).join('\n')
  if (text.length <= TEXT_LIMITS.prose) return text
  return paragraphs.length > 1
    ? captionOf(paragraphs.slice(0, -1))
    : text.slice(0, TEXT_LIMITS.prose)
}

/** More would leave a diagram beside the stage no room for the page's own event. */
const MOST_TOLD_MESSAGES = 3

/** The labels of the last messages that these lines tell and that were sent before `time`. */
function toldMessages(model: LessonModel, lines: readonly Cause[], time: number): string[] {
  const told = new Set(lines.flatMap(({ records }) => records))
  const since = Math.min(...told)
  const isTold = (at: RecordIndex): boolean =>
    told.has(at) ||
    (at >= since && decisionsBehind(model, at).some((decision) => told.has(decision.at)))
  const labels = model.unfolded.all
    .filter(({ type, at }) => type === 'message' && model.trace.time(at) < time && isTold(at))
    .map(({ label }) => label)
    .filter((label) => label.length <= TEXT_LIMITS.title)
  return [...new Set(labels)].slice(-MOST_TOLD_MESSAGES)
}

/** Under the heading “C aborts”, the paragraph “C aborts, because P2 is silent.” keeps only its reason. */
function withoutHeading(paragraph: string, heading: string): string {
  const [plain, start] = [withoutMarks(paragraph), `${heading}, because `]
  return plain.startsWith(start)
    ? `This is because ${literal(plain.slice(start.length))}`
    : paragraph
}

/** The list's lines up to the page before are left out, since that page has told them. */
function copyOf(state: AppState, steps: readonly ExplanationStep[], index: number): AnnotatedStep {
  const { title, text, picture } = steps[index] as ExplanationStep
  const model = lessonModelOf(state.run) as LessonModel
  const previous = steps[index - 1]?.picture.to
  const [told, shown] = [previous && model.trace.prefix(previous), model.trace.prefix(picture.to)]
  const lines = listHere(state).filter(({ at }) => at >= (told ?? 0) && at < shown)
  const heading = withoutMarks(title)
  const sentences = lines.map(({ sentence }) => sentence)
  const news = sentences.filter((each) => ![heading, `${heading}.`].includes(withoutMarks(each)))
  const paragraphs = [text, ...news.filter((each) => !text.includes(each))]
  const isCut = heading.length > TEXT_LIMITS.title
  const [figure, beside] = (hasTyped(state) ? [] : (picture.figures ?? [])).filter(
    (name) => name === 'sequence' || model.figures.has(name),
  )
  const chart = chartHere(state)
  // An explanation's history scrolls. A step draws its range whole, and gives up the stage if that needs the room.
  const first = model.stage && picture.show?.history ? undefined : picture.first
  // Without a range, a diagram is sure to draw only its last event and its highlights.
  const highlight =
    first || picture.highlight?.length
      ? picture.highlight
      : toldMessages(model, lines, picture.to.time)
  return {
    time: Math.round(picture.to.time),
    title: shortened(heading),
    text: captionOf([
      isCut ? title : '',
      ...paragraphs.map((each) => withoutHeading(each, heading)),
    ]),
    ...chart,
    // A step quotes no rules above its picture, so the list shows the struck words.
    ...(demonstrationHere(state) && chart.tab === 'diagram' && { tab: 'rules' }),
    ...(chart.tab === 'diagram' && figure && { figure, ...(beside && { beside }) }),
    ...(first && { from: Math.round(first.time) }),
    ...(highlight?.length && { highlight: highlight.join(', ') }),
  }
}

export function stepsOfExplanation(state: AppState): AnnotatedStep[] {
  const steps = explanationHere(state)?.steps ?? []
  return steps.map((_, i) => copyOf(state, steps, i))
}

export const headingOf = (model: LessonModel, action: Intervention): string =>
  isTyped(action)
    ? `${action.target}: ${action.text}`
    : capital(withoutMarks(actionWords(model, action)).replace(/^you /, ''))

/** Every command ends with a prompt, so that event says nothing of the picture, and the latest action is named instead. */
function headingAt(state: AppState, model: LessonModel, time: number): string {
  const { trace, events } = model
  const event = events.findLast((at) => trace.time(at) <= time)
  if (hasTyped(state) && event !== undefined && trace.kind(event) === Kind.promptShown) {
    const action = actionsOf(state).findLast((each) => each.time <= time)
    return action ? headingOf(model, action) : (titleHere(state) ?? '')
  }
  return eventAt(model, time)?.sentence.replace(/\.$/, '') ?? ''
}

/** It has the words of the explanation's page if that is on screen, and otherwise its event as a heading. */
export function stepOnScreen(state: AppState, drawn?: TimeRange): AnnotatedStep {
  const model = lessonModelOf(state.run) as LessonModel
  const { time: instant } = state.approach?.to ?? state.cursor
  const time = Math.round(Math.min(instant, Math.floor(model.trace.simulatedNs)))
  const copy = stepsOfExplanation(state)[experimentIndex(state)]
  const picture = pictureOfNewStep(state, drawn)
  if (copy?.time === time && state.inside === null) return { ...copy, ...picture }
  return { time, title: shortened(headingAt(state, model, time)), text: '', ...picture }
}

/** The steps as the rows of a new lesson about the run on screen. It has no takeaway. */
export async function rowsOfSteps(
  state: AppState,
  steps: readonly AnnotatedStep[],
): Promise<Row[]> {
  const { document, authored } = state.base ?? state
  const model = lessonModelOf(state.run)
  if (!document || !state.inputs || !model) return []
  const title = state.ownScenario ? shownTitle(state.ownScenario) : ''
  const { setupEndNs } = model.trace
  const annotation = {
    title,
    takeaway: '',
    steps: steps.map((step) => withEvents({ ...step, run: 0 }, model)),
    run: usualRun(document),
    runs: [{ title: '', ...annotatedRun(document, inputsOfBase(state, state.inputs)) }],
    ...(setupEndNs > 0 && { setupEndNs }),
  }
  const place = { cursor: BEGIN, selection: null, view: USUAL_VIEW }
  const inputs = defaultInputs(document)
  const link = encodeLink({ inputs, annotation, ...(authored && { document }), ...place })
  const rows = await readRows({
    lessons: [lecturePart(title || shortened(`${document.title}: your run`), link)],
  })
  return rows.filter(({ step, opening }) => step || !opening)
}
