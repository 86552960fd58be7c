/** Says which of the user's values the step on screen has, or why it cannot have them. */

import type { ReactElement } from 'react'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { undoChanges } from '../../store/changes/parameter-actions.ts'
import { announcingUndo } from '../../store/changes/undone.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import {
  applicableValues,
  describedValue,
  lackingValues,
  valuesNotice,
} from '../../store/story/page-notices.ts'
import './experiment.css'

export function KeptValues({
  isBesideSlider,
}: {
  readonly isBesideSlider?: true
}): ReactElement | null {
  const store = useAppStore()
  const values = useApp((s) => applicableValues(s, s.changes))
  // The slider names the user's value itself.
  const described = useApp((s) => (isBesideSlider ? describedValue(s) : ''))
  const notice = useApp((s) => (described ? `Written for **${described}**.` : valuesNotice(s)))
  const isApplied = useApp((s) => !lackingValues(s))
  if (!values) return null
  const undo = (): void => announcingUndo(store, () => undoChanges(store))
  return (
    <p className="kept-values" data-applied={isApplied}>
      <span>
        <Bold text={notice} />
      </span>{' '}
      <Button aria-label={`Undo ${values}`} onClick={movingFocus(undo)}>
        Undo
      </Button>
    </p>
  )
}
