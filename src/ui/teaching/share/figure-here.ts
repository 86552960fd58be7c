/** The saved figure of the scenario on screen. */

import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'
import type { Figure } from './figure/fitted-figure.ts'
import { type FigureRun, type FigureSource, scenarioFigure } from './figure/scenario-figure.ts'

/** It ends at `cursor`, and has the second run of the text's `compare` line, if that is on screen. */
export async function figureHere(
  state: AppState,
  {
    cursor,
    ...choices
  }: Pick<FigureRun, 'cursor'> & Pick<FigureSource, 'hasMachines' | 'title' | 'isForSlide'>,
): Promise<Figure> {
  const { document, run, other, comparison, ownScenario } = state
  const isCompared = comparison?.kind === 'text'
  if (!document || !run || (isCompared && !other?.summary))
    throw new Error('The run is still being simulated. Try again when it has finished.')
  const { text, main, compared } = ownScenario?.resolved ?? {}
  const figureRun = async (view: RunView, resolved: FigureRun['resolved']): Promise<FigureRun> => {
    const { inputs, interventions = inputs.interventions, summary } = view
    const model = await loadLessonModel(view)
    return {
      run: { model, inputs, interventions, summary },
      cursor: cursorIn(state, view, cursor),
      resolved,
    }
  }
  const runs = [await figureRun(run, main)]
  if (isCompared && other) runs.push(await figureRun(other, compared))
  return scenarioFigure({ document, text, runs, ...choices })
}
