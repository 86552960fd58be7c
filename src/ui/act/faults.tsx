/** The faults of a machine or a message at one instant. */

import { type ReactElement, type ReactNode, useState } from 'react'
import { type FaultChoice, faultMenu, type Place } from '../../analysis/fault-menu.ts'
import { machineNamer } from '../../analysis/lesson/work.ts'
import { permits } from '../../search/results/challenge.ts'
import { HELD_US } from '../../trace/calls.ts'
import { ActWithAmount } from '../dialogs/act-with-amount.tsx'
import { sentAt } from '../dialogs/shown-messages.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import type { AppState, RunView } from '../store/app-state.ts'
import { isByHandHere } from '../store/by-hand.ts'
import { useAppStore } from '../store/context.ts'
import { challengeHere } from '../store/predictions.ts'

const AT_ONE_RECEIVER = ['lose', 'delay', 'duplicate', 'hold']
/** A menu folds the others. */
const COMMON = [...AT_ONE_RECEIVER, 'crash', 'reboot', 'isolate', 'reconnect', 'cut', 'heal', 'pin']

/** A fault on a message takes effect when that was sent. */
export function placeOf(
  run: RunView,
  cursor: AppState['cursor'],
  entity = '',
): Place & { readonly isMessage: boolean } {
  const { trace, setup } = run
  const nameOf = machineNamer(lessonModelOf(run))
  const sent = sentAt(trace, trace.find(entity))
  const at = sent ?? cursor
  return {
    trace,
    setup,
    nameOf,
    prefix: trace.prefix(at),
    time: Math.round(at.time),
    isMessage: !!sent,
  }
}

export function permitted(state: AppState, choices: readonly FaultChoice[] = []): FaultChoice[] {
  const challenge = challengeHere(state)
  return choices.filter(({ intervention }) => !challenge || permits(challenge.budget, intervention))
}

interface Props {
  readonly place: Place
  readonly entity: string
  readonly receiver?: string | undefined
  /** The rarer faults are folded. */
  readonly isBrief?: boolean
  readonly children?: ReactNode
}

export function Faults({ place, entity, receiver: aim, isBrief, children }: Props): ReactElement {
  const state = useAppStore().getState()
  const [chosen, choose] = useState(aim ?? '')
  const { choices = [], atOneReceiver = [] } = faultMenu(place, entity) ?? {}
  const receiver = atOneReceiver.find(({ label }) => label === chosen)
  const aimed = choices.flatMap((choice): FaultChoice[] => {
    const { action } = choice.intervention
    const { target } = (receiver ?? choice).intervention
    const intervention = { ...choice.intervention, target }
    const own = { ...choice, intervention, vain: receiver?.vain ?? choice.vain }
    if (receiver && !AT_ONE_RECEIVER.includes(action)) return []
    if (action !== 'hold' || state.challenge || !(receiver || isByHandHere(state))) return [own]
    const held = { ...intervention, amount: HELD_US }
    return [{ label: 'Hold it until you release it', vain: own.vain, intervention: held }, own]
  })
  const all = permitted(state, aimed)
  const isFirst = (choice: FaultChoice): boolean =>
    all.find(({ intervention }) => intervention.action === choice.intervention.action) === choice
  const first = all.filter(
    (each) =>
      !isBrief || (!each.vain && COMMON.includes(each.intervention.action) && isFirst(each)),
  )
  const rest = all.filter((each) => !first.includes(each))
  return (
    <>
      <Acts choices={first} />
      {atOneReceiver.length > 0 ? (
        <label className="field-line">
          For the receiver
          <select className="link-text" value={chosen} onChange={(e) => choose(e.target.value)}>
            <option value="">all</option>
            {atOneReceiver.map(({ label }) => (
              <option key={label}>{label}</option>
            ))}
          </select>
        </label>
      ) : null}
      {all.length === 0 && state.challenge ? <p>This challenge allows no fault here.</p> : null}
      {children}
      {rest.length > 0 ? (
        <details open={first.length === 0}>
          <summary>More faults</summary>
          <Acts choices={rest} />
        </details>
      ) : null}
    </>
  )
}

export function Acts({ choices }: { readonly choices: readonly FaultChoice[] }): ReactElement {
  const { intervene } = useAppStore().getState()
  return (
    <div className="acts">
      {choices.map((choice) =>
        choice.amount && choice.vain === null ? (
          <ActWithAmount key={choice.label} choice={choice} amount={choice.amount} />
        ) : (
          <button
            key={choice.label}
            type="button"
            className="act"
            aria-disabled={choice.vain !== null}
            onClick={() =>
              choice.vain === null && intervene(choice.intervention, undefined, choice.first)
            }
          >
            {choice.label}
            {choice.vain === null ? null : <small>no effect: {choice.vain}</small>}
          </button>
        ),
      )}
    </div>
  )
}
