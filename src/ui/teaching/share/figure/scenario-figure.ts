/** A scenario's saved figure, for Share, the slides, the handout and the command line. It needs neither the store nor a browser. */

import { runsShell } from '../../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../../scenario/document/document.ts'
import type { ResolvedRun } from '../../../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../../../simulation/trace/cursor.ts'
import type { RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { loadGraphLayout } from '../../../drawing/picture/machines/graph-layout.ts'
import type { PictureRun } from '../../../drawing/picture/moment.ts'
import { describeValues, differingValues } from '../../../store/changes/values.ts'
import { type SandboxRun, sandboxStep } from '../../../store/pictures/sandbox-focus.ts'
import { withChart } from '../../../views/timeline/still-chart.ts'
import { type Figure, fittedFigure } from './fitted-figure.ts'

export interface FigureRun {
  readonly run: SandboxRun & { readonly inputs: RunInputs }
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
}

function pictureOf(source: FigureSource, { run, cursor }: FigureRun): PictureRun {
  const { document, runs, hasMachines } = source
  const other = runs.find((each) => each.run !== run)?.run
  const title =
    other && describeValues(document, differingValues(document, run.inputs, other.inputs))
  const step = runsShell(document) ? { to: cursor } : sandboxStep(document, run, cursor)
  const figures = step.figures?.includes('sequence') ? ['sequence'] : step.figures
  const show = { ...step.show, cards: hasMachines, isSaved: true }
  const picture: PictureRun = {
    model: run.model,
    cursor,
    title,
    step: { ...step, figures, show, place: 'below' },
  }
  return runsShell(document) ? withChart(picture, 'timeline', { isLive: true }) : picture
}

export async function scenarioFigure(source: FigureSource): Promise<Figure> {
  const { title, runs } = source
  if (runs.some(({ run }) => run.model.setup.networks)) await loadGraphLayout()
  return fittedFigure(
    title,
    runs.map((run) => pictureOf(source, run)),
  )
}
