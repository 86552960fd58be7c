/** The scenario's parameters, one line each. Those that its story uses come first, and the rest are folded. */

import { type ReactElement, useCallback, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { readNumber, readNumbers } from '../../../base/typed-number.ts'
import { applicableParameters } from '../../../scenario/document/by-hand.ts'
import type {
  ChoiceParameter,
  NumberParameter,
  Parameter,
  ScenarioDocument,
} from '../../../scenario/document/document.ts'
import { numberRuleOf, type Values, valuesOf } from '../../../scenario/document/parameters.ts'
import { Refusal } from '../../../scenario/document/refusal.ts'
import { storyParameters } from '../../../scenario/document/story/story-parameters.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../drawing/controls/button.tsx'
import type { AppState } from '../../store/app-state.ts'
import { beforeValue, startingValue } from '../../store/changes/before.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { setParameters } from '../../store/changes/parameter-actions.ts'
import { withValues } from '../../store/changes/values.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { keepsOwnValues } from '../../store/story/questions.ts'
import { NumberLine } from './number-line.tsx'
import { ParameterCard } from './parameter-card.tsx'

/** Beside an open question, the controls show the values that wait for the following steps. */
const withWaitingValues = (state: AppState): AppState =>
  state.inputs && keepsOwnValues(state)
    ? { ...state, inputs: withValues(state.inputs, state.changes) }
    : state

/** The starting values of the parameters that the user has changed. */
function replacedValues(shown: AppState): Values {
  const state = withWaitingValues(shown)
  if (!state.document) return {}
  return Object.fromEntries(
    applicableParameters(state.document, state.inputs?.parameters)
      .filter(({ key }) => key !== 'byHand' && beforeValue(state, key))
      .map(({ key, default: usual }) => [key, startingValue(state, key) ?? usual]),
  )
}

/** A link or a suggestion changes a parameter without touching it. In a challenge, a curve could show the solution. */
function cardHere(state: AppState): string | undefined {
  const { card, comparison, challenge } = state
  if (challenge !== null || card === 'byHand' || card === 'otherUsers') return undefined
  if (isAmongOtherUsers(state)) return card ?? 'pool'
  return (
    card ??
    (comparison?.kind === 'value'
      ? comparison.key
      : Object.keys({ ...replacedValues(state), ...state.changes })[0])
  )
}

export function ParameterValues(): ReactElement {
  const store = useAppStore()
  const document = useApp((s) => s.document)
  const refused = useApp((s) => s.refused)
  const turned = useApp(useShallow((s) => withWaitingValues(s).inputs?.parameters))
  const starting = useApp(useShallow(replacedValues))
  const isSandbox = useApp((s) => placeOf(s) === 'sandbox')
  const card = useApp(cardHere)
  if (!document?.switches.length) return <p>There are no parameters to change.</p>
  const offered = applicableParameters(document, turned)
  const changed = Object.keys(starting)
  const used = storyParameters(document).filter((each) => offered.includes(each))
  // An exercise may need any of the values, so by hand none is folded.
  const first = used.length > 0 && !isSandbox && !isByHand(turned ?? {}) ? used : offered
  const line = (each: Parameter): ReactElement => (
    <div key={each.key} className="parameter">
      <div onChange={() => store.setState({ card: each.key })}>
        <ParameterLine
          its={each}
          value={turned?.[each.key] ?? each.default}
          pair={each.key === document.pair}
        />
      </div>
      {each.key === card ? <ParameterCard document={document} parameter={each} /> : null}
    </div>
  )
  const reset = (): void => setParameters(store, starting)
  return (
    <details className="drawer switches" open>
      <summary>
        Values
        <small>{changed.length === 0 ? 'unchanged' : `${changed.length} changed`}</small>
      </summary>
      {first.map(line)}
      <FoldedParameters
        key={document.id}
        parameters={offered.filter((each) => !first.includes(each))}
        keptKeys={card ? [...changed, card] : changed}
        line={line}
      />
      {changed.length > 0 ? (
        <Button look="line" onClick={reset}>
          Reset to defaults
        </Button>
      ) : null}
      {refused === null ? null : <p className="refused">{refused}</p>}
    </details>
  )
}

interface FoldProps {
  readonly parameters: readonly Parameter[]
  readonly keptKeys: readonly string[]
  readonly line: (parameter: Parameter) => ReactElement
}

/** A closed fold still shows the changed parameters, and the one with the card, which would otherwise vanish at its default. */
function FoldedParameters({ parameters, keptKeys, line }: FoldProps): ReactElement | null {
  const [isOpen, setOpen] = useState(false)
  if (parameters.length === 0) return null
  const shown = parameters.filter(({ key }) => isOpen || keptKeys.includes(key))
  return (
    <div>
      <button
        type="button"
        className="more-parameters"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        More parameters
      </button>
      {shown.map(line)}
    </div>
  )
}

interface LineProps<T extends Parameter> {
  readonly its: T
  readonly value: ParameterValue
  readonly pair: boolean
}

function ParameterLine({ its, value, pair }: LineProps<Parameter>): ReactElement {
  if (its.kind === 'choice' && its.numbers) return <ListLine its={its} value={value} pair={pair} />
  if (its.kind === 'number' && its.typed) return <TypedLine its={its} value={value} pair={pair} />
  return its.kind === 'choice' ? (
    <ChoiceLine its={its} value={value} pair={pair} />
  ) : (
    <SliderLine its={its} value={value} pair={pair} />
  )
}

function SliderLine({ its, value }: LineProps<NumberParameter>): ReactElement {
  const store = useAppStore()
  const { key } = its
  const set = useCallback((to: number) => store.getState().setParameter(key, to), [store, key])
  return (
    <NumberLine its={its} value={value} onSet={set} onClick={() => store.setState({ card: key })} />
  )
}

/** A choice for which the user may also type a list of numbers. */
function ListLine({ its, value, pair }: LineProps<ChoiceParameter>): ReactElement {
  const own = its.values.some((each) => each.value === value) ? '' : String(value)
  const values = own === '' ? its.values : [...its.values, { value: own, label: 'your own' }]
  return (
    <>
      <ChoiceLine its={{ ...its, values }} value={value} pair={pair} />
      <TypedLine its={its} value={own.replaceAll(',', ', ')} pair={pair} />
    </>
  )
}

/** The value as a link has it. An empty field means the default. Throws a `Refusal` that names the parameter by its label. */
export function typedValue(
  document: ScenarioDocument,
  its: Parameter,
  text: string,
): ParameterValue {
  if (text.trim() === '') return its.default
  const read =
    its.kind === 'number'
      ? readNumber(text, numberRuleOf(its))
      : readNumbers(text, { ...its.numbers, label: its.label, isWhole: true })
  if (typeof read === 'string') throw new Refusal('', read)
  const value = typeof read === 'number' ? read : read.join()
  try {
    return valuesOf(document, { [its.key]: value })[its.key] ?? value
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw new Refusal('', `${its.label}${error.message.slice(its.key.length)}.`)
  }
}

/** A text field, whose value applies on Enter or when it loses the focus. */
function TypedLine({ its, value }: LineProps<Parameter>): ReactElement {
  const store = useAppStore()
  const [typed, setTyped] = useState<string | null>(null)
  const [problem, setProblem] = useState('')
  const own = String(value)
  const submit = (text: string): void => {
    const { document, setParameter } = store.getState()
    setProblem('')
    setTyped(null)
    if (!document || text === own) return
    try {
      setParameter(its.key, typedValue(document, its, text))
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      setTyped(text)
      setProblem(error.message)
    }
  }
  return (
    <>
      <label className="switch" title={its.says}>
        <span className="switch-name">
          {its.label}
          {its.kind === 'number' && its.unit ? ` (${its.unit})` : ''}
          {its.kind === 'choice'
            ? `: your own, from ${its.numbers?.min} to ${its.numbers?.max}`
            : ''}
        </span>
        <input
          type="text"
          value={typed ?? own}
          placeholder={its.kind === 'choice' ? 'Numbers, separated by commas' : String(its.default)}
          aria-invalid={problem !== ''}
          onChange={(event) => setTyped(event.target.value)}
          onBlur={(event) => submit(event.target.value)}
          onKeyDown={(event) => event.key === 'Enter' && submit(event.currentTarget.value)}
        />
      </label>
      {problem === '' ? null : (
        <p className="refused" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}

const SEGMENTS_MAX = 26

function ChoiceLine({ its, value, pair }: LineProps<ChoiceParameter>): ReactElement {
  const store = useAppStore()
  const { key, label, says, fix } = its
  // Numbers are in order, and words keep the order that they have.
  const values = its.values.toSorted((a, b) => Number(a.label) - Number(b.label) || 0)
  const short =
    values.reduce((sum, each) => sum + Math.max(3, each.label.length), 0) <= SEGMENTS_MAX
  if (!short)
    return (
      <label className="switch" title={says}>
        <span className="switch-name">{label}</span>
        <select
          value={String(value)}
          onChange={(event) => store.getState().setParameter(key, event.target.value)}
        >
          {values.map((each) => (
            <option key={each.value} value={each.value}>
              {each.label}
              {pair && each.value === fix ? ' (the fix)' : ''}
            </option>
          ))}
        </select>
      </label>
    )
  return (
    <fieldset className="switch" title={says}>
      <legend className="switch-name">{label}</legend>
      <span className="seg">
        {values.map((each) => (
          <label key={each.value} className={String(value) === each.value ? 'on' : ''}>
            <input
              type="radio"
              className="aside"
              name={`switch-${key}`}
              checked={String(value) === each.value}
              onChange={() => store.getState().setParameter(key, each.value)}
            />
            {each.label}
            {pair && each.value === fix ? <em>fix</em> : null}
          </label>
        ))}
      </span>
    </fieldset>
  )
}
