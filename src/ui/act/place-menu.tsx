/** The menu of a place on a lane, or of an arrow. */
import { type KeyboardEvent, type ReactElement, useLayoutEffect, useState } from 'react'
import { actWords } from '../../analysis/describe-intervention.ts'
import { faultMenu } from '../../analysis/fault-menu.ts'
import { withDiagramNames } from '../../analysis/lesson/diagram-names.ts'
import { instantWords, namedEventsOf } from '../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { machineName } from '../../analysis/lesson/work.ts'
import { formatTime } from '../../share/interventions.ts'
import { Button } from '../controls/button.tsx'
import { usePopup } from '../controls/use-popup.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import type { RunView } from '../store/app-state.ts'
import { isByHandHere, presentOf } from '../store/by-hand.ts'
import { useApp, useAppStore } from '../store/context.ts'
import type { PlaceMenu as Menu } from '../store/place-menu.ts'
import { userFaults } from '../store/predictions.ts'
import { readTime } from '../story/move-form.tsx'
import { Faults, placeOf } from './faults.tsx'
import { Heal, NetworkFaults } from './network-faults.tsx'
import { Operations } from './operations.tsx'
import { entityOf } from './pointing.ts'

export function PlaceMenu(): ReactElement | null {
  const menu = useApp((s) => s.menu)
  const run = useApp((s) => s.run)
  const model = lessonModelOf(run)
  return menu && run && model ? <Popup key={`${menu.anchor}`} {...{ menu, run, model }} /> : null
}

interface Props {
  readonly menu: Menu
  readonly run: RunView
  readonly model: LessonModel
}

/** The arrow keys go through the choices, and along the lane. */
function onKeyDown(event: KeyboardEvent<HTMLElement>, close: () => void): void {
  const { key, target, currentTarget } = event
  const all = [...currentTarget.querySelectorAll<HTMLElement>('.act, summary')].filter(
    (each) => each.tagName === 'SUMMARY' || !each.closest('details:not([open])'),
  )
  const index = all.indexOf(target as HTMLElement)
  const step = currentTarget.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(key)}"]`)
  if (key === 'Escape') close()
  else if ((target as Element).matches('input, select')) return
  else if (key === 'ArrowDown') all[(index + 1) % all.length]?.focus()
  else if (key === 'ArrowUp') all.at(Math.max(0, index) - 1)?.focus()
  else if (step) step.click()
  else return
  event.preventDefault()
}

/** Moves the menu's place to the neighbouring event of its lane, or to a time that is typed. */
function Steps({ menu, model }: Props): ReactElement {
  const store = useAppStore()
  const state = store.getState()
  const host = model.trace.find(menu.entity)
  const stops = [
    ...namedEventsOf(model).flatMap((each) => (each.host === host ? each.done : [])),
    ...userFaults(state).flatMap((each) => (entityOf(each) === menu.entity ? each.time : [])),
    ...[0, presentOf(state)],
  ]
    .filter((each) => isByHandHere(state) || each <= presentOf(state))
    .sort((a, b) => a - b)
  const [typed, setTyped] = useState<string | null>(null)
  const precision = 10 ** Math.max(0, String(menu.time).length - 4)
  const moveTo = (time = menu.time): void =>
    store.setState({ menu: { ...menu, time, mark: undefined, entry: undefined } })
  const step = (label: string, key: string, sign: string, time?: number): ReactElement => (
    <Button
      look="line"
      aria-label={`${label} on this line`}
      aria-keyshortcuts={key}
      aria-disabled={time === undefined}
      onClick={() => moveTo(time)}
    >
      {sign}
    </Button>
  )
  const [earlier, later] = [stops.findLast((t) => t < menu.time), stops.find((t) => t > menu.time)]
  return (
    <>
      {step('Earlier', 'ArrowLeft', '‹', earlier)}
      <input
        className="link-text"
        aria-label="Time"
        value={typed ?? formatTime(Math.round(menu.time / precision) * precision)}
        aria-invalid={typed !== null && typeof readTime(typed) === 'string'}
        onBlur={() => setTyped(null)}
        onChange={({ target: { value } }) => {
          const time = readTime(value)
          setTyped(value)
          if (typeof time === 'number') moveTo(time)
        }}
      />
      {step('Later', 'ArrowRight', '›', later)}
    </>
  )
}

function Popup(props: Props): ReactElement {
  const { menu, run, model } = props
  const { entity, time, receiver, other } = menu
  const store = useAppStore()
  const state = store.getState()
  const close = (): void => store.setState({ menu: null })
  const ref = usePopup(...menu.anchor, close)
  // An entry replaces the drawing and its buttons, so the focus goes to the picture's frame, which stays.
  useLayoutEffect(() => {
    const [frame, { inputs }] = [ref.current?.parentElement, store.getState()]
    return () => {
      if (!frame?.contains(document.activeElement) || store.getState().inputs === inputs) return
      frame.tabIndex = -1
      frame.focus({ preventScroll: true })
    }
  }, [ref, store])
  const place = placeOf(run, { time, ordinal: -1 }, entity)
  const { isMessage, trace } = place
  const name = `${faultMenu(place, entity)?.title}${receiver ? ` at ${receiver}` : ''}`
  const title = isMessage
    ? withDiagramNames(model, trace.find(entity), name)
    : `${machineName(model, trace.find(entity))}, ${instantWords(model, entity, time)}`
  const entries = userFaults(state)
    .filter((each) => !each.typedOn && entityOf(each) === entity)
    .filter((each) => isMessage || each.time === time || each === menu.entry)
  const inspect = (): void => store.setState({ selection: { entity }, menu: null, pane: 'story' })
  return (
    <div
      ref={ref}
      popover="manual"
      role="dialog"
      aria-label={title}
      className="popup place-menu"
      tabIndex={-1}
      onKeyDown={(event) => onKeyDown(event, close)}
    >
      <header>
        <p aria-live="polite">
          <b>{title}</b>
        </p>
        {isMessage ? null : <Steps {...props} />}
      </header>
      <Operations machine={entity} time={time} other={other} />
      {isMessage || other ? null : <Heal place={place} />}
      {other ? null : (
        <Faults {...{ place, entity, receiver }} isBrief>
          {isMessage ? null : <NetworkFaults place={place} machine={entity} />}
        </Faults>
      )}
      {entries.map((entry, i) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: entries can be equal, and hold no state
          key={i}
          type="button"
          className="act"
          onClick={() => state.removeIntervention(run.inputs.interventions.indexOf(entry))}
        >
          Remove <small>{entry.text ?? actWords(trace, entry).split('**')[1]}</small>
        </button>
      ))}
      {state.selection ? null : (
        <Button look="quiet" onClick={inspect}>
          Inspect it
        </Button>
      )}
    </div>
  )
}
