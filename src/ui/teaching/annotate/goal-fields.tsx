/** The fields that say when a challenge's goal is reached. */

import { type ReactElement, useMemo, useState } from 'react'
import {
  type AnnotatedChallenge,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { isGiven } from '../../../sharing/links/students-challenge.ts'
import { isMetricError } from '../../../simulation/trace/script.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { SelectField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'
import { FAILED, namedValues, offeredChecks, VIOLATED } from './goals.ts'
import { COMPARISONS, typedValue, useMetrics } from './metrics.ts'
import { ValueField } from './value-field.tsx'

interface Props {
  readonly challenge: AnnotatedChallenge
  readonly onChange: (challenge: AnnotatedChallenge) => void
}

const CHECK = 'check:'
const CHECK_OR_ASSUMPTION = 'failed:'

export function GoalFields({ challenge, onChange }: Props): ReactElement {
  const metrics = useMetrics()
  const document = useApp((s) => s.document)
  const checks = useApp((s) => s.run?.setup.checks) ?? []
  const isTried = useApp((s) => s.inputs?.interventions.some((each) => !isGiven(challenge, each)))
  const { violates, orAssumptionFails, ...plain } = challenge
  const choose = (key: string): void => {
    const id = key.slice(key.indexOf(':') + 1)
    if (key.startsWith(CHECK)) onChange({ ...plain, violates: id })
    else if (key.startsWith(CHECK_OR_ASSUMPTION))
      onChange({ ...plain, violates: id, orAssumptionFails: true })
    // The result of a run without faults is no goal, because every student would have reached it already.
    else onChange({ ...plain, metric: key, value: isTried ? typedValue(metrics.values[key]) : '' })
  }
  // The invariants of a Python protocol have no assumptions.
  const hasAssumptions = document?.protocol === undefined
  const prefix = orAssumptionFails ? CHECK_OR_ASSUMPTION : CHECK
  return (
    <>
      <SelectField
        label="The goal is reached if"
        value={violates === undefined ? challenge.metric : prefix + violates}
        options={[
          ...(metrics.options.length > 0 ? metrics.options : [['none', 'Choose…'] as const]),
          ...offeredChecks(document, checks, violates).flatMap(({ id, label }) => [
            [CHECK + id, `${VIOLATED}: ${label}`] as const,
            ...(hasAssumptions ? [[CHECK_OR_ASSUMPTION + id, `${FAILED}: ${label}`] as const] : []),
          ]),
        ]}
        onChange={choose}
      />
      {violates === undefined ? (
        <ResultFields key={challenge.metric} challenge={challenge} onChange={onChange} />
      ) : null}
    </>
  )
}

/** Metrics do not declare their values, so these are the ones that the scenario names or a run has had. */
function useKnownValues(metric: string): string[] {
  const document = useApp((s) => s.document)
  const actual = useMetrics().values[metric]
  const named = useMemo(() => namedValues(document, metric), [document, metric])
  const [seen, setSeen] = useState<readonly string[]>([])
  if (typeof actual === 'string' && !isMetricError(actual) && !seen.includes(actual))
    setSeen([...seen, actual])
  return [...new Set([...named, ...seen])].filter(({ length }) => length <= TEXT_LIMITS.value)
}

function ResultFields({ challenge, onChange }: Props): ReactElement {
  const known = useKnownValues(challenge.metric)
  const result = useMetrics().values[challenge.metric]
  return (
    <>
      <div className="form-row">
        <SelectField
          label="Comparison"
          value={challenge.is}
          options={COMPARISONS}
          onChange={(is) => onChange({ ...challenge, is })}
        />
        <ValueField
          value={challenge.value}
          metric={challenge.metric}
          result={result}
          onChange={(value) => onChange({ ...challenge, value })}
        />
      </div>
      {known.length > 0 ? (
        <div role="group" aria-label="Known values">
          <p className="form-note">Values that the scenario names or your runs have had:</p>
          <div className="form-row">
            {known.map((value) => (
              <Button
                key={value}
                look={value === challenge.value ? 'solid' : 'line'}
                aria-pressed={value === challenge.value}
                onClick={() => onChange({ ...challenge, value })}
              >
                {value}
              </Button>
            ))}
          </div>
        </div>
      ) : null}
    </>
  )
}
