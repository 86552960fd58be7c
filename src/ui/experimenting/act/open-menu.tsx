/** The one menu of a machine or a message: its operations, faults and repairs, and the way to its details. */

import { type KeyboardEvent, type ReactElement, useLayoutEffect, useMemo, useState } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { budgetWords } from '../../../many-runs/search/results/challenge.ts'
import { type Anchor, anchorIn } from '../../drawing/controls/anchor.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Popup } from '../../drawing/controls/popup.tsx'
import { keyOf } from '../../site/keyboard/keyboard.ts'
import type { ActionMenu as Menu } from '../../store/action-menu.ts'
import type { RunView } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { useAppStore } from '../../store/context.ts'
import { offersShell } from '../../store/modes/shell.ts'
import { challengeHere } from '../../store/scenario.ts'
import { namedCuts } from './cable-cuts.ts'
import { CountMenu } from './count-menu.tsx'
import {
  Acts,
  Faults,
  hasOnlyStations,
  type MenuPlace,
  menuPlaceOf,
  offersMore,
  permittedFaults,
} from './faults.tsx'
import { HideAct } from './hide-act.tsx'
import { LookInsideAct } from './look-inside-act.tsx'
import { MenuList } from './menu-list.tsx'
import { CableCut, Heal, NetworkFaults } from './network-faults.tsx'
import { FoldedInLesson, hasManyFields, Operations, RingTimer, Timers } from './operations.tsx'
import { OthersOperations } from './others-operations.tsx'
import { showDetails } from './pick.ts'
import { machineOf } from './picked-entity.ts'
import { entityOf } from './pointing.ts'
import { OwnOperations } from './process-operations.tsx'
import { RenameAct } from './rename-act.tsx'
import { RuleMenu } from './rule-menu.tsx'
import { CommandForm, SessionActs } from './session-acts.tsx'
import { titleOf } from './subject.ts'
import { TimeSteps } from './time-steps.tsx'

/** The page's keys that work on the selection. In a menu they mean its subject. */
const SELECTION_KEYS = ['w', ',', '.', 'Shift+ArrowLeft', 'Shift+ArrowRight']

export interface Props {
  readonly menu: Menu
  readonly run: RunView
  readonly model: LessonModel
}

function machineIn(frame: Element, entity = ''): Anchor | undefined {
  const shape = frame.querySelector(`[data-machine="${CSS.escape(entity)}"] > rect`)
  return shape ? anchorIn(shape) : undefined
}

function cornerOf(frame: Element): Anchor {
  const { right, top } = frame.getBoundingClientRect()
  return anchorIn(frame, new DOMRect(right, top + 8))
}

/** An action may replace the drawing and its buttons, so the focus goes to the picture's frame, which stays. */
function useFocusAfterAction(frame: HTMLElement): void {
  const store = useAppStore()
  useLayoutEffect(() => {
    const { inputs } = store.getState()
    return () => {
      if (!frame.contains(document.activeElement) || store.getState().inputs === inputs) return
      frame.tabIndex = -1
      frame.focus({ preventScroll: true })
    }
  }, [frame, store])
}

export function OpenMenu({
  frame,
  ...props
}: Props & { readonly frame: HTMLElement }): ReactElement {
  const { menu, run, model } = props
  const { subject, time } = menu
  const store = useAppStore()
  const state = store.getState()
  // The rarer faults belong to the subject for which they were opened, and likewise the way back to the list.
  const [expanded, setExpanded] = useState<Pick<Menu, 'subject'> | null>(null)
  const [listed, setListed] = useState<Menu['subject']>()
  const isMore = expanded !== null && expanded.subject === subject
  const isListed = listed !== undefined && listed === subject
  const position = useMemo(() => {
    const machine = isListed || !menu.anchor ? machineIn(frame, subject?.entity) : undefined
    const anchor = machine ?? menu.anchor
    // To the right of the picture's corner stands the step's title.
    return anchor ? { anchor } : { anchor: cornerOf(frame), sides: ['left-start'] as const }
  }, [frame, menu.anchor, subject, isListed])
  useFocusAfterAction(frame)
  if (menu.count) return <CountMenu parameter={menu.count} {...position} />
  if (menu.rule) return <RuleMenu id={menu.rule} {...position} />
  const place = menuPlaceOf(run, { time, ordinal: -1 }, subject?.entity)
  const title = titleOf(model, place, menu)
  const machine = subject && machineOf(model, subject.entity)
  if (menu.form && machine) return <CommandForm {...{ menu, model, machine }} {...position} />
  const challenge = challengeHere(state)
  const show = (next: Menu['subject']): void => {
    setListed(next ?? listed)
    store.setState({ menu: { subject: next, time, anchor: menu.anchor } })
  }
  const back = (): void => (isMore ? setExpanded(null) : show(undefined))
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const key = keyOf(event.nativeEvent)
    // In Present, a slide remote blanks the screen with this key.
    if (key === '.' && state.presenting) return
    if (subject && SELECTION_KEYS.includes(key)) return showDetails(store, menu.details ?? subject)
    const button = event.currentTarget.querySelector<HTMLElement>(
      `[aria-keyshortcuts="${CSS.escape(key)}"]`,
    )
    if (button) event.preventDefault()
    button?.click()
  }
  const current = CSS.escape((listed ?? state.selection)?.entity ?? '')
  const first = subject || isMore ? [] : [`[data-entity="${current}"]`]
  const isPointedAt = subject && menu.anchor && !isListed && !expanded
  return (
    <Popup
      {...position}
      onKeyDown={onKeyDown}
      label={title}
      className="action-menu"
      page={`${subject?.entity} ${isMore}`}
      focus={isPointedAt && !isMore ? [] : [...first, '.act']}
      onClose={() => store.setState({ menu: null })}
    >
      <header>
        <p aria-live="polite">
          {isMore || isListed ? (
            <Button look="icon" aria-label="Back" aria-keyshortcuts="Backspace" onClick={back}>
              ‹
            </Button>
          ) : null}
          <b>{title}</b>
        </p>
        {machine && menu.isOnLane ? <TimeSteps {...{ menu, model, machine }} /> : null}
      </header>
      {(subject ? subject.comparedRun === 2 : state.other) ? <p>Faults apply to run 1.</p> : null}
      {subject || isMore ? null : <MenuList {...{ place, model }} onChoose={show} />}
      <Choices key={subject?.entity} {...props} {...{ place, machine, isMore }} />
      {challenge ? <p>Budget: {budgetWords(challenge)}</p> : null}
      {isMore || menu.other ? null : <Links {...{ menu, place, setExpanded }} />}
    </Popup>
  )
}

