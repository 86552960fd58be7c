/** The last row of the Sandbox's column. */
import type { ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import type { AppState } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { startAgain } from '../store/modes/places.ts'
import { isOpeningLine } from '../store/modes/shell.ts'
import { whenReady } from '../store/runs/when-ready.ts'

const isEmpty = ({ inputs }: AppState): boolean =>
  inputs?.interventions.every(isOpeningLine) ?? true

export function SandboxButtons(): ReactElement {
  const store = useAppStore()
  const { undo, setPane } = store.getState()
  const isNew = useApp(isEmpty)
  const canUndo = useApp((s) => s.back !== null) || !isNew
  return (
    <div className="pane-buttons sandbox-buttons">
      <Button look="line" aria-disabled={!canUndo} onClick={undo}>
        Undo
      </Button>
      <Button
        look="line"
        aria-disabled={isNew}
        onClick={() => isNew || whenReady(store, () => startAgain(store))}
      >
        Start again
      </Button>
      <Button look="line" onClick={() => setPane('parameters')}>
        Parameters
      </Button>
    </div>
  )
}
