import type { ReactElement } from 'react'
import { IS_FULL_SITE } from '../../site/loading/offline.ts'

const PAGES = {
  'writing-a-scenario': 'Guide',
  'scenario-format': 'Format',
  script: 'Scripts',
  systems: 'Programs',
}

/** The manual's pages on writing a scenario, and the key for completion. */
export function ManualLinks(): ReactElement {
  return (
    <p className="site-links">
      {IS_FULL_SITE ? (
        Object.entries(PAGES).map(([page, title]) => (
          <a key={page} href={`manual/docs/${page}.html`} target="_blank" rel="noopener">
            {title}
          </a>
        ))
      ) : (
        <span>The format is in docs/scenario-format.md of the source.</span>
      )}
      <span className="key-hint">
        <kbd>Ctrl</kbd> <kbd>Space</kbd> completes
      </span>
    </p>
  )
}
