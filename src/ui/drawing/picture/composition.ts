/** Locates a step's picture in its runs. The page and the tests of the library both draw what this returns. */

import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import { resolveLook } from '../../../analysis/lesson/look.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { rangeStart, stepCursors } from '../../../analysis/story/story-steps.ts'
import { countHappened, tiedEvents } from '../../../analysis/story/tied-events.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import {
  comparedPicture,
  figuresOf,
  machinesOfRun,
  type Picture,
} from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { PictureRun, PictureStep } from './moment.ts'

export function stepOfPicture(
  document: ScenarioDocument,
  picture: Picture,
  { trace }: Pick<LessonModel, 'trace'>,
  to: Cursor,
  cursor = to,
): PictureStep {
  const { from, historyFrom, ties, highlight: own = [], show, inside } = picture
  const first = rangeStart(trace, historyFrom) ?? rangeStart(trace, from) ?? undefined
  const tie = ties?.[countHappened(tiedEvents(trace, ties, to), cursor) - 1]
  const highlight = tie?.highlight ? [...own, ...tie.highlight] : own
  const reserved = ties && [...own, ...ties.flatMap((each) => each.highlight ?? [])]
  const look = picture.look && resolveLook(trace, picture.at, picture.look)
  const placed = show?.machines && [...show.machines, ...machinesOfRun(document, picture)]
  return {
    to,
    first,
    played: (historyFrom && rangeStart(trace, from)) ?? undefined,
    highlight,
    reserved,
    look,
    show,
    waits: picture.waits,
    placed,
    ...(document.story.every(({ ask }) => ask) && { isQuestion: true }),
    figures: figuresOf(document, picture),
    ...(inside !== undefined && {
      show: { ...show, inside },
      placed: placed ?? ['*'],
      figures: ['sequence'],
    }),
  }
}

/**
 * The second run follows the clock of the first, because at another pace the slower run could seem to win.
 * It is complete when the first is.
 */
export function pacedCursor(cursor: Cursor, lead: PictureStep, step: PictureStep): Cursor {
  if (!lead.first !== !step.first || compareCursors(cursor, lead.to) >= 0) return step.to
  const elapsed = Math.max(0, cursor.time - (lead.first ?? BEGIN).time)
  const time = (step.first ?? BEGIN).time + elapsed
  return time < step.to.time ? { time, ordinal: -1 } : step.to
}

/** For a tab without figures: leaves out a second picture that only adds another figure of the same run. */
export function withoutExtraFigure(runs: readonly PictureRun[]): readonly PictureRun[] {
  const [first, second] = runs
  const isExtra =
    first?.model.trace === second?.model.trace &&
    first?.step?.figures?.join() !== second?.step?.figures?.join()
  return isExtra ? runs.slice(0, 1) : runs
}

/** Adds the picture's second run, if it has one. `model` is that run's. */
export function withSecondRun(
  document: ScenarioDocument,
  picture: Picture,
  first: PictureRun & { readonly step: PictureStep },
  model: LessonModel | null,
): PictureRun[] {
  const second = comparedPicture(picture)
  const to = second && model && stepCursors(model.trace, [second])[0]
  if (!to) return [first]
  const titleOf = ({ run }: Picture): string | undefined =>
    picture.run === second.run
      ? undefined
      : (document.runs?.find(({ id }) => id === run)?.title ?? 'This run')
  const step = { ...stepOfPicture(document, second, model, to), place: picture.compare?.place }
  const cursor = pacedCursor(first.cursor, first.step, step)
  return [
    { ...first, title: titleOf(picture) },
    { model, cursor, step, title: titleOf(second), isReadOnly: true },
  ]
}
