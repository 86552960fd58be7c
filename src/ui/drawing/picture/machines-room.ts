/**
 * Gives the machines their part of a run's picture, as a stage or as cards. In an experiment they take the part that they had
 * at its step, and in a run by hand a standard one, so that no action moves them.
 */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { isStep } from '../../../analysis/lesson/picture-mode.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { type Content, contentOf } from './content.ts'
import { withStandardCards } from './machines/other-run.ts'
import { type Section, sectionsOf } from './machines/sections.ts'
import type { PictureRun } from './moment.ts'
import type { Size } from './scene.ts'
import { LANE_PITCH } from './sequence/lanes.ts'
import type { Box } from './sketch.ts'
import { belowTabs, type StageRoom, stageRoom } from './stage/room.ts'
import { stageLayout } from './stage/stage.ts'

/** What a diagram needs besides its lanes. */
export const DIAGRAM_CHROME = 60
/** The lanes of an explanation have numbers and signs between them. */
const EXPLAINED_PITCH = 60
export const PHONE_WIDTH = 480
/** On a phone, several figures are stacked, and leave the machines only this height. */
const MACHINES_OVER_STACK = 130
/** A session keeps room for a row of tiles, because they show what runs where. */
const SESSION_MACHINES = 150

export function cardsOf(
  { moment: { model, show }, figures, placed }: Content,
  { width, height }: Size,
): Section[] {
  if (show.cards === false) return []
  const pitch = isStep(show) ? LANE_PITCH : EXPLAINED_PITCH
  const forLanes = DIAGRAM_CHROME + pitch * clamp(model.lanes.length, 3, 8)
  const least = Math.max(height * 0.36, chartKindOf(model) !== 'lesson' ? SESSION_MACHINES : 0)
  const share = figures.length === 0 ? height : clamp(height - forLanes, least, height * 0.56)
  const most =
    width < PHONE_WIDTH && figures.length > 1 ? Math.min(share, MACHINES_OVER_STACK) : share
  const space = { width, height: most, fills: figures.length === 0 }
  return sectionsOf(model, space, show.network, width < PHONE_WIDTH ? undefined : placed)
}

const origins = new WeakMap<PictureRun, Content>()

const hasAll = (model: LessonModel, { cards }: LessonModel): boolean =>
  cards.every(({ id }) => model.cards.some((each) => each.id === id))

/** The picture that an experiment began from, if it has the machines beside a history or alone, as the experiment does. */
export function originOf(
  { moment: { show, grows }, figures }: Content,
  width: number,
): Content | undefined {
  const run = show.seating?.origin?.run
  if (!run) return undefined
  const origin = origins.get(run) ?? contentOf(run, undefined, { zoom: 1, pan: 0 }, width)
  origins.set(run, origin)
  const isAlike = (origin.figures.length === 0) === (figures.length === 0)
  return isAlike && origin.moment.show.cards !== false
    ? { ...origin, moment: { ...origin.moment, grows } }
    : undefined
}

/** The content that the cards are sized for. Nothing in it depends on the user's actions. */
function sizingOf(content: Content, origin: Content | undefined, { width }: Size): Content {
  const { moment, figures } = content
  const { seating, network } = moment.show
  const { whole = moment.model } = moment.model
  const placed = origin && ((width >= PHONE_WIDTH && origin.placed) || origin.moment.model)
  if (origin && placed && hasAll(placed, whole)) return origin
  const model = seating?.isStandard ? withStandardCards(whole) : seating?.origin?.run.model
  if (!model || !hasAll(model, whole)) return content
  return {
    ...content,
    placed: undefined,
    moment: { ...moment, model, show: { ...moment.show, network: network !== false } },
    figures: figures.slice(0, 1),
  }
}

/** `content` is at the end of its step. The machines are laid out as if `box` were `extra` lower. */
export function machinesRoom(content: Content, box: Box, extra: number): StageRoom | Section[] {
  if (content.moment.show.cards === false) return []
  const steady = { ...box, height: box.height - extra }
  const origin = originOf(content, box.width)
  const { twin, moment } = content
  const roomOf = (shown: Content): StageRoom | undefined =>
    stageRoom(origin ?? shown, steady, moment.show.stageShare)
  const twinHasStage =
    !twin ||
    roomOf({
      ...twin,
      moment: { ...twin.end, duration: moment.duration, peer: moment.peer && moment },
    })
  const room = twinHasStage && roomOf(content)
  if (!room && belowTabs(content, box)) {
    const height = box.height * (content.moment.show.stageShare ?? 1)
    return cardsOf({ ...sizingOf(content, origin, box), figures: [] }, { ...box, height })
  }
  if (!room) return cardsOf(sizingOf(content, origin, box), steady)
  const { layout, stage, history, wanted } = room
  return {
    ...room,
    layout: origin
      ? stageLayout(
          { ...content.moment, isQuestion: origin.moment.isQuestion },
          content.moment.model.stage ?? layout.plan,
          stage,
          wanted,
        )
      : layout,
    history: { ...history, height: history.height + extra },
  }
}
