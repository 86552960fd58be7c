/** What can be done to the selection at this instant; greyed when it would change nothing. */

import type { ReactElement } from 'react'
import {
  cableMenu,
  faultMenu,
  middleMetre,
  type Place,
  shownName,
} from '../../analysis/fault-menu.ts'
import { withDiagramNames } from '../../analysis/lesson/diagram-names.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { moment } from '../../analysis/numbers.ts'
import { budgetWords, FRAME_ACTIONS } from '../../search/results/challenge.ts'
import { offersOf } from '../../trace/calls.ts'
import type { ActionName } from '../../trace/kinds.ts'
import { networksOf } from '../../trace/networks.ts'
import { Acts, Faults, permitted, placeOf } from '../act/faults.tsx'
import { Heal, NetworkFaults } from '../act/network-faults.tsx'
import { Operations, StayHere } from '../act/operations.tsx'
import { Button } from '../controls/button.tsx'
import { withCauses } from '../experiment/focus.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { pictureRuns } from '../screens/step-focus.ts'
import type { Mark } from '../store/app-state.ts'
import { isByHandHere } from '../store/by-hand.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { challengeHere, mayUse } from '../store/predictions.ts'
import { readAmount } from './act-with-amount.tsx'
import { Dialog } from './dialog.tsx'
import { sidesOfPartition } from './partition-sides.ts'
import { shownMessages } from './shown-messages.ts'

const BRIEF_FAULTS = 2
const CUT = 'Cut the cable'

/** The inspector lists the first few faults of the selection that have an effect, and leads to the rest. */
export function BriefFaults(): ReactElement | null {
  const state = useAppStore().getState()
  const { run, selection, cursor } = state
  const menu =
    run && selection && faultMenu(placeOf(run, cursor, selection.entity), selection.entity)
  if (!menu) return null
  const choices = permitted(state, menu.choices).filter(({ vain }) => vain === null)
  return (
    <>
      {selection.comparedRun === 2 ? <p>{IN_RUN_1}</p> : null}
      <Acts choices={choices.slice(0, BRIEF_FAULTS)} />
      <button type="button" className="act" onClick={() => state.show('faults')}>
        {choices.length > 0 ? 'Other faults…' : 'Faults…'}
      </button>
    </>
  )
}

const IN_RUN_1 = 'The selection is in run 2, but the fault is injected into run 1.'

export function FaultDialog(): ReactElement | null {
  const state = useAppStore().getState()
  useApp((s) => s.traceVersion)
  useApp((s) => s.selection)
  if (!state.run) return null
  const entity = state.selection?.entity ?? ''
  const selected = state.run.trace.find(entity)
  const place = placeOf(state.run, state.cursor, entity)
  const menu = state.selection && faultMenu(place, entity)
  const hasOperations = mayUse(state, 'call') && offersOf(place.setup.offers, entity).length > 0
  const model = lessonModelOf(state.run)
  const challenge = challengeHere(state)
  const may = (action: ActionName): boolean => mayUse(state, action)
  const hosts = state.run.setup.hosts.filter(
    ({ name }) =>
      !menu && (!challenge || permitted(state, faultMenu(place, name)?.choices).length > 0),
  )
  const machines = hosts.map(({ name, entity, roleLabel }): Target => {
    const roles = model?.cards.find((card) => card.host === entity)?.roles ?? []
    return [
      shownName(place, name),
      latest(roles, place.prefix)?.text ?? roleLabel,
      { entity: name },
    ]
  })
  const [picture] =
    model && !menu && FRAME_ACTIONS.some(may) ? withCauses(state, pictureRuns(state)) : []
  const messages = picture ? shownMessages(picture) : []
  const offered = permitted(state, menu?.choices).length + messages.length
  return (
    <Dialog title="What if">
      <p>
        At {moment(place.time)}
        {state.other ? ' in run 1' : ''}
        {menu ? (
          <>
            , {hasOperations ? 'choose an operation or a fault for' : 'inject a fault into'}{' '}
            <b>{withDiagramNames(model, selected, menu.title)}</b>:
          </>
        ) : hosts.length > 0 ? (
          `. Choose a machine${messages.length > 0 ? ' or a message' : ''}:`
        ) : (
          '.'
        )}
      </p>
      {state.selection?.comparedRun === 2 ? <p>{IN_RUN_1}</p> : null}
      {menu ? (
        <div ref={focusFirst}>
          <Operations machine={entity} time={place.time} />
          <Faults place={place} entity={entity} />
        </div>
      ) : null}
      <Targets name="Machines" all={machines} />
      <Targets
        name="Messages"
        all={messages.map(({ label, time, ...mark }) => [label, moment(time), mark])}
      />
      {isByHandHere(state) ? null : <StayHere />}
      {place.isMessage ? null : (
        <>
          <Heal place={place} />
          <NetworkFaults place={place} />
          {state.tab !== 'diagram' && may('cut') && place.setup.hosts.length > 1 ? (
            <CableCut place={place} />
          ) : null}
        </>
      )}
      {challenge ? <p>Budget: {budgetWords(challenge)}</p> : null}
      {challenge && offered === 0 && FRAME_ACTIONS.some(may) ? <MessageAdvice /> : null}
      {menu ? (
        <div className="row">
          <Button look="line" onClick={() => state.select(null)}>
            Choose another machine or message
          </Button>
        </div>
      ) : null}
    </Dialog>
  )
}

/** A message can be selected only once it has been sent. */
function MessageAdvice(): ReactElement {
  const { show, play, select } = useAppStore().getState()
  const start = (): void => {
    show(null)
    select(null)
    play(true)
  }
  return (
    <div className="row">
      <p>For a fault on a message, play the run first. Then select the message in the diagram.</p>
      <Button look="line" onClick={start}>
        Play the run
      </Button>
    </div>
  )
}

/** The button that led here is gone, so the focus moves to the first of these. */
const focusFirst = (list: HTMLElement | null): void =>
  void (document.activeElement === document.body && list?.querySelector('button')?.focus())

type Target = readonly [label: string, note: string | undefined, mark: Mark]

function Targets({ name, all }: { name: string; all: readonly Target[] }): ReactElement | null {
  const { select } = useAppStore().getState()
  if (all.length === 0) return null
  const className = name === 'Machines' ? 'acts targets' : 'acts messages'
  return (
    <div className={className} role="group" aria-label={name} ref={focusFirst}>
      {all.map(([label, note, mark]) => (
        <button
          type="button"
          key={`${mark.entity} ${mark.record}`}
          className="act"
          onClick={() => select(mark)}
        >
          {label} <small>{note}</small>
        </button>
      ))}
    </div>
  )
}

/** The cable is everybody's, so it can always be cut, at a metre that is typed. Any other network is cut by selecting it. */
function CableCut({ place }: { readonly place: Place }): ReactElement | null {
  const [network] = networksOf(place.setup)
  const typed = useApp((s) => s.lastArguments[CUT])
  if (place.setup.protocol || network?.kind !== 'bus') return null
  const usual = middleMetre(network)
  const amount = { unit: 'm', usual, counts: 1, joined: 'at', most: network.metres }
  const [cut] = cableMenu(place, usual).choices
  const { value } = readAmount(typed ?? String(usual), 'cut', amount)
  return (
    <>
      <Acts choices={cut ? [{ ...cut, label: CUT, amount }] : []} />
      <p role="status">{value === null ? '' : sidesOfPartition(place, value)}</p>
    </>
  )
}
