/** Finds the machines that a stage would leave out although a step highlights their state. */
import { nowAt } from '../../../analysis/lesson/figure.ts'
import { textsOfFigure, thingsOfCard } from '../../../analysis/lesson/keyword-tone.ts'
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import type { StagePlan } from '../../../trace/stage-plan.ts'
import { cardView } from '../machines/card-view.ts'
import { forLayout, type Moment } from '../moment.ts'
import { actorsOf } from './slots.ts'
import { stateOf } from './state.ts'

function patternsOfMachine(moment: Moment, node: LessonNode): string[] {
  const view = cardView(moment, node)
  const onStage = (node.stageRows ?? []).flatMap(
    ({ label }) => stateOf(moment, view, label)?.values ?? [],
  )
  return [
    ...view.match(view.status?.text ?? ''),
    ...[view, ...view.rows, ...view.chips, ...onStage].flatMap(({ matches }) => matches),
  ]
}

/**
 * The machines that match a highlight which no message, figure or machine on the stage matches. `asked` are those that the step
 * names otherwise. The state is that at the step's end, so that no machine appears during the step.
 */
export function onlyHoldersOfHighlights(
  now: Moment,
  plan: StagePlan,
  asked: readonly string[],
): string[] {
  const { model, step, highlights, highlighted } = forLayout(now)
  const mayOmit = plan.machines.some(({ optional, background }) => optional || background)
  if (!step || !mayOmit || highlights.patterns.length === 0) return []
  const { whole = model } = model
  const end = { ...now, highlights, prefix: step.prefix, time: step.time }
  const drawn = actorsOf(whole, plan, asked).flatMap(({ nodes }) => nodes)
  const found = [...highlighted.keys(), ...drawn.flatMap((node) => patternsOfMachine(end, node))]
  // A tie's highlight may concern a state that has changed again by the end.
  const wasShown = (pattern: string): boolean =>
    now.reserved !== undefined &&
    drawn
      .flatMap(thingsOfCard)
      .some(
        ({ at, text, owner }) => at < step.prefix && highlights.of(text, owner).includes(pattern),
      )
  const isInFigure = (pattern: string): boolean =>
    (now.figures ?? [])
      .flatMap((name) => textsOfFigure(whole.figures.get(name)?.(nowAt(step.prefix, step.time))))
      .some((text) => highlights.of(text).includes(pattern))
  const isMissing = (pattern: string): boolean =>
    !found.includes(pattern) && !wasShown(pattern) && !isInFigure(pattern)
  return whole.cards
    .filter((node) => !drawn.includes(node))
    .filter((node) => patternsOfMachine(end, node).some(isMissing))
    .map(({ name }) => name)
}
