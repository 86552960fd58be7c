/** The last row of the side column: the ways to its other contents, or back from another pane. */

import type { ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { isOnPage, placeOf } from '../store/modes/mode.ts'
import { SuggestionsButton } from './suggestions.tsx'

export function PaneButtons(): ReactElement | null {
  const { setPane } = useAppStore().getState()
  const pane = useApp((s) => s.pane)
  const place = useApp(placeOf)
  const isStory = useApp(isOnPage)
  if (pane !== 'story')
    return (
      <div className="pane-buttons">
        <Button look="solid" onClick={() => setPane('story')}>
          {isStory ? 'Back to the story' : 'Back'}
        </Button>
      </div>
    )
  // The other places end with rows of their own.
  return place === 'lesson' ? (
    <div className="pane-buttons">
      <SuggestionsButton />
      <Button onClick={() => setPane('parameters')}>Parameters</Button>
    </div>
  ) : null
}
