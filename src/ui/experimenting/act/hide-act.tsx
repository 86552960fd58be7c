/** The entry of a message's menu that adds its name to the `hide` line of the user's own scenario. */

import type { ReactElement } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { nameOf } from '../../../analysis/lesson/message-fields.ts'
import type { AppState, Mark, Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'

/** Undefined unless the subject is a message that its scenario's author can hide. */
export function hideableName(state: AppState, subject: Mark): string | undefined {
  if (!state.ownScenario?.id || state.ownScenario.text === undefined) return undefined
  const run = pictureRuns(state)[(subject.comparedRun ?? 1) - 1]
  const plan = run?.step?.show?.plan
  const item = run?.model.unfolded.all.find(
    ({ type, at }) => type === 'message' && at === subject.record,
  )
  if (!plan || !item || plan.struck.includes(item.at) || !plan.draws(item)) return undefined
  return nameOf(item) || item.label
}

export async function hideMessages(store: StoreApi<Store>, name: string): Promise<void> {
  store.setState({ menu: null })
  const editing = await import('../../authoring/scenario-text/editing.ts').catch(() => null)
  if (editing) editing.addToHideLine(store, name)
  else store.getState().notify(loadFailure('The editor'))
}

export function HideAct({ subject }: { readonly subject: Mark }): ReactElement | null {
  const store = useAppStore()
  const name = hideableName(store.getState(), subject)
  if (!name) return null
  return (
    <button type="button" className="act" onClick={() => void hideMessages(store, name)}>
      Hide <small>every {name}</small>
    </button>
  )
}
