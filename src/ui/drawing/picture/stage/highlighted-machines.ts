/** Finds the machines that a stage would leave out although a step names them or highlights their state. */
import { chipText, nowAt } from '../../../../analysis/lesson/figure.ts'
import { textsOfFigure, thingsOfCard } from '../../../../analysis/lesson/keyword-tone.ts'
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'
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
function onlyHoldersOfHighlights(now: Moment, plan: StagePlan, asked: readonly string[]): string[] {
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

/** The machines that a step asks for, which are on the stage even if the run does not involve them. */
export function namedMachines(moment: Moment, plan: StagePlan): string[] {
  const { model, show, highlights } = moment
  const { whole = model } = model
  // A step also names the machines that it highlights, alone, by their initial state or as a group.
  const highlighted = [
    ...whole.cards.filter(
      ({ name, rows }) =>
        highlights.ofName(name).length > 0 ||
        rows
          .flatMap(({ history: [first] }) => (first?.at === 0 ? first.chips : []))
          .some((chip) => highlights.of(chipText(chip), name).length > 0),
    ),
    ...whole.groups.flatMap(({ label, members }) =>
      highlights.of(label).length > 0 ? members : [],
    ),
  ]
  const asked = [
    ...(show.seating?.machines ?? []),
    ...(show.machines ?? []),
    ...highlighted.map(({ name }) => name),
  ]
  return [...asked, ...onlyHoldersOfHighlights(moment, plan, asked)]
}
