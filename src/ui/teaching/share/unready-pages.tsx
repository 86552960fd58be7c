/** Names the pages that a lecturer should look at again before giving the lecture out. */
import type { ReactElement } from 'react'
import { CHECK, type Row, shownRows, UNFINISHED } from '../lecture/outline.ts'
import { useRows } from '../lecture/use-rows.ts'

const LEADS = [
  [CHECK, 'Marked Check, because the words may no longer fit the picture'],
  [UNFINISHED, 'Given out without its question, which is unfinished'],
]

/** The pages have their numbers in the outline. Empty if all are ready. */
export function unreadyPages(rows: readonly Row[]): string {
  return LEADS.flatMap(([mark, lead]) => {
    const pages = shownRows(rows).flatMap(({ remark, title }, i) =>
      remark === mark ? `page ${i + 1} (“${title}”)` : [],
    )
    return pages.length > 0 ? `${lead}: ${pages.join(', ')}.` : []
  }).join(' ')
}

export function UnreadyPages(): ReactElement {
  return (
    <p className="share-warning" role="status">
      {unreadyPages(useRows().rows)}
    </p>
  )
}
