import { type ReactElement, useState } from 'react'
import { namedEventsOf } from '../../../analysis/lesson/lane-events.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { formatTime } from '../../../sharing/links/interventions.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { readTime } from '../../lesson/story/move-form.tsx'
import type { ActionMenu } from '../../store/action-menu.ts'
import { isByHandHere, presentOf } from '../../store/changes/by-hand.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { useAppStore } from '../../store/context.ts'
import { entityOf } from './pointing.ts'

interface Props {
  readonly menu: ActionMenu
  readonly model: LessonModel
  readonly machine: string
}

/** Moves the menu's place to the neighbouring event of its lane, or to a time that is typed. */
export function TimeSteps({ menu, model, machine }: Props): ReactElement {
  const store = useAppStore()
  const state = store.getState()
  const host = model.trace.find(machine)
  const stops = [
    ...namedEventsOf(model).flatMap((each) => (each.host === host ? each.done : [])),
    ...userFaults(state).flatMap((each) => (entityOf(each) === machine ? each.time : [])),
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
  const reading = typed === null ? menu.time : readTime(typed, 'Time')
  return (
    <>
      <div className="field-line">
        {step('Earlier', 'ArrowLeft', '‹', earlier)}
        <input
          className="link-text"
          aria-label="Time"
          value={typed ?? formatTime(Math.round(menu.time / precision) * precision)}
          aria-invalid={typeof reading === 'string'}
          onBlur={() => setTyped(null)}
          onChange={({ target: { value } }) => {
            const time = readTime(value, 'Time')
            setTyped(value)
            if (typeof time === 'number') moveTo(time)
          }}
        />
        {step('Later', 'ArrowRight', '›', later)}
      </div>
      {typeof reading === 'string' ? <p role="status">{reading}</p> : null}
    </>
  )
}