interface ChoicesProps extends Props {
  readonly place: MenuPlace
  readonly machine: string | undefined
  /** Whether it is the page of the rarer faults. */
  readonly isMore: boolean
}

export function Choices({ menu, run, place, machine, isMore }: ChoicesProps): ReactElement {
  const { subject, time, receiver, other } = menu
  const state = useAppStore().getState()
  const entity = subject?.entity
  if (machine && other) return <Operations {...{ machine, time, other }} />
  const faults =
    entity === undefined ? null : <Faults key="faults" {...{ place, entity, receiver, isMore }} />
  if (isMore)
    return (
      <>
        {faults}
        {machine ? <Timers {...{ machine, time }} /> : null}
        {place.isMessage ? null : <NetworkFaults {...{ place, machine }} />}
        {place.isMessage || machine ? null : <CableCut place={place} />}
      </>
    )
  const entries = userFaults(state)
    .filter((each) => !each.typedOn && entityOf(each) === entity)
    .filter(
      (each) => place.isMessage || each === menu.entry || (menu.isOnLane && each.time === time),
    )
  const operations = machine && entity ? <OwnOperations {...{ machine, entity, time }} /> : null
  const cuts = entity && offersShell(state) ? permittedFaults(state, namedCuts(place, entity)) : []
  const areLast = !!machine && hasManyFields(state, machine, time)
  return (
    <>
      {areLast ? null : operations}
      {machine ? <SessionActs {...{ menu, place, machine }} /> : null}
      {cuts.length > 0 ? <Acts choices={cuts} /> : faults}
      {machine ? <RingTimer {...{ machine, time }} /> : null}
      {machine && hasOnlyStations(place) ? <CableCut place={place} /> : null}
      {machine || !subject || cuts.length > 0 ? <Heal place={place} /> : null}
      {entries.map((entry, i) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: entries can be equal, and hold no state
          key={i}
          type="button"
          className="act"
          onClick={() => state.removeIntervention(run.inputs.interventions.indexOf(entry))}
        >
          Remove <small>{entry.text ?? actWords(run.trace, entry).split('**')[1]}</small>
        </button>
      ))}
      {areLast ? <FoldedInLesson>{operations}</FoldedInLesson> : null}
      {machine ? <OthersOperations {...{ machine, time }} /> : null}
    </>
  )
}

interface LinksProps extends Pick<ChoicesProps, 'menu' | 'place'> {
  setExpanded(page: Pick<Menu, 'subject'>): void
}

function Links({ menu, place, setExpanded }: LinksProps): ReactElement {
  const store = useAppStore()
  const { subject, details = subject } = menu
  return (
    <div className="menu-section">
      {offersMore(store.getState(), place, !!subject) ? (
        <button type="button" className="act" onClick={() => setExpanded({ subject })}>
          {subject ? 'More faults…' : 'Network faults…'}
        </button>
      ) : null}
      {subject ? <RenameAct key={subject.entity} entity={subject.entity} /> : null}
      {subject ? <HideAct subject={subject} /> : null}
      {subject ? <LookInsideAct subject={subject} /> : null}
      {details ? (
        <button type="button" className="act" onClick={() => showDetails(store, details)}>
          Details
        </button>
      ) : null}
    </div>
  )
}
