/** What machines can be asked to do: those of one machine in its menu, and those of all beside a challenge. */

import { type ReactElement, type ReactNode, useState } from 'react'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { rowOf } from '../../analysis/lesson/row-of.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { machineName } from '../../analysis/lesson/work.ts'
import { identityMatcher } from '../../analysis/matching.ts'
import { shortTime } from '../../analysis/wording/numbers.ts'
import { groupBy } from '../../base/group-by.ts'
import { isByHand, type Offer, type OfferedArgument, offersOf } from '../../trace/calls.ts'
import { pendingTimers } from '../../trace/timers.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { ringTimerOf } from '../picture/stage/slots.ts'
import type { AppState } from '../store/app-state.ts'
import { isByHandHere, presentOf } from '../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { shownState } from '../store/runs/held.ts'
import { mayUse } from '../store/scenario.ts'
import { ask, isDown, isOffered, keepArgument, keyOf, offersNaming } from './asking.ts'
import { Acts } from './faults.tsx'
import './act.css'

interface PlaceProps {
  readonly machine: string
  readonly time: number
  readonly other?: string | undefined
}

/** A running machine's operations. With `other`, only those that name that machine. */
export function Operations({ machine, time, other }: PlaceProps): ReactElement | null {
  const state = useAppStore().getState()
  const model = lessonModelOf(state.run)
  const offers = (
    other ? offersNaming(state, machine, other) : offersOf(state.run?.setup.offers, machine)
  ).filter((offer) => isOffered(model, machine, offer, time))
  if (!mayUse(state, 'call') || (!other && isDown(state, machine, time))) return null
  return (
    <div className="acts operations">
      {offers.map((offer) =>
        !other && hasFewReceivers(offer) ? (
          <ItemPerReceiver key={offer.name} {...{ machine, offer, time }} />
        ) : (
          <Operation key={offer.name} offers={[[machine, offer]]} {...{ model, time, other }} />
        ),
      )}
    </div>
  )
}

/** Operations with more fields than this come after the faults, which they would otherwise push out of view. */
const MOST_FIELDS = 4

export function hasManyFields(state: AppState, machine: string, time: number): boolean {
  const { run } = state
  const offers = offersOf(run?.setup.offers, machine).filter((offer) =>
    isOffered(lessonModelOf(run), machine, offer, time),
  )
  return !isDown(state, machine, time) && offers.flatMap(({ args }) => args).length > MOST_FIELDS
}

/** A lesson has not introduced what a long form asks for, so there the form waits behind a button. */
export function FoldedInLesson({ children }: { readonly children: ReactNode }): ReactNode {
  const [isOpen, setOpen] = useState(false)
  const isFolded = useApp((s) => !isByHand(s.inputs?.parameters ?? {}) && mayUse(s, 'call'))
  if (!isFolded) return children
  return (
    <>
      <button type="button" className="act" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Operations…
      </button>
      {isOpen ? children : null}
    </>
  )
}

const MOST_RECEIVERS = 4

const hasFewReceivers = ({ args: [first, ...others] }: Offer): boolean =>
  first?.name === 'to' &&
  others.length === 0 &&
  (first.choices?.length ?? Number.POSITIVE_INFINITY) <= MOST_RECEIVERS

/** Such as “Send a message to P2”, so that no field has to be changed first. */
function ItemPerReceiver({ machine, offer, time }: PlaceProps & { offer: Offer }): ReactElement {
  const store = useAppStore()
  return (
    <>
      {offer.args[0]?.choices?.map((to) => (
        <button
          key={to}
          type="button"
          className="act"
          onClick={() => ask(store, machine, offer, [to], time)}
        >
          {offer.label} to {to}
        </button>
      ))}
    </>
  )
}

/** The name of the timer that the stage draws as a ring around a machine. */
function ringAround(model: LessonModel | null, machine: string, prefix: number): string | null {
  const set = model?.stage?.machines.find(({ names }) =>
    names.some((name) => identityMatcher(name)(machine)),
  )
  const ring = set && ringTimerOf(set)
  if (!ring?.while) return ring?.state ?? null
  const node = model?.cards.find(({ id }) => id === machine)
  const row = node && rowOf(node, ring.while)
  return row && latest(row.history, prefix)?.total ? ring.state : null
}

