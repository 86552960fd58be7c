/** The lab: plots, reference values and parameter sweeps. */
import { type ReactElement, useEffect } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { Home } from '../../site/chrome/home.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { labLink } from '../../store/links/plain-links.ts'
import { Curves } from './curves.tsx'
import { Figures } from './figures.tsx'
import { labRuns } from './lab-runs.ts'
import { Sweep } from './sweep.tsx'
import { useDocuments } from './use-lab.ts'
import { lastQueryOf, usePlace } from './use-place.ts'
import './lab.css'

export const VIEWS = [
  { view: 'curves', label: 'Plots' },
  { view: 'figures', label: 'Reference values' },
  { view: 'sweep', label: 'Parameter sweep' },
] as const
type View = (typeof VIEWS)[number]['view']

export function viewIn(query: string): View {
  const named = new URLSearchParams(query).get('view')
  return VIEWS.find(({ view }) => view === named)?.view ?? 'curves'
}

export function Lab(): ReactElement {
  const store = useAppStore()
  const query = useApp((s) => s.labQuery)
  const documents = useDocuments()
  const view = viewIn(query)
  useEffect(() => () => labRuns.cancel(), [])
  usePlace(view, query, documents !== null)
  const queryOf = (other: View): string =>
    other === view ? query : (lastQueryOf(other) ?? (other === 'curves' ? '' : `view=${other}`))
  return (
    <div className="lab">
      <header className="top lab-top">
        <Home />
        <div className="crumb">
          <h1>Lab</h1>
        </div>
        <nav className="lab-views" aria-label="Lab">
          {VIEWS.map((each) => (
            <a
              key={each.view}
              className="btn"
              href={labLink(queryOf(each.view))}
              aria-current={each.view === view ? 'page' : undefined}
            >
              {each.label}
            </a>
          ))}
        </nav>
        <div className="grow" />
        <Button
          look="icon"
          className="wide-only"
          aria-label="Keys and help"
          onClick={() => store.getState().show('keys')}
        >
          <b>?</b>
        </Button>
      </header>
      <main className="wrap lab-main">
        {documents === null ? (
          <p className="quiet">Loading the lessons…</p>
        ) : typeof documents === 'string' ? (
          <p>{documents}</p>
        ) : view === 'figures' ? (
          <Figures documents={documents} query={query} />
        ) : view === 'curves' ? (
          <Curves documents={documents} />
        ) : (
          <Sweep documents={documents} query={query} />
        )}
      </main>
    </div>
  )
}
