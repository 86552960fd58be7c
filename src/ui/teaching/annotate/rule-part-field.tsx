/** Chooses the part of the rules that a step opens. */
import type { ReactElement } from 'react'
import { listOf, openPartOf, partsOf } from '../../../analysis/rules/open-part.ts'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { partTitle, RULES_FIGURE, type RulePart } from '../../../simulation/trace/run-rules.ts'
import { SelectField } from '../../drawing/controls/fields.tsx'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { useApp, useAppStore } from '../../store/context.ts'

interface Props {
  readonly step: AnnotatedStep
  readonly onChange: (step: AnnotatedStep) => void
}

export function RulePartField({ step, onChange }: Props): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(s.run))
  if (!model || (step.tab !== 'rules' && step.figure !== RULES_FIGURE)) return null
  const parts = partsOf(listOf(model))
  const choose = (part: string): void => {
    onChange({ ...step, rulePart: part as RulePart })
    store.setState({ rulePart: null })
  }
  return parts.length > 1 ? (
    <SelectField
      label="Part of the rules"
      value={openPartOf(model, { rules: step.rulePart }).part}
      options={parts.map((part) => [part, partTitle(listOf(model), part)] as const)}
      onChange={choose}
    />
  ) : null
}
