/** Which of a lesson's parameters its story is about, and the metrics that each one moves. */
import type { Parameter, ScenarioDocument } from '../document.ts'
import { changedParameters } from '../parameters.ts'

/**
 * The parameters that a named run or a question takes from their defaults, that a step depends on, or that a
 * suggestion sets, in the document's order. The choice of a run by hand is no parameter of the subject.
 */
export function storyParameters(document: ScenarioDocument): Parameter[] {
  const { runs = [], predictions, story } = document
  const overridden = [...runs, ...predictions].flatMap(({ overrides = {} }) =>
    Object.keys(changedParameters(document, overrides)),
  )
  const tested = story.flatMap(({ when = [] }) => when.map((each) => each.switch))
  const suggested = [document, ...story]
    .flatMap(({ suggestions = [] }) => suggestions)
    .flatMap((each) => ('set' in each ? Object.keys(each.set) : []))
  const used = new Set([...overridden, ...tested, ...suggested])
  return document.switches.filter(({ key }) => key !== 'byHand' && used.has(key))
}

/** The metrics that the parameter's effects name, in the author's order. */
export function namedMetrics({ effects = [] }: ScenarioDocument, key: string): string[] {
  const comparisons = effects.flatMap((effect) => (effect.switch === key ? effect.when : []))
  return [...new Set(comparisons.flatMap((each) => ('metric' in each ? each.metric : [])))]
}
