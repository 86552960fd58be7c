/** The parameter sweep form. */
import { type MouseEvent, type ReactElement, useState } from 'react'
import { rangeWords } from '../../../analysis/wording/numbers.ts'
import type { NumberRule } from '../../../base/typed-number.ts'
import { faultWords } from '../../../many-runs/lab/chart-words.ts'
import { metricsOf, SWEEP_LIMITS } from '../../../many-runs/lab/sweep.ts'
import type {
  NumberParameter,
  Parameter,
  ScenarioDocument,
} from '../../../scenario/document/document.ts'
import { numberRuleOf, type Values } from '../../../scenario/document/parameters.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { SelectField, TickedField, TypedField } from './fields.tsx'
import { DEFAULT_SEEDS, queryOf, type SweepForm } from './sweep-query.ts'
import { readValue, readValues, valuesInField } from './typed-values.ts'

const SEEDS: NumberRule = { label: 'Seeds', min: 1, max: SWEEP_LIMITS.seeds, isWhole: true }

interface Props {
  readonly form: SweepForm
  readonly documents: readonly ScenarioDocument[]
}

export function SweepFields({ form, documents }: Props): ReactElement {
  const { openLab } = useAppStore().getState()
  const change = (part: Partial<SweepForm>): void => openLab(queryOf({ ...form, ...part }))
  const document = documents.find(({ id }) => id === form.scenario)
  const parameters = document?.switches ?? []
  const swept = parameters.find(({ key }) => key === form.key)
  const metrics = document ? metricsOf(document) : []
  const others = parameters.filter((each) => each !== swept)
  return (
    <form className="sweep-form" onSubmit={(event) => event.preventDefault()}>
      <SelectField
        label="Lesson"
        value={form.scenario}
        options={documents.map(({ id, title }) => ({ value: id, label: title }))}
        onChange={(scenario) => openLab(String(new URLSearchParams({ view: 'sweep', scenario })))}
      />
      <SelectField
        label="Parameter"
        value={form.key}
        options={parameters.map(({ key, label }) => ({ value: key, label }))}
        onChange={(key) => change({ key, values: '' })}
      />
      {swept ? <SweptValues key={swept.key} its={swept} form={form} change={change} /> : null}
      <SelectField
        label="Metric"
        value={form.metric}
        options={metrics.map(({ name, label }) => ({ value: name, label }))}
        onChange={(metric) => change({ metric })}
      />
      <TypedField
        label="Seeds"
        value={Number.isFinite(form.seeds) ? String(form.seeds) : ''}
        placeholder={String(DEFAULT_SEEDS)}
        read={(typed) => readValue(typed, SEEDS)}
        onChange={(text) => change({ seeds: Number(text || DEFAULT_SEEDS) })}
      />
      <FixedValues
        title="Other parameters"
        unchanged="defaults"
        parameters={others}
        usual={{}}
        values={form.set}
        onChange={(set) => change({ set })}
      />
      <FixedValues
        title="A second line"
        unchanged="change a value to draw one"
        parameters={others}
        usual={form.set}
        values={form.second}
        onChange={(second) => change({ second })}
      />
      <Faults
        title={`Faults and operations of ${form.secondActions ? 'the first line' : 'every run'}`}
        actions={form.actions}
        onChange={(actions) => change({ actions })}
      />
      <Faults
        title="Faults and operations of the second line"
        actions={form.secondActions ?? []}
        onChange={(secondActions) => change({ secondActions })}
      />
    </form>
  )
}

const limitWords = ({ min, max, unit }: NumberParameter): string => rangeWords(min, max, unit)

interface SweptProps {
  readonly its: Parameter
  readonly form: SweepForm
  readonly change: (part: Partial<SweepForm>) => void
}

function SweptValues({ its, form, change }: SweptProps): ReactElement {
  const onChange = (values: string): void => change({ values })
  if (its.kind === 'choice')
    return (
      <TickedField label="Values" value={form.values} options={its.values} onChange={onChange} />
    )
  return (
    <TypedField
      label={`Values, ${limitWords(its)}`}
      value={valuesInField(form.values)}
      placeholder={`A list, or ${its.min}..${its.max}/${its.step}`}
      isList
      read={(typed) => readValues(typed, numberRuleOf(its))}
      onChange={onChange}
    />
  )
}

interface FixedProps {
  readonly title: string
  /** What the closed fold says while no value is changed. */
  readonly unchanged: string
  readonly parameters: readonly Parameter[]
  /** The values that apply without a change, where they are not the defaults. */
  readonly usual: Values
  readonly values: Values
  readonly onChange: (values: Values) => void
}

function FixedValues(props: FixedProps): ReactElement | null {
  const { title, unchanged, parameters, usual, values, onChange } = props
  const [isOpen, setOpen] = useState(false)
  if (parameters.length === 0) return null
  const usualOf = (its: Parameter): string => String(usual[its.key] ?? its.default)
  const shownOf = (its: Parameter): string => String(values[its.key] ?? usualOf(its))
  const changed = parameters.filter((its) => shownOf(its) !== usualOf(its)).length
  const field = (its: Parameter): ReactElement => {
    const { [its.key]: _, ...rest } = values
    const update = (to: string): void =>
      onChange(to === '' || to === usualOf(its) ? rest : { ...rest, [its.key]: to })
    const common = { value: shownOf(its), onChange: update }
    return its.kind === 'choice' ? (
      <SelectField key={its.key} {...common} label={its.label} options={its.values} />
    ) : (
      <TypedField
        key={its.key}
        {...common}
        label={`${its.label}, ${limitWords(its)}`}
        placeholder={usualOf(its)}
        read={(typed) => readValue(typed, numberRuleOf(its))}
      />
    )
  }
  return (
    <details className="sweep-others" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title} <small>({changed === 0 ? unchanged : `${changed} changed`})</small>
      </summary>
      {isOpen ? <div className="sweep-form">{parameters.map(field)}</div> : null}
    </details>
  )
}

interface FaultsProps {
  readonly title: string
  readonly actions: readonly string[]
  readonly onChange: (actions: readonly string[]) => void
}

/** A fault that cannot be read is listed as it is written, so that it too can be removed. */
function Faults({ title, actions, onChange }: FaultsProps): ReactElement | null {
  if (actions.length === 0) return null
  const remove = ({ currentTarget }: MouseEvent, index: number): void => {
    // The button disappears, so the focus moves to the nearest part of the form that stays.
    const stays = currentTarget.closest('form')?.querySelectorAll<HTMLElement>('select, summary')
    stays?.[stays.length - 1]?.focus()
    onChange(actions.toSpliced(index, 1))
  }
  const items = actions.map((text, index) => {
    const parsed = parseIntervention(text)
    const words = parsed.ok ? faultWords(parsed.intervention).replace(/^at/, 'At') : text
    return { key: `${index} ${text}`, index, words }
  })
  return (
    <fieldset className="sweep-faults">
      <legend>{title}</legend>
      {items.map(({ key, index, words }) => (
        <p key={key}>
          {words}
          <Button look="line" aria-label={`Remove: ${words}`} onClick={(e) => remove(e, index)}>
            Remove
          </Button>
        </p>
      ))}
    </fieldset>
  )
}
