/** The inputs and the words of a run to which the user adds faults or operations. */
import type { StoreApi } from 'zustand/vanilla'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { fitsLink } from '../../../sharing/links/interventions.ts'
import {
  type Intervention,
  interventionName,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'

export function sortedByTime(list: readonly Intervention[]): readonly Intervention[] {
  return [...list].sort((one, two) => one.time - two.time)
}

/** Null, with a notice, if a link could not hold them, because the address would then lose them all. */
export function withAdded(
  store: StoreApi<Store>,
  added: readonly Intervention[],
  replaced?: Intervention,
): RunInputs | null {
  const { inputs } = store.getState()
  if (!inputs) return null
  const kept = inputs.interventions.filter(
    (each) => !replaced || interventionName(each) !== interventionName(replaced),
  )
  const interventions = sortedByTime([...kept, ...added])
  if (!fitsLink(kept) || fitsLink(interventions)) return { ...inputs, interventions }
  const sentence = `A link holds ${LIMITS.actions} operations and faults. Remove one before you add another, or start again.`
  store.setState({ menu: null, notice: { sentence } })
  return null
}

/** What a screen reader is told about an action. */
export function actionSentence({ run }: AppState, action: Intervention): string {
  const words = run ? actWords(run.trace, action).replaceAll('**', '') : ''
  return words && `At ${shortTime(action.time)} ${words}. This is another run.`
}
