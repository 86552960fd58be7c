/** The chart on screen, as a teacher's step keeps it. */

import { openPartOf } from '../../../analysis/rules/open-part.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../app-state.ts'
import { shownLevel } from '../inside/level-here.ts'
import { pictureHere } from '../story/steps.ts'
import { pictureRuns, stepFocus } from './step-focus.ts'
import { tabHere } from './tab.ts'

type Chart = Required<Pick<AnnotatedStep, 'tab'>> &
  Pick<AnnotatedStep, 'rulePart'> & { readonly figure: string }

export const isTimed = (tab: AppState['tab'] | undefined): tab is 'timeline' | 'wire' =>
  tab === 'timeline' || tab === 'wire'

/** The Timeline and the Wire stand in the place of the sequence diagram. */
export function chartHere(state: AppState): Chart {
  const [tab, model] = [tabHere(state), lessonModelOf(state.run)]
  const usual = state.document?.view?.figure ?? model?.defaultFigure ?? 'sequence'
  // A teacher's step cannot name a plot, or the machines alone.
  const shown = stepFocus(state).figures?.find(
    (name) => name === 'sequence' || model?.figures.has(name),
  )
  const run = isTimed(tab) ? undefined : pictureRuns(state).find((each) => drawsRules([each]))
  const rulePart = run && openPartOf(run.model, run.step?.show, run.step?.highlight).part
  return {
    tab,
    figure: isTimed(tab) ? 'sequence' : (shown ?? usual),
    ...(rulePart && { rulePart }),
  }
}

/** A step that was composed on the Timeline or the Wire may hide the machines there too. */
export function hidesMachinesAbove(state: AppState): boolean {
  const { tab, show } = pictureHere(state) ?? {}
  return state.hidesMachines || (isTimed(tab) && show?.cards === false)
}

/** The picture of a step that is added now. `drawn` is the range of the Timeline or the Wire, if one is on screen. */
export function pictureOfNewStep(state: AppState, drawn?: TimeRange): Partial<AnnotatedStep> {
  const chart = { ...chartHere(state), ...(state.hidesMachines && { hidesCards: true }) }
  const level = shownLevel(state)
  if (!level)
    return drawn && drawn.from < state.cursor.time
      ? { ...chart, from: Math.max(0, Math.floor(drawn.from)) }
      : chart
  // A step that names a level draws only that level's own chart.
  const { name, from, topic } = level
  return topic === undefined || chart.tab === 'timeline'
    ? { ...chart, from, inside: name }
    : { ...chart, from, topic }
}
