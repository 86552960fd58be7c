/** The scenarios that this browser keeps, the newest first. */
import { type ReactElement, useId } from 'react'
import { Button } from '../controls/button.tsx'
import { withRuntime } from '../loading/page-store.ts'
import { useAppStore } from '../store/context.ts'
import { shownTitle } from '../store/own-scenario.ts'
import { deleteStored, openStored } from './opening.ts'
import { SCENARIOS } from './stored-scenarios.ts'
import './scenario-list.css'

export function ScenarioList(): ReactElement | null {
  const store = useAppStore()
  const heading = useId()
  const { lectures: scenarios, unread } = SCENARIOS.useContents()
  if (scenarios.length + unread.length === 0) return null
  return (
    <section className="own-scenarios" aria-labelledby={heading}>
      <h2 id={heading}>Your scenarios</h2>
      <ul>
        {scenarios.toReversed().map(({ id = '', title }) => (
          <li key={id}>
            <Button onClick={() => withRuntime(store, () => openStored(store, id))}>
              {shownTitle({ title })}
            </Button>
            <Button
              aria-label={`Delete “${shownTitle({ title })}”`}
              title="Delete"
              onClick={() => deleteStored(store, id)}
            >
              ×
            </Button>
          </li>
        ))}
      </ul>
      {unread.length > 0 ? (
        <small>
          A stored scenario is damaged or needs a newer version, so it is kept but not listed. Open
          its file or link instead.
        </small>
      ) : null}
    </section>
  )
}
