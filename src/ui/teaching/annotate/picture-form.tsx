/** The fields that compose a step's picture. */
import type { ReactElement } from 'react'
import { capital } from '../../../analysis/wording/names.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import {
  type AnnotatedStep,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { SelectField, TextField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'

interface Props {
  readonly step: AnnotatedStep
  readonly figures: readonly string[]
  readonly onChange: (step: AnnotatedStep) => void
}

const OPTIONS = [
  ['hidesCards', 'Hide the machines'],
  ['hidesNetwork', 'Hide the network'],
  ['isToScale', 'Draw time to scale'],
] as const

export const figureOptions = (figures: readonly string[]): [string, string][] =>
  figures.map((id) => [id, capital(id.replaceAll('-', ' '))])

export function PictureForm({ step, figures, onChange }: Props): ReactElement {
  const now = useApp((s) => (s.playing ? step.time : Math.round(s.cursor.time)))
  const runs = useApp((s) => s.annotation?.runs) ?? []
  /** An undefined value removes the field. */
  const set = <Key extends keyof AnnotatedStep>(
    key: Key,
    value: AnnotatedStep[Key] | undefined,
  ): void => {
    const { [key]: _, ...rest } = step
    onChange((value === undefined ? rest : { ...rest, [key]: value }) as AnnotatedStep)
  }
  const text = (key: 'machines' | 'messages', label: string): ReactElement => (
    <TextField
      label={label}
      placeholder="all"
      value={step[key] ?? ''}
      maxLength={TEXT_LIMITS.sentence}
      onChange={(value) => set(key, value)}
    />
  )
  return (
    <>
      <div className="form-row">
        <Button
          look="line"
          aria-disabled={now > step.time}
          onClick={() => now <= step.time && set('from', now)}
        >
          Begin the range at {moment(now)}
        </Button>
        {step.from === undefined ? null : (
          <Button look="line" onClick={() => set('from', undefined)}>
            Remove the range from {moment(step.from)}
          </Button>
        )}
      </div>
      {(step.inside ?? step.topic) === undefined ? null : (
        <Button look="line" onClick={() => set(step.inside ? 'inside' : 'topic', undefined)}>
          Stop looking inside in this step
        </Button>
      )}
      <div className="form-row">
        {text('machines', 'Machines to show')}
        {text('messages', 'Messages to show')}
      </div>
      <SelectField
        label="Second figure"
        value={step.beside ?? ''}
        options={[['', 'None'], ...figureOptions(figures)]}
        onChange={(id) => set('beside', id || undefined)}
      />
      {OPTIONS.map(([key, label]) => (
        <label key={key} className="tick">
          <input
            type="checkbox"
            checked={step[key] ?? false}
            onChange={() => set(key, step[key] ? undefined : true)}
          />
          {label}
        </label>
      ))}
      {runs.length < 2 ? null : (
        <SelectField
          label="Compare with"
          value={`${step.compare ?? ''}`}
          options={[
            ['', 'No other run'],
            ...runs.map(({ title }, i) => [`${i}`, title || `Run ${i + 1}`] as const),
          ]}
          onChange={(value) => set('compare', value === '' ? undefined : Number(value))}
        />
      )}
    </>
  )
}
