/** Divides a run's part of the picture between its declared stage and its history. */
import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import { networksOf } from '../../../../simulation/trace/networks.ts'
import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'
import type { Shown } from '../division.ts'
import { legibleRulesHeight } from '../figures/rules.ts'
import { patternsOf } from '../machines/topology.ts'
import { isCrowded, layoutOf } from '../sequence/layout.ts'
import type { Box } from '../sketch.ts'
import { LEAST_SCALE, LEGIBLE_SCALE, type StageLayout } from './layout.ts'
import { mayBeTall, stageLayout } from './stage.ts'

/** In a narrower picture the history is always below the stage. */
const NARROW = 560
/** In a session's picture that is this many times wider than high, it is always beside the stage. */
const FLAT = 2.2
/** The part of such a picture's width that a stage has if it is usually above its history. */
const FLAT_SHARE = 0.45

/** A phone's stage has this scale if its shapes fit. With smaller type, the picture would grow and push its last lanes out of view. */
const PHONE_SCALE = 0.65

/** A stage beside its history narrows to this part of the width before it gives way to cards. */
const LEAST_SHARE = 0.36
/** With the rules, it keeps the first of these parts in which it can be drawn. */
const LEAST_WITH_RULES = [0.32, LEAST_SHARE, 0.5]
/** Beside them, it narrows in such steps. */
const NARROWING_STEP = 0.02

type Division = Pick<StagePlan, 'history' | 'share'>

/** The machines' part of a stage that has a figure. */
const MACHINES_SHARE = 0.56
/** On a phone the figure needs the larger part, or the two would not be in view together. */
const PHONE_MACHINES_SHARE = 0.42

export const shareOf = ({ share = 0.5 }: Division): number => share

const TABS_HEIGHT = 30

/** The room of the chart, if the tabs stand between it and the stage. */
export function belowTabs({ moment: { show }, finalFigures }: Shown, box: Box): Box | undefined {
  if (!show.hasTabsBelow || finalFigures.length === 0) return undefined
  const above = box.height * (show.stageShare ?? 0) + TABS_HEIGHT
  return { ...box, y: box.y + above, height: box.height - above }
}

export interface StageRoom {
  readonly layout: StageLayout
  readonly stage: Box
  /** The room of the figure that the plan puts beside the machines. */
  readonly beside: Box | undefined
  readonly history: Box
  /** The scale that was asked of the layout. */
  readonly wanted: number
}

function split(plan: Division, box: Box, isFlat: boolean): [stage: Box, history: Box] {
  const width = box.width * (plan.history === 'right' ? shareOf(plan) : FLAT_SHARE)
  const height = box.height * shareOf(plan)
  return (plan.history === 'right' || isFlat) && box.width >= NARROW
    ? [
        { ...box, width },
        { ...box, x: box.x + width, width: box.width - width },
      ]
    : [
        { ...box, height },
        { ...box, y: box.y + height, height: box.height - height },
      ]
}

/** In a narrow stage, the figure is below the machines. */
function splitOffFigure(
  { figure }: StagePlan,
  box: Box,
  isPhone: boolean,
): [machines: Box, figure?: Box] {
  if (figure === undefined) return [box]
  const history = box.width > box.height ? 'right' : 'below'
  return split({ history, share: isPhone ? PHONE_MACHINES_SHARE : MACHINES_SHARE }, box, false)
}

function roomFor(
  plan: StagePlan,
  { moment, finalFigures }: Shown,
  box: Box,
): StageRoom | undefined {
  const { model, show } = moment
  const isFlat =
    chartKindOf(model) !== 'lesson' && !show.hasTabsBelow && box.width > FLAT * box.height
  const [whole, history] = finalFigures.length === 0 ? [box, box] : split(plan, box, isFlat)
  const [stage, beside] = splitOffFigure(plan, whole, box.width < NARROW)
  // A phone makes its picture as high as it must be, so only the width limits the stage there.
  const isPhone = box.width < NARROW && (moment.grows || !moment.peer)
  const room = isPhone ? { width: box.width, height: 2 * box.width } : stage
  // The cards would draw each site apart, which needs more room than a small stage.
  const staysStage = plan.secondSite || mayBeTall(moment)
  if (!staysStage && stageLayout(moment, plan, room).scale < LEAST_SCALE) return undefined
  const hasRange = finalFigures[0] === null && moment.range !== undefined && !show.history
  if (
    hasRange &&
    (show.mode === 'counterexample'
      ? isCrowded(moment, history)
      : box.width >= NARROW && layoutOf(moment, history, 0).problem)
  )
    return undefined
  const wanted = mayBeTall(moment) ? LEGIBLE_SCALE : isPhone ? PHONE_SCALE : 0
  return { layout: stageLayout(moment, plan, stage, wanted), stage, beside, history, wanted }
}

/** A stored step may highlight or hide the cable. Tiers without links have nothing that stands for it. */
function lacksNetwork({ layout, links = [] }: StagePlan, { moment }: Shown): boolean {
  const { setup } = moment.model
  if (layout !== 'tiers' || links.length > 0 || setup.protocol) return false
  return (
    moment.show.network === false ||
    networksOf(setup).some((network) => patternsOf(moment, network).length > 0)
  )
}

/** The largest share of the stage at which the rules are legible. */
function shareWithRules(plan: StagePlan, { moment }: Shown, box: Box): number {
  const heightAt = (width: number): number => legibleRulesHeight(moment, width)
  if (plan.history !== 'right') return 1 - heightAt(box.width) / box.height
  let share = shareOf(plan)
  while (share > 0 && heightAt(box.width * (1 - share)) > box.height) share -= NARROWING_STEP
  return share
}

/** The stage gives way to the rules, which cannot scroll or fold as a history does. Undefined if it need not, or cannot. */
function roomWithRules(plan: StagePlan, shown: Shown, box: Box): StageRoom | undefined {
  if (shown.finalFigures[0]?.type !== 'rules' || box.width < NARROW) return undefined
  const wanted = shareWithRules(plan, shown, box)
  for (const least of LEAST_WITH_RULES) {
    const share = Math.max(wanted, least)
    const room = share < shareOf(plan) && roomFor({ ...plan, share }, shown, box)
    if (room) return room
  }
  return undefined
}

/**
 * Undefined if the cards are drawn instead, which need less room. A teacher's stored step may ask for
 * several figures or a long range, and these must stay whole.
 */
export function stageRoom(shown: Shown, box: Box, share?: number): StageRoom | undefined {
  const { model, show } = shown.moment
  const plan = model.stage
  if (!plan || model.isDetailed || show.cards === false) return undefined
  if (shown.finalFigures.length > 1 && !show.showsStates) return undefined
  if (lacksNetwork(plan, shown)) return undefined
  const mayNarrow = plan.history === 'right' && box.width >= NARROW
  // A state diagram is wide, and cannot scroll as a history does.
  if (mayNarrow && show.showsStates) return roomFor({ ...plan, share: LEAST_SHARE }, shown, box)
  const usual = share ? { ...plan, share } : plan
  return (
    roomWithRules(usual, shown, box) ??
    roomFor(usual, shown, box) ??
    (mayNarrow ? roomFor({ ...plan, share: LEAST_SHARE }, shown, box) : undefined)
  )
}
