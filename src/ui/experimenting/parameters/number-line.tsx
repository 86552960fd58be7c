/** A parameter's slider, with its label and its value. */
import { type ReactElement, useEffect, useState } from 'react'
import { unitFor } from '../../../analysis/wording/numbers.ts'
import type { NumberParameter } from '../../../scenario/document/document.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'

interface Props {
  readonly its: NumberParameter
  readonly value: ParameterValue
  /** It must stay the same function, or every drawing would put off the rerun. */
  readonly onSet: (value: number) => void
  readonly onClick?: () => void
}

const TURN_MS = 120

/** The value updates at once; the rerun is debounced. */
export function NumberLine({ its, value, onSet, onClick }: Props): ReactElement {
  const { label, says, min, max, step, unit } = its
  // Only what the user has dragged to is sent: a step may change the value too.
  const [dragged, setDragged] = useState<number | null>(null)
  const shown = dragged ?? Number(value)
  useEffect(() => {
    if (dragged === null) return undefined
    const timer = setTimeout(() => {
      if (dragged !== Number(value)) onSet(dragged)
      setDragged(null)
    }, TURN_MS)
    return () => clearTimeout(timer)
  }, [dragged, value, onSet])
  return (
    <label className="switch" title={says}>
      <span className="switch-name">{label}</span>
      <input
        type="range"
        className="slider"
        min={min}
        max={max}
        step={step}
        value={shown}
        aria-valuetext={`${shown} ${unitFor(shown, unit)}`}
        onClick={onClick}
        onChange={(event) => setDragged(Number(event.target.value))}
      />
      <output className="num">
        {shown}
        {unit === '' ? '' : ` ${unitFor(shown, unit)}`}
      </output>
    </label>
  )
}
