/** The part of Share that chooses where the link opens. */
import { type ReactElement, useId } from 'react'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { reword } from '../../authoring/own-scenario/keeping.ts'
import { KeepingNote } from '../../authoring/own-scenario/keeping-note.tsx'
import { TextField } from '../../drawing/controls/fields.tsx'
import type { AppState } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { offersTitle } from '../../store/own-scenario.ts'
import { isSharedAsSession } from './session-link.ts'

/** `start` leaves out the user's actions, and `replay` has them still to come. */
export type LinkStart = 'instant' | 'replay' | 'start'

const SESSION_STARTS: Readonly<Record<LinkStart, string>> = {
  replay: 'Replay from the start',
  instant: 'Open at this instant',
  start: 'Open without your actions',
}

function ScenarioWords(): ReactElement {
  const store = useAppStore()
  const own = useApp((s) => s.ownScenario)
  return (
    <>
      <TextField
        label="Title"
        value={own?.title ?? ''}
        maxLength={TEXT_LIMITS.title}
        onChange={(title) => reword(store, { title })}
      />
      <TextField
        label={`Instructions (up to ${TEXT_LIMITS.prose} characters)`}
        rows={3}
        value={own?.instructions ?? ''}
        maxLength={TEXT_LIMITS.prose}
        onChange={(instructions) => reword(store, { instructions })}
      />
      <KeepingNote />
    </>
  )
}

interface Props {
  readonly state: AppState
  readonly start: LinkStart
  readonly onChange: (start: LinkStart) => void
}

export function StartChoice({ state, start, onChange }: Props): ReactElement {
  const name = useId()
  if (!isSharedAsSession(state))
    return (
      <label className="tick">
        <input
          type="checkbox"
          checked={start === 'start'}
          onChange={({ target }) => onChange(target.checked ? 'start' : 'instant')}
        />
        Open from the start{userFaults(state).length > 0 ? ', without your actions' : ''}
      </label>
    )
  return (
    <>
      <div role="radiogroup" aria-label="Where the link opens">
        {Object.entries(SESSION_STARTS).map(([each, label]) => (
          <label key={each} className="tick">
            <input
              type="radio"
              name={name}
              checked={start === each}
              onChange={() => onChange(each as LinkStart)}
            />
            {label}
          </label>
        ))}
      </div>
      {start !== 'instant' && offersTitle(state) ? <ScenarioWords /> : null}
    </>
  )
}
