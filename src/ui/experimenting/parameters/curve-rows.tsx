/** One row for each value, where the parameter is a choice or the quantity is a word. */
import type { ReactElement } from 'react'
import { curveValues } from '../../../many-runs/lab/parameter-curve.ts'
import { signOf } from '../../../many-runs/lab/run-result.ts'
import { failureWords, resultWords, settingWords } from './card-words.ts'
import type { CurveProps } from './curve-plot.tsx'

export function CurveRows({ curve, metric, onSelect }: CurveProps): ReactElement {
  const { parameter, points, now, startingValue, progress } = curve
  // Numbers are in order, and words keep the order that they have.
  const values = [...new Set([...curveValues(parameter), ...points.keys()])].sort(
    (a, b) => Number(a) - Number(b) || 0,
  )
  const sizes = values
    .map((value) => points.get(value)?.metrics[metric.name])
    .map((result) => (typeof result === 'number' ? Math.max(0, result) : 0))
  const largest = Math.max(...sizes) || 1
  return (
    <fieldset className="curve-rows" aria-label={metric.label}>
      {values.map((value, i) => {
        const point = points.get(value)
        const failure = point?.failures[0]
        const role = value === now.value ? 'now' : value === startingValue ? 'before' : ''
        const missing = progress === 'stopped' ? 'not run' : '…'
        return (
          <button
            key={String(value)}
            type="button"
            aria-current={role === 'now'}
            data-sign={failure && signOf(failure)}
            title={failure && failureWords(curve, failure).join(': ')}
            onClick={() => onSelect(value)}
          >
            <span>
              {failure ? `${signOf(failure)} ` : ''}
              {settingWords(parameter, value)}
            </span>{' '}
            <small>{role && `(${role})`}</small>{' '}
            <span className="row-result">{point ? resultWords(point, metric) : missing}</span>
            <i style={{ width: `${(100 * (sizes[i] ?? 0)) / largest}%` }} />
          </button>
        )
      })}
    </fieldset>
  )
}
