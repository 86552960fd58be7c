/** The value with which a goal or a choice compares a result. */
import { type ReactElement, useState } from 'react'
import { readNumber } from '../../../base/typed-number.ts'
import { unitOfMetric } from '../../../many-runs/lab/plot-plan.ts'
import { metricsOf } from '../../../many-runs/lab/sweep.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { TextField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'

interface Props {
  readonly value: string
  readonly metric: string | undefined
  /** The result in the teacher's run. Only beside a number is the value read as one. */
  readonly result: unknown
  readonly placeholder?: string | undefined
  readonly onChange: (value: string) => void
}

const LABEL = 'Value'

/** A link stores the text, so a number is rewritten in its plain form when the field loses the focus. */
export function ValueField({ value, metric, result, placeholder, onChange }: Props): ReactElement {
  const document = useApp((s) => s.document)
  const [refusal, setRefusal] = useState<{ value: string; sentence: string } | null>(null)
  const rewrite = (): void => {
    // A result that is a number in this run may be a word, such as “none”, in another.
    if (!document || typeof result !== 'number' || !/\d/.test(value)) return
    const spec = metricsOf(document).find(({ name }) => name === metric)
    const number = readNumber(value, { label: LABEL, unit: spec && unitOfMetric(spec) })
    if (typeof number === 'string') setRefusal({ value, sentence: number })
    else if (String(number) !== value) onChange(String(number))
  }
  return (
    <TextField
      label={LABEL}
      maxLength={TEXT_LIMITS.value}
      problem={refusal?.value === value ? refusal.sentence : undefined}
      onBlur={rewrite}
      {...{ value, placeholder, onChange }}
    />
  )
}
