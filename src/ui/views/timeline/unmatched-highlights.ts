/** Tells an author which of a step's highlights match nothing in its picture. */
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { withRuleLabels } from '../../../scenario/document/rules/rule-highlights.ts'
import { rulesIn } from '../../../simulation/trace/run-rules.ts'
import type { PictureStep } from '../../drawing/picture/moment.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import type { Tab } from '../../store/app-state.ts'
import { withChart } from './still-chart.ts'

/** Large, so that a label is not reported because a small window leaves it out. */
const SIZE = { width: 1200, height: 900 }

/** Null if all match. */
export function highlightProblem(model: LessonModel, step: PictureStep, tab?: Tab): string | null {
  if (!step.highlight?.length) return null
  const run = withChart({ model, cursor: step.to, step }, tab, { isToScale: true })
  const matched = sceneOf([run], step, SIZE).flatMap(({ sketch }) =>
    sketch.highlights.flatMap(({ matches }) => matches),
  )
  const unmatched = step.highlight.filter((label) => !matched.includes(label))
  if (unmatched.length === 0) return null
  const rules = rulesIn(model.setup.rules)
  const labels = unmatched.map((label) => `“${withRuleLabels(label, rules)}”`).join(' or ')
  return `Nothing in this step’s picture is labelled ${labels}. Use a label as it is drawn, or a message’s name; * stands for any text.`
}
