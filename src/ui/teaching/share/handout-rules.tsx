/** A picture shows one part of the rules, so a handout adds the parts that none of its steps shows. */
import type { ReactElement } from 'react'
import { openPartOf } from '../../../analysis/rules/open-part.ts'
import { linesOfPart } from '../../../analysis/rules/plain-text.ts'
import { directionOf } from '../../../base/text-direction.ts'
import { partTitle, RULE_PARTS } from '../../../simulation/trace/run-rules.ts'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import type { WalkedLesson } from './walk-lesson.ts'

export function RemainingRules({ steps }: Pick<WalkedLesson, 'steps'>): ReactElement[] {
  const runs = steps.flatMap(({ state }) => pictureRuns(state)).filter((run) => drawsRules([run]))
  const rules = runs.at(-1)?.model.setup.rules
  if (!rules) return []
  const shown = runs.map(({ model, step }) => openPartOf(model, step?.show).part)
  return RULE_PARTS.filter((part) => !shown.includes(part)).flatMap((part) => {
    const lines = linesOfPart(rules, part)
    if (lines.length === 0) return []
    return (
      <section key={part}>
        <div className="handout-rules">
          <h2>{partTitle(rules, part)}</h2>
          {lines.map((line) => (
            <p key={line} dir={directionOf(line)}>
              {line}
            </p>
          ))}
        </div>
      </section>
    )
  })
}