/** In a run by hand, the timer that the user sees running can be fired from the first menu. */
export function RingTimer({ machine, time }: PlaceProps): ReactElement | null {
  const state = useAppStore().getState()
  const trace = state.run?.trace
  const prefix = trace?.prefix({ time, ordinal: -1 }) ?? 0
  const name = ringAround(lessonModelOf(state.run), machine, prefix)
  const isPending = pendingTimers(trace?.notes?.timers, machine, prefix).some(
    (timer) => timer.name === name,
  )
  if (!isPending || !isByHandHere(state) || !mayUse(state, 'fire')) return null
  const intervention = { time, action: 'fire' as const, target: `${machine}/${name}` }
  return <Acts choices={[{ label: 'Make it time out', vain: null, intervention }]} />
}

export function Timers({ machine, time }: PlaceProps): ReactElement {
  const state = useAppStore().getState()
  const trace = state.run?.trace
  const prefix = trace?.prefix({ time, ordinal: -1 }) ?? 0
  const timers = pendingTimers(trace?.notes?.timers, machine, prefix).map(({ name, dueNs }) => ({
    label: `Fire the timer “${name}”, which is due at ${shortTime(dueNs)}`,
    vain: null,
    intervention: { time, action: 'fire' as const, target: `${machine}/${name}` },
  }))
  return <Acts choices={mayUse(state, 'fire') ? timers : []} />
}

export function OperationBar(): ReactElement | null {
  const offers = useApp((s) => (isByHandHere(s) && mayUse(s, 'call') ? s.run?.setup.offers : null))
  // The cards' names and states stay while the next run is simulated.
  const model = useApp((s) => lessonModelOf(shownState(s).run))
  const varies = !!offers && !!model?.cards.some(({ offered }) => offered)
  const time = useApp((s) => (varies ? presentOf(s) : 0))
  if (!offers) return null
  const all = Object.entries(offers).flatMap(([machine, its]) =>
    its.map((offer): MachineOffer => [machine, offer]),
  )
  return (
    <div className="operation-bar" role="group" aria-label="Ask now">
      {[...groupBy(all, ([, offer]) => keyOf(offers, offer))].map(([key, alike]) => {
        const offered = alike.filter(([machine, offer]) => isOffered(model, machine, offer, time))
        return offered[0] ? <Operation key={key} offers={offered} model={model} /> : null
      })}
    </div>
  )
}

type MachineOffer = readonly [machine: string, offer: Offer]

/** A menu in the picture passes the point that was clicked. The toolbar passes none, so its calls start at the cursor. */
interface OperationProps extends Partial<PlaceProps> {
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

function Operation({ offers, model, time, other }: OperationProps): ReactElement {
  const store = useAppStore()
  const [, offer] = offers[0] as MachineOffer
  const [last, setup] = [useApp((s) => s.lastArguments), useApp((s) => s.run?.setup)]
  // A choice that is no machine, such as a transaction, carries over to the other operations.
  const keys = offer.args.map(({ name, choices, usual }) =>
    choices && !setup?.hosts.some((host) => host.name === usual)
      ? name
      : `${keyOf(setup?.offers, offer)} ${name}`,
  )
  const kept = keys.map((key) => last[key])
  const args = argumentsOf(offers, kept, other)
  const [problem, setProblem] = useState<string | null>(null)
  const [isSingle, isInBar] = [offers.length === 1, time === undefined]
  const buttons = offers.map(([machine, own]) => {
    const words = args.map(({ isFixed, word }, i) => (isFixed && own.args[i]?.usual) || word)
    const name = (model && machineName(model, model.trace.find(machine))) ?? machine
    const label = isInBar ? `${name}: ${offer.label}` : offer.label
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
  const field = ({ name, choices, word }: Argument, i: number): ReactElement => {
    const onChange = ({ target }: { target: { value: string } }): void =>
      keepArgument(store, keys[i] ?? name, target.value)
    const props = { className: 'link-text', 'aria-label': name, title: name, value: word, onChange }
    // A choice shows what it is, and the bar must leave the picture its height.
    const isEvident = (choices && name.length > 4) || (i === 0 && offer.label.endsWith(` ${name}`))
    return (
      <span key={name} className="field-line">
        {isEvident ? null : name}
        {choices ? (
          <select {...props}>
            {choices.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        ) : (
          <input {...props} autoComplete="off" size={fieldSize(offer.args[i])} />
        )}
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
      {args.map((argument, i) => (argument.isFixed ? null : field(argument, i)))}
      {isSingle ? null : <span>by</span>}
      {isSingle ? null : buttons}
      {problem ? <p role="alert">{problem}</p> : null}
    </form>
  )
}
