/** Labelled form fields. */

import { type ReactElement, type Ref, useState } from 'react'
import { readNumber } from '../../../base/typed-number.ts'
import './fields.css'

interface Field<T> {
  readonly label: string
  readonly value: T
  readonly onChange: (value: T) => void
}

interface TextProps extends Field<string> {
  readonly maxLength: number
  readonly rows?: number
  readonly placeholder?: string | undefined
  readonly ref?: Ref<HTMLTextAreaElement>
  readonly onBlur?: () => void
  /** What is wrong with the text. */
  readonly problem?: string | undefined
}

/** Text beyond `maxLength` is kept in the field and reported, because a browser would cut a paste silently. */
export function TextField(props: TextProps): ReactElement {
  const { label, value, onChange, maxLength, rows, placeholder, ref, onBlur, problem } = props
  const [long, setLong] = useState<string | null>(null)
  const text = long?.slice(0, maxLength) === value ? long : value
  const shared = {
    value: text,
    placeholder,
    onBlur,
    'aria-invalid': text.length > maxLength || problem !== undefined,
    onChange: ({ target }: { target: { value: string } }) => {
      setLong(target.value)
      onChange(target.value.slice(0, maxLength))
    },
  }
  return (
    <div className="form-field">
      {/* biome-ignore lint/a11y/noLabelWithoutControl: either branch is the control */}
      <label>
        <span>{label}</span>
        {rows ? <textarea ref={ref} rows={rows} {...shared} /> : <input {...shared} />}
      </label>
      {text.length > maxLength ? (
        <p role="alert">
          Only the first {maxLength} of these {text.length} characters are kept.
        </p>
      ) : null}
      {problem ? <p role="alert">{problem}</p> : null}
    </div>
  )
}

/** A whole number from 0. Anything else stays in the field, marked, and is not passed on. */
export function NumberField(props: Field<number> & { readonly most?: number }): ReactElement {
  const { label, value, onChange, most } = props
  const [typed, setTyped] = useState<string | null>(null)
  const read = (text: string): number | string =>
    readNumber(text, { label, min: 0, max: most, isWhole: true })
  const reading = typed === null ? value : read(typed)
  return (
    <div className="form-field">
      <label>
        <span>{label}</span>
        <input
          inputMode="numeric"
          value={typed ?? value}
          aria-invalid={typeof reading === 'string'}
          onBlur={() => setTyped(null)}
          onChange={({ target }) => {
            const number = read(target.value)
            setTyped(target.value)
            if (typeof number === 'number') onChange(number)
          }}
        />
      </label>
      {typeof reading === 'string' ? <p role="alert">{reading}</p> : null}
    </div>
  )
}

export function SelectField<T extends string>({
  label,
  value,
  onChange,
  options,
}: Field<T> & { readonly options: readonly (readonly [T, string])[] }): ReactElement {
  return (
    <div className="form-field">
      <label>
        <span>{label}</span>
        <select value={value} onChange={({ target }) => onChange(target.value as T)}>
          {options.map(([key, text]) => (
            <option key={key} value={key}>
              {text}
            </option>
          ))}
        </select>
      </label>
    </div>
  )
}
