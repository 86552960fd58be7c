/** The story's steps for the given parameters: those whose `when` does not hold are left out. */
import type { ScenarioDocument, StoryStep } from '../document.ts'
import { holds, type Values } from '../parameters.ts'

/** `parameters` may hold only the changed values, as in a link. */
function allValues(document: ScenarioDocument, parameters: Values): Values {
  const values: Record<string, Values[string]> = {}
  for (const each of document.switches) {
    const value = parameters[each.key] ?? each.default
    values[each.key] = each.kind === 'number' ? Number(value) : String(value)
  }
  return values
}

/** Whether the parameters contradict what the step's words assume. */
export const breaksAssumption = (
  document: ScenarioDocument,
  { assumes = [] }: StoryStep,
  parameters: Values,
): boolean => assumes.some((condition) => !holds(condition, allValues(document, parameters)))

export function activeSteps(
  document: ScenarioDocument,
  parameters: Values = {},
): readonly StoryStep[] {
  const values = allValues(document, parameters)
  return document.story.filter(({ when = [] }) =>
    when.every((condition) => holds(condition, values)),
  )
}

/**
 * The index among the active steps of the step with this id, alias or question, or -1. A step that the parameters leave
 * out leads to the nearest that they keep.
 */
export function stepIndex(
  document: ScenarioDocument,
  name: unknown,
  parameters: Values = {},
): number {
  const { story } = document
  const position = [
    story.findIndex(({ id }) => id === name),
    story.findIndex(({ aliases }) => aliases?.some((alias) => alias === name)),
    story.findIndex(({ ask }) => ask !== undefined && ask === name),
  ].find((index) => index >= 0)
  if (position === undefined) return -1
  const distances = activeSteps(document, parameters).map((step) =>
    Math.abs(story.indexOf(step) - position),
  )
  return distances.indexOf(Math.min(...distances))
}
