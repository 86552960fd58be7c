/** The kinds of field in the sweep's form. */
import { type ReactElement, useId, useState } from 'react'
import type { Reading } from './typed-values.ts'

interface FieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (value: string) => void
}

export interface Option {
  readonly value: string
  readonly label: string
}

export function SelectField(
  props: FieldProps & { readonly options: readonly Option[] },
): ReactElement {
  const { label, value, options, onChange } = props
  const id = useId()
  // A link may hold a value that the list lacks, and the first option must not stand in for it.
  const isListed = options.some((option) => option.value === value)
  return (
    <div className="sweep-field">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        {[...(isListed ? [] : [{ value, label: value }]), ...options].map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
    </div>
  )
}

interface TypedProps extends FieldProps {
  readonly read: (typed: string) => Reading
  readonly placeholder: string
  readonly isList?: boolean
}

/** It keeps the user's own text while they type, and for as long as that cannot be read. */
export function TypedField(props: TypedProps): ReactElement {
  const { label, value, read, placeholder, isList, onChange } = props
  const id = useId()
  const [typed, setTyped] = useState<string | null>(null)
  const reading = typed === null ? null : read(typed)
  const problem = reading && 'problem' in reading ? reading.problem : ''
  const change = (text: string): void => {
    setTyped(text)
    const next = read(text)
    if ('text' in next) onChange(next.text)
  }
  return (
    <div className="sweep-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="text"
        inputMode={isList ? undefined : 'decimal'}
        autoComplete="off"
        value={typed ?? value}
        placeholder={placeholder}
        aria-invalid={problem !== ''}
        aria-describedby={`${id}-problem`}
        onChange={(event) => change(event.target.value)}
        onBlur={() => problem === '' && setTyped(null)}
      />
      <p id={`${id}-problem`} className="field-problem" aria-live="polite">
        {problem}
      </p>
    </div>
  )
}

/** The value lists the ticked options, and is empty if all are ticked. One always stays ticked. */
export function TickedField(
  props: FieldProps & { readonly options: readonly Option[] },
): ReactElement {
  const { label, value, options, onChange } = props
  const all = options.map((option) => option.value)
  const ticked = value === '' ? all : value.split(',').map((each) => each.trim())
  const toggle = (toggled: string): void => {
    const next = all.filter((each) => ticked.includes(each) !== (each === toggled))
    if (next.length > 0) onChange(next.length === all.length ? '' : next.join())
  }
  return (
    <fieldset className="sweep-choices">
      <legend>{label}</legend>
      {options.map((option) => (
        <label key={option.value}>
          <input
            type="checkbox"
            checked={ticked.includes(option.value)}
            onChange={() => toggle(option.value)}
          />
          {option.label}
        </label>
      ))}
    </fieldset>
  )
}
