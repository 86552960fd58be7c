/** Says how the list was read, and lets the teacher change it. Each change marks the list again. */
import type { ReactElement } from 'react'
import { ATTEMPT_POLICIES, type AttemptPolicy } from '../../../many-runs/marking/attempts.ts'
import {
  type ColumnChoice,
  type Columns,
  NO_COLUMN,
} from '../../../many-runs/marking/intake/columns.ts'
import { ENCODINGS, type Encoding } from '../../../many-runs/marking/intake/encodings.ts'
import { LAYOUTS, type Layout } from '../../../many-runs/marking/intake/layout.ts'
import { mark, useSession } from './session.ts'

const HEADING_CHARS_MAX = 60
const AUTOMATIC = ['', 'Automatic'] as const

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly options: readonly (readonly [value: string, text: string])[]
  onChange(value: string): void
}

function Choice({ label, value, options, onChange }: ChoiceProps): ReactElement {
  return (
    <label className="form-field">
      <span>{label}</span>
      <select
        value={value}
        onChange={({ target }) => {
          onChange(target.value)
          mark()
        }}
      >
        {options.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}

function ColumnChoices({ columns }: { readonly columns: Columns }): ReactElement {
  const choice = useSession((s) => s.columns)
  const choose = (change: ColumnChoice): void =>
    useSession.setState({ columns: { ...choice, ...change } })
  const numberOf = (column?: number | null): string =>
    typeof column === 'number' ? `${column + 1}` : NO_COLUMN
  const all = columns.headings.map(
    (heading, i) =>
      [numberOf(i), heading.trim().slice(0, HEADING_CHARS_MAX) || `Column ${i + 1}`] as const,
  )
  const optional = [[NO_COLUMN, 'No column'] as const, ...all]
  const [first = NO_COLUMN, second = NO_COLUMN] = choice.name ?? columns.name.map(numberOf)
  const name = (...parts: string[]): void =>
    choose({ name: parts.filter((each) => each !== NO_COLUMN) })
  return (
    <>
      <Choice
        label="Names"
        value={first}
        options={optional}
        onChange={(its) => name(its, second)}
      />
      <Choice
        label="Surnames, if separate"
        value={second}
        options={optional}
        onChange={(its) => name(first, its)}
      />
      <Choice
        label="Ids"
        value={choice.id ?? numberOf(columns.id)}
        options={optional}
        onChange={(id) => choose({ id })}
      />
      <Choice
        label="Links"
        value={choice.link ?? numberOf(columns.link)}
        options={columns.link === null ? [[NO_COLUMN, 'The whole row'], ...all] : all}
        onChange={(link) => choose({ link })}
      />
    </>
  )
}

export function ListChoices(): ReactElement | null {
  const list = useSession((s) => s.list)
  const attempt = useSession((s) => s.attempt)
  const layout = useSession((s) => s.layout)
  const encoding = useSession((s) => s.encoding)
  if (!list) return null
  return (
    <>
      <p className="marking-note">{[list.source, ...list.notes].join(' ')}</p>
      <div className="form-row">
        {list.hasLayout ? (
          <Choice
            label="Layout"
            value={layout ?? ''}
            options={[AUTOMATIC, ...Object.entries(LAYOUTS)]}
            onChange={(its) => useSession.setState({ layout: (its as Layout) || undefined })}
          />
        ) : null}
        {list.hasEncoding ? (
          <Choice
            label="Encoding"
            value={encoding ?? ''}
            options={[
              AUTOMATIC,
              ...Object.entries(ENCODINGS).map(([id, name]) => [id, `${name} (${id})`] as const),
            ]}
            onChange={(its) => useSession.setState({ encoding: (its as Encoding) || undefined })}
          />
        ) : null}
        {list.columns && list.columns.headings.length > 1 ? (
          <ColumnChoices columns={list.columns} />
        ) : null}
        {list.submissions.some(({ earlier }) => earlier) ? (
          <Choice
            label="Attempt that counts"
            value={attempt}
            options={ATTEMPT_POLICIES.map((policy) => [policy, `The ${policy}`])}
            onChange={(policy) => useSession.setState({ attempt: policy as AttemptPolicy })}
          />
        ) : null}
      </div>
    </>
  )
}
