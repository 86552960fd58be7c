/** The actions that are still to come, and the messages that the user holds. */

import type { ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { isHeldAt, releasedAt } from '../../../simulation/trace/calls.ts'
import { type Intervention, interventionName } from '../../../simulation/trace/run-inputs.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import { laterActions, removeLaterActions } from '../../store/modes/operations.ts'
import { runHere } from './press-rows.ts'

const MOST_LATER_ACTIONS = 3

/** What the user did after the instant on screen. It happens again unless it is removed. */
export function LaterActions(): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(runHere(s)))
  useApp((s) => s.inputs)
  const count = useApp((s) => (sandboxAnswerHere(s) ? 0 : laterActions(s).length))
  if (!model || count === 0) return null
  const more = count - MOST_LATER_ACTIONS
  return (
    <section className="later-actions" aria-label="Later actions">
      <ul>
        {laterActions(store.getState())
          .slice(0, MOST_LATER_ACTIONS)
          .map((action, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: actions can be equal, and hold no state
            <li key={i}>
              <Bold text={`At ${shortTime(action.time)} ${actionWords(model, action)}.`} />
            </li>
          ))}
        {more > 0 ? (
          <li>
            There {more > 1 ? 'are' : 'is'} {more} more.
          </li>
        ) : null}
      </ul>
      <Button look="line" onClick={movingFocus(() => removeLaterActions(store))}>
        Remove later actions
      </Button>
    </section>
  )
}

const heldMessages = ({ inputs, cursor }: AppState): Intervention[] =>
  inputs?.interventions.filter((each) => isHeldAt(each, cursor.time)) ?? []

function heldName({ trace, unfolded }: LessonModel, { target }: Intervention): string {
  const [name = '', receiver] = target.split('@')
  const id = trace.find(name)
  const item = unfolded.all.find(({ type, entity }) => type === 'message' && entity === id)
  return `${item?.label ?? 'the message'}${receiver ? ` to ${receiver}` : ''}`
}

/** A held message is released by shortening its hold to the present. */
export function HeldMessages(): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const count = useApp((s) => heldMessages(s).length)
  if (!model || count === 0) return null
  const release = (held: Intervention): void => {
    const state = store.getState()
    state.intervene(releasedAt(held, presentOf(state)), held)
  }
  return (
    <div className="suggestions">
      {heldMessages(store.getState()).map((held) => (
        <Button key={interventionName(held)} look="line" onClick={movingFocus(() => release(held))}>
          Release {heldName(model, held)}
        </Button>
      ))}
    </div>
  )
}
