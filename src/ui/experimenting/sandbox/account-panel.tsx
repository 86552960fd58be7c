/** The side column of a sandbox's numbered account, and the button that opens it. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { closeAccount, openAccount } from '../../store/modes/account.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { ExperimentAccount, PageButtons } from '../experiment/experiment-pane.tsx'

const hasNoOperation = (state: AppState): boolean =>
  isEmptySandbox(state) || !lessonModelOf(state.run)?.work().operations.length

export function ExplainButton(): ReactElement {
  const store = useAppStore()
  const isEmpty = useApp((s) => hasNoOperation(shownState(s)))
  const explain = movingFocus(() => whenReady(store, () => openAccount(store)))
  return (
    <Button look="line" aria-disabled={isEmpty} onClick={isEmpty ? undefined : explain}>
      Explain
    </Button>
  )
}

export function AccountPanel(): ReactElement {
  const store = useAppStore()
  const hasFailed = useApp((s) => experimentHere(s)?.explanation === null)
  return (
    <>
      {hasFailed ? (
        <p className="step-text">This run cannot be explained.</p>
      ) : (
        <ExperimentAccount />
      )}
      <PageButtons exit="Back to the Sandbox" onExit={() => closeAccount(store)} />
    </>
  )
}
