/** Search results. The index and its data load with the first query. */
import { glossary, searchable } from 'virtual:library'
import { type ComponentType, type ReactElement, useEffect } from 'react'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Definitions } from '../../lesson/glossary/glossary-list.tsx'
import { cardsOf, gallery } from '../loading/library.ts'
import { Shelf } from './cards.tsx'
import { CaseStudies, caseStudiesFor } from './case-studies.tsx'
import { Quote } from './quote.tsx'
import { createSearch, type Found } from './search.ts'
import { useGallery } from './state.ts'
import { hasTasks, type TaskKind, Tasks } from './tasks.tsx'

interface Props {
  readonly query: string
  readonly keeps: (entry: GalleryEntry) => boolean
  readonly listsTasks: boolean
}

const TASK = /\b(challenge|exercise|practi[cs]e)s?\b(?![- ]response)/i

export async function loadResults(): Promise<ComponentType<Props>> {
  const [records, terms] = await Promise.all([searchable(), glossary()])
  const search = createSearch(records.default, terms.default)
  /** "Paxos exercise" finds the lessons on Paxos that have one. */
  const find = (query: string): Found & { readonly kind?: TaskKind } => {
    const word = TASK.exec(query)?.[1]?.toLowerCase()
    if (!word) return search(query)
    const kind = word.startsWith('practi') ? 'practice' : (`${word}s` as TaskKind)
    const topic = query.replace(TASK, '').trim()
    const all = { ids: gallery.map(({ id }) => id), approximate: false, definitions: [] }
    const found = topic === '' ? all : search(topic)
    const ids = cardsOf(found.ids).flatMap((entry) => (hasTasks(entry, kind) ? entry.id : []))
    return ids.length > 0 ? { ...found, ids, kind } : { ...found, approximate: true }
  }
  // biome-ignore lint/correctness/noComponentHookFactories: it is made once, when its data has loaded
  return function Results({ query, keeps, listsTasks }: Props): ReactElement {
    const found = find(query)
    const entries = cardsOf(found.ids).filter(keeps)
    const studies = caseStudiesFor(query)
    const hasTasksFirst = listsTasks || found.kind !== undefined
    // Enter may have been pressed before the index had loaded.
    const opensFirst = useGallery((state) => state.opensFirst)
    useEffect(() => {
      if (!opensFirst) return
      useGallery.setState({ opensFirst: false })
      document.querySelector<HTMLElement>('.search-status ~ :not(.defined) a[href^="#"]')?.click()
    }, [opensFirst])
    return (
      <>
        <p className="search-status" role="status">
          {found.ids.length === 0 && studies.length > 0
            ? `“${query.trim()}” is among the famous bugs.`
            : summary(query.trim(), found, entries.length)}
        </p>
        {found.definitions.length > 0 ? (
          <section className="shelf defined">
            <header>
              <h2>Definition</h2>
            </header>
            <Definitions entries={found.definitions} />
          </section>
        ) : null}
        <CaseStudies studies={studies} />
        {hasTasksFirst && <Tasks entries={entries} only={found.kind} />}
        <Shelf
          title={found.approximate ? 'Closest lessons' : 'Lessons'}
          about="Best match first"
          entries={entries}
          footOf={(id) => {
            const quote = found.quotes?.get(id)
            return quote && <Quote id={id} {...quote} />
          }}
        />
        {!hasTasksFirst && <Tasks entries={entries} />}
      </>
    )
  }
}

function summary(query: string, { ids, approximate }: Found, shown: number): string {
  if (ids.length === 0)
    return `No lesson matches “${query}”. Try another term, or the glossary in Help.`
  const hidden = shown < ids.length ? ` The filter hides ${ids.length - shown}.` : ''
  if (approximate) return `No exact match for “${query}”.${hidden}`
  return `${ids.length} ${ids.length === 1 ? 'lesson' : 'lessons'} for “${query}”.${hidden}`
}
