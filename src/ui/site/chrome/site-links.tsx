import type { ReactElement } from 'react'
import { markLink } from '../../store/links/plain-links.ts'
import { IS_FULL_SITE, useOffline } from '../loading/offline.ts'
import { HAS_TEXT_PAGES } from '../text-page/text-link.tsx'
import { OfflineStatus } from './offline-status.tsx'

/** The manual, the single-file download, and whether the site is stored for offline use. */
export function SiteLinks(): ReactElement {
  const isStored = useOffline((state) => state.status === 'stored')
  const marking = <a href={markLink()}>Mark a class</a>
  if (!IS_FULL_SITE)
    return (
      <p className="site-links">
        {marking}The manual is in the docs folder of One Machine’s source.
      </p>
    )
  return (
    <p className="site-links">
      {HAS_TEXT_PAGES ? <a href="lessons/">All lessons as text</a> : null}
      <a href="manual/README.html" target="_blank" rel="noopener">
        Manual
      </a>
      <a href="manual/docs/students.html" target="_blank" rel="noopener">
        For students
      </a>
      <a href="manual/docs/teachers.html" target="_blank" rel="noopener">
        For teachers
      </a>
      <a href="manual/docs/writing-a-scenario.html" target="_blank" rel="noopener">
        Write your own scenario
      </a>
      {marking}
      <a href="manual/docs/accessibility.html" target="_blank" rel="noopener">
        Accessibility
      </a>
      <span>
        <a href="one-machine.html" download>
          Download as one HTML file
        </a>
        {isStored ? ' (needs a connection)' : null}
      </span>
      <OfflineStatus />
    </p>
  )
}
