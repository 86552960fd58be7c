/** Divides a shell's picture between its stage and its chart, and says whether the tabs stand between the two. */
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { isHistoryFolded } from '../../drawing/picture/stage/seating.ts'
import { useSideTerminals, useTerminalTab } from '../../lesson/story/system-panels.tsx'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { isTimed } from '../../store/pictures/chart.ts'
import { secondRunOf, stepFocus } from '../../store/pictures/step-focus.ts'
import { tabHere } from '../../store/pictures/tab.ts'
import { useMagnifying } from '../../store/pictures/use-magnifying.ts'
import { shownState } from '../../store/runs/held.ts'

/** Beside the terminals the picture is high, and the stage leaves the Timeline room for a row for each machine. */
const SHARE_BESIDE_TERMINALS = 0.44
/** In this part, the machines of a low stage still have legible type on a laptop. */
const LOW_SHARE = 0.38

/** Whether every tab has one chart below the stage. A teacher's steps may each divide the picture in their own way. */
function hasOneChart(state: AppState): boolean {
  const model = lessonModelOf(state.run)
  if (!model?.stage || chartKindOf(model) === 'lesson' || state.annotation) return false
  if (state.pane === 'run' || secondRunOf(state)) return false
  const { figures = [], show } = stepFocus(state)
  const hasChart = figures.length === 1 && figures[0] !== 'topology' && !isHistoryFolded(show)
  return hasChart && show?.cards !== false
}

export interface StageShare {
  readonly stageShare: number
  readonly hasTabsBelow: boolean
}

export const withStageShare = (run: PictureRun, share: StageShare | undefined): PictureRun =>
  run.step && share ? { ...run, step: { ...run.step, show: { ...run.step.show, ...share } } } : run

/** On a phone, the picture of a session or a Timeline is this many times as high as the lesson's, and its chart gets all the added room. */
export const SESSION_GROWTH = 1.3

export const phoneGrowth = (state: AppState): number =>
  state.mode.kind === 'shell' || isTimed(tabHere(state)) ? SESSION_GROWTH : 1

export const declaredShare = (state: AppState): number | undefined =>
  lessonModelOf(shownState(state).run)?.stage?.share

/** Undefined if the stage has the share that it declares. */
export function useStageShare(): StageShare | undefined {
  const isBeside = useSideTerminals()
  const declared = useApp(declaredShare)
  const isLow = useApp((s) => lessonModelOf(shownState(s).run)?.stage?.isLow)
  const isPhone = useTerminalTab()
  const growth = useApp(phoneGrowth)
  const isDivided = useApp((s) => isBeside && !s.hidesMachines && hasOneChart(shownState(s)))
  const { enlarging, pageZoom } = useMagnifying()
  if (isPhone && declared && growth > 1)
    return { stageShare: declared / growth, hasTabsBelow: false }
  // A magnified picture would slide under the tabs.
  const hasTabsBelow = isDivided && !enlarging.enlargement && pageZoom === 1
  const stageShare = Math.min(isLow ? LOW_SHARE : SHARE_BESIDE_TERMINALS, declared ?? 1)
  return isBeside ? { stageShare, hasTabsBelow } : undefined
}
