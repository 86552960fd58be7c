/** Tells a picture of the rules what decides its open part, and whether it has tags. */
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { AppState } from '../app-state.ts'
import { experimentStep } from '../changes/experiment.ts'
import { experimentHere, runModeOf } from '../modes/mode.ts'
import { pictureHere, storyOf } from '../story/steps.ts'
import { offersPlainRules } from './tab.ts'

/** A picture has its highlights only within its range, but the part stays open before and after that too. */
function pageHighlights(state: AppState): readonly string[] {
  const { kind } = runModeOf(state)
  if (kind !== 'story' && kind !== 'answer') return experimentStep(state)?.picture.highlight ?? []
  const picture = pictureHere(state)
  return [picture, ...(picture?.ties ?? [])].flatMap((each) => each?.highlight ?? [])
}

export function withRulePart(state: AppState, run: PictureRun): PictureRun {
  if (!run.step || !drawsRules([run])) return run
  const isPlain = offersPlainRules(state)
  const show = {
    // An experiment keeps the part of the step at which it began.
    rules: storyOf(state).find(({ id }) => id === experimentHere(state)?.page)?.show?.rules,
    ...run.step.show,
    pageHighlights: pageHighlights(state),
    ...(isPlain && { hasPlainRules: true }),
    // A question leaves out its stage if that would tell the answer.
    ...(isPlain && pictureHere(state)?.show?.cards === false && { cards: false }),
    ...(state.rulePart && { chosenRules: state.rulePart }),
  }
  return { ...run, step: { ...run.step, show } }
}
