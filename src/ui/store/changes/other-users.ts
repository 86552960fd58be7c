/** Whether the run has simulated users, and which of the user's lines would keep them from their workstations. */
import type { StoreApi } from 'zustand/vanilla'
import { hasOtherUsers } from '../../../simulation/trace/other-users.ts'
import {
  type Intervention,
  isFromTerminal,
  isTyped,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Notice, Store } from '../app-state.ts'

export const offersOtherUsers = ({ document }: AppState): boolean =>
  document?.switches.some(({ key }) => key === 'otherUsers') ?? false

/** Whether simulated users are at work. A system with one workstation has none, because that is the real user's. */
export const isAmongOtherUsers = ({ inputs }: AppState): boolean =>
  !!inputs && hasOtherUsers(inputs.parameters) && inputs.parameters.workstations !== 1

/** Null unless the user has typed on another workstation than the first. */
export function occupiedNotice(
  store: StoreApi<Store>,
  [own = '', ...hosts]: readonly string[],
  parameters: RunInputs['parameters'],
): Notice | null {
  const terminalOf = (action: Intervention): string =>
    isTyped(action) ? action.target : (action.typedOn ?? '')
  const isInTheWay = (action: Intervention): boolean => hosts.includes(terminalOf(action))
  const [first, ...more] = store.getState().inputs?.interventions.filter(isInTheWay) ?? []
  if (!first) return null
  const run = (): void => {
    const { inputs, change, notify } = store.getState()
    const kept = inputs?.interventions.filter((each) => !isInTheWay(each)) ?? []
    // Without any line, the run would be the lesson's again.
    const opening = { time: 0, action: 'type', target: own, text: '' } as const
    notify(null)
    change({ parameters, interventions: kept.some(isFromTerminal) ? kept : [opening, ...kept] })
  }
  return {
    sentence: `Another user would sit at ${terminalOf(first)}, where you have typed. Nothing was changed.`,
    action: {
      label: more.length > 0 ? `Remove ${more.length + 1} lines` : 'Remove that line',
      run,
    },
  }
}
