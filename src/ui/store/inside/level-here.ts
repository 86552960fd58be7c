/** The level that is open, and how much of it the user may see. */

import type { Level } from '../../../analysis/inside/level.ts'
import { levelNamed, pathTo } from '../../../analysis/inside/levels.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { affectedCommandsOf } from '../../../analysis/sandbox/affected-commands.ts'
import { typedCommandsOf } from '../../../analysis/sandbox/typed-commands.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../app-state.ts'
import { answerHere, isClocked, isOnPage } from '../modes/mode.ts'
import { questionHere } from '../story/questions.ts'
import { currentStep, outside, pictureHere, sideOfStep } from '../story/steps.ts'

export function findLevel(
  { run }: Pick<AppState, 'run'>,
  name: string | null | undefined,
): Level | undefined {
  const model = name ? lessonModelOf(run) : null
  return model && name ? levelNamed(model, name) : undefined
}

export const levelHere = (state: AppState): Level | undefined => findLevel(state, state.inside)

/** The level that the step on screen names. */
function nameOfStep(state: AppState): string | undefined {
  const name = isOnPage(state) && state.figure === null ? pictureHere(state)?.inside : undefined
  return name !== undefined && sideOfStep(state) !== 'after' ? name : undefined
}

/** The level in the picture, whether the user has opened it or a step names it. */
export function shownLevel(state: AppState): Level | undefined {
  if (state.inside !== null) return levelHere(state)
  const level =
    state.other || state.pane === 'why' ? undefined : findLevel(state, nameOfStep(state))
  return level && level.from <= state.cursor.time ? level : undefined
}

/** The tab of a level that has only one chart: a message, a frame, or any level that a step names. */
export function onlyTab(state: AppState): AppState['tab'] | undefined {
  const level = shownLevel(state)
  if (!level || (state.inside !== null && level.topic !== undefined)) return undefined
  return level.kind === 'frame' ? 'wire' : 'timeline'
}

export function pathOf({ run }: AppState, name: string | null | undefined): Level[] {
  const model = lessonModelOf(run)
  return model && name ? pathTo(model, name) : []
}

/** Where playback stops. What follows an unanswered question could give its answer away. */
export function lastShownNs(state: AppState, level: Level): number {
  const page = outside(state)
  const question = isOnPage(page) && !answerHere(page) ? questionHere(page) : null
  const isOpen = question && !state.answers[question.id]?.revealed
  const asked = isOpen ? page.storySteps[currentStep(page)]?.time : undefined
  return Math.max(level.from, Math.min(level.to, asked ?? level.to))
}

/** The slider and the chart grow with the cursor, unless the user had seen the level's end when they entered. */
export function grows(state: AppState, level: Level): boolean {
  const { exits, mode, cursor } = state
  const seen = exits.map(({ playback }) => playback?.cursor.time ?? 0)
  return Math.max(cursor.time, isClocked(mode) ? mode.seenNs : 0, ...seen) < level.to
}

/** The command of another user that a fault has affected first, unless the real user has had one running since then. */
function affectedLevel(model: LessonModel, prefix: number): string | undefined {
  const affected =
    model.setup.otherUsers && affectedCommandsOf(model).findLast(({ at }) => at < prefix)
  const isOutdated = (at: number): boolean =>
    typedCommandsOf(model.trace).own.some((each) => at < each.end && each.at < prefix)
  return affected && !isOutdated(affected.at)
    ? model.levels?.ofTopic(`command ${affected.command.command}`)
    : undefined
}

/** The one level that the column offers. */
export function offeredLevel(state: AppState): Level | undefined {
  const model = lessonModelOf(state.run)
  if (!model || state.other) return undefined
  const prefix = model.trace.prefix(state.cursor)
  const level = shownLevel(state)
  if (!level) return findLevel(state, affectedLevel(model, prefix) ?? model.levels?.offered(prefix))
  const inner = findLevel(state, level.inner(prefix))
  return inner && inner.from <= lastShownNs(state, level) ? inner : undefined
}
