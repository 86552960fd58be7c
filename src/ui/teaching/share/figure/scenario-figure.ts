/** A scenario's saved figure, for Share, the slides, the handout and the command line. It needs neither the store nor a browser. */

import { figurePlan } from '../../../../many-runs/text/results/figure-plan.ts'
import type { PlannedRun } from '../../../../many-runs/text/results/outcome.ts'
import { runsShell } from '../../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import { directionOf, parseText } from '../../../../scenario/text/parse.ts'
import type { ResolvedRun } from '../../../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../../../simulation/trace/cursor.ts'
import { loadGraphLayout } from '../../../drawing/picture/machines/graph-layout.ts'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { withPlan } from '../../../drawing/picture/whole-figure.ts'
import { describeValues, differingValues } from '../../../store/changes/values.ts'
import { sandboxStep } from '../../../store/pictures/sandbox-focus.ts'
import { withChart } from '../../../views/timeline/still-chart.ts'
import { runsDownwards } from './direction.ts'
import { downwardFigure } from './downward-figure.ts'
import { type Figure, fittedFigure } from './fitted-figure.ts'

export interface FigureRun {
  readonly run: PlannedRun
  /** The figure ends here. */
  readonly cursor: Cursor
  /** Absent if the run is not that of a text. */
  readonly resolved?: ResolvedRun | undefined
}

export interface FigureSource {
  readonly document: ScenarioDocument
  readonly title: string
  readonly text?: string | undefined
  /** The main run, and then the compared one. */
  readonly runs: readonly FigureRun[]
  readonly hasMachines: boolean
  /** A slide and a page of a handout are wider than high, so their figures always go to the right. */
  readonly isForSlide?: boolean | undefined
}

function pictureOf(
  source: FigureSource,
  { run, cursor, resolved }: FigureRun,
  i: number,
): PictureRun {
  const { document, text, runs } = source
  const beside = runs.find((each) => each.run !== run)
  const other = beside && { ...beside.run, cursor: beside.cursor }
  const title =
    other && describeValues(document, differingValues(document, run.inputs, other.inputs))
  const step = runsShell(document) ? { to: cursor } : sandboxStep(document, run, cursor)
  const figures = step.figures?.includes('sequence') ? ['sequence'] : step.figures
  const show = { ...step.show, cards: false, isSaved: true, hasValues: true }
  const plain: PictureRun = {
    model: run.model,
    cursor,
    title,
    step: { ...step, figures, show, place: 'below' },
  }
  const plan =
    text && resolved && figurePlan(document, text, resolved, run, { isSaved: true, other })
  const picture = plan ? withPlan(plain, plan, other && i + 1) : plain
  return runsShell(document) ? withChart(picture, 'timeline', { isLive: true }) : picture
}

function atEnd({ cursor, resolved, run }: FigureRun): FigureRun {
  const isEarlier = resolved && cursor.time < resolved.endNs
  return { run, resolved, cursor: isEarlier ? { time: resolved.endNs, ordinal: -1 } : cursor }
}

const picturesOf = (source: FigureSource): PictureRun[] =>
  source.runs.map((run, i) => pictureOf(source, run, i))

export async function scenarioFigure(source: FigureSource): Promise<Figure> {
  const { title, text = '', runs, hasMachines, isForSlide } = source
  if (runs.some(({ run }) => run.model.setup.networks)) await loadGraphLayout()
  const pictures = picturesOf(source)
  if (isForSlide) return fittedFigure(title, pictures, hasMachines)
  const ends = runs.map(atEnd)
  const isAtEnd = ends.every(({ cursor }, i) => cursor === runs[i]?.cursor)
  const asked = directionOf(parseText(text).time?.text)
  return runsDownwards(isAtEnd ? pictures : picturesOf({ ...source, runs: ends }), asked)
    ? downwardFigure(title, pictures, hasMachines)
    : fittedFigure(title, pictures, hasMachines, asked === 'right')
}
