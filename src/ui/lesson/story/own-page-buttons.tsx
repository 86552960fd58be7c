/** Leads on from a lecture's own page, such as a Sandbox, whose panel has no way to the next part. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { leaveOwnPage } from '../../store/modes/left-pages.ts'
import { isOnPage } from '../../store/modes/mode.ts'
import { isOnOwnPage, partBeside } from '../../store/story/lecture-part.ts'

export function OwnPageButtons(): ReactElement | null {
  const store = useAppStore()
  const isShown = useApp((s) => isOnOwnPage(s) && !isOnPage(s) && !s.presenting)
  const lecture = useApp((s) => s.lecture)
  const button = (label: string, direction: 1 | -1): ReactElement | null =>
    partBeside({ lecture }, direction) ? (
      <Button look="line" onClick={() => leaveOwnPage(store, direction)}>
        {label}
      </Button>
    ) : null
  return isShown ? (
    <div className="own-page-buttons" role="group" aria-label="The lecture">
      {button('Previous page', -1)}
      {button('Next page', 1)}
    </div>
  ) : null
}
