/** The last row of the side column: the ways to its other contents, or back from another pane. */

import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { movedSlider } from '../../store/changes/passing-values.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { levelHere } from '../../store/inside/level-here.ts'
import { isOnPage, placeOf } from '../../store/modes/mode.ts'
import { stepWithNote } from '../../store/story/notes.ts'
import { isAsking } from '../../store/story/questions.ts'
import { returnLabel } from './return-label.ts'
import { SuggestionsButton } from './suggestions.tsx'

export function PaneButtons(): ReactElement | null {
  const store = useAppStore()
  const { setPane } = store.getState()
  const pane = useApp((s) => s.pane)
  const place = useApp(placeOf)
  const level = useApp((s) => levelHere(s)?.label)
  const outside = useApp(returnLabel)
  const leavePane = (): void => {
    setPane('story')
    // A value that was set during Present ends here.
    const state = store.getState()
    if (isOnPage(state) && state.earlierValues && !movedSlider(state)) state.resume()
  }
  if (pane !== 'story')
    return (
      <div className="foot pane-buttons">
        <Button look="solid" onClick={leavePane}>
          {level ? `Back to “${level}”` : outside}
        </Button>
      </div>
    )
  // The other places end with rows of their own.
  return place === 'lesson' ? (
    <div className="pane-buttons">
      <NotesButton />
      <SuggestionsButton />
      <Button onClick={() => setPane('parameters')}>Parameters</Button>
    </div>
  ) : null
}

/** A dot tells the student that this step has a note of its own. */
function NotesButton(): ReactElement | null {
  const setPane = useApp((s) => s.setPane)
  const hasNote = useApp((s) => stepWithNote(s) !== undefined && !isAsking(s))
  return useApp((s) => s.presenting) ? null : (
    <Button
      className={hasNote ? 'has-note' : ''}
      title={hasNote ? 'This step has a note.' : undefined}
      onClick={() => setPane('about')}
    >
      Notes
    </Button>
  )
}
