/** The “What if?” map in the store: when it is offered, which run it is of, and its list. src/ui/experimenting/what-if fills and draws it. */

import type { FaultPoint } from '../../../explanation/fault-points.ts'
import {
  linesOf,
  type MapLine,
  type MapProgress,
} from '../../../many-runs/what-if/results/window-list.ts'
import type { MapJob, MapWindow } from '../../../many-runs/what-if/results/windows.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import type { CaseRound } from '../../../scenario/document/schema/case-schema.ts'
import { roundOf, roundsInOrder } from '../../../scenario/document/story/case-rounds.ts'
import { lessonInputs, questionInputs } from '../../../scenario/document/story/pages.ts'
import { runOfStep } from '../../../scenario/document/story/pictures.ts'
import { formatIntervention, parseIntervention } from '../../../sharing/links/interventions.ts'
import type { AppState } from '../app-state.ts'
import { experimentHere, showsOperations } from '../modes/mode.ts'
import { modeAfter } from '../modes/recognise.ts'
import { hasStory, showsCode } from '../scenario.ts'
import { isLessonRun } from '../story/pages.ts'
import { hasOpenQuestion } from '../story/questions.ts'
import { currentStep, predictionOf, storyOf } from '../story/steps.ts'
import { hasTyped } from './faults.ts'
import { isAmongOtherUsers } from './other-users.ts'
import { isSameRun } from './values.ts'

/** The map would give away a challenge or an exercise. */
export const canMap = (state: AppState): boolean =>
  !!state.document && !state.document.exercise && hasStory(state)

/** The map would also give away the answer to an open question. With other users, each of its runs would take seconds. */
export function offersMap(state: AppState): boolean {
  return (
    canMap(state) && state.refused === null && !isAmongOtherUsers(state) && !hasOpenQuestion(state)
  )
}

/** A link's step, and so its question, is known only when its run has arrived. */
export const showsMap = (state: AppState): boolean =>
  state.mode.kind === 'map' && offersMap(state) && state.stepsLocated && !state.awaitsLinkCursor

/** Why the run in view has no map. Unlike a worker's failure, this cannot be mended by trying again. */
export const mapRefusal = ({ run, faultMap }: AppState): string | null =>
  run && run.trace.length > LIMITS.records ? (faultMap?.failure ?? null) : null

/** The map of the run in view. Its baseline is the one that an experiment with one more fault would have. */
export function mapJobOf(state: AppState): MapJob | null {
  const { document, inputs, whatIf } = state
  if (!document || !inputs) return null
  const interventions = [...inputs.interventions, { time: 0, action: 'crash', target: '' } as const]
  const experiment = experimentHere(modeAfter(state, { ...inputs, interventions }))
  const baseline = hasTyped(state) ? null : (experiment?.baseline ?? inputs)
  // A run without a horizon is mapped whole, because released links may name any of its windows.
  const isOpenEnded = showsOperations(state) && inputs.horizonNs !== undefined
  const untilNs = isOpenEnded ? state.cursor.time : undefined
  return { document, inputs, kind: whatIf.kind, baseline, showsCode: showsCode(state), untilNs }
}

export const isOwnBaseline = ({ document, inputs, baseline }: MapJob): boolean =>
  baseline !== null && isSameRun(document, inputs, baseline)

/** The round whose cases the map shows instead of the run in view. One that a step shows is preferred. */
export function roundToOpen(state: AppState): CaseRound | undefined {
  const job = mapJobOf(state)
  if (!job || state.annotation || !isLessonRun(state)) return undefined
  const { document, inputs } = job
  if (isOwnBaseline(job) && roundOf(document, inputs)) return undefined
  return roundsInOrder(document)[0]
}

/** Says which run the map shows, if it has left that of the step. Empty otherwise. */
export function otherRunNote({ document, inputs, back: opener }: AppState): string {
  if (!document || !inputs || !opener?.inputs) return ''
  const round = roundOf(document, inputs)
  if (!round || isSameRun(document, inputs, opener.inputs)) return ''
  const title = document.runs?.find(({ id }) => id === round.run)?.title
  const name = title ? `the run “${title}”` : 'the lesson’s default run'
  return `The map shows ${name}, not the run of your step.`
}

/** Whether a question that the user has yet to reach is about the mapped run. A verdict on that run would give its answer away. */
export function isAskedLater(state: AppState): boolean {
  const { document, inputs, answers } = state
  if (!document || !inputs) return false
  const ahead = storyOf(state).slice(Math.max(0, currentStep(state)))
  return ahead.some((step) => {
    const question = predictionOf(state, step.ask)
    if (!question || answers[question.id]?.revealed) return false
    const asked = questionInputs(lessonInputs(document, runOfStep(document, step)), question)
    return isSameRun(document, inputs, asked)
  })
}

const NO_LINES: readonly MapLine[] = []
const lists = new WeakMap<MapProgress, readonly MapLine[]>()

export function mapLines({ faultMap, document }: AppState): readonly MapLine[] {
  if (!faultMap || !document) return NO_LINES
  const lines = lists.get(faultMap) ?? linesOf(document.whatIf?.cases ?? [], faultMap)
  lists.set(faultMap, lines)
  return lines
}

/** A window is named by one of its faults, so that the choice survives when windows grow together. */
export const windowName = ({ point }: MapWindow): string => formatIntervention(point.fault)

export interface MapChoice {
  readonly line: MapLine
  readonly window: MapWindow
}

const choices = new WeakMap<readonly MapLine[], { name: string; choice: MapChoice | undefined }>()

/** An earlier release may have tried another instant of the same stretch. */
function pointOf(points: readonly FaultPoint[], name: string): FaultPoint | undefined {
  const parsed = parseIntervention(name)
  if (!parsed.ok) return undefined
  const { time, action, target } = parsed.intervention
  const own = points.filter(({ fault }) => fault.action === action && fault.target === target)
  return own.find(
    ({ message, unsent, fromNs, toNs }) => message || unsent || (fromNs <= time && time < toNs),
  )
}

function findChoice(state: AppState, name: string): MapChoice | undefined {
  const point = pointOf(state.faultMap?.points ?? [], name)
  if (!point) return undefined
  const holdsIt = (window: MapWindow): boolean => window.points.includes(point)
  return mapLines(state).flatMap((line) =>
    line.windows.filter(holdsIt).map((window) => ({ line, window })),
  )[0]
}

/** Undefined also while the chosen fault has not been tried. */
export function mapChoice(state: AppState): MapChoice | undefined {
  const [lines, name] = [mapLines(state), state.whatIf.window]
  if (name === null || lines.length === 0) return undefined
  if (choices.get(lines)?.name !== name)
    choices.set(lines, { name, choice: findChoice(state, name) })
  return choices.get(lines)?.choice
}

export const isMapping = ({ mode, faultMap }: AppState): boolean =>
  mode.kind === 'map' && faultMap?.expected !== null
