/** An operation's button, with the fields for its arguments. */
import { type ReactElement, useState } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { machineName } from '../../../analysis/lesson/work.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { type Offer, type OfferedArgument, withArguments } from '../../../simulation/trace/calls.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { ask, keepArgument, keyOf } from './asking.ts'

export type MachineOffer = readonly [machine: string, offer: Offer]

/** A menu in the picture passes the point that was clicked. The toolbar passes none, so its calls start at the cursor. */
interface OperationProps {
  readonly time?: number
  readonly other?: string | undefined
  /** The arguments whose fields stand above all of the menu's operations. */
  readonly shared?: readonly OfferedArgument[]
  /** The same operation on one or more machines. */
  readonly offers: readonly MachineOffer[]
  readonly model: LessonModel | null
}

/** The last arguments, as far as they can still be chosen. Of two machines, each can name only the other, so that is fixed. */
function argumentsOf(
  offers: readonly MachineOffer[],
  kept: readonly (string | undefined)[],
  other = '',
): Argument[] {
  return (offers[0]?.[1].args ?? []).map(({ name, usual, choices: own }, i) => {
    const all = offers.map(([, { args }]) => args[i]?.choices ?? [])
    const choices = own && (own.includes(other) ? [other] : [...new Set(all.flat())])
    const word = [kept[i], usual, ...(choices ?? [])].find(
      (each) => each !== undefined && (!choices || choices.includes(each)),
    )
    const isFixed = all.length > 1 && all.every((each) => each.length === 1)
    return { name, choices, word: word ?? usual, isFixed }
  })
}

interface Argument extends Pick<OfferedArgument, 'name' | 'choices'> {
  readonly word: string
  readonly isFixed: boolean
}

/** The width does not depend on what is typed, so that the buttons beside the field stay in place. */
const fieldSize = (argument?: OfferedArgument): number =>
  Math.min(12, Math.max(3, argument?.usual.length ?? 0))

function Field(props: Omit<Argument, 'isFixed'> & { keptAs: string; size: number }): ReactElement {
  const { name, choices, word, keptAs, size } = props
  const store = useAppStore()
  const onChange = ({ target }: { target: { value: string } }): void =>
    keepArgument(store, keptAs, target.value)
  const own = { className: 'link-text', 'aria-label': name, title: name, value: word, onChange }
  return choices ? (
    <select {...own}>
      {choices.map((each) => (
        <option key={each}>{each}</option>
      ))}
    </select>
  ) : (
    <input {...own} autoComplete="off" size={size} />
  )
}

const isSame = (one: OfferedArgument, other: OfferedArgument): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

/** The lists that several operations have in common, and likewise the fields that an entry names, such as the page of “Read page 1”. */
export function sharedArguments(offers: readonly Offer[]): OfferedArgument[] {
  const all = offers.flatMap(({ args }) => args)
  return all.filter((argument, i) => {
    const isNamed = offers.some(({ entry }) => entry?.includes(`{${argument.name}}`))
    const [first, second] = all.flatMap((each, place) => (isSame(each, argument) ? place : []))
    return first === i && second !== undefined && (argument.choices || isNamed)
  })
}

export function SharedFields({
  shared,
}: {
  readonly shared: readonly OfferedArgument[]
}): ReactElement | null {
  const last = useApp((s) => s.lastArguments)
  if (shared.length === 0) return null
  return (
    <div className="operation shared-arguments">
      {shared.map((argument) => {
        const { name, choices, usual } = argument
        const kept = last[name] ?? usual
        const word = choices?.includes(kept) === false ? usual : kept
        return (
          <span key={name} className="field-line">
            {capital(name)}
            <Field {...{ name, choices, word }} keptAs={name} size={fieldSize(argument)} />
          </span>
        )
      })}
    </div>
  )
}

export function Operation({
  offers,
  model,
  time,
  other,
  shared = [],
}: OperationProps): ReactElement {
  const store = useAppStore()
  const [, offer] = offers[0] as MachineOffer
  const [last, setup] = [useApp((s) => s.lastArguments), useApp((s) => s.run?.setup)]
  const isShared = offer.args.map((own) => shared.some((each) => isSame(each, own)))
  // A choice that is no machine, such as a transaction, carries over to the other operations.
  const keys = offer.args.map(({ name, choices, usual }, i) =>
    isShared[i] || (choices && !setup?.hosts.some((host) => host.name === usual))
      ? name
      : `${keyOf(setup?.offers, offer)} ${name}`,
  )
  const kept = keys.map((key) => last[key])
  const args = argumentsOf(offers, kept, other)
  const [problem, setProblem] = useState<string | null>(null)
  const [isSingle, isInBar] = [offers.length === 1, time === undefined]
  const entry = isInBar ? undefined : offer.entry
  const buttons = offers.map(([machine, own]) => {
    const words = args.map(({ isFixed, word }, i) => (isFixed && own.args[i]?.usual) || word)
    const name = (model && machineName(model, model.trace.find(machine))) ?? machine
    const label = isInBar
      ? `${name}: ${offer.label}`
      : entry
        ? withArguments(entry, own, words)
        : offer.label
    return (
      <button
        key={machine}
        type={isSingle ? 'submit' : 'button'}
        className="act"
        aria-label={label}
        disabled={own.args.some(({ choices }, i) => choices?.includes(words[i] ?? '') === false)}
        onClick={() => ask(store, machine, own, words, time, isInBar ? undefined : setProblem)}
      >
        {isSingle ? label : name}
      </button>
    )
  })
  const field = (argument: Argument, i: number): ReactElement => {
    const { name, choices } = argument
    // A choice shows what it is, and the bar must leave the picture its height.
    const isEvident =
      (choices && name.length > 4) ||
      (i === 0 && offer.label.endsWith(` ${name}`)) ||
      entry?.endsWith('=')
    return (
      <span key={name} className="field-line">
        {isEvident ? null : name}
        <Field {...argument} keptAs={keys[i] ?? name} size={fieldSize(offer.args[i])} />
      </span>
    )
  }
  return (
    <form
      className="operation"
      aria-label={offer.label}
      onSubmit={(event) => event.preventDefault()}
      onChange={() => setProblem(null)}
      noValidate
    >
      {isSingle ? buttons : <b>{offer.label}</b>}
      {args.map((argument, i) => (argument.isFixed || isShared[i] ? null : field(argument, i)))}
      {isSingle ? null : <span>by</span>}
      {isSingle ? null : buttons}
      {problem ? <p role="alert">{problem}</p> : null}
    </form>
  )
}
