/** What machines can be asked to do: those of one machine in its menu, and those of all beside a challenge. */

import { type ReactElement, type ReactNode, useState } from 'react'
import { ringTimerAt } from '../../../analysis/sandbox/ring-timer.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../base/group-by.ts'
import { isByHand, type Offer, offersOf } from '../../../simulation/trace/calls.ts'
import { pendingTimers } from '../../../simulation/trace/timers.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { isByHandHere, presentOf } from '../../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { shownState } from '../../store/runs/held.ts'
import { mayUse } from '../../store/scenario.ts'
import { ask, isDown, isOffered, keyOf, offersNaming } from './asking.ts'
import { Acts } from './faults.tsx'
import { type MachineOffer, Operation, SharedFields, sharedArguments } from './operation-form.tsx'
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
  const shared = other ? [] : sharedArguments(offers)
  return (
    <div className="acts operations">
      <SharedFields shared={shared} />
      {offers.map((offer) =>
        !other && hasFewReceivers(offer) ? (
          <ItemPerReceiver key={offer.name} {...{ machine, offer, time }} />
        ) : (
          <Operation
            key={offer.name}
            offers={[[machine, offer]]}
            {...{ model, time, other, shared }}
          />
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

/** In a run by hand, the timer that the user sees running can be fired from the first menu. */
export function RingTimer({ machine, time }: PlaceProps): ReactElement | null {
  const state = useAppStore().getState()
  const trace = state.run?.trace
  const prefix = trace?.prefix({ time, ordinal: -1 }) ?? 0
  const name = ringTimerAt(lessonModelOf(state.run), machine, prefix)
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
