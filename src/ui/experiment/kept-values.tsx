/** Says which of the user's values the step on screen has, or why it cannot have them. */

import type { ReactElement } from 'react'
import { applicableParameters } from '../../document/by-hand.ts'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import type { AppState } from '../store/app-state.ts'
import { explainChanges, undoChanges } from '../store/changes/parameter-actions.ts'
import { appliedChanges, describeValues } from '../store/changes/values.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../store/modes/mode.ts'
import { stepHere } from '../store/story/steps.ts'
import './experiment.css'

const hasAll = (state: AppState): boolean =>
  Object.keys(appliedChanges(state)).length === Object.keys(state.changes).length

/** Null if the run on screen has them. */
function reasonWithout(state: AppState): string | null {
  if (hasAll(state)) return null
  const step = stepHere(state)
  if (experimentHere(state)) return 'This experiment began without it.'
  if (isAtTakeaway(state)) return 'The takeaway is about the lesson’s own values.'
  if (step?.ask) return 'The question is about the lesson’s own values.'
  return step?.compare
    ? 'This step compares two of the lesson’s own runs.'
    : 'The events of this step do not happen with it.'
}

function applicableValues({ document, inputs, changes }: AppState): string {
  if (!document) return ''
  const switches = applicableParameters(document, inputs?.parameters)
  return describeValues({ ...document, switches }, changes)
}

export function KeptValues(): ReactElement | null {
  const store = useAppStore()
  const values = useApp(applicableValues)
  const reason = useApp(reasonWithout)
  const canExplain = useApp((s) => !experimentHere(s) && !answerHere(s) && s.refused === null)
  if (!values) return null
  return (
    <p className="kept-values" data-applied={reason === null}>
      <span>
        {reason === null ? 'With' : 'Shown without'} <b>{values}</b>
        {reason === null ? '' : `. ${reason}`}
      </span>{' '}
      {reason === null && canExplain ? (
        <Button onClick={movingFocus(() => explainChanges(store))}>What changes?</Button>
      ) : null}
      <Button aria-label={`Undo ${values}`} onClick={movingFocus(() => undoChanges(store))}>
        Undo
      </Button>
    </p>
  )
}
