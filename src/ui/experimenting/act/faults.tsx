/** The faults of a machine or a message at one instant. */

import { type ReactElement, useState } from 'react'
import { type FaultChoice, faultMenu, type Place } from '../../../analysis/faults/fault-menu.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { figureAt } from '../../../explanation/picture.ts'
import { permits } from '../../../many-runs/search/results/challenge.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { endHeldPlayback } from '../../store/action-menu.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { isByHandHere } from '../../store/changes/by-hand.ts'
import { useAppStore } from '../../store/context.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { tabHere } from '../../store/pictures/tab.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { challengeHere, mayUse } from '../../store/scenario.ts'
import { ActWithAmount } from './act-with-amount.tsx'
import { sentAt } from './picked-entity.ts'

const AT_ONE_RECEIVER = ['lose', 'delay', 'duplicate', 'hold']
/** These strike a protocol's message wherever it is. */
const IN_FLIGHT = ['lose', 'delay', 'hold']
/** The others are under “More faults…”. */
const COMMON = [
  'lose',
  'delay',
  'duplicate',
  'destroy',
  'crash',
  'isolate',
  'cut',
  'pin',
  'decay',
  'tear',
  'interrupt',
]

export type MenuPlace = Place & { readonly isMessage: boolean }

/** A fault on a message takes effect when that was sent. */
export function menuPlaceOf(run: RunView, cursor: AppState['cursor'], entity = ''): MenuPlace {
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

/** In a sandbox, the instant on screen, if a protocol's message is still on its way to `receiver` or to all its receivers. */
function presentOfFlight(state: AppState, entity: string, receiver?: string): number | undefined {
  const model = lessonModelOf(state.run)
  if (!model?.setup.protocol || !hasClock(state)) return undefined
  const { trace, unfolded } = model
  const [id, time] = [trace.find(entity), Math.round(state.cursor.time)]
  const item = unfolded.all.find((each) => each.type === 'message' && each.entity === id)
  const hasEnded = item?.arrivals.some(
    ({ to, at }) =>
      (!receiver || trace.nameOf(to.host) === receiver) && at !== NONE && trace.time(at) <= time,
  )
  return item && !hasEnded && trace.time(item.at) < time ? time : undefined
}

export function permittedFaults(
  state: AppState,
  choices: readonly FaultChoice[] = [],
): FaultChoice[] {
  const challenge = challengeHere(state)
  return choices.filter(({ intervention }) => !challenge || permits(challenge.budget, intervention))
}

/**
 * Stations are about the signals on their cable. A partition stops frames but no signals, so they would still collide
 * across it, and their menus offer to cut the cable instead.
 */
export const hasOnlyStations = ({ setup }: Place): boolean =>
  setup.hosts.every(({ station }) => station !== undefined)

interface Props {
  readonly place: Place
  readonly entity: string
  readonly receiver?: string | undefined
  /** Whether it lists the rarer faults and those without an effect, instead of the common ones and the repairs. */
  readonly isMore: boolean
}

/** A machine that is down is offered its restart, a failed disk its replacement, and a slow machine its speed. */
function repairsOf({ trace, prefix }: Place, entity: string, all: FaultChoice[]): FaultChoice[] {
  const id = trace.find(entity)
  const host = id === NONE ? NONE : trace.within(id, EntityType.host)
  const isDown = host !== NONE && trace.value(host, Field.power, prefix) === 0
  const hasFailed = all.some(({ intervention, vain }) => intervention.action === 'wreck' && vain)
  return all.flatMap((choice) => {
    const { intervention, vain, amount } = choice
    if (vain !== null) return []
    if (intervention.action === 'slow' && amount?.idle?.amount !== 100)
      return { label: 'Restore its speed', vain, intervention: { ...intervention, amount: 100 } }
    return [isDown && 'reboot', hasFailed && 'replace', 'reconnect', 'heal'].includes(
      intervention.action,
    )
      ? choice
      : []
  })
}

/** Whether anything stands under “More faults…” or, without a subject, under “Network faults…”. */
export function offersMore(state: AppState, place: MenuPlace, hasSubject: boolean): boolean {
  const actions = challengeHere(state)?.budget.actions
  const hasNetworkFaults =
    !place.isMessage &&
    place.setup.hosts.length > 1 &&
    (mayUse(state, 'isolate') || mayUse(state, 'disconnect'))
  const isRare = (action: string): boolean => ![...COMMON, 'reboot', 'heal'].includes(action)
  return hasNetworkFaults || (hasSubject && (actions?.some(isRare) ?? true))
}

/** Whether the picture shows only the inside of a machine, and so no network to cut it off from. */
function showsOnlyInside(state: AppState): boolean {
  const [run] = ['diagram', 'states'].includes(tabHere(state)) ? pictureRuns(state) : []
  const { figures = [], show } = run?.step ?? {}
  if (!run || show?.cards !== false || figures.length === 0) return false
  return figures.every((name) => figureAt(run.model, name, run.cursor)?.inside !== undefined)
}

export function Faults({ place, entity, receiver: aim, isMore }: Props): ReactElement {
  const state = useAppStore().getState()
  const [chosen, choose] = useState(aim ?? '')
  const { choices = [], atOneReceiver = [] } = faultMenu(place, entity) ?? {}
  const receiver = atOneReceiver.find(({ label }) => label === chosen)
  const presentNs = presentOfFlight(state, entity, receiver?.intervention.target.split('@')[1])
  const aimed = choices.flatMap((choice): FaultChoice[] => {
    const { action } = choice.intervention
    const { target } = (receiver ?? choice).intervention
    const time = (IN_FLIGHT.includes(action) && presentNs) || choice.intervention.time
    const intervention = { ...choice.intervention, target, time }
    const own = { ...choice, intervention, vain: receiver?.vain ?? choice.vain }
    if (action === 'isolate' && hasOnlyStations(place)) return []
    if (receiver && !AT_ONE_RECEIVER.includes(action)) return []
    if (action !== 'hold' || state.challenge || !(receiver || isByHandHere(state))) return [own]
    const label = `Hold it until you release it${place.setup.protocol ? '' : ', with its retransmissions'}`
    return [{ label, vain: own.vain, intervention: { time, action, target } }, own]
  })
  const all = permittedFaults(state, aimed)
  const repairs = repairsOf(place, entity, all)
  const isDown = repairs.some(({ intervention }) => intervention.action === 'reboot')
  const isCommon = ({ vain, intervention: { action, amount } }: FaultChoice): boolean =>
    !vain &&
    (!isDown || action === 'decay') &&
    !(action === 'isolate' && showsOnlyInside(state)) &&
    (COMMON.includes(action) ||
      (state.challenge !== null && action === 'reboot') ||
      (action === 'hold' && amount === undefined))
  const first = [...all.filter(isCommon), ...repairs]
  // If no fault has an effect, the first one says why.
  const shown = all.every(({ vain }) => vain) ? all.slice(0, 1) : first
  return (
    <>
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
      <Acts choices={isMore ? all.filter((each) => !first.includes(each)) : shown} />
      {all.length === 0 && state.challenge ? <p>This challenge allows no fault here.</p> : null}
    </>
  )
}

export function Acts({ choices }: { readonly choices: readonly FaultChoice[] }): ReactElement {
  const store = useAppStore()
  const act = ({ intervention, first }: FaultChoice): void => {
    endHeldPlayback(store)
    store.getState().intervene(intervention, undefined, first)
  }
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
            onClick={() => choice.vain === null && act(choice)}
          >
            {choice.label}
            {choice.vain === null ? null : <small>no effect: {choice.vain}</small>}
          </button>
        ),
      )}
    </div>
  )
}
