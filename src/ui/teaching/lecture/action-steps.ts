/** Makes a page of each action of a typed session or a scenario. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { decisionSentence } from '../../../analysis/lesson/work.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { type ActionResult, resultsHere } from '../../experimenting/sandbox/action-results.ts'
import {
  type Listed,
  nameOfRow,
  otherWordsOf,
  resultOfRow,
} from '../../experimenting/sandbox/listed-actions.ts'
import { listedHere } from '../../experimenting/sandbox/listed-here.ts'
import { comparedWordsHere } from '../../experimenting/sandbox/scenario-lines.ts'
import type { AppState } from '../../store/app-state.ts'
import { hasTyped } from '../../store/changes/faults.ts'
import { replayEndNs, restAfterNs, startOfReplay } from '../../store/modes/replay.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { headingOf } from './new-steps.ts'
import { shortened } from './outline.ts'
import { eventsOf } from './step-events.ts'

const chartOf = (state: AppState): Pick<AnnotatedStep, 'tab' | 'figure'> =>
  hasTyped(state)
    ? { tab: 'timeline', figure: 'sequence' }
    : { tab: state.document?.byHand?.history ?? 'diagram' }

/** More would not fit beside a projected picture. */
const MOST_DECISIONS = 2

function decisionsBetween(model: LessonModel, from: number, to: number): string[] {
  const sentences = model
    .work()
    .decisions.filter(
      ({ at, isTiming, isRoutine }) =>
        !isTiming && !isRoutine && from <= model.trace.time(at) && model.trace.time(at) <= to,
    )
    .map((decision) => decisionSentence(model, decision))
  return [...new Set(sentences)].slice(-MOST_DECISIONS)
}

function headingOfRow(model: LessonModel, row: Listed): string {
  const [action] = row.actions
  return row.line || row.press || !action ? nameOfRow(row) : headingOf(model, action)
}

/** As many words as a step holds, or else a part of one word. It ends with a paragraph if it can. */
const PAGE = new RegExp(
  `.{1,${TEXT_LIMITS.prose}}$|.{1,${TEXT_LIMITS.prose}}(?=\\n)|.{1,${TEXT_LIMITS.prose}}(?= )|.{1,${TEXT_LIMITS.prose - 1}}[\\udc00-\\udfff]?`,
  'gs',
)

/** Words that one step cannot hold continue in further steps with the same picture. */
function withContinuations(step: AnnotatedStep): AnnotatedStep[] {
  return (step.text.match(PAGE) ?? ['']).map((text) => ({ ...step, text: text.trim() }))
}

/** The page of a row. `silent` are the rows below it that have no page, such as waits, and `isLast` says that no other action shares its instant. */
function stepOfRow(
  state: AppState,
  model: LessonModel,
  row: Listed,
  { rows, silent, isLast }: { rows: readonly Listed[]; silent: readonly Listed[]; isLast: boolean },
): AnnotatedStep {
  const resultsAt = (time: number): ((each: Listed) => ActionResult | undefined) => {
    const then = { ...state, held: null, cursor: { time, ordinal: -1 } }
    const [results, rowsThen] = [resultsHere(then), listedHere(then)]
    return (each) => {
      const same = rowsThen.find(({ actions }) => actions[0] === each.actions[0])
      return resultOfRow((each.actions[0] && same) || each, results, true)
    }
  }
  const restNs = restAfterNs(state, row.time)
  // The chart leaves out the idle time before the next action.
  const last = eventsOf(model).findLast((each) => each.time <= restNs)?.time ?? 0
  const [before, after] = [resultsAt(row.time - 1), resultsAt(restNs)]
  const { state: fate, words = '', note } = after(row) ?? {}
  const waiting = rows.filter((each) => before(each)?.state === 'waiting')
  const ended = waiting
    .filter((each) => after(each)?.state !== 'waiting')
    .map((each) => literal(`“${headingOfRow(model, each)}” ends: ${after(each)?.words}.`))
  const compared = comparedWordsHere({ ...state, cursor: { time: restNs, ordinal: -1 } })
  const run = compared.length > 0 ? 'Run 1: ' : ''
  const others = (isLast ? [...ended, ...decisionsBetween(model, row.time, restNs)] : []).map(
    (sentence) => run + sentence,
  )
  const other = otherWordsOf(row, after(row), compared)
  const result = other
    ? `${run}**${literal(words)}**; Run 2: **${literal(other)}**.`
    : `${fate === 'waiting' ? 'So far' : 'Result'}: **${literal(words)}**.`
  // A fault has no result but what follows from it.
  const isFault = !row.actions.some((each) => isTyped(each) || isCall(each)) && fate === 'done'
  const isShell = hasTyped(state)
  // A command of the same instant has not waited before it, but may have ended because of it.
  const isAlone = rows.every((each) => each === row || each.time !== row.time)
  const nothing = isShell && isAlone ? 'No command has ended because of it so far.' : ''
  const ofFault = isLast ? nothing : 'The next action is at the same instant.'
  const own = isFault ? (others.length > 0 ? '' : ofFault) : result
  const captions = [row, ...silent].map(({ line }) => literal(line?.caption ?? ''))
  return {
    time: Math.round(Math.max(row.time, last)),
    // A diagram begins with the request on which a fault falls.
    from: isShell ? row.time : (waiting.at(-1) ?? row).time,
    title: shortened(headingOfRow(model, row)),
    text: [...captions, own, note ? `${run}It ${note}.` : '', ...others].filter(Boolean).join('\n'),
    ...chartOf(state),
  }
}

/** Each page ends where Next rests in a replay, so the setup has none. Instructions come first, on a page of their own. */
export function stepsOfActions(state: AppState): AnnotatedStep[] {
  const model = lessonModelOf(state.run)
  if (!model) return []
  const all = listedHere({
    ...state,
    held: null,
    cursor: { time: replayEndNs(state), ordinal: -1 },
  })
  const rows = all.filter(
    ({ actions, time }) => actions.length > 0 && time >= model.trace.setupEndNs,
  )
  const steps = rows.flatMap((row, i) => {
    const next = rows[i + 1]
    const silent = all.slice(all.indexOf(row) + 1, next && all.indexOf(next))
    const isLast = next?.time !== row.time
    return withContinuations(stepOfRow(state, model, row, { rows, silent, isLast }))
  })
  const { ownScenario } = state
  const text = literal(ownScenario?.instructions.trim() ?? '')
  if (!ownScenario || (text === '' && steps.length > 0)) return steps
  const time = rows.length > 0 ? startOfReplay(state).time : restAfterNs(state, 0)
  const first = { time: Math.round(time), title: shownTitle(ownScenario), text, ...chartOf(state) }
  return [...withContinuations(first), ...steps]
}
