/** The one row of controls of a typed session. Nothing in it moves when a line or a fault is added. */
import type { ReactElement } from 'react'
import { isTyped } from '../../trace/run-inputs.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { hasTyped, userFaults } from '../store/predictions.ts'
import { canSkip, skipAhead } from '../store/session-clock.ts'
import { explainFaults, sceneHere } from '../store/session-experiments.ts'
import { Done } from './done.tsx'
import { InvariantList } from './invariant-list.tsx'
import { useSuggestions } from './try-it.tsx'
import './session-controls.css'

export function SessionControls(): ReactElement {
  const store = useAppStore()
  const { applySuggestion, undo, setPane } = store.getState()
  const offered = useSuggestions()
  const scene = useApp(sceneHere)
  const pane = useApp((s) => s.pane)
  const isSkippable = useApp((s) => !s.experiment && canSkip(s))
  const isExplainable = useApp((s) => !s.experiment && !userFaults(s).every(isTyped))
  const takeBack = (): void => {
    undo()
    // The row disappears with the session.
    if (!hasTyped(store.getState())) document.querySelector<HTMLElement>('.story-panel')?.focus()
  }
  return (
    <section className="session-controls" aria-label="Session">
      <div className="session-scenes" role="group" aria-label="Try it">
        <b aria-hidden="true">Try</b>
        {offered.map((each) => (
          <Button
            key={each.label}
            look={each === scene ? 'solid' : 'line'}
            aria-pressed={each === scene}
            data-suggestion
            onClick={() => applySuggestion(each)}
          >
            {each.label}
          </Button>
        ))}
        {offered.some((each) => 'scene' in each) ? null : <MenuButton look="line" />}
      </div>
      <div className="session-status">
        <InvariantList failedOnly />
        <Done isCompact />
      </div>
      <Button
        look="line"
        aria-disabled={!isExplainable}
        onClick={() => isExplainable && explainFaults(store)}
      >
        Explain the fault
      </Button>
      <Button
        look="line"
        aria-disabled={!isSkippable}
        onClick={() => isSkippable && skipAhead(store)}
      >
        Skip ahead
      </Button>
      <Button look="line" onClick={takeBack}>
        Undo
      </Button>
      <Button
        look={pane === 'parameters' ? 'solid' : 'line'}
        aria-pressed={pane === 'parameters'}
        onClick={() => setPane(pane === 'parameters' ? 'story' : 'parameters')}
      >
        Parameters
      </Button>
    </section>
  )
}
