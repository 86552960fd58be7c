/** Says which of the user's actions keeps a parameter from removing a machine, and offers to remove them too. */

import type { StoreApi } from 'zustand/vanilla'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { entityTitle } from '../../../analysis/wording/names.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { MAIN_NETWORK } from '../../../simulation/trace/networks.ts'
import { type Intervention, isTyped, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { Notice, RunView, Store } from '../app-state.ts'

type Named = readonly { readonly name: string }[]

interface System {
  readonly hosts: Named
  readonly networks?: Named | undefined
}

const namesIn = ({ hosts, networks = [] }: System): string[] => [
  MAIN_NETWORK,
  ...[...hosts, ...networks].map(({ name }) => name),
]

/** A line needs its workstation, and any machine that it names, as in `primes 100 @ P8`. */
const namesUsedBy = (action: Intervention): string[] => [
  ...action.target.split(/[,@./]/),
  action.typedOn ?? '',
  ...(isTyped(action) ? (action.text ?? '').split(/[\s@;|&]/) : []),
]

/** Returns a function that finds a machine or cable that an action needs, and that only the first system has. */
export function removedNameFinder(
  system: System,
  other: System,
): (action: Intervention) => string | undefined {
  const kept = namesIn(other)
  const removed = namesIn(system).filter((name) => !kept.includes(name))
  return (action) => namesUsedBy(action).find((name) => removed.includes(name))
}

/** Null if no action of the run on screen needs a machine or a cable that the other system lacks. */
export function removedMachineNotice(
  store: StoreApi<Store>,
  shown: RunView,
  other: System,
  parameters: RunInputs['parameters'],
): Notice | null {
  const neededBy = removedNameFinder(shown.setup, other)
  const [action, ...more] = shown.inputs.interventions.filter(neededBy)
  const machine = action && neededBy(action)
  if (!action || !machine) return null
  const words = isTyped(action)
    ? `command “${action.text}”`
    : `action “${actWords(shown.trace, action, 'you').replaceAll('**', '')}”`
  const run = (): void => {
    const { inputs, change, notify } = store.getState()
    notify(null)
    if (inputs)
      change({ parameters, interventions: inputs.interventions.filter((each) => !neededBy(each)) })
  }
  return {
    sentence: `This would remove ${entityTitle(shown.trace, shown.trace.find(machine))}, which your ${words} at ${moment(action.time)} needs. Nothing was changed.`,
    action: {
      label: more.length > 0 ? `Remove it and ${more.length + 1} actions` : 'Remove both',
      run,
    },
  }
}
