/** Makes a page of each action of a typed session. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { decisionSentence } from '../../../analysis/lesson/work.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { loadActionResults } from '../../../scenario/registry/views.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { actionsOf, restAfterNs, startOfReplay } from '../../store/modes/replay.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { captionOf, headingOf } from './new-steps.ts'
import { shortened } from './outline.ts'
import { eventsOf } from './step-events.ts'

const CHART = { tab: 'timeline', figure: 'sequence' } as const
const NO_EFFECT = 'No command has ended because of it so far.'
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

/** Each page ends where Next rests in a replay. Instructions come first, on a page of their own. */
export async function stepsOfActions(state: AppState): Promise<AnnotatedStep[]> {
  const model = lessonModelOf(state.run)
  if (!model) return []
  const { resultsHere } = await loadActionResults()
  const resultsAt = (time: number): ReturnType<typeof resultsHere> =>
    resultsHere({ ...state, held: null, cursor: { time, ordinal: -1 } })
  const actions = actionsOf(state)
  const steps = actions.map((action, i): AnnotatedStep => {
    const restNs = restAfterNs(state, action.time)
    // The chart leaves out the idle time before the next action.
    const last = eventsOf(model).findLast((each) => each.time <= restNs)?.time ?? 0
    const [before, after] = [resultsAt(action.time - 1), resultsAt(restNs)]
    const { state: fate, words = '', note } = after.get(action) ?? {}
    const isLastOfInstant = actions[i + 1]?.time !== action.time
    const ended = actions
      .filter(
        (each) => before.get(each)?.state === 'waiting' && after.get(each)?.state !== 'waiting',
      )
      .map((each) => literal(`“${headingOf(model, each)}” ends: ${after.get(each)?.words}.`))
    const others = isLastOfInstant
      ? [...ended, ...decisionsBetween(model, action.time, restNs)]
      : []
    const result = `${fate === 'waiting' ? 'So far' : 'Result'}: **${literal(words)}**.`
    // A fault has no result but what follows from it.
    const isFault = !isTyped(action) && fate === 'done'
    const own = isFault ? (others.length > 0 || !isLastOfInstant ? '' : NO_EFFECT) : result
    return {
      time: Math.round(Math.max(action.time, last)),
      from: action.time,
      title: shortened(headingOf(model, action)),
      text: captionOf([own, note ? `It ${note}.` : '', ...others]),
      ...CHART,
    }
  })
  const { ownScenario } = state
  const text = literal(ownScenario?.instructions.trim() ?? '').slice(0, TEXT_LIMITS.prose)
  if (!ownScenario || (text === '' && steps.length > 0)) return steps
  const time = actions.length > 0 ? startOfReplay(state).time : restAfterNs(state, 0)
  return [{ time: Math.round(time), title: shownTitle(ownScenario), text, ...CHART }, ...steps]
}
