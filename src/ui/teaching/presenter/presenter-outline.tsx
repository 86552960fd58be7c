/** The outline in the presenter's window. A click jumps, even to a skipped page. */
import type { ReactElement } from 'react'
import { shownRows } from '../lecture/outline.ts'
import { PageList } from '../lecture/page-list.tsx'
import { useIsOwnLecture, useRows } from '../lecture/use-rows.ts'

export function PresenterOutline(): ReactElement {
  const { rows, here } = useRows()
  const isOwn = useIsOwnLecture()
  const shown = shownRows(rows)
  const number = here ? shown.indexOf(here) + 1 : 0
  return (
    <nav className="outline" aria-label="Outline">
      <div className="outline-head">
        <p>{here && (number > 0 ? `Page ${number} of ${shown.length}` : 'A skipped page')}</p>
      </div>
      <PageList rows={rows} here={here} isOwn={isOwn} />
    </nav>
  )
}
