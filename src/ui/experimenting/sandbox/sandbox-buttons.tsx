/** The last row of the Sandbox's column. */

import type { PropsWithChildren, ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { redo, undoneVersions } from '../../store/changes/redo.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { canUndo, isEmptySandbox } from '../../store/modes/operations.ts'
import { givenScenario, startAgain } from '../../store/modes/places.ts'
import { whenReady } from '../../store/runs/when-ready.ts'

interface Props {
  /** A button that goes away when it is pressed. Anywhere else, a second press would hit Undo or Start again. */
  readonly last?: ReactElement | null
}

export function RedoButton(): ReactElement {
  const store = useAppStore()
  const isDisabled = useApp((s) => undoneVersions(s).length === 0)
  return (
    <Button look="line" aria-disabled={isDisabled} onClick={() => redo(store)}>
      Redo
    </Button>
  )
}

export function SandboxButtons({ children, last }: PropsWithChildren<Props>): ReactElement {
  const store = useAppStore()
  const { undo, setPane } = store.getState()
  // Other users have worked in it, even if the real one has not.
  const isNew = useApp((s) => !isAmongOtherUsers(s) && isEmptySandbox(s) && !givenScenario(s))
  // Only an author's row has room to keep its place free.
  const canRedo = useApp(
    (s) => (!!s.ownScenario?.id && !s.presenting) || undoneVersions(s).length > 0,
  )
  return (
    <div className="pane-buttons sandbox-buttons">
      <Button look="line" aria-disabled={!useApp(canUndo)} onClick={undo}>
        Undo
      </Button>
      {canRedo ? <RedoButton /> : null}
      <Button
        look="line"
        aria-disabled={isNew}
        onClick={() => isNew || whenReady(store, () => startAgain(store))}
      >
        Start again
      </Button>
      {children}
      <Button look="line" onClick={() => setPane('parameters')}>
        Parameters
      </Button>
      {last}
    </div>
  )
}
