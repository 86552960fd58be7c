/** The user's operations and faults, each of which can be moved or removed. */

import type { ReactElement } from 'react'
import { missedActions } from '../../../analysis/sandbox/action-results.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { actsOn, isRepair } from '../../../simulation/trace/actions.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import { faultLine } from '../../../simulation/trace/typed-faults.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { isGivenFault } from '../../store/changes/faults.ts'
import { awaitsMessage } from '../../store/changes/struck-messages.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { MoveForm } from './move-form.tsx'

export interface OwnAction {
  readonly what: Intervention
  /** Its place among the run's interventions. */
  readonly index: number
  readonly key: string
  /** It may contain `**bold**`. */
  readonly sentence: string
  readonly isMissed: boolean
}

/** A typed line and a fault that the lesson gives cannot be edited, and are left out. */
export function useOwnActions(): OwnAction[] {
  const store = useAppStore()
  const list = useApp((s) => s.inputs?.interventions)
  const run = useApp((s) => s.run)
  const model = useApp((s) => lessonModelOf(s.run))
  if (!list || !run) return []
  const missed = missedActions(run)
  return list.flatMap((what, index) => {
    if (isTyped(what) || isGivenFault(store.getState(), what)) return []
    const words = what.typedOn
      ? `you type **${faultLine(what)}**`
      : model
        ? actionWords(model, what)
        : actWords(run.trace, what)
    const preposition = model && awaitsMessage(model, what) ? 'From' : 'At'
    return {
      what,
      index,
      key: `${interventionName(what)} ${what.amount ?? ''} ${timesBefore(list, index)}`,
      sentence: `${preposition} ${shortTime(what.time)} ${words}`,
      isMissed: missed.includes(interventionName(what)),
    }
  })
}

export function ActionControls({ action }: { readonly action: OwnAction }): ReactElement {
  const store = useAppStore()
  const { what, index, sentence } = action
  const name = sentence.replaceAll('**', '')
  // At another time, the fault would only miss its message.
  const isTiedToMessage = useApp((s) => s.challenge !== null) && actsOn(what.action, 'message')
  return (
    <>
      {what.typedOn || isTiedToMessage ? null : <MoveForm what={what} index={index} name={name} />}
      <Button
        look="line"
        aria-label={`Remove: ${name}`}
        onClick={movingFocus(() => store.getState().removeIntervention(index))}
      >
        Remove
      </Button>
    </>
  )
}

interface Props {
  /** Beside an explanation, which names them already, the list is folded unless a fault had no effect. */
  readonly isFolded?: boolean
  /** With fewer faults than this, a folded list is left out. */
  readonly least?: number
}

export function Done({ isFolded = false, least = 1 }: Props): ReactElement | null {
  const own = useOwnActions()
  const hasCall = own.some(({ what }) => isCall(what))
  const folds = isFolded && !own.some(({ isMissed }) => isMissed)
  if (own.length === 0 || (folds && own.length < least && !hasCall)) return null
  const faultsTitle = own.some(({ what }) => isRepair(what.action))
    ? 'Your faults and repairs'
    : 'Your faults'
  const title = hasCall ? 'Your operations and faults' : faultsTitle
  const faults = (
    <ul>
      {own.map((action) => (
        <li key={action.key}>
          <span>
            <Bold text={action.sentence} />
            {action.isMissed ? ', which had no effect' : ''}
          </span>
          <ActionControls action={action} />
        </li>
      ))}
    </ul>
  )
  return folds ? (
    <details className="done-list">
      <summary>
        {title} ({own.length})
      </summary>
      {faults}
    </details>
  ) : (
    <div className="done-list">
      <h3>{title}</h3>
      {faults}
    </div>
  )
}

/** The same may have been done twice. */
function timesBefore(list: readonly Intervention[], at: number): number {
  const its = interventionName(list[at] as Intervention)
  return list.slice(0, at).filter((each) => interventionName(each) === its).length
}
