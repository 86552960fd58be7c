/** The rules that a step shows, as lists. The last such step also gets the parts that no step shows. */
import { Fragment, type ReactElement } from 'react'
import { openPartOf } from '../../../analysis/rules/open-part.ts'
import { linesOfPart } from '../../../analysis/rules/plain-text.ts'
import { ruleAnchor } from '../../../scenario/document/story/lesson-prose.ts'
import {
  partTitle,
  RULE_PARTS,
  type RulePart,
  type RunRule,
  type RunRules,
  ruleText,
} from '../../../simulation/trace/run-rules.ts'
import { isolateRightToLeft } from '../../drawing/controls/bold.tsx'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import { inkOf } from '../../drawing/picture/tones.ts'
import type { AppState } from '../../store/app-state.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import type { At } from '../../teaching/share/handout-text.tsx'
import type { WalkedLesson } from '../../teaching/share/walk-lesson.ts'

function partShown(state: AppState): RulePart | undefined {
  const run = pictureRuns(state).find((each) => drawsRules([each]))
  return run && openPartOf(run.model, run.step?.show).part
}

export function RuleList({ state, steps }: At & Pick<WalkedLesson, 'steps'>): ReactElement | null {
  const [rules, own] = [state.run?.setup.rules, partShown(state)]
  if (!rules || !own) return null
  const shown = steps.map((step) => partShown(step.state))
  const isLast = steps[shown.findLastIndex(Boolean)]?.state === state
  const remaining = RULE_PARTS.filter(
    (part) => isLast && !shown.includes(part) && linesOfPart(rules, part).length > 0,
  )
  return (
    <>
      {[own, ...remaining].map((part) => (
        <Part key={part} rules={rules} part={part} />
      ))}
    </>
  )
}

/** A message's name has the colour of its arrow. */
function RuleWords({ pieces }: Pick<RunRule, 'pieces'>): ReactElement[] {
  return pieces
    .filter(({ isStruck }) => !isStruck)
    .map(({ text, tone }, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of one rule never move
      <Fragment key={i}>
        {tone ? <b className={inkOf(tone)}>{text}</b> : isolateRightToLeft(text)}
      </Fragment>
    ))
}

function Part({
  rules,
  part,
}: {
  readonly rules: RunRules
  readonly part: RulePart
}): ReactElement {
  const roles = rules.roles
    .map((role) => ({ ...role, rules: role.rules.filter((rule) => rule.part === part) }))
    .filter((role) => role.rules.length > 0)
  const details = part === 'simulation' ? rules.details?.map((pieces) => ruleText({ pieces })) : []
  return (
    <div className="rules">
      <h3>{partTitle(rules, part)}</h3>
      {roles.map((role) => (
        <Fragment key={role.name}>
          <h4>{role.name}</h4>
          <ol start={role.rules[0]?.number}>
            {role.rules.map((rule) => (
              <li key={rule.id} id={ruleAnchor(rule.id)}>
                <RuleWords pieces={rule.pieces} />
              </li>
            ))}
          </ol>
        </Fragment>
      ))}
      {roles.length > 0 && details?.length ? <h4>Further details</h4> : null}
      {details?.map((text) => (
        <p key={text}>{isolateRightToLeft(text)}</p>
      ))}
    </div>
  )
}
