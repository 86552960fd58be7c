/** The glossary as a list. */
import { type ReactElement, useEffect, useState } from 'react'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import { LoadFailure } from '../../site/loading/boundary.tsx'
import { cardsOf } from '../../site/loading/library.ts'
import { useAppStore } from '../../store/context.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { normalize } from './find-terms.ts'
import { loadGlossary, useGlossary } from './use-glossary.ts'
import './glossary.css'

export function GlossaryList(): ReactElement {
  const glossary = useGlossary()
  const [filter, setFilter] = useState('')
  useEffect(() => void loadGlossary(), [])
  if (glossary === 'failed') return <LoadFailure />
  if (glossary === 'loading') return <p>Loading…</p>
  const entries = glossary.filter(({ term, aliases = [] }) =>
    [term, ...aliases].some((name) => normalize(name).includes(normalize(filter.trim()))),
  )
  return (
    <>
      <div className="row">
        <input
          type="search"
          className="glossary-filter"
          aria-label="Filter the glossary"
          placeholder="Filter the glossary"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        <span role="status">{`${entries.length} of ${glossary.length} terms`}</span>
      </div>
      <Definitions entries={entries} withLessons />
    </>
  )
}

interface Props {
  readonly entries: readonly GlossaryEntry[]
  readonly withLessons?: boolean
}

export function Definitions({ entries, withLessons = false }: Props): ReactElement {
  const store = useAppStore()
  return (
    <dl className="glossary">
      {entries.map(({ term, aliases, definition, lessons }) => (
        <div key={`${term} ${lessons}`}>
          <dt>
            {term} {aliases ? <small>{aliases.join(', ')}</small> : null}
          </dt>
          <dd>{definition}</dd>
          {withLessons ? (
            <dd className="glossary-lessons">
              {cardsOf(lessons).map((card) => (
                <a key={card.id} href={linkTo(card)} onClick={() => store.getState().show(null)}>
                  {card.title}
                </a>
              ))}
            </dd>
          ) : null}
        </div>
      ))}
    </dl>
  )
}
