/** The labels that a step or a tie highlights. A rule is shown by its number in the run on screen. */
import type { ReactElement } from 'react'
import { withRuleIds, withRuleLabels } from '../../../scenario/document/rules/rule-highlights.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { rulesIn } from '../../../simulation/trace/run-rules.ts'
import { TextField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'

interface Props {
  readonly label: string
  readonly placeholder?: string
  readonly value: string
  readonly onChange: (highlight: string) => void
}

export function HighlightField({ value, onChange, ...field }: Props): ReactElement {
  const rules = rulesIn(useApp((s) => s.run?.setup.rules))
  return (
    <TextField
      {...field}
      value={withRuleLabels(value, rules)}
      maxLength={TEXT_LIMITS.sentence}
      onChange={(typed) => onChange(withRuleIds(typed, rules))}
    />
  )
}
