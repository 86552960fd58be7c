/** The picture of the Rules or the States tab: whatever the Diagram would show, with the tab's figures in the place of its history. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import type { PictureRun, PictureStep } from '../../drawing/picture/moment.ts'

/** The stage stays, or else the step's first figure, or else the cards. */
export function inPlaceOfHistory(
  document: ScenarioDocument,
  run: PictureRun,
  figures: readonly string[],
): PictureRun {
  const { model, cursor, step = { to: cursor } as PictureStep } = run
  const { show = {} } = step
  const own = step.figures?.find(
    (name) => name !== RULES_FIGURE && !figures.includes(name) && model.figures.has(name),
  )
  // A run with a title is one of a pair, which hid the stage to make room for both.
  const hidesStage = show.cards === false && own !== undefined && run.title === undefined
  const hasStage = model.stage !== undefined && !hidesStage
  const figure = hasStage ? undefined : own
  const fills = step.figures?.join() === 'topology' || show.seating?.fills
  const stageShare = fills ? document.byHand?.layout?.share : undefined
  return {
    ...run,
    step: {
      ...step,
      figures: figure ? [figure, ...figures] : figures,
      show: {
        // The origin's stage was laid out beside another figure.
        ...(show.seating ? { ...show, seating: { ...show.seating, origin: undefined } } : show),
        ...(stageShare && { stageShare }),
        cards: figure === undefined,
        ...(!figures.includes(RULES_FIGURE) && { showsStates: true }),
      },
    },
  }
}
